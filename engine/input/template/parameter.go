package template

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/dlclark/regexp2/v2"

	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// Parameter is one declared parameter.
type Parameter struct {
	Name, Type, Description string
	Default                 value.Value // String; Absent without a default; sensitive when NoEcho
	NoEcho                  bool
	AllowedValues           []string
	AllowedPattern          string // RE2 that the whole value must match
	MinLength, MaxLength    string // decimal text, "" for none
	MinValue, MaxValue      string // decimal text, "" for none
	ConstraintDescription   string
	Line, Col               int // of its name
}

// IsList reports whether the value is a comma-separated list.
func (p *Parameter) IsList() bool {
	typ := p.valueType()
	return typ == "CommaDelimitedList" || strings.HasPrefix(typ, "List<")
}

const ssmValue = "AWS::SSM::Parameter::Value<"

// FromSSM reports whether the value is the name of an SSM parameter that has the real one.
func (p *Parameter) FromSSM() bool { return strings.HasPrefix(p.Type, ssmValue) }

// valueType is the type of what Ref gives.
func (p *Parameter) valueType() string {
	if !p.FromSSM() {
		return p.Type
	}
	return strings.TrimSuffix(strings.TrimPrefix(p.Type, ssmValue), ">")
}

// parameter is a Parameter with what is needed to check values.
type parameter struct {
	Parameter
	node       *node
	pattern    matcher // nil without a pattern, or where it cannot be checked
	badDefault bool    // reported already
}

// parameterTypes are the documented types, apart from AWS-specific lists.
var parameterTypes = []string{
	"String", "Number", "CommaDelimitedList", "List<Number>", "List<String>", "AWS::SSM::Parameter::Name",
	"AWS::EC2::AvailabilityZone::Name", "AWS::EC2::Image::Id", "AWS::EC2::Instance::Id", "AWS::EC2::KeyPair::KeyName",
	"AWS::EC2::SecurityGroup::GroupName", "AWS::EC2::SecurityGroup::Id", "AWS::EC2::Subnet::Id", "AWS::EC2::VPC::Id",
	"AWS::EC2::Volume::Id", "AWS::Route53::HostedZone::Id",
}

// parameterAttributes are what a parameter may have; all are plain text or lists of it.
var parameterAttributes = map[string]string{
	"Type": "", "Default": "", "NoEcho": "", "AllowedValues": "", "AllowedPattern": "", "MinLength": "", "MaxLength": "",
	"MinValue": "", "MaxValue": "", "ConstraintDescription": "", "Description": "",
}

func (p *parser) parameter(n *node) *parameter {
	if !p.isMap(n, "a parameter") {
		return nil
	}
	p.members(n, parameterAttributes, "a parameter")
	d := &parameter{node: n}
	d.Name = n.key
	d.Line = int(n.keyLine)
	d.Col = int(n.keyCol)
	d.Type = p.text(n, "Type")
	p.parameterType(n, d.Type)
	d.Description = p.text(n, "Description")
	d.ConstraintDescription = p.text(n, "ConstraintDescription")
	d.NoEcho = p.noEcho(n)
	d.AllowedValues = p.texts(n, "AllowedValues")
	if p.stored && slices.ContainsFunc(d.AllowedValues, isMark) {
		d.AllowedValues = nil
	}
	d.MinLength = p.bound(n, "MinLength")
	d.MaxLength = p.bound(n, "MaxLength")
	d.MinValue = p.bound(n, "MinValue")
	d.MaxValue = p.bound(n, "MaxValue")
	p.allowedPattern(n, d)
	if def := n.get("Default"); def != nil {
		p.defaultOf(def, d)
	}
	return d
}

func (p *parser) parameterType(n *node, typ string) {
	t := n.get("Type")
	inner := (&Parameter{Type: typ}).valueType()
	item, list := strings.CutPrefix(inner, "List<")
	item = strings.TrimSuffix(item, ">")
	switch {
	case t == nil:
		p.failKey(n, "Write Type: String", words.ParameterWithoutType.With())
	case inner != typ && !strings.HasSuffix(typ, ">"):
		p.fail(t, "Write AWS::SSM::Parameter::Value<String>", words.ParameterTypeOpen.With(quote(typ)))
	case inner != typ && slices.Contains(parameterTypes, inner):
	case slices.Contains(parameterTypes, typ):
	// CloudFormation also accepts undocumented types with angle brackets, and does not check their values.
	case (list || inner != typ) && strings.HasPrefix(item, "AWS::") && !strings.Contains(item, "<"):
	case strings.HasPrefix(typ, "AWS::") && strings.HasSuffix(typ, "::Name<String>"):
	default:
		p.fail(t, didYouMean(typ, parameterTypes), words.UnsupportedParameterType.With(quote(typ)))
	}
}

// text returns a text attribute, or "".
func (p *parser) text(n *node, key string) string {
	switch m := n.get(key); {
	case m == nil:
		return ""
	case !m.isText():
		p.fail(m, "", words.AttributeWantsText.With(key, m.what()))
		return ""
	default:
		return m.scalar()
	}
}

func (p *parser) texts(n *node, key string) []string {
	m := n.get(key)
	if m == nil {
		return nil
	}
	if !m.isList() || len(m.items) == 0 {
		p.fail(m, "", words.WantsList.With(key, describe(m)))
		return nil
	}
	out := make([]string, 0, len(m.items))
	for _, e := range m.items {
		if !e.isText() {
			p.fail(e, "", words.AttributeWantsTexts.With(key, e.what()))
			continue
		}
		out = append(out, e.scalar())
	}
	return out
}

// noEcho hides the parameter for any word but false, because a value that was meant to be hidden must not be shown.
func (p *parser) noEcho(n *node) bool {
	text := p.text(n, "NoEcho")
	return text != "" && !strings.EqualFold(text, "false")
}

// bound returns the decimal text of a limit.
func (p *parser) bound(n *node, key string) string {
	text := p.text(n, key)
	if _, ok := decimal(text); text != "" && !ok {
		p.fail(n.get(key), words.HintNumber, words.AttributeWantsNumber.With(key, quote(text)))
		return ""
	}
	return text
}

func (p *parser) allowedPattern(n *node, d *parameter) {
	d.AllowedPattern = p.text(n, "AllowedPattern")
	if d.AllowedPattern == "" {
		return
	}
	d.pattern = compilePattern(d.AllowedPattern)
	if d.pattern == nil {
		p.notices = append(p.notices, n.notice("", words.PatternNotChecked.With(d.Name)))
	}
}

func (p *parser) defaultOf(n *node, d *parameter) {
	if !n.isText() {
		d.badDefault = true
		p.fail(n, words.HintCommaList, words.DefaultWantsText.With(n.what()))
		return
	}
	if hash, ok := markedHash(n.text); ok && p.stored {
		d.Default = hash
		return
	}
	if text, hint := d.check(n.scalar()); text != "" {
		d.badDefault = true
		p.fail(n, hint, words.BadDefault.With(text))
	}
	d.Default = value.Of(trimmed(n.scalar()))
	if d.NoEcho {
		d.Default = d.Default.AsSensitive()
	}
}

// decimal reads a decimal number.
func decimal(text string) (float64, bool) {
	f, err := strconv.ParseFloat(asJSONNumber(text), 64)
	return f, err == nil
}

// check returns what is wrong with a value, and the next step. It never quotes a NoEcho value.
func (p *parameter) check(text string) (wrong, hint string) {
	items := []string{trimmed(text)}
	if !p.FromSSM() { // the constraints apply to the name
		items = p.split(text)
	}
	for _, item := range items {
		if wrong, hint := p.checkItem(item); wrong != "" {
			if p.ConstraintDescription != "" {
				hint = printable(p.ConstraintDescription)
			}
			return p.shown(item) + " " + wrong, hint
		}
	}
	return "", ""
}

func (p *parameter) checkItem(item string) (wrong, hint string) {
	f, isNumber := decimal(item)
	length := float64(utf8.RuneCountInString(item))
	switch {
	case !utf8.ValidString(item):
		return "is not UTF-8", words.HintUTF8
	case (p.Type == "Number" || p.Type == "List<Number>") && !isNumber:
		return "is not a number", words.HintNumber
	case len(p.AllowedValues) > 0 && !slices.Contains(p.AllowedValues, item):
		return "is not one of the allowed values", p.allowed()
	case p.pattern != nil && !p.pattern(item):
		return "does not match " + quote(p.AllowedPattern), ""
	case p.MinLength != "" && length < limit(p.MinLength):
		return "is shorter than " + p.MinLength + " characters", ""
	case p.MaxLength != "" && length > limit(p.MaxLength):
		return "is longer than " + p.MaxLength + " characters", ""
	case p.MinValue != "" && isNumber && f < limit(p.MinValue):
		return "is less than " + p.MinValue, ""
	case p.MaxValue != "" && isNumber && f > limit(p.MaxValue):
		return "is more than " + p.MaxValue, ""
	}
	return "", ""
}

// limit reads a bound that the parser has checked.
func limit(text string) float64 {
	f, _ := decimal(text)
	return f
}

func (p *parameter) shown(text string) string {
	if p.NoEcho {
		return "(sensitive)"
	}
	return quote(text)
}

// allowed lists the allowed values, but not of a NoEcho parameter.
func (p *parameter) allowed() string {
	if p.NoEcho {
		return ""
	}
	quoted := make([]string, 0, len(p.AllowedValues))
	for _, v := range p.AllowedValues[:min(len(p.AllowedValues), 20)] {
		quoted = append(quoted, quote(v))
	}
	return "Use " + strings.Join(quoted, ", ")
}

// trimmed returns a parameter's value as CloudFormation reads it: without spaces, tabs and line ends around it. A value
// that a script has read from a file often ends in a line end, and "prod\n" must select the same branches as "prod".
func trimmed(text string) string { return strings.Trim(text, " \t\r\n") }

func (p *Parameter) split(text string) []string {
	if !p.IsList() {
		return []string{trimmed(text)}
	}
	items := strings.Split(text, ",")
	for i := range items {
		items[i] = strings.TrimSpace(items[i])
	}
	return items
}

// value returns what Ref gives: a String, as CloudFormation does for numbers too, or a List of them.
func (p *parameter) value(text string) value.Value {
	v := value.Of(trimmed(text))
	if p.IsList() {
		v = value.Of(p.split(text))
	}
	if p.NoEcho && !v.HasReference() { // a reference to a secret is not secret itself
		v = v.AsSensitive()
	}
	return v
}

// matcher reports whether a whole text matches.
type matcher func(string) bool

// compilePattern supports look-around and back references, which templates use and regexp lacks. It returns nil for an unreadable pattern.
func compilePattern(pattern string) matcher {
	whole := "^(?:" + pattern + ")$"
	if re, err := regexp.Compile(whole); err == nil {
		return re.MatchString
	}
	re, err := regexp2.Compile(whole)
	if err != nil {
		return nil
	}
	re.MatchTimeout = time.Second // backtracking may never end
	return func(s string) bool {
		// A value that could not be checked in time passes.
		ok, err := re.MatchString(s)
		return ok || err != nil
	}
}

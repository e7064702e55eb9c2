package template

import (
	"reclaim/engine/words"
	"regexp"
	"strconv"
	"strings"

	"reclaim/engine/value"
)

// function describes one intrinsic function: how its argument is checked and turned into the node's op.
type function struct {
	condition bool // gives a condition: only in Conditions and Rules
	rule      bool // only in Rules
	extension bool // of AWS::LanguageExtensions
	compile   func(p *parser, n, arg *node, in context)
}

// context is the part of the template that a value is in.
type context uint8

const (
	inValue     context = iota // Properties and Outputs
	inCondition                // Conditions: no resources
	inConstant                 // needed during parsing, so it cannot refer to resources
	inRule                     // Rules: parameters only
)

// functions by long name. Filled by init, since compiling is recursive.
var functions map[string]function

func init() {
	functions = map[string]function{
		"Ref":           {compile: (*parser).ref},
		"Fn::GetAtt":    {compile: (*parser).getAtt},
		"Fn::Sub":       {compile: (*parser).sub},
		"Fn::Join":      {compile: (*parser).join},
		"Fn::Select":    {compile: (*parser).selectItem},
		"Fn::Split":     {compile: (*parser).split},
		"Fn::If":        {compile: (*parser).ifElse},
		"Fn::FindInMap": {compile: (*parser).findInMap},
		"Fn::Base64":    {compile: (*parser).base64},
		"Fn::GetAZs":    {compile: (*parser).zones},
		"Fn::Cidr":      {compile: (*parser).cidr},

		"Fn::ImportValue":    {compile: (*parser).importValue},
		"Fn::GetStackOutput": {compile: (*parser).stackOutput},
		"Fn::Length":         {extension: true, compile: (*parser).length},
		"Fn::ToJsonString":   {extension: true, compile: (*parser).toJSON},

		"Fn::And":         {condition: true, compile: connective(opAnd)},
		"Fn::Or":          {condition: true, compile: connective(opOr)},
		"Fn::Not":         {condition: true, compile: (*parser).not},
		"Fn::Equals":      {condition: true, compile: (*parser).equals},
		conditionFunction: {condition: true, compile: (*parser).conditionRef},

		"Fn::Contains":         {condition: true, rule: true, compile: (*parser).contains},
		"Fn::EachMemberIn":     {condition: true, rule: true, compile: (*parser).eachMemberIn},
		"Fn::EachMemberEquals": {condition: true, rule: true, compile: (*parser).eachMemberEquals},
		"Fn::RefAll":           {rule: true, compile: unchecked("Fn::RefAll")},
		"Fn::ValueOf":          {rule: true, compile: unchecked("Fn::ValueOf")},
		"Fn::ValueOfAll":       {rule: true, compile: unchecked("Fn::ValueOfAll")},
	}
}

// conditionFunction is a function only inside Conditions; elsewhere it is an ordinary key.
const conditionFunction = "Condition"

// compile turns n and everything inside it from read data into functions, in place.
func (p *parser) compile(n *node, in context) {
	if n.op == opObject {
		p.expand(n)
	}
	name, arg := p.call(n, in)
	if arg == nil {
		p.plain(n, in)
		return
	}
	n.op = opCall
	f, ok := functions[name]
	switch {
	case name == "": // refused
	case !ok:
		p.fail(n, didYouMean(name, keys(functions)), words.UnsupportedFunction.With(quote(name)))
	case f.rule && in != inRule:
		p.fail(n, "", words.OnlyInRules.With(name))
	case f.condition && in != inCondition && in != inRule:
		p.fail(n, words.HintNameCondition, words.OnlyInConditions.With(name))
	case f.extension && !p.features.extensions:
		p.fail(n, "Add Transform: AWS::LanguageExtensions", words.NeedsExtensions.With(name))
	default:
		f.compile(p, n, arg, in)
	}
}

// expand adds the members that Fn::Transform and Fn::ForEach produce.
func (p *parser) expand(n *node) {
	if n.tag == "!Transform" {
		p.includeTagged(n)
	}
	if n.tag == "" {
		p.transformed(n)
		p.loops(n)
	}
}

// call returns the long name of the function that n calls and its argument. The argument is nil when n is plain data;
// the name is empty when the call was refused.
func (p *parser) call(n *node, in context) (string, *node) {
	if n.tag != "" {
		return p.short(n)
	}
	if n.op != opObject {
		return "", nil
	}
	for _, m := range n.items {
		switch {
		case m.op == opUnread, !strings.HasPrefix(m.key, "Fn::") && m.key != "Ref" && (m.key != conditionFunction || in != inCondition && in != inRule):
			continue
		case len(n.items) > 1:
			p.failKey(m, words.HintOneKey, words.FunctionWithNeighbours.With(quote(m.key)))
			return "", m
		}
		return m.key, m
	}
	return "", nil
}

// short divides a tagged value into function and argument.
func (p *parser) short(n *node) (string, *node) {
	arg := *n
	arg.tag, arg.up = "", n
	for _, m := range arg.items {
		m.up = &arg
	}
	name := strings.TrimPrefix(n.tag, "!")
	n.tag = ""
	if name == "Ref" || name == conditionFunction {
		return name, &arg
	}
	long := "Fn::" + name
	if _, known := functions[long]; !known {
		p.fail(n, didYouMean("!"+name, shortNames()), words.UnsupportedTag.With(quote("!"+name)))
		return "", &arg
	}
	return long, &arg
}

func shortNames() []string {
	names := keys(functions)
	for i, n := range names {
		names[i] = "!" + strings.TrimPrefix(n, "Fn::")
	}
	return names
}

// plain compiles the children of plain data.
func (p *parser) plain(n *node, in context) {
	switch {
	case n.op == opLiteral && n.kind == value.Null:
		p.fail(n, words.HintNoNull, words.NullValue.With())
	case n.op == opLiteral, n.op == opUnread:
	default:
		for _, m := range n.items {
			p.compile(m, in)
		}
	}
}

// become makes n a function with the given arguments.
func (n *node) become(o op, args ...*node) {
	n.op, n.kind, n.text, n.items = o, 0, "", args
	for _, a := range args {
		a.up = n
	}
}

// args compiles the items of a list argument, whose count must lie in a range; nil when it does not.
func (p *parser) args(n, arg *node, in context, name string, least, most int, shape string) []*node {
	if arg.tag != "" || arg.op != opList || len(arg.items) < least || len(arg.items) > most {
		p.fail(n, "", words.WrongArguments.With(name, shape, describe(arg)))
		return nil
	}
	items := arg.items
	for _, m := range items {
		p.compile(m, in)
	}
	return items
}

func describe(arg *node) string {
	if arg.tag == "" && arg.op == opList {
		return "a list of " + strconv.Itoa(len(arg.items))
	}
	return arg.what()
}

func (p *parser) ref(n, arg *node, in context) {
	if !arg.isText() && !p.features.extensions {
		p.fail(n, "", words.RefWantsName.With(arg.what()))
		return
	}
	text, ok := p.constant(arg, "Ref")
	if !ok {
		n.unread("Ref")
		return
	}
	n.become(opRef)
	n.text = text
	p.refTo(n, in)
}

// unread makes n a value that waits for what is not known yet.
func (n *node) unread(what string) {
	n.become(opUnread)
	n.text = what
}

// refTo notes a Ref or GetAtt to be checked once everything is declared.
func (p *parser) refTo(n *node, in context) {
	n.cond = in != inValue
	p.refs = append(p.refs, n)
}

func (p *parser) getAtt(n, arg *node, in context) {
	var id, attr string
	switch {
	case arg.isText():
		id, attr, _ = strings.Cut(arg.text, ".")
	case arg.tag == "" && arg.op == opList && len(arg.items) == 2 && (arg.items[0].isText() || p.features.extensions):
		var named, known bool
		id, named = p.constant(arg.items[0], "Fn::GetAtt")
		if attr, known = p.constant(arg.items[1], "Fn::GetAtt"); !named || !known {
			n.unread("Fn::GetAtt")
			return
		}
	}
	if id == "" || attr == "" {
		p.fail(n, "", words.GetAttArguments.With(describe(arg)))
		return
	}
	n.become(opGetAtt)
	n.text, n.attr = id, attr
	p.refTo(n, in)
}

func (p *parser) join(n, arg *node, in context) {
	if a := p.args(n, arg, in, "Fn::Join", 2, 2, "a delimiter and a list"); a != nil {
		p.literalText(a[0], "the delimiter of Fn::Join")
		p.wantList(a[1], "Fn::Join")
		n.become(opJoin, a...)
	}
}

func (p *parser) selectItem(n, arg *node, in context) {
	if a := p.args(n, arg, in, "Fn::Select", 2, 2, "an index and a list"); a != nil {
		p.wantList(a[1], "Fn::Select")
		n.become(opSelect, a...)
	}
}

func (p *parser) split(n, arg *node, in context) {
	if a := p.args(n, arg, in, "Fn::Split", 2, 2, "a delimiter and a text"); a != nil {
		p.literalText(a[0], "the delimiter of Fn::Split")
		if a[0].isText() && a[0].text == "" {
			p.fail(a[0], words.HintDelimiter, words.EmptyDelimiter.With())
		}
		n.become(opSplit, a...)
	}
}

func (p *parser) literalText(n *node, what string) {
	if !n.isText() {
		p.fail(n, "", words.WantsPlainText.With(what))
	}
}

// wantList refuses an expression that cannot give a list.
func (p *parser) wantList(n *node, name string) {
	switch n.op {
	case opLiteral, opObject, opJoin, opSub, opBase64, opImport, opLength, opToJSON:
		p.fail(n, "", words.WantsList.With(name, n.what()))
	}
}

func (p *parser) ifElse(n, arg *node, in context) {
	if in == inCondition {
		p.fail(n, words.HintCombineConditions, words.IfInConditions.With())
		return
	}
	const shape = "the name of a condition and two values"
	if arg.tag != "" || arg.op != opList || len(arg.items) != 3 || !arg.items[0].isText() {
		p.fail(n, "", words.IfArguments.With(shape, describe(arg)))
		return
	}
	name, branches := arg.items[0], arg.items[1:]
	for _, b := range branches {
		p.compile(b, in)
	}
	n.become(opIf, branches...)
	n.text = name.text
	p.refs = append(p.refs, n)
}

func (p *parser) findInMap(n, arg *node, in context) {
	if arg.tag == "" && arg.op == opList && len(arg.items) == 4 {
		or := arg.items[3].get("DefaultValue")
		if or == nil || len(arg.items[3].items) != 1 {
			p.fail(arg.items[3], "Write DefaultValue: …", words.FindInMapDefault.With())
			return
		}
		arg.items[3] = or
	}
	if a := p.args(n, arg, in, "Fn::FindInMap", 3, 4, "a mapping, two keys and perhaps a default"); a != nil {
		n.become(opFindInMap, a...)
		p.refs = append(p.refs, n)
	}
}

func (p *parser) base64(n, arg *node, in context) {
	p.compile(arg, in)
	n.become(opBase64, arg)
}

func connective(o op) func(*parser, *node, *node, context) {
	name := map[op]string{opAnd: "Fn::And", opOr: "Fn::Or"}[o]
	return func(p *parser, n, arg *node, in context) {
		if a := p.args(n, arg, in, name, 2, 10, "2 to 10 conditions"); a != nil {
			p.wantConditions(a, name)
			n.become(o, a...)
		}
	}
}

func (p *parser) not(n, arg *node, in context) {
	if a := p.args(n, arg, in, "Fn::Not", 1, 1, "a list of one condition"); a != nil {
		p.wantConditions(a, "Fn::Not")
		n.become(opNot, a...)
	}
}

func (p *parser) equals(n, arg *node, in context) {
	if a := p.args(n, arg, in, "Fn::Equals", 2, 2, "two values"); a != nil {
		n.become(opEquals, a...)
	}
}

func (p *parser) conditionRef(n, arg *node, _ context) {
	if !arg.isText() {
		p.fail(n, "", words.ConditionWantsName.With(arg.what()))
		return
	}
	text := arg.text
	n.become(opCondition)
	n.text = text
	p.refs = append(p.refs, n)
}

// isCondition also accepts refused nodes, so they are not reported twice.
func (n *node) isCondition() bool { return n.op >= opAnd }

func (p *parser) wantConditions(items []*node, name string) {
	for _, m := range items {
		if !m.isCondition() {
			p.fail(m, words.HintConditionFunctions, words.WantsConditions.With(name, m.what()))
		}
	}
}

// subName matches a name between ${ and }.
var subName = regexp.MustCompile(`^[A-Za-z0-9_:.]+$`)

// sub compiles Fn::Sub into the parts that are joined: literals, references and the variables' values.
func (p *parser) sub(n, arg *node, in context) {
	text, vars := arg, (*node)(nil)
	if arg.tag == "" && arg.op == opList && len(arg.items) == 2 {
		text, vars = arg.items[0], arg.items[1]
	}
	if !text.isText() || vars != nil && (vars.op != opObject || vars.tag != "") {
		p.fail(n, "", words.SubArguments.With(describe(arg)))
		return
	}
	if vars != nil {
		for _, v := range vars.items {
			p.compile(v, in)
		}
	}
	parts := p.subParts(n, text, vars, in)
	n.op, n.kind, n.text, n.items = opSub, 0, "", parts
}

func (p *parser) subParts(n, text, vars *node, in context) []*node {
	var parts []*node
	part := func(o op, s string) *node {
		m := &node{op: o, kind: value.String, text: s, line: text.line, col: text.col, up: n, secret: text.secret}
		parts = append(parts, m)
		return m
	}
	rest := text.text
	for {
		before, after, ok := strings.Cut(rest, "${")
		name, next, closed := strings.Cut(after, "}")
		name = strings.TrimSpace(name)
		if !ok || !closed {
			break
		}
		if before != "" {
			part(opLiteral, before)
		}
		rest = next
		switch v := vars.get(name); {
		case strings.HasPrefix(name, "!"):
			part(opLiteral, "${"+name[1:]+"}")
		case v != nil:
			parts = append(parts, v)
		case !subName.MatchString(name):
			p.fail(text, words.HintLiteralSub, words.SubName.With(quote("${"+name+"}")))
		default:
			id, attr, dotted := strings.Cut(name, ".")
			m := part(opRef, id)
			if dotted {
				m.op, m.attr = opGetAtt, attr
			}
			p.refTo(m, in)
		}
	}
	if rest != "" || len(parts) == 0 {
		part(opLiteral, rest)
	}
	return parts
}

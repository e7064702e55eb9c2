package exposure

import (
	"slices"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/lists"
)

// Policy reads the policy documents at or below Path, as objects or as JSON texts. A statement alone counts as a document.
type Policy struct {
	Path string
	// Holders are the params that name what the policy is attached to. Without them, that is the resource itself.
	Holders []string
	// Filters is set if the policy limits what passes through to other resources. Without a document, everything passes.
	Filters bool
	// AccountMay is the action that the service's default document allows to the owning account, such as "kms:*".
	AccountMay string
}

// Paths implements Rule.
func (p Policy) Paths() []string { return append([]string{p.Path}, p.Holders...) }

// IsAttachedPolicy reports whether the rules are those of a type that only sets the policy of other resources.
func IsAttachedPolicy(rules []Rule) bool {
	return slices.ContainsFunc(rules, func(rule Rule) bool {
		policy, isPolicy := rule.(Policy)
		return isPolicy && len(policy.Holders) > 0
	})
}

// PolicyHolders returns the names of the resources that a policy with these params is attached to.
func PolicyHolders(rules []Rule, params value.Map) (names []string) {
	for _, rule := range rules {
		if policy, isPolicy := rule.(Policy); isPolicy {
			names = append(names, textsAt(value.OfMap(params), policy.Holders...)...)
		}
	}
	return names
}

func (p Policy) compare(r Resource) []Change {
	before, oldUnread := p.read(r, r.Old)
	after, newUnread := p.read(r, r.New)
	hadDocument := len(before)+len(oldUnread) > 0
	hasDocument := len(after)+len(newUnread) > 0
	stays := r.Old != nil && r.New != nil
	getsFirstStatements := !hadDocument && len(after) > 0
	switch {
	case stays && hadDocument && !hasDocument:
		after = p.byDefault(r)
	case stays && getsFirstStatements && p.Filters: // A default for the account cannot be compared: its ID is not known here.
		before = p.byDefault(r)
	}
	out := compareStatements(before, after, property(p.Path))
	if slices.Equal(oldUnread, newUnread) {
		return out
	}
	// A policy that cannot be read has changed, so all that can be said is that access may have.
	unclear := Change{Area: Permissions, Kind: Setting, Effect: Unclear, Path: property(p.Path), Setting: "policy"}
	params := r.New
	unclear.New = "secret or not known yet"
	if len(newUnread) == 0 {
		params = r.Old
		unclear.New = "was secret"
	}
	for _, holder := range r.holders(params, p.Holders) {
		unclear.Subject = holder
		out = append(out, unclear)
	}
	return out
}

// byDefault returns the access that the service allows if the resource has no policy document.
func (p Policy) byDefault(r Resource) []statement {
	switch {
	case p.Filters:
		return []statement{{subject: Mention(r.ID), principals: []string{"*"}, actions: []string{"*"}, resources: []string{"*"}}}
	case p.AccountMay != "":
		return []statement{{subject: Mention(r.ID), principals: []string{"its account"}, actions: []string{p.AccountMay}, resources: unnamed()}}
	}
	return nil
}

// read returns the statements for each holder, and the texts that may be policies but cannot be read.
func (p Policy) read(r Resource, params value.Map) (statements []statement, unread []string) {
	var found documents
	for _, v := range at(value.OfMap(params), p.Path) {
		found.search(v, true)
	}
	for _, holder := range r.holders(params, p.Holders) {
		for _, source := range found.statements {
			statements = append(statements, p.statementOf(r, source, holder))
		}
	}
	return statements, found.unread
}

// documents collects what a value has of policies.
type documents struct {
	statements []value.Value
	unread     []string
}

// search looks for statements in v. expected says that a document or a statement belongs in its place.
func (d *documents) search(v value.Value, expected bool) {
	text, isText := v.Str()
	switch {
	case v.Kind() == value.Hash:
		d.unread = append(d.unread, v.Reveal())
	case isText && strings.Contains(text, `"Effect"`):
		parsed, err := value.ParseJSON([]byte(text))
		if err != nil || parsed.IsScalar() {
			d.unread = append(d.unread, text)
			return
		}
		d.search(parsed, true)
	case isText:
		if expected && isAttribute(text) {
			d.unread = append(d.unread, text)
		}
	case v.Get("Effect").IsSet():
		d.statements = append(d.statements, v)
	default:
		for _, item := range v.Items() {
			d.search(item, expected)
		}
		for _, name := range v.Fields().Keys() {
			d.search(v.Get(name), name == "Statement")
		}
	}
}

// isAttribute reports whether a text is an attribute of another resource, which could be a whole document.
func isAttribute(text string) bool {
	resource, _, dotted := strings.Cut(text, ".")
	_, mentioned := Mentioned(resource)
	return dotted && mentioned
}

// accountRoot is how a service spells a principal that the template gives as an account ID.
var accountRoot = lazy.Regexp(`^arn:[a-z0-9-]+:iam::(\d{12}):root$`)

func (p Policy) statementOf(r Resource, source value.Value, holder string) statement {
	s := statement{
		subject:    holder,
		deny:       strings.EqualFold(textAt(source, "Effect"), "Deny"),
		actions:    patterns(set(textsAt(source, "Action")), set(textsAt(source, "NotAction"))),
		resources:  patterns(r.names(source, "Resource"), r.names(source, "NotResource")),
		principals: patterns(r.names(source, "Principal"), r.names(source, "NotPrincipal")),
	}
	for i, principal := range s.principals {
		s.principals[i] = accountRoot().ReplaceAllString(principal, "$1")
	}
	// In the policy of a resource, * is only that resource.
	onlyItself := slices.Equal(s.resources, []string{"*"}) || slices.Equal(s.resources, []string{holder})
	if !s.ofIdentity() && !p.Filters && onlyItself {
		s.resources = unnamed()
	}
	condition := source.Get("Condition")
	if condition.Kind() != value.Object {
		s.conditions = lists.Map(texts(condition), func(text string) Condition { return Condition{Test: text} })
	}
	for _, operator := range condition.Fields().Keys() {
		keys := condition.Get(operator)
		for _, key := range keys.Fields().Keys() {
			s.conditions = append(s.conditions, r.condition(operator+" "+key, keys.Get(key)))
		}
	}
	return s
}

// patterns returns the values of an element. Those of its negation are one pattern.
func patterns(listed, excepted []string) []string {
	switch {
	case len(excepted) > 0:
		return []string{except + strings.Join(excepted, ", ")}
	case len(listed) > 0:
		return listed
	}
	return unnamed()
}

func (r Resource) condition(test string, values value.Value) Condition {
	named := texts(values)
	for i := range named {
		named[i] = r.Aliases.mention(named[i])
	}
	return Condition{Test: test, Values: lists.Or(set(named), []string{""})}
}

// Grant reads a resource whose params are the parts of one statement, as those of a function's permission are.
type Grant struct {
	Holder     string // names the object that the statement is about
	Action     string
	Principal  string
	Conditions []string
}

// Paths implements Rule.
func (g Grant) Paths() []string {
	return append([]string{g.Holder, g.Action, g.Principal}, g.Conditions...)
}

func (g Grant) compare(r Resource) []Change {
	return compareStatements(g.read(r, r.Old), g.read(r, r.New), "")
}

func (g Grant) read(r Resource, params value.Map) []statement {
	source := value.OfMap(params)
	s := statement{actions: r.names(source, g.Action), principals: r.names(source, g.Principal), resources: unnamed()}
	if len(s.actions) == 0 || len(s.principals) == 0 {
		return nil
	}
	s.subject = r.holders(params, []string{g.Holder})[0]
	for _, name := range g.Conditions {
		if !params[name].IsNil() {
			s.conditions = append(s.conditions, r.condition(name, params[name]))
		}
	}
	return []statement{s}
}

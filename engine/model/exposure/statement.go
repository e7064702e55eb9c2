package exposure

import (
	"slices"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// statement allows or denies each of its actions on each of its resources to each of its principals.
type statement struct {
	subject                        string
	deny                           bool
	actions, resources, principals []string    // patterns; never empty
	conditions                     []Condition // all must hold
}

// except begins the pattern of a NotAction, NotResource or NotPrincipal.
const except = "all but "

// unnamed returns the patterns of an element that a statement leaves out.
func unnamed() []string { return []string{""} }

// ofIdentity reports whether the statement says what its subject may do, rather than who may use it.
func (s statement) ofIdentity() bool { return s.principals[0] == "" }

// compareStatements lists only the permissions that come or go, so that one more action is one short line.
func compareStatements(old, new []statement, path value.Path) []Change {
	out := slices.Concat(missingStatements(new, old, false), missingStatements(old, new, true))
	for i := range out {
		out[i].Path = path
	}
	return out
}

func missingStatements(statements, others []statement, removed bool) []Change {
	var out []Change
	for _, s := range statements {
		out = append(out, s.missingFrom(others, removed)...)
	}
	return merge(out, func(c *Change) *[]string { return &c.Actions })
}

// missingFrom returns the parts of the statement that no other one lists. removed says that the others are the new ones.
func (s statement) missingFrom(others []statement, removed bool) []Change {
	others = lists.Filter(others, func(o statement) bool { return o.subject == s.subject && o.deny == s.deny })
	var out []Change
	for _, principal := range s.principals {
		var parts []Change
		for _, resource := range s.resources {
			covered, uncovered := s.missingActions(others, principal, resource)
			parts = append(parts, s.part(principal, resource, uncovered, removed, false), s.part(principal, resource, covered, removed, true))
		}
		parts = slices.DeleteFunc(parts, func(c Change) bool { return len(c.Actions) == 0 })
		out = append(out, merge(parts, func(c *Change) *[]string { return &c.Resources })...)
	}
	return merge(out, func(c *Change) *[]string { return &c.Principals })
}

// missingActions returns the actions that no other statement lists for a principal and a resource.
// covered are those that another one includes all the same, by a wildcard or by asking for less.
func (s statement) missingActions(others []statement, principal, resource string) (covered, uncovered []string) {
	var listed, included []string
	for _, o := range others {
		asksTheSame := slices.EqualFunc(o.conditions, s.conditions, Condition.equal)
		if asksTheSame && slices.Contains(o.principals, principal) && slices.Contains(o.resources, resource) {
			listed = append(listed, o.actions...)
		}
		asksNoMore := !slices.ContainsFunc(o.conditions, func(c Condition) bool { return !slices.ContainsFunc(s.conditions, c.equal) })
		if asksNoMore && anyMatches(o.principals, principal) && anyMatches(o.resources, resource) {
			included = append(included, lists.Map(o.actions, strings.ToLower)...)
		}
	}
	for _, action := range s.actions {
		switch {
		case slices.ContainsFunc(listed, func(other string) bool { return strings.EqualFold(other, action) }):
		case anyMatches(included, strings.ToLower(action)):
			covered = append(covered, action)
		default:
			uncovered = append(uncovered, action)
		}
	}
	return covered, uncovered
}

// part describes some of the statement's actions for one principal and one resource.
func (s statement) part(principal, resource string, actions []string, removed, covered bool) Change {
	c := Change{Area: Permissions, Kind: Statement, Effect: effectOf(removed, s.deny, covered), Subject: s.subject,
		Removed: removed, Deny: s.deny, Actions: actions, Condition: FormatConditions(s.conditions)}
	if principal != "" {
		c.Principals = []string{principal}
	}
	if resource != "" {
		c.Resources = []string{resource}
	}
	anyPrincipal := principal == "*" || strings.HasPrefix(principal, except)
	toAnyone := anyPrincipal && !c.LimitsCallers()
	anyAction := s.ofIdentity() && slices.ContainsFunc(actions, allActions)
	allowsMore := c.Effect == Wider && !s.deny
	c.Broad = allowsMore && (toAnyone || anyAction)
	return c
}

// allActions reports whether a pattern is about all actions of a service, or more.
func allActions(action string) bool {
	return action == "*" || strings.HasSuffix(action, ":*") || strings.HasPrefix(action, except)
}

// merge joins the changes that differ in one list only.
func merge(changes []Change, list func(*Change) *[]string) []Change {
	rest := func(c Change) string {
		*list(&c) = nil
		return string(c.Effect) + c.key()
	}
	var out []Change
	for _, alike := range lists.GroupBy(changes, rest) {
		joined := alike[0]
		for _, c := range alike[1:] {
			*list(&joined) = set(slices.Concat(*list(&joined), *list(&c)))
			joined.Broad = joined.Broad || c.Broad
		}
		out = append(out, joined)
	}
	return out
}

func anyMatches(patterns []string, text string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool { return matches(pattern, text) })
}

// matches reports whether a pattern with * includes a text, which may be a pattern itself.
func matches(pattern, text string) bool {
	if pattern == text || pattern == "*" {
		return true
	}
	parts := strings.Split(pattern, "*")
	if len(parts) == 1 || strings.HasPrefix(pattern, except) || strings.HasPrefix(text, except) {
		return false
	}
	text, ok := strings.CutPrefix(text, parts[0])
	for _, part := range parts[1 : len(parts)-1] {
		if !ok {
			return false
		}
		_, text, ok = strings.Cut(text, part)
	}
	return ok && strings.HasSuffix(text, parts[len(parts)-1])
}

package delta

import (
	"slices"
	"strings"

	"reclaim/engine/model/value"
)

// Permission is one action that a policy statement allows or denies. Resource and Principal are "" where it names none.
type Permission struct {
	Action, Resource, Principal string
	Denied                      bool
	Conditional                 bool
}

// AllActions reports whether it is about all actions of a service, or of all services.
func (p Permission) AllActions() bool {
	return p.Action == "*" || strings.HasSuffix(p.Action, ":*") && !strings.HasPrefix(p.Action, except)
}

// Broad reports whether it is about all actions, or about anyone without a condition.
func (p Permission) Broad() bool {
	return p.AllActions() || strings.HasPrefix(p.Action, except) || p.Principal == "*" && !p.Conditional
}

const (
	except = "all but " // how NotAction, NotResource and NotPrincipal are written
	notYet = "(known later)"
	// maxPermissions bounds the work for one statement, which is actions × resources × principals.
	maxPermissions = 5000
)

// Wider lists what the IAM policies in new allow and those in old did not, and what only those in old deny.
// It evaluates no conditions and cannot see secrets, so an empty result does not prove that nothing gets wider.
func Wider(old, new value.Value) []Permission {
	before, after := statementsIn(old), statementsIn(new)
	return append(uncovered(after, before, "Allow"), uncovered(before, after, "Deny")...)
}

type statement struct {
	source                         value.Value
	effect                         string
	actions, resources, principals []string
}

func statementsIn(v value.Value) (out []statement) {
	parsed(v).Walk("", func(_ value.Path, e value.Value) bool {
		doc := parsed(e).Value
		if !isPolicy(doc) {
			return !e.Sensitive()
		}
		for _, s := range normalized(doc).Get("Statement").Items() {
			out = append(out, statement{s, s.Fields().Text("Effect"), patterns(s, "Action"), patterns(s, "Resource"), patterns(s, "Principal")})
		}
		return false
	})
	return out
}

func patterns(s value.Value, element string) []string {
	if not := texts(s.Get("Not" + element)); len(not) > 0 {
		return []string{except + strings.Join(not, ", ")}
	}
	if list := texts(s.Get(element)); len(list) > 0 {
		return list
	}
	return []string{""}
}

func texts(v value.Value) (out []string) {
	v.Walk("", func(_ value.Path, e value.Value) bool {
		if text, ok := e.Str(); ok {
			out = append(out, text)
		} else if e.Kind() == value.Unknown {
			out = append(out, notYet)
		}
		return true
	})
	return out
}

// uncovered lists the permissions of one effect in list that no statement of others includes.
func uncovered(list, others []statement, effect string) (out []Permission) {
	for _, s := range list {
		if s.effect != effect || slices.ContainsFunc(others, func(o statement) bool { return value.Equal(o.source, s.source) }) {
			continue
		}
		condition := s.source.Get("Condition")
		actions, resources := len(s.actions), len(s.resources)
		for i := range min(actions*resources*len(s.principals), maxPermissions) {
			p := Permission{s.actions[i%actions], s.resources[i/actions%resources], s.principals[i/actions/resources],
				effect == "Deny", !condition.IsNil()}
			if !slices.ContainsFunc(others, func(o statement) bool { return o.effect == effect && o.includes(p, condition) }) {
				out = append(out, p)
			}
		}
	}
	return out
}

func (s statement) includes(p Permission, condition value.Value) bool {
	own := s.source.Get("Condition")
	return (own.IsNil() || value.Equal(own, condition) || condition.HasUnknown()) &&
		slices.ContainsFunc(s.actions, func(a string) bool { return matches(strings.ToLower(a), strings.ToLower(p.Action)) }) &&
		slices.ContainsFunc(s.resources, func(r string) bool { return matches(r, p.Resource) }) &&
		slices.ContainsFunc(s.principals, func(who string) bool { return matches(who, p.Principal) })
}

// matches reports whether text fits a pattern with *. A value that is not known yet usually replaces the old one, so it fits.
func matches(pattern, text string) bool {
	if pattern == text || pattern == notYet || text == notYet {
		return true
	}
	parts := strings.Split(pattern, "*")
	text, ok := strings.CutPrefix(text, parts[0])
	if !ok || len(parts) == 1 || strings.HasPrefix(pattern, except) {
		return false
	}
	for _, part := range parts[1 : len(parts)-1] {
		if _, text, ok = strings.Cut(text, part); !ok {
			return false
		}
	}
	return strings.HasSuffix(text, parts[len(parts)-1])
}

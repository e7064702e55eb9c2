package diff

import (
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// This file recognizes kept values that may be secrets (S32). For example, a template gives a function the variable
// TOKEN=placeholder, and somebody enters the real token in the console. Every later plan lists that drift, and would
// print and store the token.
//
// A variable is a string in a map, or in a member whose name ends in Value. A tag is no variable, and neither is a part
// of a document, because a reviewer must be able to read a changed policy.

// shortestSecretVariable is the length from which a variable may be a secret. Values such as "debug" stay readable.
const shortestSecretVariable = 8

// hasChangedVariable reports whether the live value at p has a variable that may be a secret, and that Reclaim has not set.
func (p place) hasChangedVariable() bool {
	if p.inTags() {
		return false
	}
	variablesOf := func(v value.Value) []string {
		return variables(p.f, v, p.inMap || strings.HasSuffix(string(p.path), "Value"))
	}
	ours := slices.Concat(variablesOf(p.want), variablesOf(p.last))
	return slices.ContainsFunc(variablesOf(p.read), func(text string) bool {
		return len(text) >= shortestSecretVariable && !slices.Contains(ours, text)
	})
}

// variables returns the values of the variables in v. isVariable says whether v's own place makes a string a variable.
func variables(f *resource.Field, v value.Value, isVariable bool) (texts []string) {
	if v.Kind() == value.String && isVariable {
		return []string{v.Reveal()}
	}
	for _, item := range v.Items() {
		texts = append(texts, variables(elem(f), item, isVariable)...)
	}
	hasEntries := isMap(f, v)
	for name, inner := range v.Fields() {
		if !strings.HasSuffix(name, "Tags") || hasEntries {
			texts = append(texts, variables(member(f, name), inner, hasEntries || strings.HasSuffix(name, "Value"))...)
		}
	}
	return texts
}

// isMap reports whether v is a map, and no document. The registry types many maps as JSON, such as a Glue job's
// arguments. Unlike a document, such a map has only scalars.
func isMap(f *resource.Field, v value.Value) bool {
	isNested := slices.ContainsFunc(v.Fields().Keys(), func(name string) bool { return !v.Get(name).IsScalar() })
	return f.Type == resource.TMap || (f.Type == resource.TJSON && f.Loose && !isNested)
}

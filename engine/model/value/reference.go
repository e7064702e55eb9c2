package value

import (
	"regexp"
	"slices"
	"strings"
)

// reference matches a dynamic reference to a secret. Only the target service gets the secret itself (S32).
var reference = regexp.MustCompile(`\{\{resolve:(?:ssm-secure|secretsmanager):[^{}]+\}\}`)

// References returns the references to secrets in v, sorted, without repeats.
func (v Value) References() []string {
	if !v.HasReference() { // much cheaper than the walk
		return nil
	}
	var out []string
	v.Walk("", func(_ Path, e Value) bool {
		if e.refersToSecret() {
			out = append(out, reference.FindAllString(e.Reveal(), -1)...)
		}
		return true
	})
	slices.Sort(out)
	return slices.Compact(out)
}

// HasReference reports whether v or anything inside it refers to a secret.
func (v Value) HasReference() bool { return v.any(Value.refersToSecret) }

func (v Value) refersToSecret() bool {
	return v.kind == String && strings.Contains(v.Reveal(), "{{resolve:") && reference.MatchString(v.Reveal())
}

// HasSecret reports whether anything in v is sensitive or refers to a secret.
func (v Value) HasSecret() bool {
	return v.any(func(e Value) bool { return e.sensitive || e.refersToSecret() })
}

// WithSecrets returns v with each reference replaced by its secret. Every text that has one is sensitive.
func (v Value) WithSecrets(secrets map[string]string) Value {
	if !v.HasReference() {
		return v
	}
	return v.Rewrite(func(e Value) Value {
		if !e.HasReference() {
			return e
		}
		sources := []Value{e}
		text := reference.ReplaceAllStringFunc(e.Reveal(), func(ref string) string {
			sources = append(sources, Of(secrets[ref]).AsSensitive())
			return secrets[ref]
		})
		return Of(text).MadeOf(sources...)
	})
}

// Covered replaces secrets in a read with the references that known has there. Anything that might be a secret is marked sensitive.
func Covered(read, known Value) Value {
	switch {
	case !read.IsSet() || !known.HasReference():
		return read
	case known.kind == String && read.kind != List && read.kind != Object:
		return known
	case known.kind == Object && read.kind == Object:
		m := make(Map, len(read.Fields()))
		for k, e := range read.Fields() {
			m[k] = Covered(e, known.Get(k))
		}
		return OfMap(m)
	case known.kind == List && read.kind == List:
		items := make([]Value, len(read.Items()))
		for i, e := range read.Items() {
			items[i] = coveredItem(e, known.Items())
		}
		return ListOf(items...)
	default:
		return read.AsSensitive()
	}
}

// coveredItem matches a read item with a sent one, since a service may reorder lists.
func coveredItem(read Value, known []Value) Value {
	for _, k := range known {
		if c := Covered(read, k); Equal(c, k) {
			return c
		}
	}
	return read.AsSensitive()
}

package value

import (
	"regexp"
	"slices"
	"strings"
)

const referencePrefix = `\{\{resolve:(?:ssm-secure|secretsmanager):`

// reference matches a dynamic reference to a secret. Only the target service gets the secret itself (S32).
var reference = regexp.MustCompile(referencePrefix + `[^{}]+\}\}`)

var referenceStart = regexp.MustCompile(referencePrefix)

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

// AwaitsReference reports whether v has an unknown value whose known text opens a reference to a secret, as
// {{resolve:secretsmanager:${Login}}} does while the ARN of Login is unknown.
func (v Value) AwaitsReference() bool {
	opensReference := func(p Part) bool { return referenceStart.MatchString(p.Text) }
	return v.any(func(e Value) bool { return e.kind == Unknown && slices.ContainsFunc(e.Parts(), opensReference) })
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
		return ListOf(coveredItems(read.Items(), known.Items())...)
	default:
		return read.AsSensitive()
	}
}

// coveredItems pairs the items of a read with the sent items, the most similar first, and covers each pair. A service
// may reorder a list and add defaults to its items. An item without a partner may be a secret.
func coveredItems(read, known []Value) []Value {
	type pair struct{ read, known, score int }
	var pairs []pair
	for i := range read {
		for j := range known {
			equal, different := countMatches(read[i], known[j])
			if equal > different || different == 0 {
				pairs = append(pairs, pair{i, j, equal - different})
			}
		}
	}
	slices.SortStableFunc(pairs, func(a, b pair) int { return b.score - a.score })

	items := mapItems(read, Value.AsSensitive)
	isCovered := make([]bool, len(read))
	isUsed := make([]bool, len(known))
	for _, p := range pairs {
		if !isCovered[p.read] && !isUsed[p.known] {
			items[p.read] = coveredItem(read[p.read], known[p.known])
			isCovered[p.read] = true
			isUsed[p.known] = true
		}
	}
	return items
}

// coveredItem covers one list item. Every scalar that was not sent is marked sensitive, because the pairing is a guess.
func coveredItem(read, known Value) Value {
	return Covered(read, known).Rewrite(func(leaf Value) Value {
		wasSent := known.any(func(sent Value) bool { return sent.IsScalar() && sent.Reveal() == leaf.Reveal() })
		if wasSent || leaf.IsNil() {
			return leaf
		}
		return leaf.AsSensitive()
	})
}

// countMatches counts the scalars of known that read has too, and those for which read has another value. Secrets and
// missing members count as neither.
func countMatches(read, known Value) (equal, different int) {
	switch {
	case read.IsNil(), known.kind == Hash, known.refersToSecret():
	case known.kind == Object && read.kind == Object:
		for name, member := range known.Fields() {
			e, d := countMatches(read.Get(name), member)
			equal += e
			different += d
		}
	case known.kind == List && read.kind == List:
		for _, item := range known.Items() {
			best := 0
			for _, candidate := range read.Items() {
				e, _ := countMatches(candidate, item)
				best = max(best, e)
			}
			equal += best
		}
	case read.Reveal() == known.Reveal():
		equal = 1
	default:
		different = 1
	}
	return equal, different
}

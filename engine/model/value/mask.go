package value

import (
	"slices"
	"strings"
	"unicode"
)

// MadeOf returns v as a value that was computed from others. It is sensitive if one of them is, and Mask then also finds their
// secrets: a service may quote only the password in a connection string.
func (v Value) MadeOf(sources ...Value) Value {
	if !slices.ContainsFunc(sources, Value.Sensitive) {
		return v
	}
	v = v.AsSensitive()
	if v.kind != String {
		return v
	}
	made := &hidden{text: v.Reveal()}
	for _, source := range sources {
		switch secrets := source.secrets(); {
		case len(secrets) > 0:
			made.secrets = append(made.secrets, secrets...)
		case source.sensitive && source.IsScalar():
			made.secrets = append(made.secrets, source.Reveal())
		}
	}
	slices.Sort(made.secrets)
	made.secrets = slices.Compact(made.secrets)
	v.data = &made
	return v
}

func (v Value) secrets() []string {
	if h, ok := v.data.(**hidden); ok {
		return (*h).secrets
	}
	return nil
}

// RevealSecrets returns the sensitive texts in v, and the secrets that they were made of.
func (v Value) RevealSecrets() []string {
	var secrets []string
	v.Walk("", func(_ Path, e Value) bool {
		if e.sensitive {
			secrets = append(secrets, e.Reveal())
			secrets = append(secrets, e.secrets()...)
		}
		return true
	})
	return slices.DeleteFunc(secrets, func(secret string) bool { return secret == "" })
}

// Mask replaces each of v's secrets in a text from outside.
func (v Value) Mask(text, mask string) string {
	secrets := v.RevealSecrets()
	// Longest first: masking a part of a longer secret would leave the rest of it readable.
	slices.SortFunc(secrets, func(a, b string) int { return len(b) - len(a) })
	for _, secret := range secrets {
		text = strings.ReplaceAll(text, secret, mask)
	}
	return text
}

// Mask is Value.Mask for a value that may have only the hashes of its secrets. It finds one of those where it is no part of a longer
// word. That takes a hash of every run of words, so it is meant for a short text such as an error.
func (s Sealer) Mask(v Value, text, mask string) string {
	hashes := map[string]bool{}
	v.Walk("", func(_ Path, e Value) bool {
		if e.keyed() {
			hashes[e.text] = true
		}
		return true
	})
	found := []Value{v}
	edges := wordEdges(text)
	for i := 0; len(hashes) > 0 && i < len(edges); i++ {
		for _, end := range edges[i+1:] {
			if part := Of(text[edges[i]:end]); hashes[s.hash(part)] {
				found = append(found, part.AsSensitive())
			}
		}
	}
	return ListOf(found...).Mask(text, mask)
}

// wordEdges returns the offsets in a text that do not lie between two letters or digits.
func wordEdges(text string) (edges []int) {
	inWord := false
	for at, r := range text {
		wasInWord := inWord
		inWord = unicode.IsLetter(r) || unicode.IsDigit(r)
		if !wasInWord || !inWord {
			edges = append(edges, at)
		}
	}
	return append(edges, len(text))
}

package value

import (
	"encoding/json"
	"net/url"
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

// Mask replaces each of v's secrets in a text from outside, also where the text has them escaped; see [Needle].
func (v Value) Mask(text, mask string) string {
	secrets := v.RevealSecrets()
	// Longest first: masking a part of a longer secret would leave the rest of it readable.
	slices.SortFunc(secrets, func(a, b string) int { return len(b) - len(a) })
	for _, secret := range secrets {
		text = NewNeedle(secret).Replace(text, mask)
	}
	return text
}

// Mask is Value.Mask for a value that may have only the hashes of its secrets; see [Sealer.Recognize].
func (s Sealer) Mask(v Value, text, mask string) string {
	return ListOf(v, Of(s.Recognize(v, text)).AsSensitive()).Mask(text, mask)
}

// mostEdges limits how many words and punctuation marks a recognized secret can have. Without a limit, the cost of
// Recognize would grow with the cube of the text's length.
const mostEdges = 128

// Recognize returns the secrets in a text whose hashes v has. It finds a secret that is no part of a longer word, also
// in JSON or URL encoding. That takes a hash of every run of words, so it is meant for a short text such as an error.
func (s Sealer) Recognize(v Value, text string) (secrets []string) {
	hashes := map[string]bool{}
	v.Walk("", func(_ Path, e Value) bool {
		if e.keyed() {
			hashes[e.text] = true
		}
		return true
	})
	if len(hashes) == 0 {
		return nil
	}
	edges := wordEdges(text)
	for i, start := range edges {
		for _, end := range edges[i+1 : min(i+1+mostEdges, len(edges))] {
			for _, candidate := range decodings(text[start:end]) {
				if hashes[s.hash(Of(candidate))] {
					secrets = append(secrets, candidate)
				}
			}
		}
	}
	return secrets
}

// decodings returns a text, and what the text means in a JSON string or in a URL.
func decodings(text string) []string {
	all := []string{text}
	if !strings.ContainsAny(text, `\%+`) {
		return all
	}
	var fromJSON string
	err := json.Unmarshal([]byte(`"`+text+`"`), &fromJSON)
	if err == nil {
		all = append(all, fromJSON)
	}
	fromURL, err := url.QueryUnescape(text)
	if err == nil {
		all = append(all, fromURL)
	}
	return slices.Compact(all)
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

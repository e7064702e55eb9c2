package value

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"net/url"
	"regexp"
	"slices"
	"strconv"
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

// In a long text, Recognize limits how many words and punctuation marks a secret can have. Its cost would otherwise
// grow with the cube of the text's length.
const (
	hashesPerText  = 20_000
	edgesPerSecret = 64 // at least
)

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
	for _, decoded := range decodings(text) {
		secrets = append(secrets, s.findHashed(hashes, decoded)...)
	}
	return secrets
}

// findHashed returns the runs of words that have one of the hashes. It computes what Sealer.hash does, but quotes each
// word only once, which is several times faster.
func (s Sealer) findHashed(hashes map[string]bool, text string) (found []string) {
	edges := wordEdges(text)
	escaped := make([]string, len(edges)) // the text between the previous edge and this one
	for i := 1; i < len(edges); i++ {
		quoted := strconv.Quote(text[edges[i-1]:edges[i]])
		escaped[i] = quoted[1 : len(quoted)-1]
	}
	span := max(edgesPerSecret, hashesPerText/len(edges))
	mac := hmac.New(sha256.New, s.key)
	var canonical, sum, digits []byte
	for first := range edges {
		canonical = append(canonical[:0], '"')
		for last := first + 1; last <= first+span && last < len(edges); last++ {
			canonical = append(canonical, escaped[last]...)
			mac.Reset()
			mac.Write(append(canonical, '"'))
			sum = mac.Sum(sum[:0])
			digits = hex.AppendEncode(digits[:0], sum)
			if hashes[string(digits)] {
				found = append(found, text[edges[first]:edges[last]])
			}
		}
	}
	return found
}

var (
	jsonEscapes = regexp.MustCompile(`(?:\\u[0-9a-fA-F]{4}|\\["\\/bfnrt])+`)
	urlEscape   = regexp.MustCompile(`%[0-9a-fA-F]{2}|\+`)
)

// decodings returns a text as it is, without its JSON escapes, and without its URL escapes.
func decodings(text string) []string {
	fromJSON := jsonEscapes.ReplaceAllStringFunc(text, func(escapes string) string {
		decoded, err := ParseJSON([]byte(`"` + escapes + `"`))
		if err != nil {
			return escapes
		}
		return decoded.Reveal()
	})
	fromURL := urlEscape.ReplaceAllStringFunc(text, func(escape string) string {
		return mustSucceed(url.QueryUnescape(escape))
	})
	return slices.Compact([]string{fromJSON, text, fromURL})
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

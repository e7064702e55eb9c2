package value

import (
	"crypto/hmac"
	"crypto/sha256"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// For a hash without a length, the search must try every run of words. In a long text, it limits how many words and
// punctuation marks such a secret can have, because its cost would otherwise grow with the cube of the text's length.
const (
	hashesPerText  = 20_000
	edgesPerSecret = 64 // at least
)

// findByHash returns the parts of a text, from one word edge to another, that have one of the Finder's hashes. It computes
// what Sealer.hash does, but quotes each word only once, which is several times faster.
func (f *Finder) findByHash(text string) (found []string) {
	edges := wordEdges(text)
	quoted, quotedEdges := quoteBetween(text, edges)
	mac := hmac.New(sha256.New, f.sealer.key)
	var canonical, sum []byte
	try := func(first, last int) {
		canonical = append(canonical[:0], '"')
		canonical = append(canonical, quoted[quotedEdges[first]:quotedEdges[last]]...)
		canonical = append(canonical, '"')
		mac.Reset()
		mac.Write(canonical)
		sum = mac.Sum(sum[:0])
		if _, isSecret := f.hashes[digest(sum)]; isSecret {
			found = append(found, text[edges[first]:edges[last]])
		}
	}
	span := 0
	if f.untraced > 0 {
		span = max(edgesPerSecret, hashesPerText/len(edges))
	}
	for first, start := range edges {
		for last := first + 1; last <= first+span && last < len(edges); last++ {
			try(first, last)
		}
		for _, length := range f.lengths {
			if last, isEdge := slices.BinarySearch(edges, start+length); isEdge && last > first+span {
				try(first, last)
			}
		}
	}
	return found
}

// quoteBetween escapes a text as strconv.Quote does, and returns the offset that each edge has in the result.
func quoteBetween(text string, edges []int) (quoted []byte, offsets []int) {
	quoted = make([]byte, 0, len(text))
	offsets = make([]int, len(edges))
	var word []byte
	for i := 1; i < len(edges); i++ {
		word = strconv.AppendQuote(word[:0], text[edges[i-1]:edges[i]])
		quoted = append(quoted, word[1:len(word)-1]...)
		offsets[i] = len(quoted)
	}
	return quoted, offsets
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

var (
	jsonEscapes = regexp.MustCompile(`(?:\\u[0-9a-fA-F]{4}|\\["\\/bfnrt])+`)
	urlEscape   = regexp.MustCompile(`%[0-9a-fA-F]{2}|\+`)
	colourCode  = regexp.MustCompile(`(?:\x1b|\\+u001[bB])\[[0-9;]*[mK]`)
)

// deepestJSON is how often a secret may have been escaped. For example, a function logs a request, whose body is JSON,
// and Lambda wraps that line in its own JSON.
const deepestJSON = 3

// decodings returns a text as it is, without its URL escapes, and after each removal of JSON escapes.
func decodings(text string) []string {
	all := []string{text}
	if strings.ContainsAny(text, "%+") {
		all = append(all, urlEscape.ReplaceAllStringFunc(text, func(escape string) string {
			return mustSucceed(url.QueryUnescape(escape))
		}))
	}
	for depth := 0; depth < deepestJSON && strings.Contains(text, `\`); depth++ {
		text = jsonEscapes.ReplaceAllStringFunc(text, fromJSON)
		all = append(all, text)
	}
	return slices.Compact(all)
}

func fromJSON(escapes string) string {
	decoded, err := ParseJSON([]byte(`"` + escapes + `"`))
	if err != nil {
		return escapes
	}
	return decoded.Reveal()
}

// withoutColours removes a terminal's colour codes, also from JSON. The "m" that ends a code would otherwise count as the
// first letter of the next word.
func withoutColours(text string) string {
	if !strings.ContainsAny(text, "\x1b\\") {
		return text
	}
	return colourCode.ReplaceAllLiteralString(text, "")
}

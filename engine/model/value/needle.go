package value

import (
	"fmt"
	"regexp"
	"strings"
	"sync"
	"unicode/utf16"
)

// A Needle finds a string in a text, also where the text has it in JSON or URL encoding. Encoders disagree on which
// characters to escape, so each character may have any of its forms.
type Needle struct {
	anchor  string // the longest part that no encoder changes; most texts lack it, and then need no pattern
	pattern func() *regexp.Regexp
}

// NewNeedle returns the needle for a string that is not empty.
func NewNeedle(text string) Needle {
	var n Needle
	for part := range strings.FieldsFuncSeq(text, mayBeEscaped) {
		if len(part) > len(n.anchor) {
			n.anchor = part
		}
	}
	n.pattern = sync.OnceValue(func() *regexp.Regexp {
		var pattern strings.Builder
		for _, r := range text {
			pattern.WriteString(patternOfRune(r))
		}
		return regexp.MustCompile(pattern.String())
	})
	return n
}

// Find returns the start and end offset of each occurrence.
func (n Needle) Find(text string) [][]int {
	if !strings.Contains(text, n.anchor) {
		return nil
	}
	return n.pattern().FindAllStringIndex(text, -1)
}

// Replace replaces each occurrence.
func (n Needle) Replace(text, replacement string) string {
	if !strings.Contains(text, n.anchor) {
		return text
	}
	return n.pattern().ReplaceAllLiteralString(text, replacement)
}

func mayBeEscaped(r rune) bool {
	isLetter := (r >= 'a' && r <= 'z') || (r >= 'A' && r <= 'Z')
	isDigit := r >= '0' && r <= '9'
	return !isLetter && !isDigit
}

// shortEscapes has the patterns of the escapes that do not contain a character's code. Backslashes multiply where JSON
// is nested in JSON.
var shortEscapes = map[rune]string{
	'\n': `\\+n`, '\r': `\\+r`, '\t': `\\+t`, '\b': `\\+b`, '\f': `\\+f`,
	'"': `\\+"`, '\'': `\\+'`, '/': `\\+/`, '\\': `\\+`, ' ': `\+`,
}

func patternOfRune(r rune) string {
	if !mayBeEscaped(r) {
		return string(r)
	}
	var inJSON, inURL string
	for _, unit := range utf16.AppendRune(nil, r) {
		inJSON += fmt.Sprintf(`\\+u%04x`, unit)
	}
	for _, b := range []byte(string(r)) {
		inURL += fmt.Sprintf("%%%02x", b)
	}
	escaped := "(?i:" + inJSON + "|" + inURL + ")"
	if short, ok := shortEscapes[r]; ok {
		escaped += "|" + short
	}
	return "(?:" + escaped + "|" + regexp.QuoteMeta(string(r)) + ")"
}

package theme

import (
	"strings"
	"testing"
	"unicode"
)

// FuzzThemes checks that no theme file panics, or gets a control character into a message.
func FuzzThemes(f *testing.F) {
	var all strings.Builder
	for _, key := range colourKeys() {
		all.WriteString(key + ": #a0b0c0\n")
	}
	f.Add(all.String())
	f.Add("# mine\nbase: light\n\x1b: 1\n")
	f.Fuzz(func(t *testing.T, text string) {
		if _, err := read("mine", strings.NewReader(text)); err != nil && strings.ContainsFunc(err.Error(), unicode.IsControl) {
			t.Fatalf("%q", err)
		}
	})
}

// Package clean makes outside text safe for a terminal.
//
// [Clean] returns only printable characters and spaces. Anything that could move the cursor, colour the screen, reorder or hide text
// becomes a visible escape. Nothing is dropped.
package clean

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// maxMarks is how many combining marks may follow one character; more of them would be drawn over other lines.
const maxMarks = 4

// Clean returns s as one line. Control characters become \n, \t or \x1b, bytes that are no UTF-8 become \xff, and
// other characters without a shape of their own (bidi overrides, zero width, C1 controls, separators) become <U+202E>.
// Text that is harmless already comes back unchanged.
func Clean(s string) string {
	if _, isPlain := PlainWidth(s); isPlain {
		return s
	}
	var b strings.Builder
	b.Grow(len(s) + 16)
	marks := maxMarks // a mark needs a character before it
	for i := 0; i < len(s); {
		r, n := utf8.DecodeRuneInString(s[i:])
		switch {
		case r == utf8.RuneError && n == 1:
			fmt.Fprintf(&b, `\x%02x`, s[i])
			marks = 0
		case unicode.Is(unicode.M, r) && marks >= maxMarks:
			fmt.Fprintf(&b, "<U+%04X>", r)
		case unicode.Is(unicode.M, r):
			b.WriteRune(r)
			marks++
		default:
			b.WriteString(shown(r))
			marks = 0
		}
		i += n
	}
	return b.String()
}

// Lines splits s at its line ends and cleans each line. It returns at least one line.
func Lines(s string) []string {
	lines := strings.Split(strings.ReplaceAll(s, "\r\n", "\n"), "\n")
	for i := range lines {
		lines[i] = Clean(lines[i])
	}
	return lines
}

// PlainWidth is the fast path: it returns the cells of a text that has only plain characters.
func PlainWidth(s string) (cells int, isPlain bool) {
	for _, r := range s {
		if !plain(r) {
			return 0, false
		}
		cells++
	}
	return cells, true
}

// plain reports the characters that most text of a screen is made of: printable ASCII, lines and blocks, and a few signs.
// Each is harmless and takes one cell.
func plain(r rune) bool {
	if r < 0x7f {
		return r >= ' '
	}
	lineOrBlock := r >= 0x2500 && r < 0x25a0
	sign := r == '…' || r == '›' || r == '·' || r == '▸' || r == '▾' || r == '→'
	return lineOrBlock || sign
}

func shown(r rune) string {
	switch {
	case r == '\n':
		return `\n`
	case r == '\r':
		return `\r`
	case r == '\t':
		return `\t`
	case r < 0x20 || r == 0x7f:
		return fmt.Sprintf(`\x%02x`, r)
	case !unicode.IsGraphic(r) || invisible(r):
		return fmt.Sprintf("<U+%04X>", r)
	}
	return string(r)
}

// invisible reports letters that Unicode draws as nothing (the Hangul fillers, braille blank).
func invisible(r rune) bool {
	switch r {
	case 0x115F, 0x1160, 0x2800, 0x3164, 0xFFA0:
		return true
	}
	return false
}

package testtool

import (
	"slices"
	"strings"

	"reclaim/engine/words"
)

// Says reports whether text has the message's sentence, however it is wrapped. A missing argument, or * in one, matches anything.
func Says(text string, message words.Message) bool {
	const wildcard = "\x00"
	args := slices.Repeat([]string{wildcard}, 9)
	for i, arg := range message.Args {
		args[i] = strings.ReplaceAll(arg, "*", wildcard)
	}
	message.Args = args
	rest := Unwrap(text)
	for part := range strings.SplitSeq(Unwrap(message.String()), wildcard) {
		_, after, found := strings.Cut(rest, part)
		if !found {
			return false
		}
		rest = after
	}
	return true
}

// Unwrap puts text on one line. Where a line breaks depends on the length of random names.
func Unwrap(text string) string { return strings.Join(strings.Fields(text), " ") }

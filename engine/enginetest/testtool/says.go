package testtool

import (
	"regexp"
	"slices"
	"strings"

	"reclaim/engine/words"
)

// Says reports whether text has the fact's sentence, however it is wrapped. A missing argument, or * in one, matches anything.
func Says(text string, fact words.Fact) bool {
	const wildcard = "\x00"
	args := slices.Repeat([]string{wildcard}, 9)
	for i, arg := range fact.Args {
		args[i] = strings.ReplaceAll(arg, "*", wildcard)
	}
	fact.Args = args
	pattern := strings.ReplaceAll(regexp.QuoteMeta(Unwrap(fact.String())), wildcard, ".*")
	return regexp.MustCompile(pattern).MatchString(Unwrap(text))
}

// Unwrap puts text on one line. Where a line breaks depends on the length of random names.
func Unwrap(text string) string { return strings.Join(strings.Fields(text), " ") }

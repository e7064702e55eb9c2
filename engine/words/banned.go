package words

import (
	"regexp"
	"sync"
)

// The patterns are compiled on first use, so that no command pays for them.
var (
	banned = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`(?i)\b(nonces?|intents?|(un)?settle[ds]?|verdicts?|unproven|presumed|struck|` +
			`foreign|abandon(s|ed)?|adopt(s|ed|ing|ion)?|desired|observed|noop|epochs?|seq|anew|ours|what nobody|` +
			`mend(s|ed|ing)?|strangers?|rights|way back|\d+ differ|row \d+[a-z])\b`)
	})
	typedNames = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`--[a-z][a-z-]*|reclaim:[a-z]+|=[a-z-]+|desired count`)
	})
)

// Banned returns the engine's internal terms in a text for users. Names of flags and tags, values after "=", and ECS's
// "desired count" do not count.
func Banned(text string) []string {
	return banned().FindAllString(typedNames().ReplaceAllString(text, " "), -1)
}

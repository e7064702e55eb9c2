package app

import (
	"regexp"
	"strings"

	"reclaim/engine/support/command"
)

// secretContextKey matches the context keys that may have a secret. Nothing in a CDK app declares them.
var secretContextKey = regexp.MustCompile(`(?i)passw|secret|token|credential|key$`)

// shortestSecret keeps values such as "2" or "prod" from counting as secrets because one happens to contain them.
const shortestSecret = 8

// printableContext returns context of the form KEY=VALUE so that it is safe to print or store (S32).
// isSecret knows further secrets by their values.
func printableContext(context []string, isSecret func(text string) bool) (safe []string) {
	for _, pair := range context {
		key, text, _ := strings.Cut(pair, "=")
		if secretContextKey.MatchString(key) || (len(text) >= shortestSecret && isSecret(text)) {
			pair = command.Secret(key)
		}
		safe = append(safe, pair)
	}
	return safe
}

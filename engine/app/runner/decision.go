package runner

import (
	"strconv"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/words"
)

// ParseDecision parses a value of --decide: ID=CHOICE[:PHYSICAL].
func ParseDecision(s string) (id string, choice action.Kind, physical string, err error) {
	id, rest, _ := strings.Cut(s, "=")
	if id == "" || rest == "" {
		return "", "", "", words.ExpectedDecision.With(strconv.Quote(s))
	}
	choice, physical = ParseChoice(rest)
	return id, choice, physical, nil
}

// ParseChoice parses CHOICE[:PHYSICAL].
func ParseChoice(s string) (choice action.Kind, physical string) {
	name, physical, _ := strings.Cut(s, ":")
	return action.Named(name), physical
}

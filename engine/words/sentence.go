package words

import (
	"regexp"
	"slices"
	"strings"
)

var argument = regexp.MustCompile(`%[1-9]`)

// IsSentence reports whether a text is the code's current or former sentence, with any arguments. It identifies messages that
// are stored as text, such as a plan's notes.
func (c Code) IsSentence(text string) bool {
	matchesText := func(sentence string) bool { return matchesSentence(sentence, text) }
	return matchesText(sentences[c]) || slices.ContainsFunc(formerSentences[c], matchesText)
}

func matchesSentence(sentence, text string) bool {
	fixed := argument.Split(sentence, -1)
	text, found := strings.CutPrefix(text, fixed[0])
	if len(fixed) == 1 {
		return found && text == ""
	}
	for _, part := range fixed[1 : len(fixed)-1] {
		if found {
			_, text, found = strings.Cut(text, part)
		}
	}
	return found && strings.HasSuffix(text, fixed[len(fixed)-1])
}

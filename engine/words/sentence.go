package words

import (
	"regexp"
	"strings"
)

var argument = regexp.MustCompile(`%[1-9]`)

// IsSentence reports whether a text is the code's sentence, with any arguments. It is for what is stored as text, such as a plan's notes.
func (c Code) IsSentence(text string) bool {
	fixed := argument.Split(sentences[c], -1)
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

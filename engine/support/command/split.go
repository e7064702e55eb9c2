package command

import "strings"

// Split is the reverse of Shell. It reports false for a line that Shell would not write in that way, such as one with a
// pipe or with $'…'.
func Split(line string) (words []string, ok bool) {
	var word strings.Builder
	var isQuoted, isEscaped, hasBegun bool
	for _, r := range line + " " {
		switch {
		case isEscaped, isQuoted && r != '\'':
			word.WriteRune(r)
			isEscaped = false
		case r == '\'':
			isQuoted = !isQuoted
		case r == '\\':
			isEscaped = true
		case r == ' ':
			if hasBegun {
				words = append(words, word.String())
			}
			word.Reset()
		case strings.ContainsRune(safeInShell, r):
			word.WriteRune(r)
		default:
			return nil, false
		}
		hasBegun = r != ' '
	}
	return words, word.Len() == 0
}

package words

import (
	"strings"
	"unicode"
)

// Spaced writes a name in camel case as lower-case words: "DBSubnetGroup" is "db subnet group".
func Spaced(name string) string {
	var b strings.Builder
	runes := []rune(name)
	for i, r := range runes {
		if startsWord(runes, i) {
			b.WriteByte(' ')
		}
		b.WriteRune(unicode.ToLower(r))
	}
	return b.String()
}

// startsWord reports whether the letter at i begins a further word of a name in camel case.
func startsWord(name []rune, i int) bool {
	switch {
	case i == 0 || !unicode.IsUpper(name[i]):
		return false
	case !unicode.IsUpper(name[i-1]):
		return true
	case i+2 < len(name): // the S of "DBSubnet"
		return unicode.IsLower(name[i+1])
	}
	return string(name[i:]) == "Id" // but the s of "ARNs" is only a plural
}

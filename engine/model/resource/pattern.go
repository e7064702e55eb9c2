package resource

import (
	"regexp"
	"strings"
	"sync"
)

type pattern struct {
	text  string
	loose bool
}

var patterns sync.Map // pattern to *regexp.Regexp; nil for one that cannot be checked

// Matches reports whether text fits the field's Pattern. A Loose pattern is unanchored ECMA 262, and is skipped if RE2 cannot compile it.
func (f *Field) Matches(text string) bool {
	if f.Pattern == "" {
		return true
	}
	key := pattern{f.Pattern, f.Loose}
	re, ok := patterns.Load(key)
	if !ok {
		re = key.compile()
		patterns.Store(key, re)
	}
	expression := re.(*regexp.Regexp)
	return expression == nil || expression.MatchString(text)
}

func (p pattern) compile() *regexp.Regexp {
	if !p.loose {
		return regexp.MustCompile("^(?:" + p.text + ")$")
	}
	re, _ := regexp.Compile(ecmaEscape.ReplaceAllString(strings.ReplaceAll(p.text, `\/`, "/"), `\x{$1}`))
	return re
}

// ecmaEscape is a code point as ECMA 262 writes it.
var ecmaEscape = regexp.MustCompile(`\\u([0-9a-fA-F]{4})`)

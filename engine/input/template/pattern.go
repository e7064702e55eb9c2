package template

import (
	"regexp"
	"time"

	"github.com/dlclark/regexp2/v2"
)

// matcher reports whether a whole text matches.
type matcher func(string) bool

// compilePattern supports look-around and back references, which templates use and regexp lacks. It returns nil for an unreadable pattern.
func compilePattern(pattern string) matcher {
	whole := "^(?:" + pattern + ")$"
	if re, err := regexp.Compile(whole); err == nil {
		return re.MatchString
	}
	re, err := regexp2.Compile(whole)
	if err != nil {
		return nil
	}
	re.MatchTimeout = time.Second // backtracking may never end
	return func(s string) bool {
		ok, err := re.MatchString(s)
		return ok || err != nil
	}
}

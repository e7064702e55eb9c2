// Package words has the sentences that Reclaim says.
//
// The engine reports a [Fact]: a [Code] with its arguments. Programs and tests match the code. People read [Fact.String], or [Fact.Row]
// in a list. To add a sentence, define a code in the file of its topic and call its With method. [Banned] lists the internal terms
// that no sentence may use.
package words

import (
	"fmt"
	"strings"
	"time"
)

// Plural is "1 resource", "2 resources", "0 resources".
func Plural(n int, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return fmt.Sprintf("%d %s", n, many)
}

// Span formats a duration: "40s", "3m", "2h5m". It drops seconds from one hour on.
func Span(d time.Duration) string {
	if d >= time.Hour {
		d = d.Round(time.Minute)
	}
	text := d.Round(time.Second).String()
	for _, nothing := range []string{"m0s", "h0m"} {
		if strings.HasSuffix(text, nothing) {
			text = text[:len(text)-2]
		}
	}
	return text
}

// Clock is a time of day: "18:58:42 UTC".
func Clock(t time.Time) string { return t.UTC().Format("15:04:05 UTC") }

// Some lists at most limit names and counts the rest: "a, b and 3 more".
func Some[S ~string](names []S, limit int) string {
	var shown []string
	for _, name := range names[:min(len(names), limit)] {
		shown = append(shown, string(name))
	}
	if len(names) > limit {
		return fmt.Sprintf("%s and %d more", strings.Join(shown, ", "), len(names)-limit)
	}
	return strings.Join(shown, ", ")
}

// All says that a type's data is meant as a whole: "all items", but "the key".
func All(data string) string {
	switch first, _, _ := strings.Cut(data, " "); first {
	case "the", "its", "a", "what", "whatever", "any", "everything":
		return data
	}
	return "all " + data
}

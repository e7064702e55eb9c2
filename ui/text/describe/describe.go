// Package describe puts plans, findings and runs into the words that the terminal UI, the commands and Markdown share.
//
// For plans, start at [NewReview], which arranges their rows. [Sentences] gives the detail of one item and [Changes] its settings, of which
// [Lines] makes a diff. For a recovery, [Finding] says whose a resource is and [Answers] what can be done. For a run, [Tell] makes a [Story].
//
// The package only words what the engine has decided: it never decides what is sent, and never lays out a screen.
// All results are plain text. They contain names and values from outside, so pass them through clean.Clean before they reach a terminal.
package describe

import (
	"strings"
	"unicode/utf8"

	"reclaim/engine/model/value"
)

// Text says one thing in two lengths.
type Text struct {
	Row  string // for a column of a list
	Full string // whole sentences
}

// None stands for a value that is not set.
const None = "(none)"

// Value is a value as text. Secrets are masked, and what is not known yet is a gap: ‹Bucket.Arn›/private/*.
func Value(v value.Value) string { return gaps(nil).text(v) }

// IsSet treats null as not set, because a stored plan writes absent values as null.
func IsSet(v value.Value) bool { return v.IsSet() && v.Kind() != value.Null }

// shortValue is how many characters of a value fit in a row.
const shortValue = 40

func isShort(text string) bool {
	return utf8.RuneCountInString(text) <= shortValue && !strings.Contains(text, "\n")
}

// shorten keeps the end of a long text, where ARNs and paths differ.
func shorten(text string) string {
	if runes := []rune(text); len(runes) > shortValue {
		return "…" + string(runes[len(runes)-shortValue+1:])
	}
	return text
}

package text

import (
	"fmt"
	"strings"
	"time"

	"reclaim/engine/model/value"
	"reclaim/ui/text/describe"
)

func clock(t time.Time) string { return when(!t.IsZero(), t.UTC().Format("15:04:05.000")) }

// valueLimit is how many bytes of one value are printed.
const valueLimit = 2000

func limited(s string) string {
	if len(s) > valueLimit {
		return fmt.Sprintf("%s… (%d bytes; --json shows all)", strings.ToValidUTF8(s[:valueLimit], ""), len(s))
	}
	return s
}

// value is a value as one line of text.
func (pg Page) value(v value.Value) string { return pg.or(valueIfSet(v)) }

func valueIfSet(v value.Value) string { return when(describe.IsSet(v), limited(describe.Value(v))) }

// when returns text, or "" unless the condition is true. Pages leave empty texts out.
func when(condition bool, text string) string {
	if condition {
		return text
	}
	return ""
}

// labelled returns label and text, or "" without a text.
func labelled(label, text string) string { return when(text != "", label+text) }

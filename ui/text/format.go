package text

import (
	"fmt"
	"strings"
	"time"

	"reclaim/engine/value"
	"reclaim/ui/text/describe"
)

// Age says how long ago t was, in one unit: "38s ago".
func Age(now, t time.Time) string {
	switch d := now.Sub(t); {
	case t.IsZero():
		return "never"
	case now.IsZero():
		return Stamp(t)
	case d < 0:
		return "just now"
	default:
		return span(d) + " ago"
	}
}

// span is a time that passed, in one unit: "38s".
func span(d time.Duration) string {
	switch {
	case d < time.Minute:
		return fmt.Sprintf("%ds", int(d.Seconds()))
	case d < time.Hour:
		return fmt.Sprintf("%dm", int(d.Minutes()))
	case d < 48*time.Hour:
		return fmt.Sprintf("%dh", int(d.Hours()))
	default:
		return fmt.Sprintf("%dd", int(d.Hours()/24))
	}
}

// Stamp is a time as it is printed: UTC, to the second.
func Stamp(t time.Time) string {
	if t.IsZero() {
		return "-"
	}
	return t.UTC().Format("2006-01-02 15:04:05 UTC")
}

func clock(t time.Time) string { return when(!t.IsZero(), t.UTC().Format("15:04:05.000")) }

// Short is the part of a fingerprint that screens show.
func Short(fingerprint string) string { return fingerprint[:min(len(fingerprint), 12)] }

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

// join joins the parts that are not empty.
func join(separator string, parts ...string) string {
	return strings.Join(filter(parts, func(s *string) bool { return *s != "" }), separator)
}

// labelled returns label and text, or "" without a text.
func labelled(label, text string) string { return when(text != "", label+text) }

func each[T, R any](list []T, f func(T) R) (out []R) {
	for _, v := range list {
		out = append(out, f(v))
	}
	return out
}

func filter[T any](list []T, keep func(*T) bool) (out []T) {
	for i := range list {
		if keep(&list[i]) {
			out = append(out, list[i])
		}
	}
	return out
}

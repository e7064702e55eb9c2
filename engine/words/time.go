package words

import (
	"fmt"
	"strings"
	"time"
)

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
		return Elapsed(d) + " ago"
	}
}

// Elapsed is a time that passed, in one unit: "38s".
func Elapsed(d time.Duration) string {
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

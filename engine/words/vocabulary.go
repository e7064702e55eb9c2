package words

import (
	"cmp"
	"strings"
)

// Stores and JSON keep these code values. People read the words on the right.
var (
	verdicts = map[string]string{
		"unknown":               "not known",
		"adopting":              "half taken over",
		"changed":               "changed meanwhile",
		"ours":                  "yours",
		"ambiguous":             "several match",
		"ours, other attempt":   "yours, from before",
		"presumed ours":         "probably yours",
		"unproven":              "no proof that it is yours",
		"exists but unreadable": "exists, not found",
		"gone since":            "deleted since",
		"replayable":            "safe to retry",
		"uncertain":             "cannot tell",
		"foreign":               "not yours",
		"deletion pending":      "old one still there",
	}
	choices = map[string]string{
		"adopt":    "take over",
		"abandon":  "let go",
		"continue": "finish",
		"look":     "check again",
		"enter-id": "type its ID",
		"restore":  "keep",
	}
	drops = map[string]string{
		"":                  "let go",
		"abandoned":         "let go",
		"retained":          "kept on purpose",
		"not ours any more": "no longer yours",
	}
)

// Verdict is what people call a verdict.Kind.
func Verdict(code string) string { return cmp.Or(verdicts[code], code) }

// Choice is what people call an action.Kind in a recovery.
func Choice(code string) string { return cmp.Or(choices[code], code) }

// DecidedBy is what people read for an event.Judged's By. "Probably yours" is kept unasked too, so it is not beyond doubt.
func DecidedBy(by string) string { return strings.Replace(by, "beyond doubt", "automatically", 1) }

// WhyDropped is what people call a record.Tombstone's reason.
func WhyDropped[Reason ~string](why Reason) string { return cmp.Or(drops[string(why)], string(why)) }

// Stopping says why a run starts nothing new, given the code of its Draining event.
func Stopping(code string) string {
	switch code {
	case "hold lost":
		return "another run took the lock"
	case "store failed":
		return "the store cannot be written"
	}
	return code
}

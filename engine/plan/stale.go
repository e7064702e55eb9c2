package plan

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/value"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
)

// SeenObject is a key of Item.Seen. Saved plans contain these keys, so they must not change.
const SeenObject = "the object"

// Moved lists what changed between a plan and a later read: identity, owner, verdict and compared fields.
func Moved(planned, now *Item) []string {
	var out []string
	compare := func(what, before, after string) {
		if before != after {
			out = append(out, words.Moved.With(what, cmp.Or(before, "none"), cmp.Or(after, "none")).String())
		}
	}
	compare("the finding", verdictOf(planned.Finding), verdictOf(now.Finding))
	if planned.Finding != nil && now.Finding != nil {
		compare("the list of candidates", candidates(planned.Finding), candidates(now.Finding))
	}
	if planned.Finding == nil && now.Finding == nil {
		before, after := cmp.Or(planned.Seen[SeenObject], "absent"), cmp.Or(now.Seen[SeenObject], "absent")
		compare(SeenObject, before, after)
		facts := maps.Clone(now.Seen)
		if before == after && facts != nil {
			maps.Copy(facts, planned.Seen)
		}
		delete(facts, SeenObject)
		for _, f := range slices.Sorted(maps.Keys(facts)) {
			compare(f, planned.Seen[f], now.Seen[f])
		}
	}
	if len(planned.Fields) > 0 && len(now.Fields) > 0 {
		out = append(out, movedFields(planned, now.Fields)...)
	}
	return out
}

func verdictOf(f *recovery.Finding) string {
	if f == nil {
		return ""
	}
	return strconv.Quote(words.Verdict(string(f.Verdict)))
}

func candidates(f *recovery.Finding) string {
	var out []string
	for _, c := range f.Candidates {
		out = append(out, c.Physical)
	}
	return "[" + strings.Join(out, ", ") + "]"
}

// movedFields compares what was observed of the fields that the template sets.
func movedFields(planned *Item, now []diff.Field) []string {
	before := map[value.Path]value.Value{}
	for _, f := range planned.Fields {
		if f.By == diff.ByConfig && !planned.Manages(f.Path) {
			before[f.Path] = f.Observed
		}
	}
	var out []string
	for _, f := range now {
		old, compared := before[f.Path]
		if f.By != diff.ByConfig || !compared || sameJSON(old, f.Observed) {
			continue
		}
		if f.Observed.HasSensitive() || old.HasSensitive() {
			out = append(out, words.SecretMoved.With(f.Path).String())
			continue
		}
		out = append(out, words.Moved.With(f.Path, ValueWords(old), ValueWords(f.Observed)).String())
	}
	return out
}

// sameJSON compares as stored: Absent comes back from a plan's file as Null.
func sameJSON(a, b value.Value) bool {
	x, _ := json.Marshal(a)
	y, _ := json.Marshal(b)
	return bytes.Equal(x, y)
}

// maxMoved is how much of one value a message quotes, in bytes.
const maxMoved = 120

// ValueWords quotes a value in a message.
func ValueWords(v value.Value) string {
	if v.IsNil() {
		return "not there"
	}
	s := v.String()
	if len(s) > maxMoved {
		return strings.ToValidUTF8(s[:maxMoved], "") + "…"
	}
	return s
}

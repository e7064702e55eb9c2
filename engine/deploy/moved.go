package deploy

import (
	"strings"

	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
)

// maxMoved limits the changes that one message lists.
const maxMoved = 5

func listChanges(moved []string) string {
	if n := len(moved); n > maxMoved {
		moved = append(moved[:maxMoved:maxMoved], words.RunMore.With(n-maxMoved).String())
	}
	if len(moved) == 0 {
		return ""
	}
	return ": " + strings.Join(moved, "; ")
}

// changesSince lists what changed since a decision (S17).
func changesSince(d *record.Decision, f *recovery.Finding) []string {
	var out []string
	if d.Verdict != string(f.Verdict) {
		out = append(out, words.RunFindingMoved.With(words.Verdict(d.Verdict), words.Verdict(string(f.Verdict))).String())
	}
	if d.Rev != f.Rev {
		out = append(out, words.RunRevisionMoved.With(d.Rev, f.Rev).String())
	}
	now := map[string]string{}
	for _, l := range f.Looks {
		now[l.Call] = l.Result
	}
	for _, l := range d.Looks {
		if r, looked := now[l.Call]; looked && r != l.Result {
			out = append(out, words.RunReadMoved.With(l.Call, l.Result, r).String())
		}
	}
	if len(out) == 0 {
		out = append(out, words.RunObjectMoved.With().String())
	}
	return out
}

package text

import (
	"strings"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/command"
)

func TestTheStatusOfALargeStackListsOnlyUnusualRecords(t *testing.T) {
	list := []record.Record{{ID: "Half", Status: record.Creating}, {ID: "Guess", Status: record.Created, Origin: record.Presumed}}
	for range recordFold {
		list = append(list, record.Record{ID: "Good", Status: record.Created})
	}
	got := Page{}.RecordsOfNote(list, []record.BadRecord{{Key: "Torn"}}, "reclaim state list big")
	for line, want := range map[string]int{"Half": 1, "Guess": 1, "Torn": 1, "Good": 0, "50 ": 1, "reclaim state list big": 1} {
		if n := strings.Count(got, line); n != want {
			t.Errorf("%s appears %d times, want %d:\n%s", line, n, want, got)
		}
	}
	if got := (Page{}).RecordsOfNote(list[:recordFold], nil, ""); strings.Count(got, "Good") != recordFold-2 {
		t.Errorf("a small stack is folded:\n%s", got)
	}
}

func TestWordModeUsesNoSymbols(t *testing.T) {
	p := &plan.Plan{Fingerprint: "ab", MadeAt: noon, Items: []plan.Item{
		{ID: "A", Type: "T", Action: action.Create, Desired: value.Map{"X": value.Of("y")}},
		{ID: "B", Type: "T", Action: action.Blocked, Reason: verdict.InvalidRead,
			Fields: []diff.Field{{Path: "P", Verdict: diff.Differs, Desired: value.Of("x")}}},
		{ID: "C", Type: "T", Action: action.Noop}}}
	f := recovery.Finding{ID: "A", Verdict: verdict.Ours, Default: action.Reclaim,
		Offered: []recovery.Option{{Choice: action.Reclaim}, {Choice: action.Abandon}}}
	pg := Page{Words: true}
	got := pg.Plan(alone(p), command.Advice{}) + pg.Findings(record.StackID{Name: "s"}, nil, "", nil, []recovery.Finding{f}, nil)
	for _, want := range []string{"1 blocked, 1 create, 1 unchanged", "\ncreate   A", "add P  x", "\n  reclaim, which is the usual choice",
		"\n  let-go", " against  none"} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in\n%s", want, got)
		}
	}
	for w := range strings.FieldsSeq(got) {
		if strings.Trim(w, "+-=~!?>@^o…") == "" && w != "o" {
			t.Errorf("%q is a bare symbol in\n%s", w, got)
		}
	}
}

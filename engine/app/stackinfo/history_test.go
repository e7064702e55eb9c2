package stackinfo

import (
	"strings"
	"testing"

	"reclaim/engine/model/record"
)

// steps serves a journal in pages.
type steps struct {
	record.View
	list []record.Step
	most int // the largest page requested
}

func (v *steps) Steps(_ record.StackID, from uint64, limit int) ([]record.Step, error) {
	v.most = max(v.most, limit)
	var out []record.Step
	for _, s := range v.list {
		if s.Seq >= from && len(out) < limit {
			out = append(out, s)
		}
	}
	return out, nil
}

func (v *steps) Decisions(record.StackID) ([]record.Decision, error) {
	return []record.Decision{{ID: "a", RunID: "e-1"}, {ID: "b", RunID: "e-2"}, {ID: "c"}}, nil
}

func TestAJournalIsReadInPages(t *testing.T) {
	v := &steps{}
	for i := range 2*stepsPerPage + 1 {
		v.list = append(v.list, record.Step{Seq: uint64(3 * i), RunID: []string{"e-1", "e-2"}[i%2]})
	}
	j, err := journalOf(v, record.StackID{}, "e-1")
	got, decisions := j.Steps, j.Decisions
	if err != nil || len(got) != stepsPerPage+1 || got[len(got)-1].Seq != uint64(6*stepsPerPage) {
		t.Errorf("%d steps, %v", len(got), err)
	}
	if v.most != stepsPerPage {
		t.Errorf("%d steps at once", v.most)
	}
	if len(decisions) != 1 || decisions[0].ID != "a" {
		t.Errorf("decisions %v", decisions)
	}
	if !strings.HasPrefix(got[0].RunID, "e-1") {
		t.Error(got[0])
	}
}

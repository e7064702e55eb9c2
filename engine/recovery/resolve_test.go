package recovery

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
)

// An orphan's options depend on the read. Without one, only a removal can be planned.
func TestResolutionsOfAnOrphan(t *testing.T) {
	reclaim, abandon := Option{Choice: action.Reclaim, Physical: "a1"}, Option{Choice: action.Abandon}
	tomb := Orphan{Kind: OrphanTombstone, Tombstone: &record.Tombstone{}}
	half, old := Orphan{Kind: OrphanUnfinished, Record: &record.Record{}}, Orphan{Kind: OrphanReplaced, Record: &record.Record{}}
	offers := func(list ...Option) *OrphanCheck {
		return &OrphanCheck{State: verdict.OrphanFound, Finding: &Finding{Offered: list}}
	}
	for why, c := range map[string]struct {
		orphan Orphan
		seen   *OrphanCheck
		want   []action.Kind
	}{
		"a tombstone that was not checked":             {tomb, nil, nil},
		"a tombstone whose object is there":            {tomb, &OrphanCheck{State: verdict.OrphanFound}, []action.Kind{action.Reclaim, action.Delete}},
		"a tombstone whose object is gone":             {tomb, &OrphanCheck{State: verdict.OrphanAbsent}, []action.Kind{action.Forget}},
		"a tombstone whose object another record has":  {tomb, &OrphanCheck{State: verdict.OrphanClaimed}, []action.Kind{action.Forget}},
		"a tombstone inside the window":                {tomb, &OrphanCheck{State: verdict.NotVisible}, nil},
		"a tombstone with two objects":                 {tomb, &OrphanCheck{State: verdict.OrphanSeveral}, nil},
		"a tombstone with something else in its place": {tomb, &OrphanCheck{State: verdict.OrphanAnother}, []action.Kind{action.Forget}},
		"a tombstone whose check failed":               {tomb, &OrphanCheck{State: verdict.Unknown}, nil},
		"a create that was not checked":                {half, nil, []action.Kind{action.Delete}},
		"a create that is ours": {half, offers(reclaim, abandon),
			[]action.Kind{action.Reclaim, action.Abandon, action.Delete}},
		"a create with two objects to choose from": {half, offers(reclaim, Option{Choice: action.Reclaim, Physical: "b2"}, abandon),
			[]action.Kind{action.Abandon, action.Delete}},
		"a create that must be waited for": {half, offers(Option{Choice: action.Wait}), []action.Kind{action.Delete}},
		"a create whose name a stranger has": {half, offers(Option{Choice: action.Adopt}, abandon),
			[]action.Kind{action.Abandon, action.Delete}},
		"a record that was replaced":               {old, &OrphanCheck{State: verdict.OrphanFound}, []action.Kind{action.Delete}},
		"a record whose verdict offers to keep it": {old, offers(reclaim), []action.Kind{action.Delete}},
	} {
		if d := cmp.Diff(c.want, c.orphan.Resolutions(c.seen)); d != "" {
			t.Errorf("%s: %s", why, d)
		}
	}
}

// S17: a decision carries the revision and facts, and must be one of the options.
func TestADecisionAboutAnOrphanIsBoundToItsCheck(t *testing.T) {
	o := Orphan{Kind: OrphanUnfinished, Record: &record.Record{}}
	seen := &OrphanCheck{Finding: &Finding{ID: "Api", Gen: 2, Rev: 7, InputHash: "f00", Verdict: verdict.Ours, Looks: []record.Look{{Call: "GetApis"}},
		Offered: []Option{{Choice: action.Reclaim, Physical: "a1"}}}}
	got, ok := o.Decision(action.Reclaim, seen)
	want := record.Decision{ID: "Api", Gen: 2, Rev: 7, InputHash: "f00", Verdict: verdict.Ours, Choice: action.Reclaim, Physical: "a1",
		Looks: []record.Look{{Call: "GetApis"}}}
	if d := cmp.Diff(want, got); d != "" || !ok {
		t.Errorf("%v %s", ok, d)
	}
	for _, to := range []action.Kind{action.Abandon, action.Delete, action.Forget} {
		if d, ok := o.Decision(to, seen); ok {
			t.Errorf("%s: %+v", to, d)
		}
	}
	if d, ok := o.Decision(action.Reclaim, nil); ok {
		t.Errorf("without a check: %+v", d)
	}
}

package plan

import (
	"slices"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/recovery"
)

func TestOrphanAnswersRespectTheStacksOtherRecords(t *testing.T) {
	records := []record.Record{{ID: "Old", Gen: 1, Status: record.Retired}, {ID: "Free", Gen: 1},
		{ID: "User", Gen: 1, DependsOn: []record.Ref{{ID: "Old", Gen: 1}}}}
	orphan := func(id string, r *record.Record, tombstone *record.Tombstone) *CheckedOrphan {
		return &CheckedOrphan{Orphan: recovery.Orphan{ID: id, Gen: 1, Record: r, Tombstone: tombstone},
			Seen: recovery.OrphanCheck{State: verdict.OrphanFound}, Removal: &Item{Action: action.Delete}}
	}
	used, free := orphan("Old", &records[0], nil), orphan("Free", &records[1], nil)
	taken, alone := orphan("Old", nil, &record.Tombstone{}), orphan("Alone", nil, &record.Tombstone{})
	AllowAnswers([]*CheckedOrphan{used, free, taken, alone}, records)
	if slices.Contains(used.Allowed, action.Delete) || !slices.Contains(free.Allowed, action.Delete) {
		t.Errorf("one in use allows %v, an unused one %v", used.Allowed, free.Allowed)
	}
	if slices.Contains(taken.Allowed, action.Reclaim) || !slices.Contains(alone.Allowed, action.Reclaim) {
		t.Errorf("a note beside a record allows %v, one alone %v", taken.Allowed, alone.Allowed)
	}
}

// The answer is noted in the tombstone, and a late request has no stored one.
func TestOnlyAFoundOrphanWithAStoredTombstoneMayBeLetGo(t *testing.T) {
	for name, c := range map[string]struct {
		tombstone record.Tombstone
		state     verdict.Kind
		want      bool
	}{
		"it is found":              {record.Tombstone{}, verdict.OrphanFound, true},
		"it is gone":               {record.Tombstone{}, verdict.OrphanAbsent, false},
		"a late request made it":   {record.Tombstone{Why: record.WhyLate}, verdict.OrphanFound, false},
		"a policy has retained it": {record.Tombstone{Why: record.WhyRetained}, verdict.OrphanFound, false},
	} {
		o := &CheckedOrphan{Orphan: recovery.Orphan{ID: "Jobs", Gen: 1, Physical: "jobs", Tombstone: &c.tombstone},
			Seen: recovery.OrphanCheck{State: c.state}}
		AllowAnswers([]*CheckedOrphan{o}, nil)
		if slices.Contains(o.Allowed, action.Abandon) != c.want {
			t.Errorf("when %s: it allows %v", name, o.Allowed)
		}
	}
}

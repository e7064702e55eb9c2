package repair

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// S18
func TestWhatAForgetCanMean(t *testing.T) {
	for why, c := range map[string]struct {
		request ForgetRequest
		want    string // each with its version; several are refused
	}{
		"either version of a record":     {ForgetRequest{ID: "Jobs"}, "record 3, record 4"},
		"the version that is named":      {ForgetRequest{ID: "Jobs", Gen: 3}, "record 3"},
		"a note needs --note":            {ForgetRequest{ID: "Jobs", Gen: 1}, ""},
		"--note never means a record":    {ForgetRequest{ID: "Jobs", Tombstones: true}, "2 notes 1, 1 note 2"},
		"a version's notes go together":  {ForgetRequest{ID: "Jobs", Tombstones: true, Gen: 1}, "2 notes 1"},
		"an unusable record, by its ID":  {ForgetRequest{ID: "Logs"}, "unusable record 1"},
		"an unusable record, by its key": {ForgetRequest{ID: "Logs/1"}, "unusable record 1"},
		"a part of a name":               {ForgetRequest{ID: "Job"}, ""},
	} {
		found := c.request.candidates(workspace.State{
			Records:    []record.Record{{ID: "Jobs", Gen: 3}, {ID: "Jobs", Gen: 4}},
			Tombstones: []record.Tombstone{{ID: "Jobs", Gen: 1}, {ID: "Jobs", Gen: 2}, {ID: "Jobs", Gen: 1}, {ID: "Logs", Gen: 1}},
			Unreadable: []record.BadRecord{{Key: "Logs/1", ID: "Logs", Gen: 1}},
		})
		got := strings.Join(lists.Map(found, func(f *Forgetting) string { return fmt.Sprintf("%s %d", f.What, f.Gen) }), ", ")
		if got != c.want {
			t.Errorf("%s: got %q, want %q", why, got, c.want)
		}
	}
}

// S80
func TestAGuardKeepsARecordFromBeingForgotten(t *testing.T) {
	neverDelete := record.Guard{Key: record.NeverDelete, Value: "Orders"}
	neverReplace := record.Guard{Key: record.NeverReplace, Value: "AWS::DynamoDB::*"}
	for why, c := range map[string]struct {
		guard    record.Guard
		versions []record.Status // the first is to be forgotten
		refused  bool
	}{
		"it counts as a removal":            {neverDelete, []record.Status{record.Created}, true},
		"that is no replacement":            {neverReplace, []record.Status{record.Created}, false},
		"an old version ends a replacement": {neverReplace, []record.Status{record.Retired, record.Created}, true},
		"that is no removal":                {neverDelete, []record.Status{record.Retired, record.Created}, false},
		"it has not joined the stack yet":   {neverDelete, []record.Status{record.Creating}, false},
		"it is on its way out":              {neverDelete, []record.Status{record.Deleting}, false},
		"the guard is for another resource": {record.Guard{Key: record.NeverDelete, Value: "Carts"}, []record.Status{record.Created}, false},
	} {
		var records []record.Record
		for i, status := range c.versions {
			records = append(records, record.Record{Stack: shop, ID: "Orders", Type: "AWS::DynamoDB::Table", Gen: i + 1, Status: status})
		}
		rp := repairOf(record.Run{Verb: record.VerbDeploy, Basis: record.Basis{Guards: record.Guards{c.guard}}})
		err := rp.checkMayForget(t.Context(), forgettingRecord(&records[0], records), records)
		if words.IsRefusal(err) != c.refused || (err != nil) != c.refused {
			t.Errorf("%s: got %v", why, err)
		}
	}
}

package repair

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
)

func TestWhichOrphansAQueryLists(t *testing.T) {
	now := time.Date(2030, 1, 4, 0, 0, 0, 0, time.UTC)
	o := &recovery.Orphan{Type: "AWS::SQS::Queue", Status: string(record.Retired), Kind: recovery.OrphanReplaced, Since: now.Add(-72 * time.Hour)}
	for why, c := range map[string]struct {
		query OrphanQuery
		want  bool
	}{
		"no flag":                {OrphanQuery{}, true},
		"its type":               {OrphanQuery{Type: "AWS::SQS::Queue"}, true},
		"another type":           {OrphanQuery{Type: "AWS::SQS::QueuePolicy"}, false},
		"its status":             {OrphanQuery{Status: "retired"}, true},
		"its kind":               {OrphanQuery{Status: "replaced"}, true},
		"another status":         {OrphanQuery{Status: "deleting"}, false},
		"it is just that old":    {OrphanQuery{Age: 72 * time.Hour}, true},
		"it is younger":          {OrphanQuery{Age: 73 * time.Hour}, false},
		"only one of two is met": {OrphanQuery{Type: "AWS::SQS::Queue", Status: "deleting"}, false},
	} {
		if got := c.query.matches(o, now); got != c.want {
			t.Errorf("%s: listed: %t", why, got)
		}
	}
}

// S67, S77
func TestWhatMovesOrMayHaveMovedIsNoOrphan(t *testing.T) {
	for why, c := range map[string]struct {
		item   plan.Item
		wanted string
	}{
		"the template has it":      {plan.Item{ID: "Jobs"}, "Jobs"},
		"its create is blocked":    {plan.Item{ID: "Jobs", Action: action.Blocked}, "Jobs"},
		"the template dropped it":  {plan.Item{ID: "Jobs", Removal: true}, ""},
		"it looks renamed":         {plan.Item{ID: "Jobs", Removal: true, LooksMoved: []plan.Suggestion{{}}}, "Jobs"},
		"it goes to another stack": {plan.Item{ID: "Jobs", Removal: true, MovesTo: record.Address{Stack: "data", ID: "Jobs"}}, "Jobs"},
		"its rename has not run":   {plan.Item{ID: "Orders", MovedFrom: record.Address{Stack: "shop", ID: "Jobs"}}, "Jobs Orders"},
	} {
		named := repairOf().namedByItems(shop.Scope, []plan.Item{c.item}, "")
		if got := strings.Join(slices.Sorted(maps.Keys(named.IDs)), " "); got != c.wanted {
			t.Errorf("%s: %q counts as wanted, want %q", why, got, c.wanted)
		}
	}
}

package plan

import (
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/recovery"
)

// S25: a type without data is not enough for the tick that takes many orphans.
func TestOnlyAWorthlessOrphanTakesTheBulkTick(t *testing.T) {
	empty := func(o *CheckedOrphan) { o.Removal.Marks.IsEmpty = true }
	for name, c := range map[string]struct {
		is   func(*CheckedOrphan)
		want Consent
	}{
		"nothing was counted":      {func(*CheckedOrphan) {}, OwnTick},
		"it is empty":              {empty, BulkTick},
		"it is an empty website":   {func(o *CheckedOrphan) { empty(o); o.Seen.Contents = resource.DataCount{MayBeWebsite: true} }, OwnTick},
		"it is throwaway":          {func(o *CheckedOrphan) { o.Removal.Disposable = true }, BulkTick},
		"its create is unfinished": {func(o *CheckedOrphan) { o.Kind = recovery.OrphanUnfinished }, BulkTick},
		"its delete is unfinished": {func(o *CheckedOrphan) { o.Kind = recovery.OrphanDeleting }, BulkTick},
	} {
		o := &CheckedOrphan{Allowed: []action.Kind{action.Delete}, Removal: &Item{Action: action.Delete, Removal: true, Needs: []Approval{ApprovalDelete}}}
		c.is(o)
		if got := o.DeleteConsent(); got != c.want {
			t.Errorf("%s: the consent is %d, want %d", name, got, c.want)
		}
	}
}

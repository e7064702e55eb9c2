package stackinfo

import (
	"fmt"
	"testing"
	"time"

	"reclaim/engine/model/record"
)

// appView has stacks that were rolled back together. It counts how often a stack's last plan is looked up.
type appView struct {
	shopView
	runsOf  map[record.StackID][]record.Run
	lookups *int
}

func (v appView) Runs(id record.StackID) ([]record.Run, error) { return v.runsOf[id], nil }

func (v appView) LastPlan(record.StackID) (string, error) {
	*v.lookups++
	return "", nil
}

func TestTheStatusOfARolledBackAppLoadsNoMorePlansPerStackAsItGrows(t *testing.T) {
	lookupsPerStack := func(size, exit int) int {
		rollback := &record.Command{ID: "r-back", Undoes: "e-bad"}
		v := appView{runsOf: map[record.StackID][]record.Run{}, lookups: new(0)}
		for i := range size {
			id := record.StackID{Name: fmt.Sprint("s", i), Scope: shop.Scope}
			rollback.Stacks = append(rollback.Stacks, record.Member{Stack: id, Path: id.Name})
			run := record.Run{ID: "e-" + id.Name, Stack: id, Ended: time.Unix(2, 0), Exit: exit}
			run.Verb, run.Of, run.Plan, run.Release = record.VerbRollback, "e-bad", "p", rollback
			v.runsOf[id] = []record.Run{run}
		}
		si, shared := ledgerOfShop(v.shopView), newStatusCache(v)
		for id := range v.runsOf {
			if _, err := si.status(v, id, shared); err != nil {
				t.Fatal(err)
			}
		}
		return *v.lookups / size
	}
	for why, exit := range map[string]int{"the rollback has finished": 0, "it has failed": 1} {
		if few, many := lookupsPerStack(2, exit), lookupsPerStack(20, exit); many > few {
			t.Errorf("%s: %d plans for each of 20 stacks, but %d for each of 2", why, many, few)
		}
	}
}

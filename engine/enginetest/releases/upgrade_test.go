package releases

import (
	"errors"
	"slices"
	"testing"

	"reclaim/engine/app"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/words"
	"reclaim/store"
)

// A script that only reads outputs must not wait for anybody's upgrade.
func TestAStoreIsReadBeforeItsUpgrade(t *testing.T) {
	eachAsItWasLeft(t, func(p *pinned) {
		st, err := store.Open(p.place.Dir, store.Options{Team: p.place.Team, ReadOnly: true})
		must(p.T, err)
		defer st.Close()
		flaws, err := st.Check(p.Context(), nil)
		must(p.T, err)
		export, _, err := st.Export(p.Context())
		must(p.T, err)
		if len(flaws) > 0 || len(export.Stacks) != 2 {
			p.Errorf("%d stacks, with the flaws %+v", len(export.Stacks), flaws)
		}
	})
}

func TestATeamStoreIsUpgradedOnlyWhenAsked(t *testing.T) {
	eachAsItWasLeft(t, func(p *pinned) {
		if p.place.Team == nil {
			return
		}
		if _, err := p.app.Store(); !errors.Is(err, record.ErrOlder) {
			p.Errorf("opened for writing: %v", err)
		}
		if _, err := store.Upgrade(p.Context(), p.place, false, nil); !errors.As(err, new(*record.LockedError)) {
			p.Errorf("upgraded while the killed run has its lock: %v", err)
		}
		if upgraded, err := store.Upgrade(p.Context(), p.place, true, nil); !upgraded || err != nil {
			p.Errorf("upgraded despite the lock: %v, %v", upgraded, err)
		}
	})
}

func TestARollbackReturnsOnlyToADeployOfThisVersion(t *testing.T) {
	eachPinned(t, func(p *pinned) {
		rollBackLast := func() *app.Change {
			status, err := p.app.Status(p.Context(), p.stack("shop"))
			must(p.T, err)
			change, err := p.app.PlanRollback(p.Context(), app.RollbackRequest{Stack: status.ID, Run: status.Last.ID, UndoUpdates: true})
			must(p.T, err)
			return change
		}
		p.deploy(p.planShop("3"))
		saysWhy := func(note string) bool { return testtool.Says(note, words.SourceNone.With()) }
		if planned := rollBackLast().Plan; planned.HasTemplate() || !slices.ContainsFunc(planned.Notes, saysWhy) {
			p.Errorf("it returns to %q, with the notes %q", planned.Basis.AsOf, planned.Notes)
		}
		p.deploy(p.planShop("4"))
		if planned := rollBackLast().Plan; !planned.HasTemplate() {
			p.Errorf("it has no source: %q", planned.Notes)
		}
	})
}

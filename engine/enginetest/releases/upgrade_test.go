package releases

import (
	"errors"
	"testing"

	"reclaim/engine/model/record"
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

//go:build long

package releases

import (
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/words"
	"reclaim/store"
)

// beforeSources is the release whose runs stored no templates, and whose team stores have the first format.
const beforeSources = "f0090e90"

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

func TestATeamStoreIsPlannedBeforeItsUpgrade(t *testing.T) {
	eachAsItWasLeft(t, func(p *pinned) {
		if p.place.Team == nil {
			return
		}
		var notes string
		p.app.Notify = func(note string) { notes += note }
		p.app.OnlyPlans = true
		before := p.bucketFiles()

		p.wantSettled(p.planShop("2"))
		edit := p.planShop("3")
		if advice := p.app.Adviser.OnPlan(p.Context(), edit, ""); !edit.Plan.HasChanges() || len(advice.Next) > 0 {
			p.Errorf("the plan counts %v, and suggests %q", edit.Plan.Counts(), advice.Next)
		}
		if !testtool.Says(notes, words.StoreAwaitsUpgrade.With(p.app.StorePath, p.app.Line("store", "upgrade"))) {
			p.Errorf("the notes are %q", notes)
		}
		must(p.T, p.app.Close())
		if after := p.bucketFiles(); !maps.Equal(after, before) {
			p.Errorf("the bucket has changed: it had %d files, and has %d", len(before), len(after))
		}
	})
}

// bucketFiles returns the content of each file of a team store.
func (p *pinned) bucketFiles() map[string]string {
	files := map[string]string{}
	must(p.T, filepath.WalkDir(p.path("bucket"), func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := os.ReadFile(path)
		files[path] = string(content)
		return err
	}))
	return files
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

func TestARollbackReturnsOnlyToADeployThatStoredItsSource(t *testing.T) {
	eachPinned(t, func(p *pinned) {
		p.deploy(p.planShop("3"))
		saysWhy := func(note string) bool { return testtool.Says(note, words.SourceNone.With()) }
		planned := p.planRollback("shop").Plan
		lacksSource := p.release == beforeSources
		if planned.HasTemplate() == lacksSource || slices.ContainsFunc(planned.Notes, saysWhy) != lacksSource {
			p.Errorf("it returns to %q, with the notes %q", planned.Basis.AsOf, planned.Notes)
		}
		p.deploy(p.planShop("4"))
		if planned := p.planRollback("shop").Plan; !planned.HasTemplate() {
			p.Errorf("it has no source: %q", planned.Notes)
		}
	})
}

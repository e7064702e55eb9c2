package deploy

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A rollback's plan returns to its target, the last complete deploy, and so undoes every run since. Nobody reviews the
// plan of an automatic rollback, so this file skips the steps that go beyond the failed run (S24). Start at
// readFailedRun, and then read whySkipped.
//
// For example, somebody fixes a function with "deploy --only", and the next release fails at a topic. The rollback
// deletes what that release has created, but must not undo the fix. The function counts as "changed earlier", and is
// left to a person. Updates by earlier tries of the same release are undone. A delete is also skipped if the failed
// run's plan did not list that object.

// skips are the items that an automatic rollback leaves to a person, or that a run delays for a reader.
// The zero value skips nothing.
type skips struct {
	why map[record.Ref]words.Message
	// inPlace has the skipped resources whose object and ID are the same with or without the rollback. Their dependents
	// can still be rolled back.
	inPlace map[string]bool
}

// clone returns a copy to which more can be added.
func (s skips) clone() skips {
	c := skips{why: map[record.Ref]words.Message{}, inPlace: map[string]bool{}}
	maps.Copy(c.why, s.why)
	maps.Copy(c.inPlace, s.inPlace)
	return c
}

// has reports whether the rollback skips any generation of a resource.
func (s skips) has(id string) bool {
	for ref := range s.why {
		if ref.ID == id {
			return true
		}
	}
	return false
}

// staysInPlace reports whether a rollback leaves a resource's update undone, and still rolls back its dependents.
func (d *deployment) staysInPlace(id string) bool {
	it := d.remover(record.Ref{ID: id})
	return (it != nil && d.isLeftInPlace(it)) || d.req.skips.inPlace[id]
}

// isLeftInPlace reports whether a rollback goes on without an item that cannot run; see plan.Item.MayStayInPlace.
func (d *deployment) isLeftInPlace(it *plan.Item) bool {
	return it.MayStayInPlace() && (it.Action == action.Blocked || !d.approved(it))
}

// failedRun tells a failed run's work from that of the runs before it.
type failedRun struct {
	listed         map[string]bool   // the IDs for which its plan showed a new object
	back           *plan.Plan        // the plan of its rollback
	records        *state.Stack      // as it left them
	changedEarlier map[string]bool   // by the IDs in back
	takesFrom      map[string]string // for those that only count as changed, the resource whose value they wait for
}

func readFailedRun(ctx context.Context, st record.Store, planned, back *plan.Plan, tries release.EarlierWork) (*failedRun, error) {
	f := &failedRun{listed: map[string]bool{}, back: back, changedEarlier: map[string]bool{}, takesFrom: map[string]string{}}
	for _, it := range lists.Where(planned.Items, (*plan.Item).MayCreate) {
		f.listed[it.ID] = true
	}
	earlier := lists.Filter(back.Undone, func(run string) bool { return run != back.RolledBackRun })
	err := st.Read(ctx, func(v record.View) error {
		records, _, err := v.Records(back.Stack)
		if err != nil {
			return err
		}
		f.records = state.New(records, nil)
		runs, err := v.Runs(back.Stack)
		if err != nil {
			return err
		}
		journal, err := v.Steps(back.Stack, 0, 0)
		steps := lists.Filter(journal, func(s record.Step) bool { return slices.Contains(earlier, s.RunID) })
		isUpdateOfTry := func(s record.Step) bool {
			return slices.Contains(tries.Runs, s.RunID) && slices.Contains(tries.Updated, s.ID)
		}
		writes := release.WritesIn(slices.DeleteFunc(f.withoutRolledBack(steps, runs), isUpdateOfTry))
		for id := range writes {
			f.changedEarlier[id] = writes.Changed(id)
		}
		f.addLeftByTarget(journal, runs)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("read what earlier runs have changed: %w", err)
	}
	for again := true; again; {
		f.addEarlierMoves()
		again = f.addTakers()
	}
	return f, nil
}

// addLeftByTarget marks as changed earlier the resources that the rollback's target, an unfinished rollback, may not
// have restored, unless a later run has changed them. A hotfix with --only stays marked until a rollback has undone it.
func (f *failedRun) addLeftByTarget(journal []record.Step, runs []record.Run) {
	ids := record.PartlyUndone(runs, f.back.Basis.AsOf)
	partlyUndone := map[string]*record.Run{}
	for _, run := range lists.Where(runs, func(run *record.Run) bool { return slices.Contains(ids, run.ID) }) {
		partlyUndone[run.ID] = run
	}
	isLeft := map[string]bool{}
	hasHotfix := map[string]bool{}
	for _, s := range journal {
		run := partlyUndone[s.RunID]
		isLeft[s.ID] = run != nil
		switch {
		case run == nil:
		case run.Verb == record.VerbRollback:
			hasHotfix[s.ID] = false
		case len(run.Only) > 0:
			hasHotfix[s.ID] = true
		}
	}
	for id := range isLeft {
		f.changedEarlier[id] = f.changedEarlier[id] || isLeft[id] || hasHotfix[id]
	}
}

// withoutRolledBack removes the journal steps of each resource that a run changed and that its rollback then fully
// restored.
func (f *failedRun) withoutRolledBack(steps []record.Step, runs []record.Run) []record.Step {
	for _, rollback := range runs {
		if rollback.Of == "" || rollback.Ended.IsZero() {
			continue
		}
		takenBack := map[string]bool{}
		for _, s := range steps {
			if s.RunID == rollback.ID && f.hasFinished(&rollback, s.ID) {
				takenBack[s.ID] = true
			}
		}
		steps = lists.Filter(steps, func(s record.Step) bool {
			isOfPair := s.RunID == rollback.ID || s.RunID == rollback.Of
			return !isOfPair || !takenBack[s.ID]
		})
	}
	return steps
}

// hasFinished reports whether a rollback finished all its work on a resource that it changed. It may have left other
// resources to the user.
func (f *failedRun) hasFinished(rollback *record.Run, id string) bool {
	if rollback.Exit != ExitBlocked {
		return rollback.Exit == ExitDone
	}
	hadProblem := slices.ContainsFunc(rollback.Problems, func(p record.Problem) bool { return p.ID == id })
	mayHaveLeftVersion := len(f.records.Generations(id)) > 1
	return !hadProblem && !mayHaveLeftVersion
}

// addEarlierMoves marks the resources that an earlier run moved as changed earlier, so that the rollback skips them. It
// also marks those that cannot get their old logical ID back because of such a move.
func (f *failedRun) addEarlierMoves() {
	own := move.ReverseMoves(f.records.Records(), func(run string) bool { return run == f.back.RolledBackRun })
	for again := true; again; {
		again = false
		for _, m := range f.back.Moves {
			onlyOwn := slices.ContainsFunc(own, func(o record.Move) bool { return o.From == m.From && o.To == m.To })
			idStaysTaken := slices.ContainsFunc(f.back.Moves, func(o record.Move) bool { return o.From == m.To && f.changedEarlier[o.To.ID] })
			if !f.changedEarlier[m.To.ID] && (!onlyOwn || idStaysTaken) {
				f.changedEarlier[m.To.ID] = true
				again = true
			}
		}
	}
}

// addTakers marks the items that wait for a value from a skipped resource as changed earlier, and reports whether it
// marked any. Such an item would get the current value instead of the old one. For example, a group would roll out the
// launch template that has just failed.
func (f *failedRun) addTakers() (added bool) {
	for _, it := range lists.Where(f.back.Items, (*plan.Item).CanRun) {
		for _, field := range it.Fields {
			for _, source := range plan.Awaited(field.Desired) {
				if f.changedEarlier[source] && !f.changedEarlier[it.ID] {
					f.changedEarlier[it.ID] = true
					f.takesFrom[it.ID] = source
					added = true
				}
			}
		}
	}
	return added
}

// limit restricts a rollback request so that it undoes no more than the failed run.
func (f *failedRun) limit(r *Request) {
	r.skips = f.skips()
	r.Plan = new(*f.back)
	r.Plan.Moves = lists.Filter(f.back.Moves, func(m record.Move) bool { return !f.changedEarlier[m.To.ID] })
}

// presentID returns the logical ID that a rollback item had in the failed run. The item itself is planned as if it had
// already moved back.
func (f *failedRun) presentID(it *plan.Item) string {
	if i := slices.IndexFunc(f.back.Moves, func(m record.Move) bool { return m.To.ID == it.ID }); i >= 0 {
		return f.back.Moves[i].From.ID
	}
	return it.ID
}

func (f *failedRun) skips() skips {
	s := skips{why: map[record.Ref]words.Message{}, inPlace: map[string]bool{}}
	for _, it := range lists.Where(f.back.Items, (*plan.Item).CanRun) {
		why, skipped := f.whySkipped(it)
		if !skipped {
			continue
		}
		s.why[it.Ref()] = why
		keepsObject := it.Action == action.Update && it.Restores == 0 && f.presentID(it) == it.ID
		if keepsObject && !f.stopsGroup(it) {
			s.inPlace[it.ID] = true
		}
	}
	return s
}

// stopsGroup reports whether a skipped step must delay the rest of its group. Like a blocked step, it does not keep an
// alias or a stage from returning.
func (f *failedRun) stopsGroup(skipped *plan.Item) bool {
	isOtherEdit := func(it *plan.Item) bool {
		return it.Group == skipped.Group && it != skipped && it.CanRun() && !it.Marks.Carries
	}
	return skipped.Group != "" && !skipped.Marks.Carries && f.back.Any(isOtherEdit)
}

func (f *failedRun) whySkipped(it *plan.Item) (why words.Message, skipped bool) {
	if source := f.takesFrom[it.ID]; source != "" {
		return words.RunWaitsFor.With(source), true
	}
	if !it.Removal {
		return words.RollbackChangedEarlier.With(), f.changedEarlier[it.ID]
	}
	id := f.presentID(it)
	r := f.records.Generation(record.Ref{ID: id, Gen: it.Gen})
	if r == nil || r.Made() == nil {
		return words.RollbackChangedEarlier.With(), true
	}
	alone := len(f.records.Generations(id)) == 1 && id == it.ID
	madeByIt := r.Made().Maker() == f.back.RolledBackRun
	switch {
	case alone && r.Refused(): // There is no object, so no run's work is undone.
		return words.Message{}, false
	case !madeByIt, f.changedEarlier[it.ID] && !alone: // What it replaced stays replaced.
		return words.RollbackChangedEarlier.With(), true
	}
	return words.RollbackNotListed.With(), !f.listed[id] && slices.Contains(it.Needs, plan.ApprovalDelete)
}

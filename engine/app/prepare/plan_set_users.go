package prepare

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// An export may change or go in a deploy that also moves each of its importers on (S62).

// OthersOf names the stacks that are deployed together with a step.
func (r *PlanSet) OthersOf(s *Step) []string {
	return lists.Map(lists.Without(r.Steps, s), func(other *Step) string { return other.Name })
}

// FellowsOf names the other stacks for which the clean-up of an earlier stack waits, if it waits for this step too.
// They can only go back together, so none may delete anything before all have the release (S60).
// In the rollback of a release, it names the stacks that delete before the step.
func (r *PlanSet) FellowsOf(s *Step) (fellows []string) {
	if part := s.Request.ofRelease; part != nil {
		return part.DeletesAfter
	}
	for _, exporter := range s.predecessors() {
		if exporter.Change == nil || exporter.Change.Plan.Verb != plan.VerbDeploy {
			continue
		}
		awaited := r.formerUsersOfReplaced(exporter)
		for _, i := range exporter.Change.Impacts {
			if user := r.StepOf(i.Use); user != nil && i.Removes {
				awaited = append(awaited, user)
			}
		}
		if slices.Contains(awaited, s) {
			fellows = append(fellows, lists.Map(lists.Without(awaited, s), func(other *Step) string { return other.Name })...)
		}
	}
	return fellows
}

// formerUsersOfReplaced returns the stacks from which a step takes a resource that it replaces at once, with those that have used
// their outputs. Its own impacts cannot tell, since the record is not yet its own.
func (r *PlanSet) formerUsersOfReplaced(heir *Step) (users []*Step) {
	for _, former := range lists.Without(r.Planned(), heir) {
		replacesItsObject := func(it *plan.Item) bool { return it.Action == action.Replace && it.MovedFrom.Stack == former.Name }
		if !heir.Change.Plan.Any(replacesItsObject) {
			continue
		}
		users = append(users, former)
		for _, i := range former.Change.Impacts {
			if user := r.StepOf(i.Use); user != nil && user != heir {
				users = append(users, user)
			}
		}
	}
	return users
}

// StepOf returns the step of a stack that uses another, or nil.
func (r *PlanSet) StepOf(u state.Use) *Step {
	for _, s := range r.Steps {
		isPlanned := s.Change != nil && s.PlannedStack() == u.By
		if isPlanned || (s.Change == nil && s.Name == u.By.Name) {
			return s
		}
	}
	return nil
}

// checkImporters gives an error to each step whose importers could not follow it, even with all approvals. The step keeps its plan.
func (r *PlanSet) checkImporters() {
	for _, s := range lists.Filter(r.Planned(), func(s *Step) bool { return s.Err == nil }) {
		s.Err = r.CheckImportersOf(s, func(*Step, *plan.Item) bool { return true })
		s.Change.ImporterStays = s.Err
	}
}

// IsRefused reports whether an importer keeps the whole plan set from starting, whatever is approved.
func (r *PlanSet) IsRefused() bool {
	return slices.ContainsFunc(r.Planned(), func(s *Step) bool { return s.LacksImporter() || s.Change.HasBlockedImporter() })
}

// Followers returns the paths of the stacks that a deploy must run whole, or else it sends nothing.
func (r *PlanSet) Followers() (paths []string) {
	for _, s := range r.Planned() {
		for _, i := range lists.Filter(s.Change.Impacts, planner.Impact.NeedsFollower) {
			if importer := r.StepOf(i.Use); importer != nil && s.Change.Plan.Verb == plan.VerbDeploy {
				paths = append(paths, importer.Path)
			}
		}
	}
	return paths
}

// LacksImporter reports whether the step is refused because a stack that imports from it would not follow.
func (s *Step) LacksImporter() bool { return s.Change != nil && s.Change.ImporterStays != nil }

// Refusal says which importer would stay as it is, and so keeps the change from running. It is nil if none would.
func (c *Change) Refusal() error { return c.ImporterStays }

// EndsImportedExport reports whether the change takes away an export that another stack imports.
func (c *Change) EndsImportedExport() bool { return slices.ContainsFunc(c.Impacts, c.endsImport) }

func (c *Change) endsImport(i planner.Impact) bool {
	_, stays := i.In(c.Plan.Outputs)
	return i.NeedsFollower() && !stays
}

// AwaitsRenamedImporter reports whether a change is refused until an importer has got its new name, in a release of its own.
func (c *Change) AwaitsRenamedImporter() bool {
	return c.PlanSet != nil && slices.ContainsFunc(c.Impacts, func(i planner.Impact) bool {
		return c.endsImport(i) && c.PlanSet.heirOf(i.By) != nil
	})
}

// HasBlockedImporter reports whether a change would be refused because an importer has a resource that no approval lets follow.
func (c *Change) HasBlockedImporter() bool {
	canRun := func(_ *Step, it *plan.Item) bool { return it.CanRun() }
	return c.PlanSet != nil && slices.ContainsFunc(c.PlanSet.Planned(), func(s *Step) bool {
		return s.Change == c && c.PlanSet.CheckImportersOf(s, canRun) != nil
	})
}

// CheckImportersOf refuses a step whose importers would not follow it. runs says whether an importer's item would run.
func (r *PlanSet) CheckImportersOf(exporter *Step, runs func(*Step, *plan.Item) bool) error {
	for _, i := range exporter.Change.Impacts {
		importer := r.StepOf(i.Use)
		goesBefore := slices.Contains(exporter.predecessors(), importer)
		switch {
		case importer.keepsImporting(i):
			return words.ImporterStays.With(i.Lookup.Name, importer.Path, words.ImporterKeepsIt.With()).AsRefusal()
		case !i.NeedsFollower() && !i.Breaks():
			continue
		case importer == nil && r.heirOf(i.By) != nil:
			return words.ImporterStays.With(i.Lookup.Name, i.By.Name, words.ImporterMoves.With(r.heirOf(i.By).Path)).AsRefusal()
		case importer == nil, i.Breaks() && !goesBefore:
			return i.Refusal(exporter.Change.Plan)
		}
		if why, stays := importer.whyNotFollow(i, runs); stays {
			return words.ImporterStays.With(i.Lookup.Name, importer.Path, why).AsRefusal()
		}
	}
	return nil
}

// heirOf returns a step that takes resources from a stack which has left the app, or seems to be that stack. It may be nil.
func (r *PlanSet) heirOf(stack record.StackID) *Step {
	for _, s := range r.Planned() {
		p := s.Change.Plan
		takesFromIt := slices.ContainsFunc(p.Moves, func(m record.Move) bool { return m.From.Stack == stack.Name })
		seemsToBeIt := slices.ContainsFunc(s.Change.Renamings, func(r Renaming) bool { return r.from == stack.Name })
		if (takesFromIt || seemsToBeIt) && !slices.Contains(p.Basis.AppStacks, stack.Name) {
			return s
		}
	}
	return nil
}

// keepsImporting reports whether a step, which may be nil, goes on using an object that an earlier deploy has left to be removed.
func (s *Step) keepsImporting(i planner.Impact) bool {
	isLeftOver := i.Removes && i.Standing == state.Ended && !i.IsWeak()
	isPlanned := s != nil && s.Change != nil
	return isLeftOver && isPlanned && i.IsAmong(s.Change.Plan.Basis.Answers)
}

// whyNotFollow says why an importer would still have the old value after its run. runs tells which of its changes are approved.
func (s *Step) whyNotFollow(i planner.Impact, runs func(*Step, *plan.Item) bool) (why words.Message, stays bool) {
	if s.Change == nil {
		return words.ImporterUnplanned.With(), s.Deferred // Any other error stops the deploy by itself.
	}
	p := s.Change.Plan
	if i.IsAmong(p.Basis.Answers) {
		return words.ImporterKeepsIt.With(), true
	}
	if len(lists.Or(s.Request.Only, p.Selected)) > 0 {
		return words.ImporterUnselected.With(), true
	}
	changes := lists.Where(p.Items, IsChange)
	slices.SortStableFunc(changes, func(a, b *plan.Item) int { return blameOrder(a) - blameOrder(b) })
	for _, it := range changes {
		mayStay := it.Removal && p.Verb == plan.VerbRollback // Going back must not cost what the importer has created since.
		switch {
		case runs(s, it), mayStay:
		case it.Reason == verdict.NotRolledBack:
			return words.ImporterStuck.With(p.Names().Typed(it.ID)), true
		default:
			return whyLeftOut(p, it), true
		}
	}
	return words.Message{}, false
}

// whyLeftOut words why an importer's change would not run. No approval gets past a trial, so that has its own ways on.
// A resource that may only have been renamed needs neither of them.
func whyLeftOut(p *plan.Plan, it *plan.Item) words.Message {
	name := p.Names().Typed(it.ID)
	for _, why := range it.Why {
		if IsTrialsBlock(why) && len(it.LooksMoved) == 0 {
			finishImport := why.Args[0]
			return words.ImporterOnTrial.With(name, finishImport)
		}
	}
	return words.ImporterUnapproved.With(name)
}

// blameOrder puts first what a person must decide. A routine change, or one that only serves another resource, mostly waits for that.
func blameOrder(it *plan.Item) int {
	switch {
	case it.Serves != "":
		return 2
	case it.Routine():
		return 1
	}
	return 0
}

// IsChange reports whether an item has something to do, even if that is blocked.
func IsChange(it *plan.Item) bool { return it.Action != action.Noop }

// Brings reports whether only the run of one of the plans would put an answer into the store.
func (r *PlanSet) Brings(answer resource.Answered) bool {
	use := state.Use{Lookup: answer.Lookup}
	return answer.Value.HasUnknown() || slices.ContainsFunc(r.Planned(), func(s *Step) bool {
		stored, exists := use.In(s.Change.storedOutputs)
		isStored := exists && value.Equal(stored.Value, answer.Value)
		return s.PlannedStack().Name == answer.From && s.changes() && !isStored
	})
}

// addsOutputs reports whether a plan has an output that the store lacks, and that a later stack may need.
func (c *Change) addsOutputs() bool {
	return len(c.NewOutputs(c.Plan.Outputs)) > 0
}

// NewOutputs leaves out the outputs that the stack had already when the plan was made or loaded.
func (c *Change) NewOutputs(outputs []plan.Output) []plan.Output {
	return lists.Filter(outputs, func(o plan.Output) bool {
		return !slices.ContainsFunc(c.storedOutputs, func(stored record.Output) bool {
			return stored.Name == o.Name && stored.Export == o.Export && value.Equal(stored.Value, o.Value)
		})
	})
}

// awaitsOthers reports whether a step's clean-up may have to wait for one of some steps.
func (s *Step) awaitsOthers(steps []*Step) bool {
	if s.Request.ofRelease != nil {
		return len(steps) > 1
	}
	return s.Change != nil && slices.ContainsFunc(s.Change.Impacts, func(i planner.Impact) bool {
		return i.Removes && slices.ContainsFunc(steps, func(other *Step) bool { return other.Name == i.By.Name })
	})
}

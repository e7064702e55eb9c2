package app

import (
	"context"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// An export may change or go in a deploy that also moves each of its importers on (S62).

// othersOf names the stacks that are deployed together with a step.
func (r *Rollout) othersOf(s *Step) []string {
	return lists.Map(without(r.Steps, s), func(other *Step) string { return other.Name })
}

// fellowsOf names the other stacks for which the clean-up of an earlier stack waits, if it waits for this step too.
// They can only go back together, so none may delete anything before all have the release (S60).
func (r *Rollout) fellowsOf(s *Step) (fellows []string) {
	for _, exporter := range s.predecessors() {
		if exporter.Change == nil || exporter.Change.Plan.Verb != plan.VerbDeploy {
			continue
		}
		var awaited []*Step
		for _, i := range exporter.Change.impacts {
			if user := r.stepOf(i.Use); user != nil && i.Removes {
				awaited = append(awaited, user)
			}
		}
		if slices.Contains(awaited, s) {
			fellows = append(fellows, lists.Map(without(awaited, s), func(other *Step) string { return other.Name })...)
		}
	}
	return fellows
}

// stepOf returns the step of a stack that uses another, or nil.
func (r *Rollout) stepOf(u state.Use) *Step {
	for _, s := range r.Steps {
		isPlanned := s.Change != nil && s.plannedStack() == u.By
		if isPlanned || (s.Change == nil && s.Name == u.By.Name) {
			return s
		}
	}
	return nil
}

// checkImporters gives an error to each step whose importers could not follow it, even with all approvals. The step keeps its plan.
func (r *Rollout) checkImporters() {
	for _, s := range lists.Filter(r.Planned(), func(s *Step) bool { return s.Err == nil }) {
		s.Err = r.checkImportersOf(s, func(*Step, *plan.Item) bool { return true })
		s.Change.importerStays = s.Err != nil
	}
}

// IsRefused reports whether an importer keeps the whole rollout from starting, whatever is approved.
func (r *Rollout) IsRefused() bool {
	return slices.ContainsFunc(r.Planned(), func(s *Step) bool { return s.lacksImporter() || s.Change.hasBlockedImporter() })
}

// Followers returns the paths of the stacks that a deploy must run whole, or else it sends nothing.
func (r *Rollout) Followers() (paths []string) {
	for _, s := range r.Planned() {
		for _, i := range lists.Filter(s.Change.impacts, planner.Impact.NeedsFollower) {
			if importer := r.stepOf(i.Use); importer != nil && s.Change.Plan.Verb == plan.VerbDeploy {
				paths = append(paths, importer.Path)
			}
		}
	}
	return paths
}

func (s *Step) lacksImporter() bool { return s.Change != nil && s.Change.importerStays }

// LacksImporter reports whether a change is refused because one of its importers would stay as it is.
func (c *Change) LacksImporter() bool { return c.importerStays }

func (c *Change) endsImportedExport() bool { return slices.ContainsFunc(c.impacts, c.endsImport) }

func (c *Change) endsImport(i planner.Impact) bool {
	_, stays := i.In(c.Plan.Outputs)
	return i.NeedsFollower() && !stays
}

// awaitsRenamedImporter reports whether a change is refused until an importer has got its new name, in a release of its own.
func (c *Change) awaitsRenamedImporter() bool {
	return c.rollout != nil && slices.ContainsFunc(c.impacts, func(i planner.Impact) bool {
		return c.endsImport(i) && c.rollout.heirOf(i.By) != nil
	})
}

// hasBlockedImporter reports whether a change would be refused because an importer has a resource that no approval lets follow.
func (c *Change) hasBlockedImporter() bool {
	canRun := func(_ *Step, it *plan.Item) bool { return it.CanRun() }
	return c.rollout != nil && slices.ContainsFunc(c.rollout.Planned(), func(s *Step) bool {
		return s.Change == c && c.rollout.checkImportersOf(s, canRun) != nil
	})
}

func (r *Rollout) checkImportersOf(exporter *Step, runs func(*Step, *plan.Item) bool) error {
	for _, i := range exporter.Change.impacts {
		importer := r.stepOf(i.Use)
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
func (r *Rollout) heirOf(stack record.StackID) *Step {
	for _, s := range r.Planned() {
		p := s.Change.Plan
		takesFromIt := slices.ContainsFunc(p.Moves, func(m record.Move) bool { return m.From.Stack == stack.Name })
		seemsToBeIt := slices.ContainsFunc(s.Change.renamings, func(r renaming) bool { return r.from == stack.Name })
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
func (s *Step) whyNotFollow(i planner.Impact, runs func(*Step, *plan.Item) bool) (why words.Fact, stays bool) {
	if s.Change == nil {
		return words.ImporterUnplanned.With(), s.Deferred // Any other error stops the deploy by itself.
	}
	p := s.Change.Plan
	if i.IsAmong(p.Basis.Answers) {
		return words.ImporterKeepsIt.With(), true
	}
	if len(firstGiven(s.request.Only, p.Selected)) > 0 {
		return words.ImporterUnselected.With(), true
	}
	// What only serves another resource is held back for that one's sake, so it is named last.
	isServant := func(it *plan.Item) bool { return it.Serves != "" }
	changes := lists.Where(p.Items, isChange)
	for _, it := range slices.Concat(slices.DeleteFunc(slices.Clone(changes), isServant), lists.Filter(changes, isServant)) {
		mayStay := it.Removal && p.Verb == plan.VerbRollback // Going back must not cost what the importer has created since.
		switch {
		case runs(s, it), mayStay:
		case it.Reason == verdict.NotRolledBack:
			return words.ImporterStuck.With(p.Names().Typed(it.ID)), true
		default:
			return words.ImporterUnapproved.With(p.Names().Typed(it.ID)), true
		}
	}
	return words.Fact{}, false
}

func isChange(it *plan.Item) bool { return it.Action != action.Noop }

// checkImportersFollow refuses a proposal that would run an exporter without all the changes of its importers.
func (p *Proposal) checkImportersFollow() error {
	granted := map[*Step]plan.Grants{}
	for _, part := range p.Parts {
		granted[part.Step] = plan.GrantsOf(p.Approvals(part))
	}
	runs := func(s *Step, it *plan.Item) bool { return it.CanRun() && granted[s].Covers(it) }
	for _, part := range p.Parts {
		if err := p.Rollout.checkImportersOf(part.Step, runs); err != nil {
			return err
		}
	}
	return nil
}

// checkValuesTicked refuses ticks that would run an importer without the changes that make its new values.
func (p *Proposal) checkValuesTicked() error {
	if !p.picked {
		return nil
	}
	for _, importer := range p.Parts {
		for _, answer := range importer.Plan.Basis.Answers {
			if source := p.untickedSource(answer); source != "" {
				return words.ImportUnticked.With(importer.Path, source).AsRefusal()
			}
		}
	}
	return nil
}

// untickedSource names the stack or the resource for whose run an imported value would wait in vain, or is "".
func (p *Proposal) untickedSource(answer resource.Answered) string {
	if !answer.Value.HasUnknown() {
		return ""
	}
	i := slices.IndexFunc(p.Parts, func(part *Part) bool { return part.Plan.Stack.Name == answer.From })
	if i < 0 {
		return answer.From
	}
	exporter := p.Parts[i]
	ticked := plan.GrantsOf(exporter.approvals)
	use := state.Use{Lookup: answer.Lookup}
	output, _ := use.In(exporter.Plan.Outputs)
	for _, id := range plan.Awaited(output.Value) {
		if it := exporter.Plan.Item(id, 0); it != nil && isChange(it) && !ticked.Covers(it) {
			return plan.Qualified(exporter.Path, exporter.Plan.Names().Typed(id))
		}
	}
	return ""
}

// awaitsOthers reports whether a step's clean-up may have to wait for one of some steps.
func (s *Step) awaitsOthers(steps []*Step) bool {
	return s.Change != nil && slices.ContainsFunc(s.Change.impacts, func(i planner.Impact) bool {
		return i.Removes && slices.ContainsFunc(steps, func(other *Step) bool { return other.Name == i.By.Name })
	})
}

// addImporters reports whether a prospect is refused for the sake of an importer. If it only lacks some stacks of its own app, it
// suggests the plan that has them, or the destroy of those that have left the app. Otherwise a template must change.
func (a *App) addImporters(ctx context.Context, advice *command.Advice, p prospect) bool {
	refused := lists.Filter(p.changes, func(c *Change) bool { return c.importerStays })
	var missing, obsolete []string
	for _, c := range refused {
		// A stack to which an importer passes the value on must follow too.
		mustFollow := func(i planner.Impact) bool { return i.NeedsFollower() || (i.Of != c.Plan.Stack && !i.IsWeak()) }
		for _, i := range lists.Filter(c.impacts, mustFollow) {
			isInDeploy := c.rollout != nil && c.rollout.stepOf(i.Use) != nil
			if !isInDeploy && !i.Breaks() {
				missing = append(missing, a.pathInApp(c, i.By.Name))
			}
			if !isInDeploy && !p.looksMoved() && a.isObsolete(ctx, c, i.By) {
				obsolete = append(obsolete, a.Line("destroy", a.ShortName(ctx, i.By)))
			}
		}
	}
	slices.Sort(obsolete)
	advice.Add(slices.Compact(obsolete)...)
	inv := p.inv
	isOfOneStack := inv.AsOf != "" || inv.Stack != ""
	if len(missing) > 0 && !slices.Contains(missing, "") && !isOfOneStack {
		advice.Add(a.planAlso(inv, refused[0], missing)...)
	}
	return len(refused) > 0
}

// addReaders suggests the plan that also has the app's stacks which would be left with the value of an object that is gone.
func (a *App) addReaders(advice *command.Advice, p prospect) {
	mayGrow := p.inv.Verb == command.Deploy && p.inv.AsOf == "" && p.inv.Stack == "" && len(p.inv.Only) == 0 && !p.begun
	if !mayGrow {
		return
	}
	var readers []string
	for _, c := range p.changes {
		for _, i := range c.impacts {
			isInDeploy := c.rollout != nil && c.rollout.stepOf(i.Use) != nil
			losesObject := i.Repairs || (i.IsWeak() && i.Changes && i.Removes)
			if path := a.pathInApp(c, i.By.Name); losesObject && !isInDeploy && path != "" {
				readers = append(readers, path)
			}
		}
	}
	if len(readers) > 0 {
		advice.Add(a.planAlso(p.inv, p.changes[0], readers)...)
	}
}

// isObsolete reports whether a stack has left the app of a change, which wants none of its resources.
func (a *App) isObsolete(ctx context.Context, c *Change, stack record.StackID) bool {
	if c.target != nil && c.target.cdk != nil {
		return a.isDroppedFrom(ctx, c.target.cdk.Assembly, stack)
	}
	return a.isUnlisted(ctx, stack)
}

// addStacksBehind leads on from plans that are left with the removal of what other stacks still use.
func (a *App) addStacksBehind(ctx context.Context, advice *command.Advice, p prospect) {
	isStillUsed := func(it *plan.Item) bool { return it.Removal && it.Reason == verdict.StillUsed }
	for i, c := range p.changes {
		if !p.parts[i].Plan.Any(isStillUsed) {
			continue
		}
		if p.inv.Verb == command.Destroy {
			a.addDestroyAfterUsers(ctx, advice, p.inv, c.Plan.Stack)
			return
		}
		if p.inv.Verb == command.Rollback {
			a.addRollbackAfterReaders(ctx, advice, p.inv, p.parts[i].Plan.Stack)
			return
		}
		planning := a.planWithStacksBehind(ctx, p.inv, c)
		if len(planning) > 0 {
			advice.Add(planning...)
			return
		}
	}
}

// addDestroyAfterUsers plans the first stack that still has an old value, by its last deploy, since a destroy has no templates.
func (a *App) addDestroyAfterUsers(ctx context.Context, advice *command.Advice, destroy command.Invocation, stack record.StackID) {
	uses, _ := read(ctx, a, func(v record.View) (state.Uses, error) { // the next command reports an unreadable store
		return state.UsesOf(v, stack)
	})
	isBehind := func(u state.Use) bool { return u.MovedOut || u.IsOutdatedImportFrom(stack) }
	for _, u := range lists.Filter(uses, isBehind) {
		status, err := a.Status(ctx, u.By)
		if err == nil && status.PlanArgs != nil {
			advice.Add(a.Line(status.PlanArgs...), a.Command(destroy))
			return
		}
	}
}

// planWithStacksBehind is planAlso for the stacks for which a change keeps an old object, or nil if its app has none.
func (a *App) planWithStacksBehind(ctx context.Context, inv command.Invocation, c *Change) []string {
	if inv.Verb != command.Deploy || inv.AsOf != "" || inv.Stack != "" {
		return nil
	}
	uses, _ := read(ctx, a, func(v record.View) (state.Uses, error) { // the next command reports an unreadable store
		return state.UsesOf(v, c.Plan.Stack)
	})
	var behind []string
	for _, u := range uses {
		isInDeploy := c.rollout != nil && c.rollout.stepOf(u) != nil
		path := a.pathInApp(c, u.By.Name)
		if !u.HoldsObject() || isInDeploy || path == "" {
			continue
		}
		behind = append(behind, path)
		if former := a.pathInApp(c, u.Of.Name); u.MovedOut && u.Standing != state.Ended && former != "" {
			behind = append(behind, former)
		}
	}
	if len(behind) == 0 {
		return nil
	}
	return a.planAlso(inv, c, behind)
}

// planAlso returns the commands that plan more stacks than a change's invocation does, and give them nothing that was meant for the
// others. It drops --only, since those stacks move on only with a whole deploy.
func (a *App) planAlso(inv command.Invocation, c *Change, stacks []string) []string {
	file, _ := a.Project() // the plan has read it
	_, chosen, isCDK := file.FindCDK(inv.Targets)
	namesAll := isCDK && len(chosen) == 0
	listed := file.Several(inv.Targets)
	stacks = slices.DeleteFunc(stacks, func(stack string) bool { return namesAll || slices.Contains(listed, stack) })
	slices.Sort(stacks)
	inv = inv.As(command.Plan)
	wider := inv
	if c.rollout == nil { // The flags of a rollout name their stacks already.
		wider = qualified(inv, a.pathInApp(c, c.Plan.Stack.Name))
	}
	wider.Targets = slices.Concat(inv.Targets, slices.Compact(stacks))
	wider.Only = nil
	if len(stacks) == 0 || len(inv.Tags) == 0 {
		return []string{a.Command(wider)}
	}
	wider.Tags = nil // A tag cannot name a stack, since its key may have a colon.
	inv.Once = command.Once{}
	return []string{a.Command(wider), words.TagsAfterwards.With(a.Command(inv)).String()}
}

// qualified puts a stack's path before the values that would otherwise count for any stack.
func qualified(inv command.Invocation, path string) command.Invocation {
	withPath := func(value string) string { return plan.Qualified(path, value) }
	inv.Parameters = lists.Map(inv.Parameters, withPath)
	inv.Reset = lists.Map(inv.Reset, withPath)
	inv.TakeOver = lists.Map(inv.TakeOver, withPath)
	inv.Moves = lists.Map(inv.Moves, func(value string) string {
		if pair, err := move.ParsePair(value); err == nil && pair.Old.Stack == "" {
			return withPath(value)
		}
		return value
	})
	return inv
}

// pathInApp returns what a command calls another stack of a change's app, or "" if the app has no such stack.
func (a *App) pathInApp(c *Change, stack string) string {
	if c.target == nil {
		return ""
	}
	if c.target.cdk != nil {
		for _, s := range c.target.cdk.Assembly.Stacks {
			if s.Name == stack {
				return s.Path
			}
		}
		return ""
	}
	file, _ := a.Project() // the plan has read it
	if own, inApp := stackOfApp(c.target, file); inApp && own.isListed(stack) {
		return stack
	}
	return ""
}

package advise

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// A prospect is what a suggested command would do: its changes, with the part of each plan that is still to run.
type prospect struct {
	inv     command.Invocation
	changes []*prepare.Change
	parts   plan.Bundle
	begun   bool // a part of it has run since it was planned

	heldUp    map[*prepare.Change]bool              // those that a blocked stack keeps from getting their turn
	takesBack map[*prepare.Change]map[string]string // the retained objects that it is to take over, by logical ID
}

func prospectOf(inv command.Invocation, c *prepare.Change, part *plan.Plan) prospect {
	return prospect{inv: inv, changes: []*prepare.Change{c}, parts: plan.Bundle{{Plan: part}}}
}

// prospectOfPlanSet leaves out what the stacks' runs have done so far. reached is as in an aftermath, and nil before any run.
func (a *Adviser) prospectOfPlanSet(r *prepare.PlanSet, reached []*prepare.Step) prospect {
	p := prospect{inv: a.planner.InvocationOfPlanSet(r), parts: r.Selected()}
	p.heldUp = a.heldUpByBlock(r, p.parts, reached)
	for i, s := range r.Planned() {
		p.changes = append(p.changes, s.Change)
		left := r.LeftOf(p.parts[i].Plan)
		p.begun = p.begun || left != p.parts[i].Plan
		p.parts[i].Plan = left
	}
	return p
}

// heldUpByBlock returns the changes that a run did not reach, or would not, because it meets a blocked stack first. That stops all
// further stacks, also those that need nothing from it.
func (a *Adviser) heldUpByBlock(r *prepare.PlanSet, parts plan.Bundle, reached []*prepare.Step) map[*prepare.Change]bool {
	heldUp := map[*prepare.Change]bool{}
	steps := r.Planned()
	for i, blocked := range steps {
		if !blocked.Change.BlocksOthers(parts[i].Plan) {
			continue
		}
		metBlock := slices.Contains(reached, blocked)
		for j, s := range steps {
			isReached := slices.Contains(reached, s)
			startsLater := s.WaitsLongerThan(blocked)
			if a.StacksAtOnce() == 1 {
				startsLater = j > i
			}
			if !isReached && (metBlock || startsLater) {
				heldUp[s.Change] = true
			}
		}
	}
	return heldUp
}

// OnPlan returns the commands to run after reading a plan. file is where the plan was written, or "".
func (a *Adviser) OnPlan(ctx context.Context, c *prepare.Change, file string) command.Advice {
	part, err := c.Plan.Select(nil)
	if err != nil {
		part = c.Plan // it is already a part
	}
	fresh := a.stackInfo.InvocationOf(c.Plan)
	if c.Asked.Verb != "" {
		fresh = c.Asked
		fresh.Out = file
	}
	run := fresh
	isSaved := file != "" || c.Asked.Verb == "" || c.OnlySaved
	if isSaved && part.Verb == plan.VerbDeploy {
		run = a.stackInfo.InvocationOfSaved(c.Plan, cmp.Or(file, words.Short(c.Plan.Fingerprint)))
	}
	return a.Advice(a.onProspect(ctx, prospectOf(fresh, c, part), run)...)
}

// OnPlanSet is OnPlan for all stacks of an app.
func (a *Adviser) OnPlanSet(ctx context.Context, r *prepare.PlanSet, file string) command.Advice {
	return a.Advice(a.onPlanSet(ctx, r, file, nil)...)
}

func (a *Adviser) onPlanSet(ctx context.Context, r *prepare.PlanSet, file string, reached []*prepare.Step) command.Suggestions {
	if r.AwaitsMending.Load() {
		return nil
	}
	p := a.prospectOfPlanSet(r, reached)
	if r.Err() != nil {
		return a.preparations(ctx, p)
	}
	if r.LacksApproval.Load() && !p.begun { // A saved plan still holds, and a new one would not be the reviewed one.
		file = r.Selection.File
	}
	run := p.inv
	if r.Selection.File == "" {
		p.inv.Out = file
	}
	if file != "" {
		run = command.Invocation{Verb: command.Deploy, Once: command.Once{TakeOver: p.inv.TakeOver}, Run: p.inv.Run}
		run.SavedPlan = file
		run.Parameters = r.FlagValues(func(s *prepare.Step) []string { return a.stackInfo.InvocationOfSaved(s.Change.Plan, file).Parameters })
	}
	return a.onProspect(ctx, p, run)
}

// suggestedPlanFile is for stacks that deploy only saved plans, where the user has named no file.
const suggestedPlanFile = "reclaim.plan"

// onProspect orders the commands for a prospect. run carries out its very plans, which may be saved; a way that needs new ones is p.inv.
func (a *Adviser) onProspect(ctx context.Context, p prospect, run command.Invocation) command.Suggestions {
	if a.StoreAwaitsUpgrade() { // Every run would be refused, and no script should upgrade a team's store by following advice.
		return nil
	}
	if unlocking := a.unlockCommands(ctx, p); len(unlocking) > 0 { // Any other would be refused.
		if p.inv.Verb == command.Deploy { // A recovery goes on with what the other run was asked for.
			unlocking = append(unlocking, stackinfo.Remarked(p.inv.As(command.Plan).Suggest(), words.OwnAfterLock))
		}
		return unlocking
	}
	if prepare.WereDeployed(p.changes) { // Its approvals would warn of a loss that has happened.
		p.inv.Once = command.Once{}
		return command.Suggestions{stackinfo.Remarked(p.inv.As(command.Plan).Suggest(), words.PlanWasDeployed)}
	}
	needsPlanFile := p.deploysOnlySaved() && p.inv.Verb == command.Deploy
	if needsPlanFile {
		p.inv.Out = cmp.Or(p.inv.Out, suggestedPlanFile)
	}
	advice := a.preparations(ctx, p)
	a.addTrialParameters(&advice, p)
	if moves := p.stackMoves(); len(moves) > 0 { // Once the new stack has its own resources, it is too late for that.
		a.addStackMoves(&advice, p, moves)
		return advice
	}
	if p.begun && p.looksMoved() { // The run may have overtaken a suggestion.
		if err := p.planAgain(ctx); err != nil {
			advice.Add(p.inv.As(command.Plan).Suggest())
			return advice
		}
	}
	if p.looksMoved() { // The missing approvals would delete it (S67).
		a.addMovingOrImporters(ctx, &advice, p, run)
		return advice
	}
	if a.addImporters(ctx, &advice, p) {
		return advice
	}
	merged := p.parts.Merged()
	if merged.Any(needsPerson) {
		a.addNothingMoved(ctx, &advice, p)
		return advice
	}
	if letGo := a.reclaimedAfterLetGo(ctx, p); len(letGo) > 0 {
		advice.Add(stackinfo.Remarked(p.inv.As(command.Plan).Suggest(), words.AfterRenamingLetGo, workspace.ShortList(letGo)))
		return advice
	}
	a.addEndingTrials(ctx, &advice, p)
	a.addTakingBack(ctx, &advice, p)
	savesGuards := merged.Verb == plan.VerbDeploy && merged.ChangesGuards() && merged.CountBlocked() == 0
	hasWork := merged.HasChanges() || savesGuards || slices.ContainsFunc(p.changes, func(c *prepare.Change) bool { return c.OnlyOutputs })
	removalIsBlocked := merged.Verb == plan.VerbRollback && !merged.HasTemplate() && merged.CountBlocked() > 0
	isStuck := len(advice) == 0 && p.isStuck() // A preparation may lift the block.
	getsFurther := hasWork && !a.getsNowhere(run, merged) && !isStuck
	if getsFurther {
		a.addReaders(ctx, &advice, p)
	}
	if getsFurther || merged.Any(isBlockedByTrial) { // A trial allows the move for which the new resource waits.
		a.addHintedMoves(&advice, p)
	}
	switch {
	case merged.LeavesUpdates, removalIsBlocked && !run.UndoUpdates:
		a.addUndoingUpdates(ctx, &advice, run, p)
	case getsFurther && needsPlanFile && run.SavedPlan == "":
		advice.Add(a.newWay(p.inv, merged))
	case getsFurther:
		advice.Add(a.allowingParts(run, p.parts))
		a.addAcceptingFailures(&advice, run, merged)
	case merged.Verb == plan.VerbDestroy && len(merged.Removes) == 0 && merged.Any((*plan.Item).Forbidden):
		a.selector.AddIgnoringProtection(&advice, run, merged)
	}
	if len(advice) == 0 {
		a.addStacksBehind(ctx, &advice, p)
	}
	if len(p.parts) == 1 { // One stack cannot go back without those that it takes along.
		advice.Add(a.onRecreating(ctx, p.parts[0].Plan)...)
	}
	if len(advice) == 0 {
		a.addFinishingTrials(ctx, &advice, p)
	}
	stoppedAtBlock := p.begun && isStuck && p.inv.Verb == command.Deploy
	if stoppedAtBlock && len(advice) == 0 { // The same deploy would stop there again, and lifting the block changes the plan.
		advice.Add(stackinfo.Remarked(p.inv.As(command.Plan).Suggest(), words.AfterUnblocking, Blockers(merged)))
	}
	return advice
}

// needsPerson reports whether an item removes what may only have moved, so that no command may approve it without saying so.
func needsPerson(it *plan.Item) bool { return it.InDoubt() && it.CanRun() && !it.NeedsOnlyYes() }

// Blockers names the blocked resources of a plan. It prefers those that do not merely wait for another.
func Blockers(p *plan.Plan) string {
	blocked := lists.Where(p.Items, func(it *plan.Item) bool { return it.Action == action.Blocked })
	causes := lists.Filter(blocked, func(it *plan.Item) bool { return it.Reason != verdict.DependencyBlocked })
	if len(causes) == 0 {
		causes = blocked
	}
	table := p.Names()
	return workspace.ShortList(slices.Compact(lists.Map(causes, func(it *plan.Item) string { return table.Typed(it.ID) })))
}

// addUndoingUpdates adds the rollback that goes further than one which only removes. It has a plan of its own, which may need other
// approvals, or be blocked.
func (a *Adviser) addUndoingUpdates(ctx context.Context, advice *command.Suggestions, inv command.Invocation, p prospect) {
	inv.UndoUpdates = true
	c, part := p.changes[0], p.parts[0].Plan
	if c.Stack != nil && len(inv.Only) == 0 {
		further, err := a.planner.PreviewRollback(ctx, c, part.RolledBackRun, true)
		if err == nil && !further.LeavesUpdates { // After an error, the command itself says what it lacks, such as a secret.
			advice.Add(a.onProspect(ctx, prospectOf(inv, &prepare.Change{}, further), inv)...)
			return
		}
	}
	advice.Add(a.allowing(inv, part))
}

// unlockCommands deal with the locks that the plans have met.
func (a *Adviser) unlockCommands(ctx context.Context, p prospect) (lines command.Suggestions) {
	for _, part := range p.plans() {
		if !part.Locked { // A read after the plan was saved would copy the whole store again.
			continue
		}
		lock := optional.Value(a.Lock(ctx, part.Stack))
		// Our own runs of other stacks will have ended by then.
		if lock != nil && lock.Owner != a.Owner() {
			lines = append(lines, a.AfterLock(ctx, lock))
		}
	}
	return lines
}

// preparations are the commands without which a plan cannot run whole.
func (a *Adviser) preparations(ctx context.Context, p prospect) (lines command.Suggestions) {
	for i, c := range p.changes {
		part := p.parts[i].Plan
		if a.needsRecovery(ctx, part) {
			lines = append(lines, command.Words("recover", a.ShortName(ctx, part.Stack)))
		}
		if c.LacksBucket {
			lines = append(lines, command.Verbatim(command.Shell("cdk", "bootstrap", "aws://"+part.Stack.Scope.Account+"/"+part.Stack.Scope.Region)))
		}
	}
	return lines
}

// needsRecovery reports whether a recovery can unblock a plan. An item is also uncertain if several objects have its tags, but a
// recovery settles only what this store has begun.
func (a *Adviser) needsRecovery(ctx context.Context, p *plan.Plan) bool {
	uncertain := lists.Where(p.Items, func(it *plan.Item) bool { return it.Action == action.Blocked && it.Reason == verdict.Uncertain })
	if len(uncertain) == 0 {
		return false
	}
	if slices.ContainsFunc(uncertain, func(it *plan.Item) bool { return it.Finding != nil }) {
		return true
	}
	hasBegunOne, err := workspace.Read(ctx, a.Workspace, func(v record.View) (bool, error) {
		records, _, err := v.Records(p.Stack)
		return len(lists.Where(records, (*record.Record).Uncertain)) > 0, err
	})
	return hasBegunOne || err != nil // The recovery reports an unreadable store.
}

// getsNowhere reports whether a command would send nothing, even with all approvals, because of what is blocked.
func (a *Adviser) getsNowhere(inv command.Invocation, p *plan.Plan) bool {
	if p.CountBlocked() == 0 {
		return false
	}
	whole := optional.Value(a.planner.MustRunWhole(inv.Run, p))
	goesBack := p.Verb == plan.VerbRollback || inv.AsOf != ""
	mayStall := goesBack || p.Any((*plan.Item).Forbidden)
	return whole || (mayStall && AllWaitsForBlocked(p))
}

// isStuck reports whether what is blocked in one stack keeps all else from starting, whatever is approved, or makes a start harmful.
func (p prospect) isStuck() bool {
	if p.inv.Verb == command.Deploy && (p.allChangesWait() || slices.ContainsFunc(p.plans(), TearsDownInVain)) {
		return true
	}
	if len(p.parts) < 2 {
		return false
	}
	first := p.parts[0].Plan
	mayBePassed := p.changes[0].MayBePassed(first)
	if first.Verb == plan.VerbRollback && AllWaitsForBlocked(first) && !mayBePassed { // The stacks that it takes along wait for it.
		return true
	}
	return !p.begun && slices.ContainsFunc(p.changes, (*prepare.Change).HasBlockedImporter)
}

// TearsDownInVain reports whether a plan that cannot get through deletes something first. Other deletes would wait (S60).
func TearsDownInVain(p *plan.Plan) bool {
	return p.Any(prepare.IsBlockedChange) && p.Any(func(it *plan.Item) bool { return it.Action == action.Replace && it.Order == plan.DeleteFirst })
}

// allChangesWait reports whether there are changes, and each waits for something blocked, in its own stack or in an earlier one.
func (p prospect) allChangesWait() bool {
	holdsUp := map[string]bool{}
	for i, e := range p.parts {
		comesAfterBlock := slices.ContainsFunc(e.After, func(earlier string) bool { return holdsUp[earlier] })
		neverStarts := comesAfterBlock || p.heldUp[p.changes[i]]
		if e.Plan.HasChanges() && !neverStarts && !AllWaitsForBlocked(e.Plan) {
			return false
		}
		holdsUp[e.Path] = neverStarts || p.changes[i].BlocksOthers(e.Plan)
	}
	return slices.ContainsFunc(p.plans(), (*plan.Plan).HasChanges)
}

// AllWaitsForBlocked reports whether no approval would let a step start.
func AllWaitsForBlocked(p *plan.Plan) bool {
	approved := func(*plan.Item) bool { return true }
	return p.CountBlocked() > 0 && len(p.Approve(approved, plan.NoneChosen).Ready) == 0
}

// addTakingBack offers to take over the retained objects that creates would stand beside, since that keeps their data.
// Its approvals come from the plan that it would make (S63), or, where that cannot be made, from the rest of the plan at hand.
func (a *Adviser) addTakingBack(ctx context.Context, advice *command.Suggestions, p prospect) {
	var taken []string
	p.takesBack = map[*prepare.Change]map[string]string{}
	// A take-over can bring more to light: a function is not decided while the name of the policy that it depends on is taken.
	for {
		more := p.takeBackMore()
		if len(more) == 0 {
			break
		}
		taken = append(taken, more...)
		optional.Step(p.planAgain(ctx)) // After an error, p keeps its old plans.
	}
	if len(taken) == 0 {
		return
	}
	rest := p.parts.Merged().Filter(func(it *plan.Item) bool { return !it.BesideRetained || it.Action == action.Replace })
	for i := range rest.Items {
		unsayLeaving(&rest.Items[i], taken)
	}
	if !a.getsNowhere(p.inv, rest) {
		advice.Add(a.newWay(p.inv, rest))
	}
}

// takeBackMore adds a take-over for each item that stands beside a retained object and has none yet. It returns those objects.
func (p *prospect) takeBackMore() (added []string) {
	for i, e := range p.parts {
		objects := map[string]string{}
		maps.Copy(objects, p.takesBack[p.changes[i]])
		lacksTakeOver := func(it *plan.Item) bool { return it.RetainedObject() != "" && objects[it.ID] == "" }
		for _, it := range lists.Where(e.Plan.Items, lacksTakeOver) {
			object := it.RetainedObject()
			objects[it.ID] = object
			added = append(added, object)
			p.inv.TakeOver = append(slices.Clip(p.inv.TakeOver), p.parts.Qualify(e, e.Plan.Names().Typed(it.ID))+"="+object)
		}
		p.takesBack[p.changes[i]] = objects
	}
	return added
}

// unsayLeaving drops an item's warning that it leaves retained objects which are taken over. It is still there if no new plan
// could be made, as for a saved one.
func unsayLeaving(it *plan.Item, taken []string) {
	it.Lost = lists.Filter(it.Lost, func(f words.Message) bool {
		return f.Code != words.LeavesRetained || !slices.Contains(taken, f.Args[0])
	})
	it.LeavesData = it.LeavesData && len(it.Lost) > 0
}

// newWay is a command that needs another plan than the one at hand. Whoever has asked for a plan file gets a new file first.
func (a *Adviser) newWay(inv command.Invocation, p *plan.Plan) command.Suggestion {
	if inv.Out != "" {
		return inv.As(command.Plan).Suggest()
	}
	return a.allowing(inv, p)
}

// onRecreating suggests a deploy of a rollback's target. It is empty unless only such a deploy gets further than the rollback.
func (a *Adviser) onRecreating(ctx context.Context, p *plan.Plan) command.Suggestions {
	if !stackinfo.NeedsDeployAsOf(p) {
		return nil
	}
	var r prepare.Request
	r.AsOf = p.Basis.AsOf
	c, err := a.planner.MakeAsOf(ctx, r)
	if prepare.LacksValue(err) || words.IsRefusal(err) { // It cannot go back without other stacks.
		return nil
	}
	if err != nil { // The command itself says what it lacks, such as a secret.
		return command.Suggestions{command.Words("deploy", "--as-of", r.AsOf)}
	}
	inv := command.Invocation{Verb: command.Deploy, Inputs: r.Inputs} // The flags of a rollback do not fit a deploy.
	isBackAlready := !c.Plan.HasChanges() && c.Plan.CountBlocked() == 0
	if isBackAlready || c.OnlySaved { // The plan shows that another way has led there since, or is the one to deploy.
		return command.Suggestions{inv.As(command.Plan).Suggest()}
	}
	return a.onProspect(ctx, prospectOf(inv, c, c.Plan), inv)
}

// ReplanCommand returns the command that plans a plan set again. It does no I/O.
func (a *Adviser) ReplanCommand(r *prepare.PlanSet) string {
	inv := a.planner.InvocationOfPlanSet(r)
	if inv.Verb == command.Deploy { // The other verbs show their plans before they ask.
		inv.Verb = command.Plan
	}
	return a.Command(inv)
}

// ShowAllCommand returns the command that lists all of a plan.
func (a *Adviser) ShowAllCommand(c *prepare.Change) string {
	if a.StoreAwaitsUpgrade() {
		return a.Command(c.Asked) + " --all"
	}
	return a.Line("show", words.Short(c.Plan.Fingerprint), "--all")
}

// DryImportLine is the command that shows what an import of a stack would do.
func (a *Adviser) DryImportLine(stack string) string {
	return a.Line(append(record.ImportArgs(stack), "--dry-run")...)
}

// deploysOnlySaved reports whether one of the stacks would refuse a deploy that makes its own plan.
func (p prospect) deploysOnlySaved() bool {
	return slices.ContainsFunc(p.changes, func(c *prepare.Change) bool { return c.OnlySaved })
}

package app

import (
	"context"
	"maps"
	"path/filepath"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// runAlone runs a change for which the caller has gathered the approvals itself. No flag adds to them.
func (a *App) runAlone(ctx context.Context, c *Change, approvals []plan.Approval, ctl Control) (Result, error) {
	return a.apply(ctx, &Part{Step: Alone(c, command.Invocation{}).Steps[0], approvals: approvals}, ctl)
}

// apply runs what is approved of one stack's change.
func (a *App) apply(ctx context.Context, approved *Part, ctl Control) (Result, error) {
	r := approved.Flags()
	c, err := a.Bind(ctx, approved.Change)
	if err != nil {
		return Result{}, err
	}
	awaitsImports := c.Plan.Awaits() != ""
	if awaitsImports {
		c, err = a.withImportsSettled(ctx, c)
		if err != nil {
			return Result{}, err
		}
	}
	only := lists.Or(approved.only, c.Plan.Selected)
	part, err := c.Plan.Select(only)
	if err != nil {
		return Result{}, err
	}
	w := c.workspace
	grants := plan.GrantsOf(approved.approvals)
	if !part.HasChanges() {
		needed, err := read(ctx, a, func(v record.View) (bool, error) {
			needed, err := deploy.NeedsRun(v, w.cloud, c.Plan, a.Now())
			if needed || err != nil || len(only) > 0 { // Only the template of a whole deploy counts.
				return needed, err
			}
			if release.CompletesEarlierDeploy(v, c.Plan) {
				return true, nil
			}
			return deploy.HasUnstoredTemplate(v, c.Plan, w.graph, w.sealer)
		})
		needed = needed || (awaitsImports && part.IsLive()) // an output may have one of them
		if !needed || err != nil {
			o := deploy.NoChanges(part)
			o.Advice = a.advice(a.adviseOnIdle(ctx, c, part)...)
			return Result{Outcome: o}, err
		}
	}
	skipped, err := a.skippedWaits(c, r)
	if err != nil {
		return Result{}, err
	}
	if err := a.beforeFirstChange(ctx, c, part, grants, ctl); err != nil {
		return Result{}, err
	}
	request := deploy.Request{
		Plan:      c.Plan,
		Graph:     w.graph,
		Approvals: approved.approvals,
		Selected:  only,
		Picked:    approved.picked,
		Parallel:  a.Parallel,
		Strict:    r.Strict,
		Adopt:     c.takeOvers(grants),
		Asked:     a.storedRequest(c),
		Release:   approved.Change.release,
		FullWait:  r.FullWait,
		NoWait:    skipped,
		Waits:     a.Types.Wait,

		PassedAlarms: approved.alarms,

		Others:      approved.others,
		AwaitOthers: approved.awaitOthers,
		Fellows:     approved.fellows,
	}
	at := &attempt{change: c, part: part, only: only, grants: grants, passedAlarms: approved.alarms}
	approved.attempt = at
	if r.RollsBack() {
		request.OnFailure = &deploy.OnFailure{
			AllowDataLoss: approved.AllowDataLoss,
			UndoUpdates:   r.UndoUpdates,
			Plan:          a.rollbackAfter(c, r.UndoUpdates),
			Before:        func(ctx context.Context) error { return a.backUp(ctx, w, "rollback") },
		}
	}
	run := func(ctx context.Context, env deploy.Env, request deploy.Request) (deploy.Outcome, error) {
		env.Advise = func(ctx context.Context, e deploy.Ending) command.Advice {
			at.end(e)
			return a.advice(a.adviseOnEnding(ctx, at)...)
		}
		return deploy.Run(ctx, env, request)
	}
	return execute(ctx, a, w, ctl, run, request)
}

// Refuse notes that a deploy was refused before it began, if it has moves: a plan without them would offer to delete what they keep.
func (a *App) Refuse(ctx context.Context, c *Change, why error) error {
	if c.Plan.Verb != plan.VerbDeploy || len(c.Plan.Moves) == 0 || len(a.invocation(c).Moves) == 0 {
		return nil
	}
	return a.recordRefusal(ctx, c, why)
}

func (a *App) recordRefusal(ctx context.Context, refused *Change, why error) error {
	c, err := a.Bind(ctx, refused)
	if err != nil {
		return err
	}
	w := c.workspace
	env := deploy.Env{Store: w.store, Clock: a.Clock, Sealer: w.sealer, Owner: a.Owner()}
	return deploy.Refuse(ctx, env, deploy.Request{Plan: c.Plan, Asked: a.storedRequest(c), Release: refused.release}, why)
}

// takeOvers are those that the request named, and those of a saved plan that the user approved when asked.
func (c *Change) takeOvers(grants plan.Grants) map[string]string {
	approved := c.Plan.TakeOvers()
	maps.DeleteFunc(approved, func(id, _ string) bool { return !grants.Has(id, plan.GrantAdopt) })
	maps.Copy(approved, c.takeOver)
	return approved
}

// beforeFirstChange runs after approval and before the engine starts. An error leaves the stack untouched.
func (a *App) beforeFirstChange(ctx context.Context, c *Change, part *plan.Plan, grants plan.Grants, ctl Control) error {
	c.workspace.backup = "" // of an earlier try
	err := c.checkStoreCurrent(ctx)
	if err == nil && part.Any(func(it *plan.Item) bool { return grants.Covers(it) && dropsRecord(it) }) {
		err = a.backUp(ctx, c.workspace, string(part.Verb))
	}
	if err == nil && grants.CoversAny(part) {
		err = a.publishAssets(ctx, c.workspace, c.Plan, grants, ctl)
	}
	return err
}

// Bind gives a workspace to a change that has only a saved plan.
func (a *App) Bind(ctx context.Context, c *Change) (*Change, error) {
	switch {
	case c.workspace != nil:
		return c, nil
	case c.Plan.Verb == plan.VerbDeploy:
		return a.reopen(ctx, c.Plan, request{})
	case c.Plan.HasTemplate():
		return a.reopenStored(ctx, c.Plan, request{})
	}
	w, err := a.connect(ctx, c.Plan.Stack)
	return &Change{Plan: c.Plan, workspace: w}, err
}

// missingRuns detects a store that was restored from an old backup. It returns nil if no run is missing. The zero stack means all stacks.
func missingRuns(ctx context.Context, st Store, stack record.StackID) (*words.Fact, error) {
	files, err := st.UnknownRuns(ctx, stack)
	if err != nil || len(files) == 0 {
		return nil, err
	}
	whose := stack.String()
	if stack == (record.StackID{}) {
		whose = words.StackOrImporter.With().String()
	}
	move := command.Shell(slices.Concat([]string{"mv"}, files, []string{st.Dir() + string(filepath.Separator)})...)
	return new(words.OlderCopy.With(words.Count(len(files), "run"), whose, move)), nil
}

// checkNoRunMissing is missingRuns as a refusal.
func checkNoRunMissing(ctx context.Context, st Store, stack record.StackID) error {
	outdated, err := missingRuns(ctx, st, stack)
	if outdated == nil {
		return err
	}
	return WithExit(deploy.ExitBlocked, *outdated)
}

// checkStoreCurrent lets an old backup only take resources back: the missing runs may have created, retained or imported anything (S35).
func (c *Change) checkStoreCurrent(ctx context.Context) error {
	changes := func(it *plan.Item) bool {
		return it.CanRun() && it.Action != action.Reclaim && it.Action != action.Adopt
	}
	onlyTakesBack := c.Plan.Verb == plan.VerbDeploy && !c.Plan.Any(changes)
	if c.workspace == nil || onlyTakesBack {
		return nil
	}
	st := c.workspace.store
	stack := c.Plan.Stack
	if c.Plan.Any(dropsRecord) {
		err := st.Read(ctx, func(v record.View) error {
			exports, err := record.HasExports(v, c.Plan.Stack)
			if exports { // a missing run of any stack may have begun to import one
				stack = record.StackID{}
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return checkNoRunMissing(ctx, st, stack)
}

// dropsRecord reports whether an item removes a record from the store, which calls for a backup first.
func dropsRecord(it *plan.Item) bool {
	switch it.Action {
	case action.Delete, action.Replace, action.Retain:
		return true
	}
	return it.Removal
}

// skippedWaits returns which types a run need not wait for, or nil if it waits for all.
// A run that rolls back on a failure waits for all, because it would miss a failure otherwise.
func (a *App) skippedWaits(c *Change, r command.Run) (func(typ string) bool, error) {
	onlyRemoves := c.workspace.graph == nil // and a typo in reclaim.yaml must not stop a destroy
	if r.FullWait || r.RollsBack() || onlyRemoves {
		return nil, nil
	}
	waits, err := a.waits()
	if err != nil || (len(waits) == 0 && !r.NoWait) {
		return nil, err
	}
	return func(typ string) bool { return waits.Skips(typ, r.NoWait && a.Types.Wait(typ).Skippable) }, nil
}

package repair

import (
	"context"
	"fmt"
	"slices"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Drift compares a stack's resources with what was last deployed. It also returns the commands to run next.
func (rp *Repair) Drift(ctx context.Context, id record.StackID) (d *plan.Drift, next []string, err error) {
	if _, err := rp.Project(); err != nil { // The check needs to know what reclaim.yaml ignores.
		return nil, nil, err
	}
	runs, err := rp.Runs(ctx, id)
	if err := record.SkipDamaged(err); err != nil {
		return nil, nil, err
	}
	custody := record.CustodyOf(runs)
	if custody.IsLeftToCloudFormation() { // Fail, or a nightly check would pass without comparing anything.
		return nil, nil, words.CFNExportNoDrift.With(id, rp.Line(rp.InRegion(id.Scope, []string{"inspect", id.Name})...))
	}
	w, err := rp.Connect(ctx, id)
	if err != nil {
		return nil, nil, err
	}
	asking, cancel := context.WithTimeout(ctx, nameConflictTimeout)
	defer cancel()
	nameConflict := make(chan bool, 1)
	go func() { nameConflict <- hasNameConflict(asking, w, custody) }()
	d, err = planner.FindDrift(ctx, rp.PlanEnv(w), id)
	if err != nil {
		return nil, nil, fmt.Errorf("check %s: %w", id, err)
	}
	rp.addMissingAssets(ctx, w, d)
	existsInCFN := <-nameConflict
	if existsInCFN && len(d.Items) > 0 {
		d.Notes = append(d.Notes, words.DriftSameNameInCFN.With(id.Name, rp.Line(rp.InRegion(id.Scope, []string{"inspect", id.Name})...)).String())
	}
	if slices.ContainsFunc(d.Items, func(it plan.DriftItem) bool { return it.State == verdict.DriftUnfinished }) {
		next = append(next, rp.Line("recover", rp.ShortName(ctx, id)))
	}
	if custody.Holder == record.Exporting { // A plan would be refused.
		status, err := rp.stackInfo.Status(ctx, id)
		return d, status.Next, err
	}
	differs := d.Drifted() || d.OwesWork()
	if !differs && (len(runs) == 0 || runs[len(runs)-1].WentLive()) {
		return d, next, nil
	}
	status, err := rp.stackInfo.Status(ctx, id)
	isMixed := noteUnfinishedUpdates(d, status.Condition)
	switch {
	case !differs && !isMixed:
	case !differs, status.Unfinished != nil: // A deploy would restore what an unfinished rollback or destroy is removing.
		next = append(next, rp.Line("status", rp.ShortName(ctx, id)))
	case status.Replan != nil && w.Project.Drift(id.Name).Keeps(): // A plain plan would show no change.
		next = append(next, rp.Advice(rp.planUndoing(d, *status.Replan)).Next...)
	case status.Replan != nil:
		next = append(next, rp.Command(*status.Replan))
	}
	return d, next, err
}

// noteUnfinishedUpdates names the updates that a stopped run has left, and reports whether there are any. Their resources
// may well be as recorded, so "No drift" alone would read as an all-clear. c may be nil.
func noteUnfinishedUpdates(d *plan.Drift, c *stackinfo.Condition) bool {
	if c == nil || c.Verb == record.VerbDestroy {
		return false
	}
	notBegun := c.Old
	if c.Verb == record.VerbRollback {
		notBegun = c.New
	}
	ids := lists.Map(slices.Concat(c.Partly, notBegun), func(s stackinfo.Subject) string { return s.ID })
	ids = lists.Without(ids, stackinfo.WholeStack)
	if len(ids) > 0 {
		d.Notes = append(d.Notes, words.DriftUpdatesLeft.With(c.Verb, words.Some(ids, pass.MaxNamed)).String())
	}
	return len(ids) > 0
}

// planUndoing suggests the plan that undoes the drift of the values and resources which the template declares.
// Local files need no flag.
func (rp *Repair) planUndoing(d *plan.Drift, replan command.Invocation) command.Suggestion {
	table := d.Names()
	namesOf := func(states ...verdict.Kind) []string {
		found := lists.Filter(d.Items, func(it plan.DriftItem) bool {
			schema, isKnown := rp.Types.Lookup(it.Type)
			keepsDrift := isKnown && !schema.Local && it.Status != record.Retired
			return keepsDrift && slices.Contains(states, it.State)
		})
		return lists.Map(found, func(it plan.DriftItem) string { return table.Typed(it.ID) })
	}
	return stackinfo.PlanUndoingDrift(replan, namesOf(verdict.DriftDiffers, verdict.DriftGone), namesOf(verdict.DriftGone))
}

// nameConflictTimeout is how long a check for drift waits for CloudFormation, which a private network may not reach.
const nameConflictTimeout = 5 * time.Second

// hasNameConflict reports whether CloudFormation has a separate stack with the same name. During a trial or an export, the
// CloudFormation stack is not separate. An error is treated as false, because a role for drift checks may lack
// CloudFormation permissions.
func hasNameConflict(ctx context.Context, w *workspace.Stack, custody record.Custody) bool {
	if w.ID.Scope.IsLocal() || custody.IsOnTrial() || custody.Holder == record.Exporting {
		return false
	}
	found, err := w.Cloud.InCloudFormation(ctx, w.ID.Name)
	return found && err == nil
}

// AcceptDrift records the values that a drift check found in AWS and that the template does not set, so that later
// checks no longer report them.
func (rp *Repair) AcceptDrift(ctx context.Context, d *plan.Drift, ctl prepare.Control) (runner.Result, error) {
	w, err := rp.Connect(ctx, d.Stack)
	if err != nil {
		return runner.Result{}, err
	}
	if !w.Sealer.HasKey() {
		return runner.Result{}, words.AcceptNeedsKey.With()
	}
	return runner.Execute(ctx, rp.runner, w, ctl, deploy.Accept, d)
}

// Checked returns a stack's deployed resources, each with the result of a drift check. It changes nothing.
func (rp *Repair) Checked(ctx context.Context, id record.StackID) (*stackinfo.Deployed, error) {
	drift, _, err := rp.Drift(ctx, id)
	if err != nil {
		return nil, err
	}
	d, err := rp.stackInfo.Deployed(ctx, id)
	if err != nil {
		return nil, err
	}
	d.CheckedAt = rp.Now()
	d.Notes = drift.Notes
	found := map[record.Ref]*plan.DriftItem{}
	for i := range drift.Items {
		found[record.Ref{ID: drift.Items[i].ID, Gen: drift.Items[i].Gen}] = &drift.Items[i]
	}
	for i := range d.Resources {
		r := &d.Resources[i]
		// Skip records that a run changed after the check, so that the run's change is not reported as drift.
		if it := found[r.Record.Ref()]; it != nil && (it.Rev == 0 || it.Rev == r.Record.Rev) {
			r.Drift = it
		}
	}
	return d, nil
}

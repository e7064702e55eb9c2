package stackinfo

import (
	"context"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
)

// CreatedByFailedDeploys returns the resources of a rollback's stack that never went live: the deploy that created them
// failed, was stopped or was killed, and no later deploy has put them into service. The result is empty for any other
// plan, and for a rollback without an earlier deploy to return to, which would empty the stack.
//
// Each resource is judged separately, because a rollback also undoes successful deploys with --only, deploys that were
// only blocked, and the finished stacks of an app.
func (si *Reader) CreatedByFailedDeploys(ctx context.Context, p *plan.Plan, records []record.Record) (map[record.Ref]bool, error) {
	if p.Verb != plan.VerbRollback || !p.HasTemplate() {
		return nil, nil
	}
	runs, err := si.Runs(ctx, p.Stack)
	if err != nil {
		return nil, err
	}
	created := map[record.Ref]bool{}
	for i := range records {
		if r := &records[i]; r.Origin == record.ByCreate && neverWentLive(r, runs) {
			created[record.Ref{ID: r.ID, Gen: r.Gen}] = true
		}
	}
	return created, nil
}

// neverWentLive reports whether the deploy that created a resource has broken off, and so has every later deploy of
// that resource. runs has the oldest run first.
func neverWentLive(r *record.Record, runs []record.Execution) bool {
	at := slices.IndexFunc(runs, func(run record.Execution) bool { return run.ID == r.CreatedBy })
	if at < 0 || !isBrokenOffDeploy(runs[at]) {
		return false
	}
	return !slices.ContainsFunc(runs[at+1:], func(later record.Execution) bool {
		selectsResource := len(later.Only) == 0 || slices.Contains(later.Only, r.ID)
		hasDeployed := later.Verb == record.VerbDeploy && !later.Refused
		return hasDeployed && selectsResource && !isBrokenOffDeploy(later)
	})
}

// isBrokenOffDeploy reports whether a deploy failed, was stopped or was killed before it had made its creates and updates.
func isBrokenOffDeploy(run record.Execution) bool {
	hasStopped := run.IsCutOff() || hasFailedOrUnknownResult(run) || deploy.WasCancelled(&run)
	return run.Verb == record.VerbDeploy && hasStopped && !run.IsSuccessfulDeploy()
}

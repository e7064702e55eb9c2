package repair

import (
	"cmp"
	"context"
	"slices"
	"time"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
)

// Counts holds the figures of one stack that a list of stacks shows, and that take longer to compute than a
// stackinfo.Status. "The plan" below is the result of stackinfo.Reader.CurrentPlan.
type Counts struct {
	Blocked   int       // in the plan, or in the last run if that is newer
	BlockedAt time.Time // the time of that plan or run
	Missing   int       // resources in the plan that do not exist yet
	Orphans   int       // not counting uncertain creates, and orphans that need no decision

	Template stackinfo.PlannedTemplate // lets the list notice an edit without reading the store again
	MadeAt   time.Time                 // of the plan, whether or not it has been applied

	// These fields are set only if the plan is for a deploy and has not been applied.
	Changes, Losses int
	PlannedAt       time.Time
}

// Counts counts a stack's blocked, missing and orphaned resources and its planned changes. It reads only the store.
func (rp *Repair) Counts(ctx context.Context, id record.StackID) (Counts, error) {
	return rp.Read(ctx, func(v record.View) (c Counts, _ error) {
		last, planErr := rp.stackInfo.CurrentPlanIn(v, id)
		deploys := last != nil && last.Verb == plan.VerbDeploy
		runs, runErr := workspace.RunsOf(v, id)
		records, _, recordErr := v.Records(id)
		deployed, deployErr := rp.namedByDeploy(v, id, records)
		orphans, orphanErr := rp.StoredOrphans(v, id, deployed)
		template, templateErr := rp.stackInfo.PlannedTemplateIn(v, id, last, runs)
		c.Template = template
		rollback := rollbackInEffect(runs)
		isOutdated := deploys && rollback != nil && last.MadeAt.Before(rollback.Ended)
		if last != nil && !isOutdated {
			c.countPlan(last, deploys && stackinfo.RunOf(runs, last) == nil)
		}
		if len(runs) > 0 && runs[0].Ended.After(c.BlockedAt) {
			c.Blocked = runs[0].Counts[string(event.Blocked)]
			c.BlockedAt = runs[0].Ended
		}
		if deploys && rollback == nil { // What a rollback has removed is not missing, although the user's files still declare it.
			c.Missing = countMissing(last, records)
		}
		c.Orphans = len(slices.DeleteFunc(orphans, func(o recovery.Orphan) bool {
			return o.Kind == recovery.OrphanUnfinished || rp.NeedsNoDecision(Orphan{Orphan: o})
		}))
		return c, cmp.Or(planErr, runErr, recordErr, deployErr, orphanErr, templateErr)
	})
}

// rollbackInEffect returns a stack's latest change if that is a rollback, or nil. runs are the newest first.
func rollbackInEffect(runs []record.Run) *record.Run {
	latest := slices.IndexFunc(runs, func(run record.Run) bool { return !run.Refused && run.Plan != "" })
	if latest < 0 || runs[latest].Verb != record.VerbRollback {
		return nil
	}
	return &runs[latest]
}

// countMissing counts the resources that a plan declares and that have no record, or only an uncertain one.
func countMissing(p *plan.Plan, records []record.Record) int {
	missing := map[string]bool{}
	for i := range p.Items {
		// A resource that the plan moves already exists, under its old or new ID.
		if it := &p.Items[i]; !it.Removal && it.MovedFrom.ID == "" {
			missing[it.ID] = true
		}
	}
	for i := range records {
		if !records[i].Uncertain() {
			delete(missing, records[i].ID)
		}
	}
	return len(missing)
}

func (c *Counts) countPlan(p *plan.Plan, pending bool) {
	c.MadeAt = p.MadeAt
	c.BlockedAt = p.MadeAt
	if pending {
		c.PlannedAt = p.MadeAt
	}
	for i := range p.Items {
		switch it := &p.Items[i]; {
		case it.Action == action.Blocked:
			c.Blocked++
		case pending && it.CanRun():
			c.Changes++
			if slices.Contains(it.Needs, plan.ApprovalDataLoss) {
				c.Losses++
			}
		}
	}
}

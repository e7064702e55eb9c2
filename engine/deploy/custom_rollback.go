package deploy

import (
	"context"
	"fmt"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/release"
)

// The stack Global writes an SSM parameter, and a custom resource in the stack Shop reads it. After a bad release of
// both, the user rolls back only Shop. The handler would read the bad value again, and the rollback would look
// finished. So the custom resource is skipped until Global is rolled back too.

// skipIfParameterUnrestored ends a rollback's task whose Update would make the handler read an SSM parameter that still
// has the release's value. The run checks this instead of the plan, because the rollback of the parameter's stack may be
// planned but not approved (S24).
func (c *customStep) skipIfParameterUnrestored(ctx context.Context, next resource.CustomRequest) ending {
	isRollback := c.plan != nil && len(c.plan.Undone) > 0
	if !isRollback || next.Type != resource.UpdateRequest {
		return proceed
	}
	var unrestored []release.UnrestoredParameter
	err := c.env.Store.Read(record.LatestOfAll(ctx), func(v record.View) (err error) {
		unrestored, err = release.UnrestoredParameters(v, c.stack, c.plan.Undone)
		return err
	})
	if err != nil {
		return failed(fmt.Errorf("read the SSM parameters that the release has changed: %w", err))
	}
	for _, parameter := range unrestored {
		if resource.ReadsParameter(c.rec.Type, next.Properties, parameter.Name) {
			c.awaitsParameter = true
			return ends(event.Skipped, parameter.WhySkipped(c.env.Flags))
		}
	}
	return proceed
}

// noteNewObject records that a deploy's Update has made a new object, if the new physical ID means that. A rollback then
// returns to the old object without a request, as CloudFormation's does. Another Update would make a third, empty one.
//
// An ID names no object if it is a log stream's name, or if the handler ignores its Delete. Such a handler has changed
// things in place, and only an Update can undo that.
func (c *customStep) noteNewObject(old *record.Record, q record.Request, a *resource.CustomAnswer) {
	hasDefaultID := a.DefaultID || c.handler.IsDefaultID(a.Physical) || c.s.HasDefaultID()
	if c.isRollback() || hasDefaultID || c.handler.IgnoresDelete(old.Physical, c.secrets.Unseal(old.Params)) {
		return
	}
	c.rec.Origin = record.ByCreate
	c.rec.Intent = &record.Intent{RunID: q.RunID, At: q.SentAt, Replaces: old.Gen,
		Attempts: []record.Attempt{{N: 1, RunID: q.RunID, SentAt: q.SentAt, Outcome: verdict.Acknowledged}}}
}

// restoreObject makes the generation current again that the undone release has replaced.
func (c *customStep) restoreObject(ctx context.Context, it *plan.Item) ending {
	end := c.approved(ctx, it)
	if end.ended() {
		return end
	}
	return c.restoreOld(ctx, c.s)
}

// wasRolledBackHere reports whether the record was as planned when the run began, and the run has since restored its predecessor.
func (c *customStep) wasRolledBackHere() bool {
	if c.rec == nil || !c.rec.RolledBack {
		return false
	}
	atStart := c.atStart.Generation(c.rec.Ref())
	return atStart != nil && atStart.Rev == c.planned.Rev
}

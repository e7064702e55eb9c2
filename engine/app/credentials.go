package app

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// Identity returns the ARN of the signed-in user or role. It is "" for a local stack, or if AWS cannot be asked.
func (a *App) Identity(ctx context.Context, id record.StackID) string {
	w, err := a.connect(ctx, id)
	if err != nil {
		return ""
	}
	return w.cloud.Caller()
}

// CredentialsWarning returns a warning if the credentials may expire before the approved items are done, or else "".
// This is no error, because their source may renew them in time.
func (a *App) CredentialsWarning(ctx context.Context, c *Change, approvals []deploy.Approval) string {
	w := c.workspace
	if w == nil {
		var err error
		if w, err = a.openOffline(ctx, c.Plan.Stack); err != nil {
			return "" // Apply reports it
		}
	}
	at, known := w.cloud.Expires(ctx)
	if !known {
		return ""
	}
	approved := deploy.GrantsOf(approvals)
	part := c.Plan.Filter(func(it *plan.Item) bool { return approved[it.ID] != nil })
	left, span := max(0, at.Sub(a.Now())), plan.Estimate(part, a.Types.Lookup, cmp.Or(a.Parallel, plan.DefaultParallel))
	message := fmt.Sprintf("the credentials expire at %s, in %s", words.Stamp(at), words.Span(left))
	switch {
	case left < span.Least:
		message = "warning: " + message + ", and this plan takes at least " + words.Span(span.Least)
	case left < span.Most:
		message += ", and this plan may take up to " + words.Span(span.Most)
	case span.Most == 0 || left >= span.Most+time.Minute: // a prompt or a retry can take a minute
		return ""
	}
	return message + ". If the SDK cannot renew them, the run records what it has done and stops. To renew them first: " + w.cloud.Renew()
}

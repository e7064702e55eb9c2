package app

import (
	"cmp"
	"context"
	"time"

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
func (a *App) CredentialsWarning(ctx context.Context, c *Change, approvals []plan.Approval) string {
	w := c.workspace
	if w == nil {
		var err error
		w, err = a.openOffline(ctx, c.Plan.Stack)
		if err != nil {
			return "" // the run reports it
		}
	}
	at, known := w.cloud.Expires(ctx)
	if !known {
		return ""
	}
	listed := map[string]bool{} // Before the questions, an item has no grant yet.
	for _, approval := range approvals {
		listed[approval.ID] = true
	}
	part := c.Plan.Filter(func(it *plan.Item) bool { return listed[it.ID] })
	left := max(0, at.Sub(a.Now()))
	span := plan.Estimate(part, a.Types.Lookup, cmp.Or(a.Parallel, plan.DefaultParallel))
	expiry := words.CredentialsExpire.With(words.Stamp(at), words.Span(left))
	switch {
	case left < span.Least:
		expiry = words.CredentialsTooShort.With(expiry, words.Span(span.Least))
	case left < span.Most:
		expiry = words.CredentialsMayBeShort.With(expiry, words.Span(span.Most))
	case span.Most == 0 || left >= span.Most+time.Minute: // a prompt or a retry can take a minute
		return ""
	}
	return words.CredentialsRenewal.With(expiry, w.cloud.Renew()).String()
}

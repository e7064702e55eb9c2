package prepare

import (
	"cmp"
	"context"
	"time"

	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// CredentialsWarning returns a warning if the credentials may expire before the approved items are done, or else "".
// The expiry is not an error, because the credential provider may renew the credentials in time. Nobody can renew
// those of a job, so a job is only warned of a plan that is certain to outlast them.
func (pl *Planner) CredentialsWarning(ctx context.Context, c *Change, approvals []plan.ApprovedItem) string {
	w := c.Stack
	if w == nil {
		var err error
		w, err = pl.OpenOffline(ctx, c.Plan.Stack)
		if err != nil {
			return "" // the run reports it
		}
	}
	at, known := w.Cloud.Expires(ctx)
	if !known {
		return ""
	}
	listed := map[string]bool{} // Ignore the approvals, which are empty until the user has been prompted.
	for _, approval := range approvals {
		listed[approval.ID] = true
	}
	part := c.Plan.Filter(func(it *plan.Item) bool { return listed[it.ID] })
	left := max(0, at.Sub(pl.Now()))
	span := plan.Estimate(part, pl.Types.Lookup, cmp.Or(pl.Parallel, plan.DefaultParallel))
	expiry := words.CredentialsExpire.With(words.Stamp(at), words.Span(left))
	switch {
	case isInPipeline(pl.Workspace) && left < span.Least:
		return words.CredentialsTooShort.With(expiry, words.Span(span.Least)).String()
	case isInPipeline(pl.Workspace):
		return ""
	case left < span.Least:
		expiry = words.CredentialsTooShort.With(expiry, words.Span(span.Least))
	case left < span.Most:
		expiry = words.CredentialsMayBeShort.With(expiry, words.Span(span.Most))
	case span.Most == 0 || left >= span.Most+time.Minute: // a prompt or a retry can take a minute
		return ""
	}
	if w.Cloud.AsksForCode() {
		return words.CredentialsNeedCode.With(expiry).String()
	}
	return words.CredentialsRenewal.With(expiry, w.Cloud.Renew()).String()
}

package cli

import (
	"context"
	"fmt"
	"time"

	"reclaim/engine/plan"
	"reclaim/engine/resource"
	"reclaim/engine/words"
	"reclaim/ui/text"
)

// warnLifetime says it before the first change.
func (s *session) warnLifetime(ctx context.Context, w *work, p *plan.Plan, parallel int) {
	if l := s.lifetime(ctx, w, p, parallel); l != "" {
		s.note("%s", l)
	}
}

// lifetime says when the credentials at hand run out earlier than the plan is likely to be done, "" when they do not. It
// refuses nothing: whatever gave them may give new ones in time, which cannot be seen from here.
func (s *session) lifetime(ctx context.Context, w *work, p *plan.Plan, parallel int) string {
	cloud, ok := w.cloud.(resource.Expirer)
	if !ok {
		return ""
	}
	at, known := cloud.Expires(ctx)
	if !known {
		return ""
	}
	left, span := max(0, at.Sub(s.Clock.Now())), plan.Estimate(p, s.Types.Lookup, parallel)
	const then = "The SDK renews them where it can; else what is under way then is finished and recorded, and the rest is left. To renew them first: %s"
	switch {
	case left < span.Least:
		return fmt.Sprintf("warning: the credentials run out at %s, in %s, and this plan takes hardly less than %s. "+then, text.Stamp(at),
			words.Span(left), words.Span(span.Least), cloud.Renew())
	case left < span.Most:
		return fmt.Sprintf("the credentials run out at %s, in %s, and this plan may take up to %s. "+then,
			text.Stamp(at), words.Span(left), words.Span(span.Most), cloud.Renew())
	case span.Most > 0 && left < span.Most+time.Minute: // a prompt or one retry takes that
		return fmt.Sprintf("the credentials run out at %s, in %s. "+then, text.Stamp(at), words.Span(left), cloud.Renew())
	}
	return ""
}

package prepare

import (
	"context"

	"reclaim/engine/model/event"
)

// Control connects a run to its caller. Both fields may be nil.
type Control struct {
	Sink event.Sink
	// Stop, once closed, lets running calls finish and starts no new ones. Cancelling the context stops at once.
	Stop <-chan struct{}
}

// IsInterrupted reports whether a graceful stop was requested or the context has ended.
func (c Control) IsInterrupted(ctx context.Context) bool {
	select {
	case <-c.Stop:
		return true
	default:
		return ctx.Err() != nil
	}
}

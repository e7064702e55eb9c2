package deploy

import (
	"context"
	"time"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/words"
)

// exclusively runs exchange, which sends a request or waits for its response, while no other request of this process
// works on the same target (S39). For example, the CDK's handler reads a bucket's notifications and writes them back
// with its own added, so the later of two overlapping requests would drop the other's entries.
func (c *customStep) exclusively(ctx context.Context, q record.Request,
	exchange func(context.Context, record.Request) ending) ending {
	for _, target := range c.provider.Schema().Serial.Objects(nil, q.Properties, q.Old) {
		lock := c.turns.of(target)
		if end := c.awaitTarget(ctx, lock); end.ended() {
			return end
		}
		defer lock.release()
	}
	return exchange(ctx, q)
}

// awaitTarget takes a target's lock, or ends the task if the run stops first. The other request can take an hour, so
// the wait is shown and can be interrupted.
func (c *customStep) awaitTarget(ctx context.Context, lock turn) ending {
	select {
	case lock <- struct{}{}:
		return proceed
	default:
	}
	c.phase("wait", words.CustomQueued.With().String(), time.Time{})
	interrupt := c.env.Drain
	isUnderWay := c.acted || c.hasBegun()
	if isUnderWay { // A resource whose change has begun is finished, even after Ctrl-C.
		interrupt = nil
	}
	stopped := ends(event.Skipped, words.RunStopped.With())
	select {
	case lock <- struct{}{}:
	case <-ctx.Done():
		return stopped
	case <-interrupt:
		c.halt.drain(whyInterrupted)
		return stopped
	}
	startsNothingNew := c.halt.draining() != "" && !isUnderWay
	if startsNothingNew || ctx.Err() != nil {
		lock.release()
		return stopped
	}
	return proceed
}

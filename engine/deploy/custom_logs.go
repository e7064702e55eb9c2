package deploy

import (
	"context"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/support/crash"
	"reclaim/engine/words"
)

// Lambda delivers an invocation's log three to five seconds after its end, and creates the log group if that is missing.
// A destroy sends a custom resource's Delete, and could delete the handler's group a moment later. The group would
// then return without tags or retention, and block the next deploy. So its delete waits for those lines.

// logDelay is twice the longest delay that has been measured.
const logDelay = 10 * time.Second

// expectLogs notes that the handler has just responded, and may yet write to any log group that the resource depends on.
func (c *customStep) expectLogs() {
	for _, r := range c.dependencies(c.rec.DependsOn) {
		c.logsDue.Store(r.Ref(), c.now().Add(crash.Scale(logDelay)))
	}
}

// awaitLogs waits until a log group has the last lines of the handlers that this run has invoked.
func (t *task) awaitLogs(ctx context.Context, rec *record.Record) ending {
	due, isExpected := t.logsDue.Load(rec.Ref())
	if !isExpected || !t.provider.Schema().ContainsLogs {
		return proceed
	}
	return t.sleepUntil(ctx, due.(time.Time), words.CustomLogDelay.With())
}

package deploy

import (
	"context"
	"time"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/crash"
	"reclaim/engine/support/pace"
	"reclaim/engine/words"
)

// Lambda removes the network interface of a function in a VPC some time after the function is deleted, and uses the
// function's role for that. If a destroy deleted the role at once, the interface could stay, and block the subnet's
// delete. So the function's delete ends only when the interface is gone.

// releaseDeadline is well above the half hour for which a function's network interface has been seen to stay.
const releaseDeadline = 45 * time.Minute

// awaitRelease waits until a deleted object has released what it held, such as network interfaces, so that its
// dependencies are not deleted earlier (S21). The record stays meanwhile, so the run after a kill waits too.
func (t *task) awaitRelease(ctx context.Context, rec *record.Record) ending {
	deadline := t.now().Add(crash.Scale(releaseDeadline))
	for n := 0; ; n++ {
		var held string
		var err error
		t.withSlot(func() { held, err = resource.StillUsed(ctx, t.provider, rec.Key, rec.Params) })
		switch {
		case ctx.Err() != nil && err != nil:
			return ends(event.Skipped, words.RunStoppedDeleting.With())
		case resource.Is(err, resource.AccessDenied): // No later run could tell either.
			t.out.emit(event.Warning{ID: rec.ID, Text: words.UseNotVisible.With(err).String()})
			return proceed
		case err != nil:
			return failed(words.UseNotVisible.With(err))
		case held == "":
			return proceed
		case !t.now().Before(deadline):
			t.out.emit(event.Warning{ID: rec.ID, Text: words.UsedTooLong.With(held).String()})
			return proceed
		}
		t.phase("confirm", words.UsedAfterDelete.With(held).String(), deadline)
		if !t.sleepInLongWait(ctx, pace.Pause(n)) {
			return ends(event.Skipped, words.RunStoppedDeleting.With())
		}
	}
}

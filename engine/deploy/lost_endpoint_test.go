package deploy_test

import (
	"sync"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/event"
	"reclaim/providers/awssim"
)

// S40: a stopping run finishes what it has begun, but cannot do so without AWS.
func TestOneInterruptEndsAWaitWhoseReadsGetNoResponse(t *testing.T) {
	testtool.Long(t)
	t.Setenv("AWS_MAX_ATTEMPTS", "1") // The SDK's own retries take real time.
	w := newWorld(t)
	request := w.request(stack(natAfterEIP))
	drain := make(chan struct{})
	var interruptedAt time.Time
	loseEndpoint := sync.OnceFunc(func() {
		w.sim.AddFault(awssim.Fault{Operation: "DescribeNatGateways", Kind: awssim.NotExecutedUnanswered, Times: -1})
		interruptedAt = w.clock.Now()
		close(drain)
	})
	env := w.env()
	env.Drain = drain
	env.Sink = event.SinkFunc(func(e event.Envelope) {
		if phase, ok := e.Event.(event.Phase); ok && phase.ID == "Nat" && phase.Phase == "settle" {
			loseEndpoint()
		}
	})
	o, err := deploy.Run(t.Context(), env, request)
	must(t, err)
	if took := w.clock.Now().Sub(interruptedAt); took > 30*time.Second || o.Exit == deploy.ExitDone {
		t.Errorf("exit %d, %s after the interrupt: %s", o.Exit, took, problems(o))
	}
}

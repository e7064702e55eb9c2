package deploy_test

import (
	"context"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/model/event"
	"reclaim/providers/awssim"
)

// S47, S49: the first read of each run is that of the secrets.
func TestACustomRequestStaysOpenWhileItsSecretsAreUnreadable(t *testing.T) {
	w := newCustomWorld(t)
	text := "Parameters: {Password: {Type: String, NoEcho: true, Default: s3cret}}\n" + customStack("Login: !Ref Password")
	w.interrupt(text, "Create").AnswerByDefault()
	planned := w.request(text)
	for verb, run := range map[string]func() deploy.Outcome{
		"deploy":  func() deploy.Outcome { return w.run(planned) },
		"recover": func() deploy.Outcome { return w.recover(deploy.RecoverRequest{Auto: true}) },
	} {
		w.sim.AddFault(awssim.Fault{Operation: "GetObject", Kind: awssim.Denied})
		o := run()
		if got := result(o, "Thing"); got != event.Uncertain {
			t.Errorf("the result of %s is %s: %s", verb, got, problems(o))
		}
	}
	wantDone(t, w.deploy(text))
	w.got()
}

// S47
func TestACustomRequestOutlastsAFailedPollButNotACancelledPause(t *testing.T) {
	w := newCustomWorld(t)
	w.sim.AddFault(awssim.Fault{Operation: "GetObject", Kind: awssim.Refused, Code: "InvalidRequest", Status: 400})
	wantDone(t, w.deploy(customStack("Size: 1")))
	w.got("Create")

	w.sim.AddFault(awssim.Fault{Operation: "Invoke", Kind: awssim.Throttled})
	request := w.request(customStack("Size: 2"))
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	w.clock.wake = cancel
	_, err := deploy.Run(ctx, w.env(), request)
	must(t, err)
	w.got()
	if thing := w.records()["Thing"]; thing.OpenRequest() != nil {
		t.Error("the refused request is still open")
	}
}

// Forgetting the record would lose track of an object whose handler still works.
func TestOnlyAMissingHandlerIsAReasonToForgetItsResource(t *testing.T) {
	w := newCustomWorld(t)
	wantDone(t, w.deploy(customStack("Size: 1")))
	w.elapse()
	for fault, want := range map[string]bool{"AccessDeniedException": false, "ResourceNotFoundException": true} {
		w.sim.AddFault(awssim.Fault{Operation: "Invoke", Kind: awssim.Refused, Code: fault, Times: -1})
		o := w.deploy(customStack("Size: 2"))
		if result(o, "Thing") != event.Failed || strings.Contains(reason(o, "Thing"), "state forget") != want {
			t.Errorf("after %s: %s", fault, problems(o))
		}
		w.sim.ClearFaults()
	}
}

// S48
func TestARecoveryReportsAFailedCleanUpAsKept(t *testing.T) {
	w := newCustomWorld(t)
	failure := map[string]any{"Status": "FAILED", "Reason": "no luck", "PhysicalResourceId": "half"}
	w.answer(failure)
	w.exits(1, w.deploy(customStack("Size: 1")))
	w.got("Create")
	w.interrupt(customStack("Size: 2"), "Delete").Answer(failure)
	o := w.recover(deploy.RecoverRequest{Auto: true})
	if got := result(o, "Thing"); got != event.Kept {
		t.Errorf("the result is %s: %s", got, problems(o))
	}
	w.wantLeft(2, 0, 1)
}

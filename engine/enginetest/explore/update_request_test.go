//go:build long

package explore_test

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/event"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
)

// updateCourses are the faults of an update that the service accepts, and whose values reads show at once.
var updateCourses = map[string]course{
	"it is applied, and then fails":                             {unstable: true},
	"it is applied and fails, and the process dies":             {unstable: true, dies: true},
	"it is applied and fails, and nothing is answered":          {unstable: true, unnamed: true},
	"it is applied, and runs for long":                          {slow: true},
	"it is applied, runs for long, and fails":                   {slow: true, unstable: true},
	"it is applied, runs for long, fails, and the process dies": {slow: true, unstable: true, dies: true},
}

// startUpdate adds the request of an update whose values were just applied to an object.
func (x *run) startUpdate(o *object, how course) *request {
	r := &request{name: fmt.Sprint("request-", len(x.cloud.requests)), typ: o.typ, at: x.clock.now, how: how, object: o,
		state: resource.RequestRunning}
	x.cloud.requests = append(x.cloud.requests, r)
	finish := func() {
		r.state, r.ended = resource.RequestDone, x.clock.now
		if how.unstable {
			err := x.failure(resource.Uncertain, "update", errors.New("it did not stabilise"))
			err.Refusal = resource.RefusedMidway
			r.state, r.err = resource.RequestFailed, err
		}
	}
	if how.slow {
		x.clock.at(x.clock.now.Add(slowUpdate), finish)
	} else {
		finish()
	}
	return r
}

// slowUpdate is long enough for the operator's next run to find the update running.
const slowUpdate = 2 * slowRequest

// answerUpdate returns what the call of an accepted update returns.
func (p *process) answerUpdate(ctx context.Context, r *request) error {
	if !r.how.unnamed {
		resource.RequestHooksOf(ctx).Accepted(r.name)
		p.x.forgetSent(r)
	}
	p.dead = p.dead || r.how.dies
	if p.dead || r.how.unnamed || r.state == resource.RequestRunning {
		return p.x.failure(resource.Uncertain, "update", errors.New("no result"))
	}
	return r.err
}

// forgetSent notes that an update has arrived, so that no later run has to wait for it to be out of transit (S33).
func (x *run) forgetSent(r *request) { delete(x.sent, x.objectName(r.typ, r.object.key())) }

// RequestStatus implements resource.RequestTracker.
func (b tokenProvider) RequestStatus(ctx context.Context, r resource.AcceptedRequest) (resource.Request, error) {
	return b.Request(ctx, r.ID)
}

// CancelCall implements resource.RequestTracker. No fake type has deployments, so nothing may be cancelled.
func (b tokenProvider) CancelCall(r resource.AcceptedRequest) resource.Call {
	return resource.Call{Name: "cancel", Run: func(context.Context) error {
		b.p.x.broken("S88: %s is cancelled", r.ID)
		return nil
	}}
}

// CancelCommand implements resource.RequestTracker.
func (tokenProvider) CancelCommand(r resource.AcceptedRequest) string { return "cancel " + r.ID }

// noteDisclosure marks a resource's requests if a run warns that it continues without their success.
func (x *run) noteDisclosure(w event.Warning) {
	says := func(c words.Code) bool { return testtool.Says(w.Text, c.With()) }
	if !slices.ContainsFunc([]words.Code{words.FailureAccepted, words.FailureObsolete, words.OutcomeUnknown}, says) {
		return
	}
	for _, r := range x.cloud.requests {
		r.disclosed = r.disclosed || r.object == nil || r.object.forID == w.ID
	}
}

// checkRequests checks that after a deploy with exit code 0, no resource's last request is running or has failed,
// unless a run has said so or the user has taken the object as it is (S88). It also lets the operator accept the
// failures for which the deploy had no remedy.
func (x *run) checkRequests(p *process, o deploy.Outcome) {
	for _, it := range o.Items {
		if testtool.Says(it.Reason, words.NotRetried.With()) {
			x.accepts[it.ID] = true
		}
	}
	if o.Exit != deploy.ExitDone || p.plan.Verb != "deploy" || p.dead {
		return
	}
	last := map[*object]*request{}
	for _, r := range x.cloud.requests {
		last[r.object] = r
	}
	for _, rec := range x.state().Records() {
		object := x.cloud.at(rec.Type, rec.Key)
		if object == nil || !rec.Current() || x.gaveUp[rec.ID] || x.adopt[rec.ID] != "" {
			continue
		}
		if r := last[object]; r != nil && r.state != resource.RequestDone && !r.disclosed {
			x.broken("S88: %s is deployed, and its last request is %s", rec.ID, r.state)
		}
	}
}

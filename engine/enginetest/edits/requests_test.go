//go:build long

package edits

import (
	"slices"
	"sync"
	"time"

	"reclaim/engine/app/runner"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// disclosures are the warnings with which a run continues although a request has not succeeded.
var disclosures = []words.Code{words.FailureAccepted, words.FailureObsolete, words.OutcomeUnknown}

// disclosedRequests has the tokens of the requests that such a warning was about.
type disclosedRequests struct{ tokens sync.Map }

// watch returns a sink for the run of a plan.
func (d *disclosedRequests) watch(cloud *awssim.Server, p *plan.Plan) event.Sink {
	return event.SinkFunc(func(e event.Envelope) {
		warning, ok := e.Event.(event.Warning)
		if !ok || !slices.ContainsFunc(disclosures, func(c words.Code) bool { return testtool.Says(warning.Text, c.With()) }) {
			return
		}
		for _, r := range cloud.State().Requests {
			if p.Any(func(it *plan.Item) bool { return it.ID == warning.ID && it.Physical == r.Identifier }) {
				d.tokens.Store(r.Token, true)
			}
		}
	})
}

// checkRequestsSucceeded checks, after exit code 0, that no resource's last create or update is running or has failed,
// unless a run has said so (S88).
func (w *world) checkRequestsSucceeded(records []record.Record) {
	last := map[[2]string]*awssim.ResourceRequest{}
	for _, r := range w.cloud.State().Requests {
		if r.Operation != "DELETE" && r.Code != "AlreadyExists" && r.Code != "NotUpdatable" { // Those have touched nothing.
			last[[2]string{r.Type, r.Identifier}] = r
		}
	}
	for _, rec := range records {
		r := last[[2]string{rec.Type, rec.Physical}]
		if r == nil || !rec.Current() || rec.Physical == "" {
			continue
		}
		_, isDisclosed := w.disclosed.tokens.Load(r.Token)
		if status := r.Status(time.Now()); status != "SUCCESS" && !isDisclosed {
			fail("a request that has not succeeded is deployed", "the last %s of %s is %s", r.Operation, rec.ID, status)
		}
	}
}

// acceptFailures adds --decide for each resource that a run has blocked for want of a retry. It reports whether that
// added anything.
func acceptFailures(result runner.Result, approvals plan.Approvals) (added bool) {
	for _, item := range result.Items {
		if testtool.Says(item.Reason, words.NotRetried.With()) && !approvals.Has(item.ID, plan.ApprovalReclaim) {
			approvals.Give(item.ID, plan.ApprovalReclaim)
			added = true
		}
	}
	return added
}

// keptFailure reports whether a rollback has said that only a deploy can resolve a failure.
func keptFailure(result runner.Result) bool {
	for _, item := range result.Items {
		if testtool.Says(item.Reason, words.NotRetried.With()) {
			return true
		}
	}
	return false
}

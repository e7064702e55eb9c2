package deploy

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Cloud Control accepts an update, and carries it out later. This file keeps that request on the record until it has
// succeeded (S88), because a read cannot tell. For example, the update of an ECS service to v2 fails, and reads still
// show v2. sendUpdate stores the failure, so that the next deploy does not report v2 as deployed. The reverse also
// happens: the request succeeds although ECS has returned to v1, which confirmSwitch detects.

// sendUpdate sends an update's calls. If the last call leaves its request running, the request stays on the record.
func (t *task) sendUpdate(ctx context.Context, rec *record.Record, u *preparedUpdate) ending {
	var running *record.InFlight
	hooks := resource.RequestHooks{
		Accepted: func(id string) {
			u.accepted = true
			rec.InFlight.Request = id
			rec.InFlight.Sent = u.sent
			t.journal.putOrHalt(uncancelled(ctx, rec.ID), rec, record.StepPersist(rec.ID), words.RequestAccepted.With(id).String())
		},
		LeftRunning: func() { running = rec.InFlight },
	}
	calls := lists.Map(u.calls, func(c resource.Call) resource.Call { return recordingFailure(c, rec) })
	if end := t.runCalls(resource.WithRequestHooks(ctx, hooks), rec, calls); end != proceed {
		return end
	}
	if running != nil {
		rec.InFlight = running
	} else if len(calls) > 0 {
		rec.FailedUpdate = nil
		t.earlierRequest.unknown = false
	}
	return proceed
}

// recordingFailure returns a call that puts the failure of its accepted request on the record.
func recordingFailure(c resource.Call, rec *record.Record) resource.Call {
	run := c.Run
	c.Run = func(ctx context.Context) error {
		err := run(ctx)
		if rec.InFlight.Accepted() && resource.RefusalOf(err) == resource.RefusedMidway {
			markFailed(rec, reasonOf(err), rec.InFlight.Sent)
		}
		return err
	}
	return c
}

// markFailed puts a failed update on a record.
func markFailed(rec *record.Record, reason string, sent record.SentValues) {
	rec.FailedUpdate = &record.FailedUpdate{Reason: bounded(reason), Sent: sent}
	if rec.Status == record.Created { // --no-wait has recorded the update as finished.
		rec.Status = record.Updating
		rec.Pending = state.JoinMembers(rec.Params, rec.Pending)
	}
}

// reasonOf returns the service's own words for a failed request.
func reasonOf(err error) string {
	e, ok := errors.AsType[*resource.Error](err)
	switch {
	case !ok:
		return err.Error()
	case e.Err == nil:
		return cmp.Or(e.Code, e.Error())
	}
	return words.Join(": ", e.Code, e.Err.Error())
}

// keepFailure ends an update that has no remedy for its record's failure. The item ends as blocked, because a failed
// result would stop the run and roll back a fix in another resource. The run's advice lists the ways forward.
func (t *task) keepFailure(s *decide.Subject) ending {
	failure := words.Messages{decide.WhyFailed(s.Record)}
	if t.mode == recovering { // A recovery has done its work, and only reports the failure.
		return t.doneWith(append(failure, s.RemediesForFailure()...)...)
	}
	if !s.IsDeploy() { // A rollback continues with the dependents.
		t.publish(s.Declared(), s.Look.Obs.Output)
	}
	t.keepsFailure = true
	return ends(event.Blocked, append(failure, words.NotRetried.With()))
}

// acceptFailure notes in an update that the user has accepted the record's failure. The update then does not repeat the
// write-only values of the failed request, unless it has something else to send.
func (u *preparedUpdate) acceptFailure(s *decide.Subject, it *plan.Item) {
	u.caveats = words.Messages{words.FailureAccepted.With(s.Record.Failure())}
	if unconfirmed := s.OnlyUnconfirmed(it); len(unconfirmed) > 0 {
		u.caveats = append(u.caveats, words.ValuesUnconfirmed.With(strings.Join(unconfirmed, ", ")))
		u.calls = nil
		u.written = nil
	}
}

// confirmSwitch fails a successful request if the object still uses something that the run would delete, or has
// returned to its old revision. For example, ECS's circuit breaker can return a service to its old task definition, and
// the request then reports success.
func (t *task) confirmSwitch(ctx context.Context, s *decide.Subject, u *preparedUpdate) ending {
	rec := s.Record
	// A service may keep an old value for good, so the user can waive the check. A new deployment is always checked.
	isWaived := u.remedy == decide.AcceptFailure && t.provider.Schema().Deployments == nil
	if !u.accepted || rec.InFlight.Accepted() || isWaived {
		return proceed
	}
	abandoned := slices.Concat(abandonedNames(s.LeavingDependencies(), s.Desired),
		replacedRevisions(s.Provider.Schema(), s.Desired, rec, s.Look.Obs, u.sent))
	if len(abandoned) == 0 {
		return proceed
	}
	look := decide.Look{Obs: u.After}
	for n := 0; ; n++ {
		if n > 0 || look.Obs == nil {
			look = t.readyObject(ctx, rec)
		}
		var used string
		if look.Obs != nil {
			used = firstUsed(abandoned, u.sent.Params(), s.Desired, look.Obs)
			if used == "" {
				return proceed
			}
		}
		mayBeLate := t.now().Before(windowEnd(rec, t.provider.Schema()))
		switch {
		case mayBeLate && t.awaitLateRead(ctx, n):
			continue
		case mayBeLate || look.Obs == nil:
			return failed(words.SwitchUnconfirmed.With(abandoned[0]))
		}
		why := words.StillUsesOld.With(used)
		markFailed(rec, why.String(), u.sent)
		return cmp.Or(t.save(uncancelled(ctx, rec.ID), rec, why.String()), failed(why))
	}
}

// abandonedNames returns the IDs and ARNs of the dependencies that await deletion, except those that the template
// still uses.
func abandonedNames(leaving []*record.Record, desired value.Map) (names []string) {
	for _, old := range leaving {
		for _, name := range state.NamesOf(old) {
			identifies := name == old.Physical || strings.HasPrefix(name, "arn:")
			if identifies && !state.MentionsID(value.OfMap(desired), name) {
				names = append(names, name)
			}
		}
	}
	return names
}

// replacedRevisions returns the revisions that a deployment was sent to replace: the recorded one, and the one that a
// read has shown. The template may name a revision by a part of its ARN, such as "web" or "web:3".
func replacedRevisions(schema *resource.Schema, desired value.Map, rec *record.Record, obs *resource.Observation,
	sent record.SentValues) []string {
	deployments := schema.Deployments
	if deployments == nil {
		return nil
	}
	param := deployments.RevisionParam
	hasSecret := desired[param].HasSecret() || rec.Params[param].HasSecret()
	if hasSecret || !slices.Contains(sent.Params(), param) {
		return nil
	}
	return lists.Filter([]string{rec.Params.Text(param), obs.Params.Text(param)}, func(old string) bool {
		isStillWanted := strings.Contains("/"+old+":", "/"+desired.Text(param)+":")
		return old != "" && !isStillWanted
	})
}

// firstUsed returns one of the names that a read shows in some params, or "". It skips a param that the template has
// dropped, which AWS may keep for good, and a param with a secret, which the template's value cannot be checked against.
func firstUsed(names, params []string, desired value.Map, obs *resource.Observation) string {
	for _, param := range params {
		if desired[param].IsNil() || desired[param].HasSecret() {
			continue
		}
		for _, text := range state.Scalars(obs.Params[param]) {
			if slices.Contains(names, text) {
				return text
			}
		}
	}
	return ""
}

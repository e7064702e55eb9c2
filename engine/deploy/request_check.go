package deploy

import (
	"context"
	"slices"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A RequestOutcome says what has become of the request that a run has left on a record.
type RequestOutcome struct {
	State  resource.RequestState
	Reason string // why the request has failed or its result is in doubt, without secrets
}

// CheckRequest asks AWS what has become of a record's unfinished update, delete or acknowledged create. It judges as a
// run does (S88), but neither waits nor writes. leaving has the stack's objects that await deletion.
//
// An update without a request ID stays unknown, because matching values prove no success.
func CheckRequest(ctx context.Context, reader resource.Reader, rec *record.Record, leaving []*record.Record,
	now time.Time) (RequestOutcome, error) {
	c := requestCheck{reader: reader, rec: rec, now: now}
	hasSentAllParams := len(rec.Pending.Without(rec.Params.Keys()...)) == 0
	switch {
	case rec.Custom != nil:
	case rec.DeleteBegun():
		return c.checkDelete(ctx)
	case rec.InFlight.Accepted():
		return c.checkUpdate(ctx, leaving)
	case rec.Running != "":
		status, err := reader.Request(ctx, rec.Running)
		return c.outcomeOf(status), err
	case rec.Status == record.Acknowledged && rec.InFlight == nil && hasSentAllParams:
		return c.checkReadiness(ctx)
	}
	return RequestOutcome{}, nil
}

type requestCheck struct {
	reader resource.Reader
	rec    *record.Record
	now    time.Time
}

func (c requestCheck) outcomeOf(status resource.Request) RequestOutcome {
	outcome := RequestOutcome{State: status.State}
	if status.State == resource.RequestFailed {
		outcome.Reason = bounded(reasonOf(withoutSecrets(c.rec, status.Err)))
	}
	return outcome
}

// status returns the status of an accepted update or delete. It is unknown if the type has become native since.
func (c requestCheck) status(ctx context.Context, request resource.AcceptedRequest) (resource.Request, error) {
	tracker, tracks := c.reader.Provider.(resource.RequestTracker)
	if !tracks {
		return resource.Request{}, nil
	}
	return tracker.RequestStatus(ctx, request)
}

func (c requestCheck) read(ctx context.Context) decide.Look {
	return decide.At(ctx, c.reader.Cloud, c.reader.Provider, c.reader.Scope, c.rec.Key)
}

// checkDelete uses the status of an accepted delete. Without one, only a read after the visibility delay proves the
// delete (S2, S21).
func (c requestCheck) checkDelete(ctx context.Context) (RequestOutcome, error) {
	if c.rec.InFlight.DeleteAccepted() {
		status, err := c.status(ctx, acceptedDelete(c.rec))
		if err != nil || status.State != resource.RequestUnknown {
			return c.outcomeOf(status), err
		}
	}
	look := c.read(resource.Briefly(ctx))
	if look.Err != nil {
		return RequestOutcome{}, look.Err
	}
	isAbsent := look.Obs == nil && !c.now.Before(windowEnd(c.rec, c.reader.Provider.Schema()))
	isAnother := look.Obs != nil && c.rec.Identity.Differs(look.Obs.Identity)
	if isAbsent || isAnother {
		return RequestOutcome{State: resource.RequestDone}, nil
	}
	return RequestOutcome{}, nil
}

// checkUpdate uses the status of an accepted update. Like confirmSwitch, it fails a successful request after which the
// object still uses what the update was to abandon.
func (c requestCheck) checkUpdate(ctx context.Context, leaving []*record.Record) (RequestOutcome, error) {
	status, err := c.status(ctx, acceptedUpdate(c.rec))
	if err != nil || status.State != resource.RequestDone {
		return c.outcomeOf(status), err
	}
	look := c.read(ctx)
	if look.Obs == nil {
		return RequestOutcome{}, look.Err
	}
	schema := c.reader.Provider.Schema()
	sent := c.rec.InFlight.Sent
	desired := requestedParams(c.rec)
	dependencies := lists.Filter(leaving, func(old *record.Record) bool { return slices.Contains(c.rec.DependsOn, old.Ref()) })
	abandoned := slices.Concat(abandonedNames(dependencies, desired), replacedRevisions(schema, desired, c.rec, look.Obs, sent))
	used := firstUsed(abandoned, sent.Params(), desired, look.Obs)
	mayBeLate := c.now.Before(windowEnd(c.rec, schema))
	switch {
	case used == "":
		return RequestOutcome{State: resource.RequestDone}, nil
	case mayBeLate:
		return RequestOutcome{State: resource.RequestUnknown, Reason: words.StillShowsOld.With(used).String()}, nil
	}
	return RequestOutcome{State: resource.RequestFailed, Reason: words.StillUsesOld.With(used).String()}, nil
}

// requestedParams returns the params that a record's accepted update has asked for. If the update returns to a deployed
// value, as a rollback does, the pending value is still that of the earlier update (S31).
func requestedParams(rec *record.Record) value.Map {
	params := rec.Params
	for _, name := range rec.InFlight.Sent.Params() {
		if !rec.InFlight.Sent.Has(name, params[name]) {
			params = params.With(name, rec.Pending[name])
		}
	}
	return params
}

// checkReadiness reads an object whose create only had to wait until the object is ready. It omits the service's reason
// for a failure, which may quote a secret (S32).
func (c requestCheck) checkReadiness(ctx context.Context) (RequestOutcome, error) {
	switch look := c.read(ctx); {
	case look.Obs == nil, c.rec.Identity.Differs(look.Obs.Identity):
		return RequestOutcome{}, look.Err
	case look.Obs.Failed:
		return RequestOutcome{State: resource.RequestFailed}, nil
	case look.Obs.Ready:
		return RequestOutcome{State: resource.RequestDone}, nil
	}
	return RequestOutcome{State: resource.RequestRunning}, nil
}

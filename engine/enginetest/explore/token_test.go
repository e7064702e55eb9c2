//go:build long

package explore_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/recovery"
)

// course is how a create under a token, or an update of its object, goes.
type course struct {
	slow     bool // it runs for longer than a deploy waits
	empty    bool // it fails before it makes anything
	half     bool // it fails and leaves an object
	untagged bool // that object has no tags yet
	invalid  bool // its error reads like a refusal, and reads show the object late
	unnamed  bool // the answer with the request's name is lost
	unended  bool // the answer with the result is lost
	failed   bool // the request succeeds, and the object never gets ready
	unstable bool // it applies all its values, and then fails
	dies     bool
}

// courses are the faults that only a create under a token has.
var courses = map[string]course{
	"it is executed, and its end is not answered":             {unended: true},
	"it is executed, and the process dies before any answer":  {unnamed: true, dies: true},
	"it is taken, and fails without an object":                {empty: true},
	"it fails without an object, and its end is not answered": {empty: true, unended: true},
	"it fails half way":                              {half: true},
	"it fails half way, before it has tags":          {half: true, untagged: true},
	"it fails half way, and its end is not answered": {half: true, unended: true},
	"it fails half way, and nothing is answered":     {half: true, unnamed: true},
	"it fails half way as invalid, and reads lag":    {half: true, invalid: true, unended: true},
	"it makes the whole object, and then fails":      {unstable: true},
	"it runs for long":                               {slow: true},
	"it runs for long, and the process dies":         {slow: true, dies: true},
	"it runs for long, and nothing is answered":      {slow: true, unnamed: true},
	"it runs for long, and fails half way":           {slow: true, half: true},
}

// slowRequest outlasts the wait of one run, and ends before the operator's next round.
const slowRequest = 100 * time.Second

// request is a create that the service took under a token, or an update that it accepted.
type request struct {
	name, token, typ, nonce string
	params                  map[string]string
	at, ended               time.Time
	how                     course
	state                   resource.RequestState
	object                  *object // nil while it has made nothing
	err                     error
	disclosed               bool // a run has warned that it continues without the success of this request
}

// tokenProvider is the provider of a type with client tokens. It answers as the Cloud Control provider does.
type tokenProvider struct{ provider }

// tokenFinder is remembering for a type that can also be searched.
type tokenFinder struct{ tokenProvider }

func (b tokenFinder) Find(ctx context.Context, q resource.Query) ([]resource.Candidate, error) {
	return finder{b.provider}.Find(ctx, q)
}

// Body implements resource.Bodied.
func (b tokenProvider) Body(c resource.Create) ([]byte, error) {
	return fmt.Append(nil, c.Token, plain(c.Params), c.Tags), nil
}

// Request implements resource.Requester.
func (b tokenProvider) Request(_ context.Context, name string) (resource.Request, error) {
	gone, err := b.look("a question for a request of", resource.Key{"request": name})
	if err != nil || gone {
		return resource.Request{}, err
	}
	x := b.p.x
	out := resource.Request{ServedAt: x.clock.now}
	for _, r := range x.cloud.requests {
		if r.name == name && x.clock.now.Before(r.at.Add(requestLife)) {
			out.State, out.Err, out.EndedAt = r.state, r.err, r.ended
			if r.object != nil {
				out.Key = r.object.key()
			}
		}
	}
	return out, nil
}

func (b tokenProvider) Create(_ context.Context, c resource.Create) (resource.Created, error) {
	p, x := b.p, b.p.x
	if !p.dead && p.plan != nil && p.plan.Verb != "deploy" {
		x.broken("S11: a %s sent a create", p.plan.Verb)
	}
	var r *request
	late := false
	possible := slices.Concat(createFaults, slices.Sorted(maps.Keys(courses)))
	if b.schema.Settles {
		possible = append(possible, neverReady)
	}
	what, err := b.send("create", c.Tags[resource.TagNonce], possible, func(lag bool) error {
		var how course
		if !late {
			how = courses[p.fate]
			how.failed = p.fate == neverReady
		}
		r = b.take(c, how, lag, late)
		return nil
	})
	late = true
	if err != nil {
		return resource.Created{}, err
	}
	how := courses[what]
	if !how.unnamed {
		c.Accepted(r.name)
		x.named(p, r.name)
	}
	if p.dead = p.dead || how.dies; p.dead || how.unnamed || how.unended || r.state == resource.RequestRunning {
		return resource.Created{}, x.failure(resource.Uncertain, "create", errors.New("no result"))
	}
	o := r.object
	// Under a name, only the nonce proves that a failed create made the object.
	if r.err != nil && (o == nil || !o.live() || b.schema.KeyByParams() && x.cloud.observe(o, o.last()).Owner[resource.TagNonce] != r.nonce) {
		return resource.Created{}, r.err
	}
	seen := x.cloud.observe(o, o.last())
	out := resource.Created{Key: seen.Key, Identity: seen.Identity, Output: seen.Output, ServedAt: x.clock.now}
	if r.err != nil {
		out.Incomplete = r.err.Error()
	}
	p.answered(r.nonce)
	return out, r.err
}

// take starts a request, or returns the one that the token still stands for.
func (b tokenProvider) take(c resource.Create, how course, lag, late bool) *request {
	x, nonce := b.p.x, c.Tags[resource.TagNonce]
	x.checkJournaled(b.schema.Type, nonce)
	for _, r := range x.cloud.requests {
		if r.token == c.Token && x.clock.now.Before(r.at.Add(tokenLife)) {
			if !maps.Equal(r.params, plain(c.Params)) || r.nonce != nonce {
				x.broken("S11: another request was sent under the token of %s", r.name)
			}
			return r
		}
	}
	outlived := late && slices.ContainsFunc(x.cloud.requests, func(r *request) bool { return r.token == c.Token })
	r := &request{name: fmt.Sprint("request-", len(x.cloud.requests)), token: c.Token, typ: b.schema.Type, nonce: nonce, params: plain(c.Params),
		at: x.clock.now, how: how, state: resource.RequestRunning}
	x.cloud.requests = append(x.cloud.requests, r)
	raced := b.p.runID != x.holder
	finish := func() {
		first := x.cloud.withNonce(nonce)
		if x.finish(r, c.Tags, lag); r.object == nil {
			return
		}
		r.object.maker, r.object.late, r.object.raced = b.p.runID, late || how.slow && how.unnamed, raced
		r.object.outlived = outlived
		if first != nil && !late {
			x.broken("a second object was made under the nonce of %s, which is there", first.id)
		}
	}
	if how.slow {
		x.clock.at(x.clock.now.Add(slowRequest), finish)
	} else {
		finish()
	}
	return r
}

// finish ends a request.
func (x *run) finish(r *request, tags resource.Tags, lag bool) {
	r.state, r.ended = resource.RequestFailed, x.clock.now
	if r.how.empty {
		r.err = x.failure(resource.Throttled, "create", errors.New("the handler was throttled"))
		return
	}
	params := maps.Clone(r.params)
	if r.how.half {
		delete(params, "Note")
	}
	switch r.object, r.err = x.create(r.typ, params, tags, 0, lag || r.how.invalid); {
	case r.err != nil:
	case r.how.invalid:
		r.err = x.failure(resource.Rejected, "create", errors.New("a setting is invalid"))
	case r.how.half, r.how.unstable:
		r.err = x.failure(resource.Uncertain, "create", errors.New("it did not stabilise"))
		if r.how.untagged {
			r.object.last().tags = map[string]string{}
		}
	default:
		r.state, r.object.failed = resource.RequestDone, r.how.failed
	}
}

// named checks that the name of a request is recorded as soon as it is known.
func (x *run) named(p *process, name string) {
	if p.dead || p.full || p.runID != x.holder {
		return
	}
	if !slices.ContainsFunc(x.state().Records(), func(r record.Record) bool { return r.Intent.Request() == name }) {
		x.broken("S11: the service named the request %s, and no record holds that", name)
	}
}

// checkAutomatic checks that a lost create needs no decision while its token lives, unless it held a secret or something else went wrong too.
func (x *run) checkAutomatic(p *process, f *recovery.Finding) {
	meddled := slices.ContainsFunc(x.cloud.objects, func(o *object) bool { return o.stranger || o.tampered })
	if f.Auto || meddled || p.readFailed || !schemas[f.Type].Tokened() {
		return
	}
	for _, r := range x.state().Records() {
		in := r.Intent
		if r.ID != f.ID || r.Gen != f.Gen || in == nil || len(r.Former) > 0 || value.OfMap(in.Params).HasHash() ||
			x.clock.now.After(in.At.Add(tokenLife/2)) {
			continue
		}
		rejected := slices.ContainsFunc(in.Attempts, func(a record.Attempt) bool { return a.Spent })
		if !rejected && !slices.ContainsFunc(x.cloud.requests, func(q *request) bool { return q.nonce == in.Nonce && q.err != nil }) {
			x.broken("S11: the lost create of %s needs a decision (row %s) while its token lives", f.ID, f.Row)
		}
	}
}

// unpublished reports whether the object has a generated name that no run has reported yet. Row 2 relies on nobody else using such a name.
func (x *run) unpublished(o *object) bool {
	return slices.ContainsFunc(x.state().Records(), func(r record.Record) bool {
		return r.Status == record.Creating && r.Intent != nil && r.Intent.Name != "" && r.Key.Equal(o.key())
	})
}

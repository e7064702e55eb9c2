package native

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// complete reads tags, parts and obstacles at the same time. A denied or unsupported call leaves a gap (S30).
func (p *Provider) complete(ctx context.Context, early earlyCalls, o *resource.Observation, key resource.Key, answer value.Map) error {
	at, err := p.address(ctx, key)
	if err != nil {
		return err
	}
	need := resource.NeedOf(ctx)
	if need.UntilReady && !o.Ready {
		ctx = resource.Briefly(ctx)
	}
	if early.obstacles != nil {
		defer func() { o.Obstacles = early.obstacles() }()
	} else if p.Obstacles != nil && need.Obstacles {
		var wg sync.WaitGroup
		wg.Go(func() { o.Obstacles = p.Obstacles(ctx, at) })
		defer wg.Wait()
	}
	failures := p.readParts(ctx, early, o, at, answer)
	if err := p.leaveGaps(ctx, o, failures); err != nil || p.ReadMore == nil {
		return err
	}
	err = p.ReadMore(ctx, o, answer)
	if session.Gone(err) {
		return p.leaveGaps(ctx, o, []failure{{err: err}})
	}
	return err
}

// failure is a part that could not be read.
type failure struct {
	path value.Path
	err  error
}

// neededParts leaves out the parts that the caller does not use.
func (p *Provider) neededParts(ctx context.Context, o *resource.Observation, answer value.Map) []Part {
	parts := slices.Clone(p.Parts)
	if p.PartsOf != nil {
		parts = append(parts, p.PartsOf(o)...)
	}
	need := resource.NeedOf(ctx)
	return slices.DeleteFunc(parts, func(part Part) bool {
		applies := part.If == nil || part.If(answer)
		// A brief read only asks whether the object is ready. No part can change a "no" of the object's own read.
		decidesReadiness := part.Settles && o.Ready
		if !applies || (need.Brief && !decidesReadiness) {
			return true
		}
		return !slices.ContainsFunc(part.Params, need.Param)
	})
}

// readParts reads the needed parts and the tags at the same time, and puts what they return into o.
func (p *Provider) readParts(ctx context.Context, early earlyCalls, o *resource.Observation, at, answer value.Map) (failures []failure) {
	parts := p.neededParts(ctx, o, answer)
	answers := make([]value.Map, len(parts))
	errs := make([]error, len(parts))
	var wg sync.WaitGroup
	for i, part := range parts {
		wg.Go(func() { answers[i], errs[i] = p.readPart(ctx, early, part.name(), part.Op, at) })
	}
	// A brief read needs no tags if the create returned an identity to compare with.
	if !resource.NeedOf(ctx).Brief || p.SilentCreate || o.Identity.IsZero() {
		failures = p.fetchTagsOrGap(ctx, early, o)
	}
	wg.Wait()
	for i, part := range parts {
		if errs[i] == nil && part.Store != nil {
			part.Store(o, answers[i])
			continue
		}
		got := p.params(answers[i])
		for _, name := range part.Params {
			if errs[i] != nil {
				failures = append(failures, failure{cmp.Or(part.Path, value.Path(name)), errs[i]})
			} else if wire.Set(got[name]) {
				o.Params[name] = got[name]
			}
		}
	}
	return failures
}

// leaveGaps turns failures into gaps where it can, and returns the first that it cannot. A changing object may refuse
// the read of any part, with any error, so such a refusal only makes the observation partial (S30).
func (p *Provider) leaveGaps(ctx context.Context, o *resource.Observation, failures []failure) error {
	if slices.ContainsFunc(failures, func(f failure) bool { return session.Gone(f.err) }) {
		if _, _, err := p.Head(ctx, o.Key); err != nil { // only the object's own read may say that it is gone
			return err
		}
	}
	for _, f := range failures {
		if o.IsChanging() && isRefusal(f.err) {
			o.Gaps[f.path] = resource.Gap{Kind: resource.GapNotReturned, Reason: "not shown until the resource is ready: " + o.NotReady}
			o.Partial = true
			continue
		}
		if p.Unavailable != nil {
			if why := p.Unavailable(f.path, f.err); why != "" {
				o.Gaps[f.path] = resource.Gap{Kind: resource.GapNotReturned, Reason: why}
				continue
			}
		}
		if session.Gone(f.err) {
			return session.NotSent(resource.NotReady, p.Type.Read.Name, "it changed during the read; try again")
		}
		if err := session.Gap(o, f.path, f.err); err != nil {
			return err
		}
	}
	return nil
}

// isRefusal reports whether the service has refused a call for a reason that may lie in the object.
func isRefusal(err error) bool {
	e := session.Typed(err)
	isOfEndpoint := e.Kind == resource.Expired || e.Kind == resource.Uncertain || session.Unserved(err)
	return e.Code != "" && !isOfEndpoint
}

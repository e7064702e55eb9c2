package native

import (
	"context"
	"errors"
	"slices"
	"sync"

	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// complete reads the tags and parts. A denied or unsupported call leaves a gap (S30).
func (p *Provider) complete(ctx context.Context, o *resource.Observation, at, answer value.Map) error {
	if p.Obstacles != nil && resource.NeedOf(ctx).Obstacles {
		var wg sync.WaitGroup
		wg.Go(func() { o.Obstacles = p.Obstacles(ctx, at) })
		defer wg.Wait()
	}
	err := p.readTags(ctx, o)
	if err == nil {
		err = p.readParts(ctx, o, at, answer)
	}
	if err == nil && p.More != nil {
		err = p.More(ctx, o)
	}
	if !session.Gone(err) {
		return err
	}
	// Only the object's own read may say that it is gone.
	if _, _, err := p.head(ctx, o.Key, at); err != nil {
		return err
	}
	return &resource.Error{Kind: resource.NotReady, Op: p.Type.Read.Name, Executed: resource.No, Err: errors.New("it changed while it was read; try again")}
}

func (p *Provider) readParts(ctx context.Context, o *resource.Observation, at, answer value.Map) error {
	answers, errs := make([]value.Map, len(p.Parts)), make([]error, len(p.Parts))
	var wg sync.WaitGroup
	for i, part := range p.Parts {
		if (part.If == nil || part.If(answer)) && slices.ContainsFunc(part.Params, resource.NeedOf(ctx).Param) {
			wg.Go(func() { answers[i], errs[i] = p.All(ctx, part.Op, at) })
		}
		if !p.Parallel {
			wg.Wait()
		}
	}
	wg.Wait()
	for i, part := range p.Parts {
		got := p.params(answers[i])
		for _, name := range part.Params {
			if errs[i] != nil {
				if err := session.Gap(o, value.Path(name), errs[i]); err != nil {
					return err
				}
			} else if wire.Set(got[name]) {
				o.Params[name] = got[name]
			}
		}
	}
	return nil
}

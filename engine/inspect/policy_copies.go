package inspect

import (
	"context"
	"maps"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// A policy on several roles or queues is one copy on each. A read of all shows one document, and leaves out each holder whose copy is
// another. That would look like a removal where somebody has widened a copy.

// readCopies returns the object with all holders that have a copy, and with the document of an edited copy. It also returns those
// copies, each with its one holder.
func (c sides) readCopies(ctx context.Context, from resource.Reader, obs *resource.Observation) (*resource.Observation, []resource.Observation) {
	if obs == nil {
		return nil, nil
	}
	whole := *obs
	var edited []resource.Observation
	for _, list := range c.schema.Key {
		declared := c.before[list].Items()
		if len(obs.Params[list].Items()) >= len(declared) || c.before[list].HasUnknown() {
			continue
		}
		var holders []value.Value
		for _, holder := range declared {
			alone := c.before.Without(c.schema.AnyOf...).With(list, value.ListOf(holder))
			own := c.readAt(ctx, from, alone)
			if own == nil {
				continue
			}
			holders = append(holders, holder)
			if slices.ContainsFunc(c.compared(alone, own), func(f diff.Field) bool { return f.Verdict == diff.Differs }) {
				edited = append(edited, *own)
			}
		}
		whole.Params = whole.Params.With(list, value.ListOf(holders...))
	}
	if len(edited) > 0 {
		maps.Copy(whole.Params, edited[0].Params.Without(c.schema.Key...))
	}
	return &whole, edited
}

// readAt returns the object that some params address, or nil.
func (c sides) readAt(ctx context.Context, from resource.Reader, params value.Map) *resource.Observation {
	key, isKnown := c.schema.KeyOf(params, "")
	if !isKnown {
		return nil
	}
	if read := from.Read(ctx, key); len(read.Found) > 0 {
		return &read.Found[0].Observation
	}
	return nil
}

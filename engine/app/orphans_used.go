package app

import (
	"context"

	"reclaim/engine/model/record"
	"reclaim/engine/recovery"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// whyUsed says which other stack still has a value of an orphan's object. It is nil if none has.
func (a *App) whyUsed(ctx context.Context, o *recovery.Orphan) (*words.Fact, error) {
	uses, err := read(ctx, a, func(v record.View) (state.Uses, error) { return state.UsesOf(v, o.Stack) })
	var use state.Use
	var isUsed bool
	if o.Tombstone != nil {
		use, isUsed = uses.OfNote(o.Tombstone, o.Physical)
	} else if o.Record != nil {
		use, isUsed = uses.Keep([]*record.Record{o.Record})[o.Record.Ref()]
	}
	if !isUsed {
		return nil, err
	}
	return new(use.WhyKept()), err
}

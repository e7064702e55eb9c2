package workspace

import (
	"context"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/support/optional"
)

// MaskStacks tells the mask about stacks that a command shows without opening them. A reader without the store's key
// cannot read the deployed templates, so more values are hidden.
func (ws *Workspace) MaskStacks(ctx context.Context, ids ...record.StackID) {
	ws.addToMask(ctx, ids, ws.Mask.AddStack)
}

// MaskHistories is MaskStacks for a command that also shows earlier runs.
func (ws *Workspace) MaskHistories(ctx context.Context, ids ...record.StackID) {
	ws.addToMask(ctx, ids, ws.Mask.AddHistory)
}

func (ws *Workspace) addToMask(ctx context.Context, ids []record.StackID,
	add func(context.Context, record.Store, value.Sealer, record.StackID)) {
	if ws.Mask == nil {
		return
	}
	st, err := ws.Store()
	if err != nil { // The command reports this when it reads the store.
		return
	}
	for _, id := range ids {
		add(ctx, st, optional.Value(st.SealerOf(ctx, id)), id)
	}
}

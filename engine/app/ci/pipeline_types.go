package ci

import (
	"context"
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// An app drops its last queue. The roles must keep the queue's actions while a deploy may delete it, or a rollback may
// create it again. Both need the store to have the type, in a record or in a stored template.

// forgetUnusedTypes removes those types from the former setup template's usage that the store no longer has. An empty or
// unreadable store proves nothing, so all types stay then.
func (in *initializer) forgetUnusedTypes(ctx context.Context) {
	stored, err := in.ci.storedTypes(ctx)
	if err != nil || len(stored) == 0 {
		return
	}
	in.spec.Usage.Types = lists.Filter(in.spec.Usage.Types, func(typ string) bool { return slices.Contains(stored, typ) })
}

// storedTypes returns the types in the records and the stored templates of all stacks.
func (ci *CI) storedTypes(ctx context.Context) (types []string, _ error) {
	store, err := ci.Store()
	if err != nil {
		return nil, err
	}
	ids, err := ci.StackIDs(ctx)
	if err != nil {
		return nil, err
	}
	for _, id := range ids {
		sealer, err := store.SealerOf(ctx, id)
		if err != nil {
			return nil, err
		}
		err = store.Read(ctx, func(v record.View) error {
			ofStack, err := typesOfStack(v, id, sealer)
			types = append(types, ofStack...)
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	return types, nil
}

func typesOfStack(v record.View, id record.StackID, sealer value.Sealer) (types []string, _ error) {
	records, err := record.UsableRecords(v, id)
	if err != nil {
		return nil, err
	}
	for i := range records {
		types = append(types, records[i].Type)
	}
	runs, err := v.Runs(id)
	if err != nil {
		return nil, err
	}
	for _, digest := range lists.Without(record.KeptSources(runs), "") {
		packed, err := v.Source(id, digest)
		if err != nil {
			return nil, err
		}
		if packed == nil {
			continue
		}
		source, err := template.Unpack(packed, sealer)
		if err != nil {
			return nil, err
		}
		declared, err := source.Types()
		if err != nil {
			return nil, err
		}
		types = append(types, declared...)
	}
	return types, nil
}

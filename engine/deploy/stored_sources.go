package deploy

import (
	"context"
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/support/optional"
)

// StoredSources returns the templates that the store keeps of a stack's runs, newest first. It leaves out a source that
// is damaged or has another key, because no rollback can use that either.
func StoredSources(ctx context.Context, st record.Store, sealer value.Sealer, stack record.StackID) (sources []*template.Source, _ error) {
	var packed [][]byte
	err := st.Read(ctx, func(v record.View) error {
		packed = nil
		runs, err := v.Runs(stack)
		if err != nil {
			return err
		}
		isSeen := map[string]bool{"": true}
		for i := range slices.Backward(runs) {
			digest := runs[i].Basis.Source
			if isSeen[digest] {
				continue
			}
			isSeen[digest] = true
			source, err := v.Source(stack, digest)
			if err := record.SkipDamaged(err); err != nil {
				return err
			}
			if source != nil {
				packed = append(packed, source)
			}
		}
		return nil
	})
	for _, text := range packed {
		if source := optional.Value(template.Unpack(text, sealer)); source != nil {
			sources = append(sources, source)
		}
	}
	return sources, err
}

package deploy

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/value"
)

// filled is the record's Filled once it has these params. read is the object after the last call; nil where it was not read again.
func (t *task) filled(rec *record.Record, params value.Map, written []string, read *resource.Observation) diff.Filled {
	if creating := sent(rec) != nil && rec.Origin != record.ByAdopt; creating && read != nil {
		return diff.FilledIn(t.provider.Schema(), params, read, t.env.Sealer).Except(t.env.Sealer, written)
	}
	// An interrupted update has written some params already.
	changed := slices.DeleteFunc(append(params.Keys(), rec.Params.Keys()...), func(name string) bool { return value.Equal(params[name], rec.Params[name]) })
	return diff.Filled(rec.Filled).Except(t.env.Sealer, append(changed, written...))
}

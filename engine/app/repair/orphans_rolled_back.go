package repair

import (
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/support/optional"
)

// StatusOfLeftReplacements returns a status command for each of some stacks in which a rollback has left the new object of a
// replacement. If its create never finished, such an object is not listed as an orphan, although users look for it
// there.
func (rp *Repair) StatusOfLeftReplacements(ctx context.Context, ids []record.StackID) (commands []string) {
	for _, id := range ids {
		read := func(v record.View) ([]record.Record, error) { return record.UsableRecords(v, id) }
		records := optional.Value(rp.Read(ctx, read))
		if slices.ContainsFunc(records, func(r record.Record) bool { return r.RolledBack }) {
			commands = append(commands, rp.Line("status", rp.ShortName(ctx, id)))
		}
	}
	return commands
}

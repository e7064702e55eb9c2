package repair

import (
	"context"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/support/optional"
)

// StatusOfLeftReplacements returns a status command for each stack in which a rollback has left the new object of a
// replacement. If its create never finished, such an object is not listed as an orphan, although users look for it
// there. If only is not zero, other stacks are ignored.
func (rp *Repair) StatusOfLeftReplacements(ctx context.Context, only record.StackID) (commands []string) {
	ids := []record.StackID{only}
	if only == (record.StackID{}) {
		ids = optional.Value(rp.StackIDs(ctx))
	}
	for _, id := range ids {
		read := func(v record.View) ([]record.Record, error) { return record.UsableRecords(v, id) }
		records := optional.Value(workspace.Read(ctx, rp.Workspace, read))
		if slices.ContainsFunc(records, func(r record.Record) bool { return r.RolledBack }) {
			commands = append(commands, rp.Line("status", rp.ShortName(ctx, id)))
		}
	}
	return commands
}

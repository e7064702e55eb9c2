package prepare

import (
	"context"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// warnOfSameName warns if a new stack has the same name as a stack in another account or Region, because the user may
// have chosen the wrong Region or profile.
func (bd *Binder) warnOfSameName(ctx context.Context, stack record.StackID, t *Target) {
	if other, found := bd.deployedNamesake(ctx, stack); found {
		bd.warnAndRemind(t, words.NewStackOfSameName.With(stack, other, howToReach(other.Scope, stack.Scope)))
	}
}

// warnOfEmptyNamesake gives the same warning for the destroy of an empty stack, such as one that was only planned.
func (bd *Binder) warnOfEmptyNamesake(ctx context.Context, stack record.StackID) {
	if other, found := bd.deployedNamesake(ctx, stack); found && !bd.hasRecords(ctx, stack) {
		bd.Tell(words.EmptyStackOfSameName.With(stack, other, howToReach(other.Scope, stack.Scope)))
	}
}

// deployedNamesake finds a stack with the same name in another account or Region that has resources.
func (bd *Binder) deployedNamesake(ctx context.Context, stack record.StackID) (_ record.StackID, found bool) {
	for _, id := range optional.Value(bd.StacksNamed(ctx, stack.Name)) {
		if id != stack && bd.hasRecords(ctx, id) {
			return id, true
		}
	}
	return record.StackID{}, false
}

func (bd *Binder) hasRecords(ctx context.Context, stack record.StackID) bool {
	state := optional.Value(bd.Records(ctx, stack))
	return len(state.Records)+len(state.Unreadable) > 0
}

func howToReach(wanted, current resource.Scope) words.Message {
	switch {
	case wanted.Endpoint == current.Endpoint:
		return words.ReachByRegion.With()
	case wanted.IsSimulated():
		return words.ReachInSimulation.With(command.Flags(nil).Line("sim", "--state", "FILE"))
	default:
		return words.ReachByEndpoint.With()
	}
}

// warnOfSameFile warns if a new stack would be named after its template file, although reclaim.yaml or the store
// already has other stacks for that file.
func (bd *Binder) warnOfSameFile(ctx context.Context, stack record.StackID, t *Target) {
	if !t.namedByFile {
		return
	}
	file := t.project
	names := lists.Filter(file.Names(), func(name string) bool { return file.Stacks[name].Template == fileutil.Absolute(t.File) })
	ids := optional.Value(bd.StackIDs(ctx))
	for _, id := range ids {
		if id.Name == stack.Name || id.Scope != stack.Scope || slices.Contains(names, id.Name) {
			continue
		}
		if last := optional.Value(bd.LastDeploy(ctx, id)); last.Template == fileutil.Absolute(t.File) {
			names = append(names, id.Name)
		}
	}
	if len(names) == 0 {
		return
	}
	if state := optional.Value(bd.Records(ctx, stack)); len(state.Records) == 0 {
		bd.warnAndRemind(t, words.NewOfSameFile.With(stack.Name, workspace.ShortList(names)))
	}
}

// warnAndRemind shows a warning now, and keeps it for Reminders.
func (bd *Binder) warnAndRemind(t *Target, warning words.Message) {
	t.reminders = append(t.reminders, warning)
	bd.Tell(warning)
}

// Reminders returns the warnings to repeat directly above the question or the suggested command, because a long plan
// scrolls them out of view.
func (c *Change) Reminders() words.Messages {
	if c.Target == nil {
		return nil
	}
	return c.Target.reminders
}

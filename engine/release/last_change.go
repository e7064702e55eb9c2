package release

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// LastChange returns a run of the newest deploy command that has changed a resource in one of some stacks, or may have.
// The run may be nil.
func LastChange(v record.View, stacks []record.StackID) (*record.Execution, error) {
	runs, err := runsOfLastChange(v, stacks)
	if len(runs) == 0 {
		return nil, err
	}
	return runs[0], nil
}

func runsOfLastChange(v record.View, stacks []record.StackID) ([]*record.Execution, error) {
	entries, err := Log(v, stacks)
	for _, entry := range entries {
		if runs := lists.Where(entry.Undoable(), mayHaveChanged); len(runs) > 0 {
			return runs, nil
		}
	}
	return nil, err
}

// DescribeLastChange returns a message that names the LastChange of a stack's app, or the zero message if there is none.
// The message ends with that release's rollback command, unless the release is the first or is already rolled back. The
// command is not the message's Next, because a script may run that, and the release may be good.
func DescribeLastChange(v record.View, flags command.Flags, stack record.StackID) (words.Message, error) {
	own, err := v.Executions(stack)
	if err != nil {
		return words.Message{}, err
	}
	stacks := []record.StackID{stack}
	for _, name := range StacksOfApp(own, nil) {
		stacks = append(stacks, record.StackID{Name: name, Scope: stack.Scope})
	}
	changes, err := runsOfLastChange(v, lists.Unique(stacks))
	if len(changes) == 0 {
		return words.Message{}, err
	}
	for _, change := range changes {
		runs, err := v.Executions(change.Stack)
		if err != nil {
			return words.Message{}, err
		}
		hasEarlierRelease := record.CompleteBefore(runs, indexOf(runs, change.ID)) >= 0
		if hasEarlierRelease && !AreUpdatesUndone(runs, change.ID) {
			return words.LastChangeRollsBack.With(Label(change), rollbackLine(flags, change)), nil
		}
	}
	return words.LastChangeWas.With(Label(changes[0])), nil
}

// IsIdleNewestDeploy reports whether a run is the newest deploy among a stack's runs, and changed no resource. A user
// who rolls back such a run probably meant the release before it.
func IsIdleNewestDeploy(runs []record.Execution, id string) bool {
	for _, e := range slices.Backward(runs) {
		if e.Verb == record.VerbDeploy && !e.Refused {
			return e.ID == id && !mayHaveChanged(&e)
		}
	}
	return false
}

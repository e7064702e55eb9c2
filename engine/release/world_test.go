package release

import (
	"strings"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// A history is a view of a store that has only runs.
type history struct {
	record.View
	runs []record.Run
}

func stack(name string) record.StackID { return record.StackID{Name: name} }

var appStacks = []string{"shop-db", "shop-web"}

// selecting returns the release of a command that names stacks of the app by their paths. Their names differ from those.
func selecting(id string, paths ...string) *record.Command {
	r := &record.Command{ID: id}
	for _, path := range paths {
		r.Put(record.Member{Path: path, Stack: stack("shop-" + strings.ToLower(path))})
	}
	return r
}

// deployed returns a run with an ID, and with a source of the same name unless an edit changes that.
func deployed(id, name string, exit int, of *record.Command, edits ...func(*record.Run)) record.Run {
	run := record.Run{ID: id, Stack: stack(name), Verb: record.VerbDeploy, Exit: exit, Release: of, Plan: id,
		Request: &command.Invocation{Verb: command.Deploy, Targets: []string{"out"}}, Basis: record.Basis{AppStacks: appStacks, Source: id}}
	for _, edit := range edits {
		edit(&run)
	}
	return run
}

// inOrder lets some runs follow each other, all in one process.
func inOrder(runs ...record.Run) history {
	for i := range runs {
		runs[i].Began = time.Unix(int64(2*i+1), 0)
		runs[i].Ended = runs[i].Began.Add(time.Second)
	}
	return history{runs: runs}
}

func (h history) of(name string) []record.Run {
	return lists.Filter(h.runs, func(run record.Run) bool { return run.Stack.Name == name })
}

func (h history) Runs(id record.StackID) ([]record.Run, error) { return h.of(id.Name), nil }

func (history) Stacks() ([]record.StackID, error) { return lists.Map(appStacks, stack), nil }

func (history) Records(record.StackID) ([]record.Record, []record.BadRecord, error) {
	return nil, nil, nil
}

func (history) Tombstones(record.StackID) ([]record.Tombstone, error) { return nil, nil }

func (history) Steps(record.StackID, uint64, int) ([]record.Step, error) { return nil, nil }

func (history) Plan(string) ([]byte, bool, error) { return nil, false, nil }

func ids(runs []record.Run) string {
	return strings.Join(lists.Map(runs, func(run record.Run) string { return run.ID }), " ")
}

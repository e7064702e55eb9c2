//go:build long

package inputs

import (
	"context"
	"runtime/debug"
	"strings"
	"sync"
	"testing"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
)

// A plan reads its stack's runs twice: to bind the template, and in one transaction with the records, so that the two
// agree.
func TestAPlanPassesItsStacksRunsOn(t *testing.T) {
	w := newWorld(t)
	w.write("data.yaml", dataStack)
	w.write("web.yaml", webStack)
	w.write("reclaim.yaml", bothStacks)
	w.succeed("deploy reclaim.yaml --parameters data:Days=7" + unattended)
	w.write("data.yaml", strings.Replace(dataStack, "LogGroupName: audit", "LogGroupName: audit, RetentionInDays: 3", 1))

	for _, c := range []struct {
		command, stack string
		reads          int
	}{
		{"plan data", "data", 2},
		{"plan web", "web", 2},
		{"plan reclaim.yaml", "data", 5}, // One read orders the app, and two are for the import of web.
	} {
		reads := &runReads{stack: c.stack}
		if r := w.run(c.command, reads.wrap); r.exit != 0 {
			t.Fatalf("%s: exit %d\n%s%s", c.command, r.exit, r.stdout, r.stderr)
		}
		if len(reads.callers) != c.reads {
			t.Errorf("%s read the runs of %s %d times, want %d:\n%s",
				c.command, c.stack, len(reads.callers), c.reads, strings.Join(reads.callers, "\n"))
		}
	}
}

// runReads notes each read of one stack's runs.
type runReads struct {
	stack   string
	mu      sync.Mutex
	callers []string
}

func (r *runReads) wrap(st workspace.Store) workspace.Store { return countingStore{st, r} }

type countingStore struct {
	workspace.Store
	reads *runReads
}

func (s countingStore) Read(ctx context.Context, read func(record.View) error) error {
	return s.Store.Read(ctx, func(v record.View) error { return read(countingView{v, s.reads}) })
}

type countingView struct {
	record.View
	reads *runReads
}

func (v countingView) Executions(id record.StackID) ([]record.Execution, error) {
	if id.Name == v.reads.stack {
		v.reads.mu.Lock()
		v.reads.callers = append(v.reads.callers, string(debug.Stack()))
		v.reads.mu.Unlock()
	}
	return v.View.Executions(id)
}

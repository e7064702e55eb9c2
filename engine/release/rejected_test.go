package release

import (
	"slices"
	"testing"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// S24
func TestAReleaseRollbackThatMissedAStackIsFound(t *testing.T) {
	type runs = []record.Run
	changes := func(run *record.Run) { run.Counts = map[string]int{string(event.Done): 1} }
	bad := ofApp("r1", dbStack, webStack)
	released := runs{deployed("db0", dbStack, 0, ofApp("r0")), deployed("web0", webStack, 0, ofApp("r0")),
		deployed("db1", dbStack, 0, bad, changes), deployed("web1", webStack, 0, bad, changes)}
	ofStack := returning("b", webStack, "web1", "web0")
	ofRelease := ofStack
	ofRelease.Release = &record.Command{ID: "back", Undoes: "web1"}
	next := deployed("db2", dbStack, 0, ofApp("r2"), changes)
	for _, c := range []struct {
		name   string
		runs   runs
		target string
		want   bool
		whole  bool // the command has --release, which a later deploy would have refused
	}{
		{"the stack was not reached", runs{ofRelease}, "db1", true, true},
		{"a later deploy is in effect", runs{ofRelease, next}, "db1", true, false},
		{"a rollback has returned to the release", runs{ofRelease, next, returning("c", dbStack, "db2", "db1")}, "c", true, true},
		{"the stack was reached", runs{ofRelease, returning("c", dbStack, "db1", "db0")}, "c", false, false},
		{"only the other stack was meant", runs{ofStack}, "db1", false, false},
		{"a later release", runs{ofRelease, next}, "db2", false, false},
	} {
		h := inOrder(slices.Concat(released, c.runs)...)
		own := lists.Filter(h.runs, func(run record.Run) bool { return run.Stack.Name == dbStack })
		back, found := UnappliedRollback(h, own, c.target)
		if found != c.want || back.Release != c.whole {
			t.Errorf("%s: got %v, %v", c.name, back.Args(), found)
		}
	}
}

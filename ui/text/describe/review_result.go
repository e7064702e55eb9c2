package describe

import (
	"cmp"
	"fmt"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/model/event"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A Tally has the counts for the last line of a command, such as "shop deployed: 2 edits, 3 resources". A run keeps a
// Tally instead of its review, because the rows of a large review take much memory.
type Tally struct {
	subject string
	verb    plan.Verb
	size    Size
	edits   [][]StackItem
	// unchanged counts the resources that WithoutUnchanged has removed.
	unchanged int
}

// A StackItem is an item with the path of its stack.
type StackItem struct {
	Stack string
	Item  *plan.Item
}

// Tally returns what the review counts.
func (r *Review) Tally() Tally {
	itemOf := func(e *Entry) StackItem { return StackItem{e.Stack.Path, e.Item()} }
	edits := lists.Map(byEdit(r.Edits()), func(edit []*Entry) []StackItem { return lists.Map(edit, itemOf) })
	return Tally{subject: r.Subject, verb: r.Verb(), size: r.Size, edits: edits}
}

// WithoutUnchanged returns a tally that counts separately the planned changes which turned out to be unnecessary.
func (t Tally) WithoutUnchanged(isUnchanged func(StackItem) bool) Tally {
	planned := t.edits
	t.edits = nil
	for _, edit := range planned {
		rest := slices.DeleteFunc(slices.Clone(edit), isUnchanged)
		t.unchanged += len(edit) - len(rest)
		t.size.Resources -= len(edit) - len(rest)
		if len(rest) > 0 {
			t.edits = append(t.edits, rest)
		}
	}
	t.size.Edits = min(t.size.Edits, len(t.edits))
	return t
}

// Result returns that line for runs that have all succeeded. resultOf says how each item has ended. leavesUpdates
// is set for a rollback that has undone only the creates.
func (t Tally) Result(resultOf func(StackItem) event.Result, leavesUpdates bool) string {
	done := func(s StackItem) bool { return resultOf(s).Succeeded() }
	ending := Ending(string(t.verb), deploy.ExitDone)
	isRemoved := func(s StackItem) bool { return done(s) && resultOf(s) != event.Kept }
	if t.verb == plan.VerbDestroy && !slices.ContainsFunc(slices.Concat(t.edits...), isRemoved) {
		ending = "no longer managed by Reclaim, and nothing deleted" // as at the end of a trial
	}
	if leavesUpdates {
		ending = "creates undone, but the updates are still live"
	}
	n := countAmong(t.edits, done)
	count := t.size.part(n.wholeEdits, n.resources)
	if t.verb == plan.VerbDestroy {
		count = cmp.Or(Destroyed(lists.Map(slices.Concat(t.edits...), resultOf), t.size.Resources), count)
	}
	if t.unchanged > 0 {
		count += fmt.Sprintf("; %d needed no change", t.unchanged)
	}
	return words.Join(" ", t.subject, ending) + ": " + count
}

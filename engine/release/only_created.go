package release

import (
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file improves the refusal of a release's rollback after a later deploy. For example, a bad release changes the
// stacks data and api, and a later deploy only adds a queue to data. The refusal's usual advice, to roll back that
// deploy first, would delete the queue with its messages. So the refusal also lists a rollback command for each stack.

// onlyCreated reports whether some runs created a resource, and sent calls only for the generations that they created.
// It returns false if a journal is unreadable, because the result only chooses a message.
func onlyCreated(v record.View, runs []record.Run) bool {
	createdAny := false
	for _, ofStack := range lists.GroupBy(runs, func(run record.Run) record.StackID { return run.Stack }) {
		steps, err := v.Steps(ofStack[0].Stack, 0, 0)
		if err != nil {
			return false
		}
		created := map[record.Ref]bool{}
		for _, s := range stepsOf(steps, runIDs(ofStack)) {
			generation := record.Ref{ID: s.ID, Gen: s.Gen}
			if s.IsCreate() {
				created[generation] = true
			}
			if s.IsCall() && !created[generation] {
				return false
			}
		}
		createdAny = createdAny || len(created) > 0
	}
	return createdAny
}

// withStackRollbacks adds each stack's own rollback command to the refusal, in reverse deploy order.
func (l *deployLog) withStackRollbacks(refusal error, flags command.Flags, attempts []*attempt) error {
	var lines []string
	for _, stack := range slices.Backward(stacksOf(attempts)) {
		s := l.partOf(attempts, stack)
		isHotfix := func(run *record.Run) bool { return run.WentLive() && !isAfterAll(run, attempts) }
		if s == nil || !l.isInEffect(attempts, stack) || slices.ContainsFunc(l.deploysAfter(attempts, stack), isHotfix) {
			continue
		}
		lines = append(lines, "  "+flags.Line(command.Rollback, s.Run))
	}
	if len(lines) == 0 {
		return refusal
	}
	return fmt.Errorf("%w\n%s\n%s", refusal, words.ReleaseStackByStack.With().String(), strings.Join(lines, "\n"))
}

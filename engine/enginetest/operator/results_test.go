//go:build long

package operator

import (
	"slices"
	"strings"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// The checks of this file compare what a deploy of the app or a rollback reports with what it has done.

// checkResult checks what a deploy of the whole app has left.
func (op *operator) checkResult(r reply) {
	if r.succeeded() {
		op.checkReleaseIsFinished()
	} else {
		op.checkStopIsShown()
	}
}

// checkStopIsShown checks that history and status show a release as unfinished if it has run in one stack and never started in
// another one that had changes.
func (op *operator) checkStopIsShown() {
	last := op.releases[len(op.releases)-1]
	started := lists.Filter(stacks, func(stack string) bool {
		return len(op.deploysSince(stack, last.began)) > 0
	})
	neverStarted := lists.Filter(stacks, func(stack string) bool {
		changesIt := func(it item) bool { return it.stack == stack && it.changes() && !it.Removal }
		return !slices.Contains(started, stack) && slices.ContainsFunc(last.shown.items, changesIt)
	})
	if len(started) == 0 || len(neverStarted) == 0 {
		return
	}
	newest, _, _ := strings.Cut(op.print(shop, line{"history"}, mishap{}), "\n")
	if slices.Contains(strings.Split(newest, "  "), "deployed") {
		fail("history lists an unfinished release as deployed", "%s", newest)
	}
	waiting := op.waysOnInStatus()
	for _, stack := range neverStarted {
		if _, isShown := waiting[stack]; !isShown {
			fail("status does not lead to the rest of a release", "%s", stack)
		}
	}
}

// waysOnInStatus returns, by stack, the plan of the whole app that status suggests. Status suggests one only for an unfinished release.
func (op *operator) waysOnInStatus() map[string]suggestion {
	app := op.target("")
	plans := map[string]suggestion{}
	for _, status := range resultOf[[]stackStatus](op.ask("status")) {
		for _, s := range status.suggestions() {
			named := lists.Filter(stacks, s.has)
			isOfApp := len(named) == len(stacks) || (len(named) == 0 && s.has(app[0]))
			if s.verb() == "plan" && isOfApp {
				plans[stackName(status.Stack)] = s
			}
		}
	}
	return plans
}

// wayOnInStatus returns the plan with which status continues an unfinished release, if there is one.
func (op *operator) wayOnInStatus() (_ suggestion, found bool) {
	plans := op.waysOnInStatus()
	if len(plans) == 0 {
		return suggestion{}, false
	}
	return plans[lists.SortedKeys(plans)[0]], true
}

// checkReleaseIsFinished checks that the release is in service, and that status does not repeat it.
func (op *operator) checkReleaseIsFinished() {
	checkAliasIsCurrent(op.cloud)
	if s, found := op.wayOnInStatus(); found {
		fail("status repeats a release that has finished", "%s", s)
	}
}

// checkNamesRestOfRelease checks that the result of a run's rollback names each stack that still has the run's release.
func (op *operator) checkNamesRestOfRelease(id string, r reply) {
	var notes []string
	for _, one := range r.byStack() {
		notes = append(notes, resultOf[outcome](one).Notes...)
	}
	for _, stack := range op.otherStacksWithReleaseOf(id) {
		op.note("  %s still has the release", stack)
		warning := words.RollbackLeavesRelease.With("*" + op.project.nameOf(stack) + "*")
		if !slices.ContainsFunc(notes, func(note string) bool { return testtool.Says(note, warning) }) {
			fail("a rollback does not name a stack that still has the release", "%s: %q", stack, notes)
		}
	}
}

// otherStacksWithReleaseOf returns the other stacks that a run's command has changed, and in which nothing has run since.
func (op *operator) otherStacksWithReleaseOf(id string) (found []string) {
	isRun := func(one reply) bool { return resultOf[outcome](one).RunID == id }
	at := slices.IndexFunc(op.releases, func(r release) bool { return slices.ContainsFunc(r.reply.stacks, isRun) })
	if at < 0 { // The command had one stack, or was killed.
		return nil
	}
	for _, one := range op.releases[at].reply.stacks {
		if isRun(one) || !one.madeProgress() {
			continue
		}
		stack := stackName(one.Stack)
		if op.history(stack)[0].ID == resultOf[outcome](one).RunID {
			found = append(found, stack)
		}
	}
	return found
}

// checkVersionIsKept checks that a deploy neither asks about the version of an unchanged function, nor tries to publish a second one.
func checkVersionIsKept(shown plan, r reply) {
	for _, it := range slices.Concat(shown.items, planIn(r).items) {
		isQuestioned := strings.HasPrefix(it.ID, "Version") && it.Action == "create" && len(it.LooksMoved) > 0
		isUnchanged := slices.ContainsFunc(shown.items, func(it item) bool { return it.ID == "Handler" && it.Action == "noop" })
		if (isQuestioned && isUnchanged) || it.says(words.RunSameRevision) {
			fail("an unchanged function does not keep its version", "%s", it.address())
		}
	}
}

// deployBadOutput adds a topic with two outputs, one of which fails once the topic's ARN is known. The operator then removes both.
func (op *operator) deployBadOutput(s step) (settled bool) {
	if !op.settled {
		return false
	}
	op.commit([]edit{{kind: addTopic, target: s.target}})
	head := op.repo.head()
	added := head.resources[len(head.resources)-1]
	op.note("  for one deploy, %s has an output that cannot be resolved", added.stack)
	files := op.project.files(head)
	outputs := files[op.project.templateFile(added.stack)]["Outputs"].(tree)
	arn := tree{"Ref": added.id()}
	outputs["Good"] = tree{"Value": arn}
	outputs["Bad"] = tree{"Value": tree{"Fn::Select": []any{9, tree{"Fn::Split": []any{":", arn}}}}}
	op.write(shop, files)

	c := op.newCourse(op.deploying("", manner{hasty: true, flag: rollBackUpdates}), nil)
	if op.carryOut(c, suggestion{line: c.own, isOwn: true}) == done {
		fail("a deploy succeeds without one of its outputs", "")
	}
	good := strings.TrimSpace(op.print(shop, line{"output", op.project.nameOf(added.stack), "Good"}, mishap{}))
	if _, exists := op.witness.now[good]; !exists {
		fail("a bad output has taken another output or its resource away", "%q", good)
	}
	op.commit(nil)
	return op.deployApp(step{})
}

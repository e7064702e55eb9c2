//go:build long

package operator

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// The checks of this file are about the commands that the program suggests.

// saferFlags make a deploy safer, so no suggested one may lack those that the operator has typed.
var saferFlags = []string{"--all-or-nothing", "--on-failure", "--undo-updates", "--only"}

// checkKeepsFlags checks a suggested deploy against the operator's own command.
func (c *course) checkKeepsFlags(s suggestion) {
	if s.verb() != "deploy" || c.isRollback() {
		return
	}
	for _, flag := range saferFlags {
		isInPlan := flag == "--only" && s.isSaved()
		if c.own.has(flag) && !s.has(flag) && !isInPlan {
			fail("a suggested command drops a flag that makes a run safer", "%s", flag)
		}
	}
	if c.saved && !c.hasTried && !s.isSaved() {
		fail("a suggested command deploys a plan that was not saved, as was asked for", "%s", s)
	}
}

// checkAnnounces checks that a suggested command says what it loses.
func checkAnnounces(s suggestion, losing []item) {
	for _, it := range losing {
		isUser := strings.HasPrefix(it.ID, string(topic)) || slices.Contains(serviceUsers, it.ID)
		isToldOfTable := isUser && s.loses != "" // What a user leaves behind is a table's data.
		if !strings.Contains(s.loses, it.ID) && !isToldOfTable {
			fail("a suggested command does not say what it loses", "%s, and it says %q", it.address(), s.loses)
		}
	}
}

// checkReply checks how a command of a course has ended, and what it suggests.
func (op *operator) checkReply(c *course, s suggestion) {
	r := c.last
	if !s.isOwn && r.isMalformed() {
		fail("a suggested command is malformed", "%s", s)
	}
	offered := r.advice().suggestions()
	for i, other := range offered {
		isWayBack := other.verb() == "rollback" || (other.has("--as-of") && !c.run.has("--as-of"))
		isFollowed := i == 0 && other.verb() == "deploy" && !c.isRollback()
		if isWayBack && !isFollowed {
			op.checkGetsSomewhere(other)
		}
	}
	op.replies++
	if op.replies%textSample == 0 && !r.hasRun() && !r.wasDenied() { // Without its mishap, a denied command would run.
		op.checkText(r)
	}
}

// checkGetsSomewhere checks a suggested way back, also one that the operator does not take. One that says how to go on is a detour.
func (op *operator) checkGetsSomewhere(s suggestion) {
	r := op.ask(s.preview()...)
	items := planIn(r).items
	// What another stack still uses goes once that stack is deployed, and its row says so.
	waitsForOther := func(it item) bool {
		return it.says(words.UsedByOtherStack, words.UsedByFormerStack) || testtool.Says(it.Reason, words.UsedByOtherStack.With("*", "*"))
	}
	isBlocked := slices.ContainsFunc(items, func(it item) bool { return it.Action == "blocked" && !waitsForOther(it) })
	if !isBlocked || slices.ContainsFunc(items, item.changes) {
		return
	}
	if len(r.advice().Next) == 0 && !slices.ContainsFunc(items, offersTakeOver) {
		fail("a suggested way back is wholly blocked", "%s: %v", s, r.Problems)
	}
	op.note("  %s: %s", detour, s)
}

// offersTakeOver reports whether a blocked item names the flag that takes its object back. No command is suggested for that where
// nothing proves whose the object is.
func offersTakeOver(it item) bool {
	return it.Action == "blocked" && it.says(words.TakeOverWith, words.UseOldAgain)
}

// textSample says of how many replies one is compared with its text, which costs a second run.
const textSample = 5

// checkText repeats a command that has changed nothing, without --json.
func (op *operator) checkText(r reply) {
	text := strings.Join(strings.Fields(op.print(shop, r.command, mishap{})), " ")
	if !hasAdvice(text, r.advice()) { // The cloud has rested since the JSON, so AWS may have counted a table's items anew.
		r = op.ask(r.command...)
	}
	if !hasAdvice(text, r.advice()) {
		fail("the text has other advice than the JSON", "%v\n%s", r.advice(), text)
	}
}

func hasAdvice(text string, a advice) bool {
	var want []string
	for i, s := range a.Next {
		lost := a.Loses[s]
		if lost != "" {
			want = append(want, "loses:", lost)
		}
		if lost != "" || i == 0 {
			want = append(want, "next:")
		}
		want = append(want, strings.Fields(s)...)
	}
	hasMore := len(want) == 0 && strings.Contains(text, " next: ")
	return !hasMore && strings.Contains(text, strings.Join(want, " "))
}

// checkEvents checks that the last event of a single stack has the advice of its result. Among several stacks, each that has stopped has
// the advice of the app, and its last event has only commands that are among that.
func checkEvents(r reply, file string) {
	content, _ := os.ReadFile(file) // A command that was refused has written none.
	ended := map[string]advice{}
	for text := range bytes.Lines(content) {
		var e struct {
			RunID string `json:"execution"`
			Kind  string
			Data  json.RawMessage
		}
		check(json.Unmarshal(text, &e))
		if e.Kind == "ended" {
			ended[e.RunID] = resultOf[advice](reply{Result: e.Data})
		}
	}
	for _, one := range lists.Filter(r.byStack(), reply.hasRun) {
		result := resultOf[outcome](one).last()
		ofEvent := ended[result.RunID]
		isMissing := func(line string) bool { return !slices.Contains(result.Next, line) }
		if slices.ContainsFunc(ofEvent.Next, isMissing) || (!r.isOfApp() && !result.equal(ofEvent)) {
			fail("the last event has other advice than the JSON", "%v\n%v", ofEvent, result.advice)
		}
		if !one.succeeded() && !result.equal(r.advice()) {
			fail("a stopped stack has other advice than its app", "%v\n%v", result.advice, r.advice())
		}
	}
}

func (a advice) equal(b advice) bool {
	return slices.Equal(a.Next, b.Next) && maps.Equal(a.Loses, b.Loses)
}

// checkNothingIsLeft checks that the advice has led to all that the operator asked for.
func (op *operator) checkNothingIsLeft(w wish) {
	if w.isRollback() {
		return
	}
	planning := w.run.preview()
	if w.run.has("--only") { // It has left the moves of other resources undone.
		w.hasty = false
		planning = planning.with(moveFlags(op.movesToGive(w))...)
	}
	if w.flag == noRefresh { // The operator has chosen not to see what was deleted by hand.
		planning = planning.with(noRefresh)
	}
	if !op.read(planning).isEmptyPlan() {
		fail("the advice ends before the plan is empty", "")
	}
}

// checkPersonIsNeeded checks that the advice ends in a sentence, and only where the story has left a choice that no command can make.
func (op *operator) checkPersonIsNeeded(c *course, end ending) {
	hasReason := slices.ContainsFunc(planIn(c.last).items, func(it item) bool { return it.Reason != "" || it.MayHaveMoved })
	if end == stuck && len(c.last.problems()) == 0 && !hasReason {
		fail("the advice ends without a sentence for a person", "")
	}
	if !op.needsPerson(c) {
		fail("the advice ends although no person is needed", "%s", end)
	}
}

// needsPerson reports whether a template must change, or the operator must ask for more than a part of the app.
func (op *operator) needsPerson(c *course) bool {
	contradicts := func(p problem) bool { return testtool.Says(p.Message, words.MoveTwice.With("*", "*")) }
	contradictsEntry := len(op.repo.head().moved) > 0 && slices.ContainsFunc(op.read(c.preview()).problems(), contradicts)
	hasBadEntry := contradictsEntry || op.repo.head().hasOutdatedEntry() || op.hasEntryBetweenRecords()
	mustEdit := c.blind || c.source.find(strangersNumber) != nil || hasBadEntry || op.wantsTakenName(c)
	seemsMoved := c.isRollback() && len(op.repo.abandoned) > 0 // A rollback cannot be told that nothing has moved.
	// The operator has quit a killed deploy, or has passed over a suggested move and made a second resource at the old address.
	cannotMoveBack := func(it item) bool { return it.says(words.RollbackMoveUnfinished, words.RollbackIDTaken) }
	isBlockedBack := c.goesBack() && slices.ContainsFunc(planIn(op.read(c.preview())).items, func(it item) bool {
		return cannotMoveBack(it) || offersTakeOver(it)
	})
	// The earlier value of an SSM parameter names a table that its writer has deleted, which only a deploy creates again.
	needsDeleted := func(p problem) bool { return testtool.Says(p.Message, words.RollbackParameterDeleted.With()) }
	readsDeleted := c.isRollback() && slices.ContainsFunc(op.read(c.preview()).problems(), needsDeleted)
	// The operator has already rolled back the release to which this rollback would return.
	returnsToRejected := func(p problem) bool { return testtool.Says(p.Message, words.RollbackSuperseded.With()) }
	isSuperseded := c.isRollback() && slices.ContainsFunc(c.last.problems(), returnsToRejected)
	hasNoWayBack := isBlockedBack || isSuperseded || readsDeleted || op.mustRevertRelease(c) || (c.isRollback() && op.deletedByHand)
	needsOthers := c.stack != "" && op.repo.changesTiesOf(c.stack)
	return mustEdit || seemsMoved || hasNoWayBack || op.keepsReplacementInUse(c) || needsOthers || c.run.has("--only")
}

// keepsReplacementInUse reports whether a rollback asks for a commit, and has nothing left but replacements that are
// used by resources which its template lacks. An earlier rollback left those users, and only a deploy can update them.
func (op *operator) keepsReplacementInUse(c *course) bool {
	if !c.isRollback() || !slices.ContainsFunc(c.last.advice().Next, asksForCommit) {
		return false
	}
	items := planIn(op.read(c.preview())).items
	planned := lists.Map(items, item.address)
	isLeftOver := func(user resource) bool { return !slices.Contains(planned, user.address()) }
	isOtherWork := func(it item) bool {
		return !it.says(words.StillUsed) || !slices.ContainsFunc(op.repo.head().usersOf(numberIn(it.ID)), isLeftOver)
	}
	left := lists.Filter(items, func(it item) bool { return it.Action != "noop" })
	return len(left) > 0 && !slices.ContainsFunc(left, isOtherWork)
}

// hasOutdatedEntry reports whether the entries under moved: end at an address that a later edit has given up.
func (c commit) hasOutdatedEntry() bool {
	return slices.ContainsFunc(c.moved, func(m move) bool {
		r := c.find(numberIn(m.to.id))
		leadsOn := slices.ContainsFunc(c.moved, func(next move) bool { return next.from == m.to })
		return r == nil || (r.address() != m.to && !leadsOn)
	})
}

// hasEntryBetweenRecords reports whether both ends of an entry under moved: are deployed. Only a person knows which one to keep.
// An entry for a rename within a stack names no stack, so it applies to that logical ID in every stack.
func (op *operator) hasEntryBetweenRecords() bool {
	deployed := lists.Map(op.records(), record.address)
	return slices.ContainsFunc(op.repo.head().moved, func(m move) bool {
		isSource := func(a address) bool { return a == m.from || (a.id == m.from.id && !m.crossesStacks()) }
		return slices.ContainsFunc(deployed, isSource) && slices.Contains(deployed, m.to)
	})
}

// wantsTakenName reports whether a table is blocked whose fixed name belongs to one that a run has kept. A plain deploy takes nothing back.
func (op *operator) wantsTakenName(c *course) bool {
	return slices.ContainsFunc(planIn(op.read(c.preview())).items, func(it item) bool {
		r := c.source.find(numberIn(it.ID))
		if it.Action != "blocked" || r == nil || !r.named {
			return false
		}
		_, isTaken := op.witness.now[fixedName(*r)]
		return isTaken
	})
}

// changesTiesOf reports whether an edit has concerned both a stack and another one: it has moved a resource between them, or has changed
// what one uses of the other.
func (repo *repository) changesTiesOf(stack string) bool {
	ties := func(c commit) (all []string) {
		for _, user := range c.resources {
			used := c.find(user.uses)
			if used != nil && (user.stack == stack) != (used.stack == stack) {
				all = append(all, fmt.Sprint(exportFor(user, *used), used.number, used.key))
			}
		}
		return all
	}
	for i, now := range repo.commits {
		for _, earlier := range repo.commits[:i] {
			hasCrossed := func(r resource) bool {
				was := earlier.find(r.number)
				return was != nil && (was.stack == stack) != (r.stack == stack)
			}
			if slices.ContainsFunc(now.resources, hasCrossed) || !slices.Equal(ties(earlier), ties(now)) {
				return true
			}
		}
	}
	return false
}

//go:build long

package operator

import (
	"os"
	"slices"
	"strings"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A wish is what the operator wants a command to do.
type wish struct {
	run    line   // as the operator types it, without moves and without the flags of the manner
	source commit // what is to be deployed, unless the plan goes back to an earlier run
	stack  string // the only one that it is about, or ""
	blind  bool   // the other stacks cannot be read
	manner
}

func (w wish) isRollback() bool { return w.run.verb() == "rollback" }

func (w wish) goesBack() bool { return w.isRollback() || w.run.has("--as-of") }

// An ending is why the operator no longer follows the advice.
type ending string

const (
	done     ending = "the wish is fulfilled"
	quit     ending = "the operator quits"
	declined ending = "the operator declines the suggested command"
	stuck    ending = "no command leads on"
)

// detour marks in the log a suggested command that has changed nothing, and has said how to go on. That is no fault, but a loop is.
const detour = "a detour"

// maxSteps is how many suggested commands may follow one of the operator's own.
const maxSteps = 5

// pursue gives a command, and follows the advice. If that stops at a question about moves, the operator answers it and begins again.
func (op *operator) pursue(w wish) (succeeded bool) {
	c := op.newCourse(w, nil)
	end := op.follow(c)
	if end != done && end != quit && op.canAnswer(c) {
		op.note("  %s, so the operator says what has moved", end)
		w.hasty = false
		w.mishap = c.mishap
		c = op.newCourse(w, []string{"--move", "none"})
		end = op.follow(c)
	}
	op.note("  %s", end)
	switch end {
	case done:
		op.checkNothingIsLeft(w)
	case declined, stuck:
		op.checkPersonIsNeeded(c, end)
	}
	return end == done
}

// A course is the commands that follow from one of the operator's own.
type course struct {
	wish           // its mishap is taken out once that has had its chance
	moves   []move // those that the operator has typed
	opening line   // the first command, which may only plan
	own     line   // the operator's command to carry the wish out, without approvals

	keepsData bool // see project

	planned  []move   // the moves of the last plan, which a deploy of its file does not name again
	hasTried bool     // some command was to change something
	futile   []string // the commands that have changed nothing, since the last one that did
	last     reply
}

// newCourse writes the operator's own commands. more are flags for both the plan and the deploy.
func (op *operator) newCourse(w wish, more []string) *course {
	c := &course{wish: w, own: w.run, opening: w.run, keepsData: op.project.keepsData}
	if w.isRollback() {
		return c
	}
	c.moves = op.movesToGive(w)
	flags := strings.Fields(w.flag)
	c.own = w.run.with(moveFlags(c.moves)...).with(more...).with(flags...)
	c.opening = c.own.preview()
	if w.flag == workflowFlags && w.hasty { // The pipelines pass them only to the deploy.
		c.opening = c.preview().with(more...)
	}
	if w.saved {
		file := op.path(shop, "saved.plan")
		check(os.RemoveAll(file)) // A plan that fails would leave that of an earlier step.
		c.opening = c.opening.with("--out", file)
		c.own = line{"deploy", file}
		if w.flag != noRefresh { // The plan has that one.
			c.own = c.own.with(flags...)
		}
	}
	if w.hasty && !w.saved {
		c.opening = c.own
	}
	return c
}

// preview is the command that plans the wish anew, with the moves that the operator has typed.
func (c *course) preview() line { return c.run.preview().with(moveFlags(c.moves)...) }

// follow gives the opening command, and after each stop the first suggested one.
func (op *operator) follow(c *course) ending {
	next := suggestion{line: c.opening, isOwn: true}
	for steps := 0; steps <= maxSteps; {
		end := op.carryOut(c, next)
		if end != "" {
			return end
		}
		next, end = c.choose()
		if end != "" {
			return end
		}
		if c.asksStatus && c.last.hasRun() {
			c.asksStatus = false
			if planning, found := op.wayOnInStatus(); found {
				op.note("  the operator asks status")
				next = planning
				continue // That plan stands in for the advice, so it is no further step.
			}
		}
		if !next.isOwn {
			steps++
		}
	}
	fail("the advice does not end within five steps", "")
	return stuck
}

// carryOut runs one command of a course. It returns "" if the course goes on.
func (op *operator) carryOut(c *course, s suggestion) ending {
	if s.verb() == "plan" {
		c.last = op.read(s.line)
		c.planned = s.moves(c.stack)
		c.futile = append(c.futile, s.String())
		op.checkReply(c, s)
		return ""
	}
	o, isAccepted := op.consider(c, s)
	if !isAccepted {
		return declined
	}
	c.last = op.give(o, c.mishap)
	c.hasTried = true
	if op.settled && s.isOwn && !op.wasImported {
		checkVersionIsKept(o.shown, c.last)
	}
	if s.verb() == "deploy" && c.stack == "" {
		op.checkResult(c.last)
	}
	if s.verb() == "rollback" && c.last.succeeded() {
		op.checkNamesRestOfRelease(s.line[1], c.last)
	}
	op.checkReply(c, s) // This comes last, because trying a suggested rollback that has no changes stores a run.
	c.futile = append(c.futile, s.String())
	hadItsMishap := c.mishap != (mishap{}) && (c.last.hasRun() || c.last.wasDenied())
	if hadItsMishap || c.last.madeProgress() {
		c.mishap = mishap{}
		c.futile = nil
	} else if !s.isOwn && !c.last.succeeded() && len(c.last.advice().Next) > 0 {
		op.note("  %s: %s", detour, s)
	}
	switch {
	case c.last.succeeded():
		return done
	case c.quits:
		return quit
	}
	return ""
}

// choose returns the command to run after the last one, or else how the course ends.
func (c *course) choose() (suggestion, ending) {
	offered := c.preferred(c.last.advice().suggestions())
	if c.saved && c.hasTried {
		offered = lists.Or(offered, c.last.newPlans())
	}
	own := suggestion{line: c.own, isOwn: true}
	switch {
	case !c.hasTried && (c.hasty || len(offered) == 0):
		return own, ""
	case c.last.killed && len(offered) == 0: // It has died without a lock, so there is no trace of it.
		return own, ""
	case c.last.command.verb() == "recover" && slices.ContainsFunc(c.last.problems(), saysToDeployAgain):
		if c.saved { // The message asks for a new plan, because the saved plan does not know about the create.
			own.line = c.opening
		}
		return own, ""
	case len(offered) == 0 && c.last.isEmptyPlan():
		return own, done
	case len(offered) == 0:
		return own, stuck
	}
	next := offered[0]
	if c.run.has("--only") && next.verb() == "plan" && !next.has("--only") { // The rest is more than the operator wants.
		return next, declined
	}
	waitsForPerson := next.needsCommit || slices.Contains(c.futile, next.String())
	if waitsForPerson {
		return next, stuck
	}
	return next, ""
}

// saysToDeployAgain reports whether a recovery cannot repeat a create, because only a deploy has its secret.
func saysToDeployAgain(p problem) bool { return testtool.Says(p.Message, words.TokenIdle.With("*")) }

// savePlan has a plan written, and returns the deploy that it suggests, or else a plain one.
func (op *operator) savePlan(w wish) *order {
	w.saved = true
	c := op.newCourse(w, nil)
	op.carryOut(c, suggestion{line: c.opening, isOwn: true})
	next, _ := c.choose()
	if !next.isSaved() {
		next = suggestion{line: c.own, isOwn: true}
	}
	o, isAccepted := op.consider(c, next)
	if !isAccepted {
		return nil
	}
	return &o
}

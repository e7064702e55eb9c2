//go:build long

package edits

import (
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
)

// A player takes a world through a story, and checks each deploy.
type player struct {
	*world
	// tried has the templates since the last one that was deployed whole, that one first. Each resource is as one of them says.
	tried []template
	// all has every template so far.
	all []template
	// checkedDeploys counts the deploys that were complete, and were compared with the cloud.
	checkedDeploys int
	// good is the last complete deploy, to which a rollback returns. It is nil if the story does not know it.
	good *goodDeploy
	// rollsBack is set if a step of the story is rolled back. No other story needs good.
	rollsBack bool
	// hotfixed has the objects that may have a hotfix which a deploy has to undo. A rollback may leave it, as it leaves other drift.
	hotfixed []object
	// overwritten has the objects whose hotfix a deploy has replaced.
	overwritten []object
	// setting is the line of reclaim.yaml that holds throughout the story, or "".
	setting string
	// outside is the outside change that deploys must keep, or nil.
	outside *outsideChange
	// released has the publications of the last finished release.
	released []object
	// excused has the publications that the stack had when a run ended with a caveat. They may lag behind what they copy.
	excused []object
}

// play returns how a story failed, or nil, and what happened in it.
func play(t *testing.T, s story) (failed *failure, log string) {
	return inWorld(t, func(pl *player) { pl.play(s) })
}

// inWorld calls run with a player in a new world. It returns the failure, or nil, and what happened.
func inWorld(t *testing.T, run func(*player)) (failed *failure, log string) {
	synctest.Test(t, func(*testing.T) {
		pl := &player{world: newWorld()}
		defer func() {
			log = pl.log.String()
			pl.close()
			time.Sleep(rest) // Every timer runs out.
			switch cause := recover().(type) {
			case nil:
			case failure:
				failed = &cause
			default:
				panic(cause)
			}
		}()
		run(pl)
	})
	return failed, log
}

func (pl *player) play(s story) {
	if s[0].team {
		pl.useTeamStore()
	}
	if s[0].undoesDrift {
		pl.setting = "drift: undo\n"
	}
	pl.writeSetting()
	pl.rollsBack = slices.ContainsFunc(s, func(st step) bool { return st.rollback != nil })
	for i, step := range s {
		pl.note("step %d", i+1)
		if step.changesStack {
			pl.good = nil
			pl.changeStack(step.mishap)
			continue
		}
		if step.outsideChange > 0 {
			pl.changeOutside(step.outsideChange, step.template)
		}
		if step.takeOver > 0 {
			pl.takeOverAgain(step.takeOver)
		}
		good, earlierRuns := pl.good, 0
		if step.rollback != nil {
			earlierRuns = len(pl.runs())
		}
		if step.rotates {
			pl.rotate()
		}
		if step.hotfix > 0 {
			pl.hotfix(step.hotfix)
		}
		moved := func() {}
		if step.moves {
			moved = pl.askForMoves(step.template)
		}
		meddled := pl.meddle(step.mishap)
		pl.onlyTakesLock = step.unrecovered
		approvals := pl.deploy(step.template, step.mishap, nil, meddled)
		pl.onlyTakesLock = false
		if step.repeated || pl.lacksHandler() {
			pl.note("step %d again", i+1)
			pl.deploy(step.template, mishap{}, approvals, nil)
		}
		moved()
		if step.rollback != nil && good != nil && len(pl.runs()) > earlierRuns {
			pl.note("step %d is rolled back", i+1)
			pl.rollBack(pl.runs()[earlierRuns].ID, good, *step.rollback)
		}
	}
	pl.note("destroy")
	pl.deploy(nil, mishap{}, nil, nil)
}

// lacksHandler reports whether a deploy has stopped between deleting a custom resource's function and creating its successor.
// No other template can then remove that resource, so the user finishes the deploy, as the error would advise.
func (pl *player) lacksHandler() bool {
	records := pl.records(pl.stack)
	exists := func(kind string) bool {
		return slices.ContainsFunc(records, func(r record.Record) bool {
			return strings.HasPrefix(r.ID, kind) && !r.Uncertain() && !r.DeleteBegun()
		})
	}
	return exists("Custom") && !exists("Handler")
}

// deploy plans a template, or the destroy, and runs the plan once. It gives the approvals of an earlier command line, or else those
// that the plan asks for, and returns them.
func (pl *player) deploy(t template, m mishap, approvals plan.Approvals, meddled *meddledObject) plan.Approvals {
	pl.tried = append(pl.tried, t)
	pl.all = append(pl.all, t)
	p := pl.start()
	defer p.end()
	change := pl.plan(p, t)
	pl.notePlan(change)
	if change.Plan.CountBlocked() > 0 {
		pl.checkBlocked(change, t)
		pl.unmeddle(meddled)
		return nil
	}
	pl.checkPlan(change, t)
	if approvals == nil {
		approvals = grantsFor(change)
	}
	// The command line does this with --yes and --allow-replace.
	approvals.GiveAll(change.Plan, plan.ApprovalChange)
	approvals.FinishReplacements(change.Plan)
	given, held := withhold(m, change, approvals)

	var before []object // Only the checks of a stopped run and of retained objects look at them.
	if !m.harmless() || slices.ContainsFunc(pl.all, template.retains) {
		before = pl.objects(p)
	}
	p.expect(m)
	result := pl.apply(p, change, rig.Consent{Approvals: given.Items(change.Plan)})
	if m.kind == partlyRefused {
		p.checkFailedSoon(result)
	}
	p.end()
	time.Sleep(rest)
	if m.kind == codeFails {
		pl.reviveFunctions()
	}

	pl.checkOutsideChangeStays(change.Plan, t)
	pl.noteCaveats(change.Plan, result)
	if len(result.LeftToDelete) > 0 { // A rollback returns to this deploy, which has left more than its template says.
		pl.good = nil
	}
	pl.followReleases(t, result)
	switch {
	case m.kind == ignored && p.struck():
		pl.good = nil
		return nil // Whatever the run said, the next one has to send it again. That may need another approval.
	case result.Exit == deploy.ExitDone:
		pl.unmeddle(meddled)
		pl.checkSecretsArrived(change.Plan)
		pl.checkKeptAndUndo(t, result)
		if pl.isPlainFirstDeploy(m) {
			pl.checkFirstDeploy(t)
		} else {
			pl.checkDeployed(t, before)
		}
		pl.checkedDeploys++
		pl.tried = []template{t}
		if pl.rollsBack && result.RunID != "" { // a plan without changes makes no run
			pl.rememberGood(t)
		}
	case m.harmless() && acceptFailures(result, approvals):
		pl.note("again, with --decide")
		return pl.deploy(t, mishap{}, approvals, meddled)
	case m.harmless():
		fail("the plan's approvals did not deploy it", "%s", result.Summary)
	default:
		pl.checkStopped(change, t, before)
		pl.checkHeldWhole(held, t, result)
		if pl.madeOutdated(pl.recover(), change, t) {
			return nil // Recovery has no template. What it made for an earlier one needs a new plan, with its own approvals (S63).
		}
	}
	return approvals
}

// madeOutdated reports whether a recovery has retried a create from before a plan, whose template has changed or dropped that resource.
func (pl *player) madeOutdated(recovered runner.Result, change *prepare.Change, t template) bool {
	for _, item := range recovered.Items {
		retried := item.Action == action.Retry && item.Result == event.Done
		wasOpen := change.Plan.Any(func(planned *plan.Item) bool { return planned.ID == item.ID && planned.Finding != nil })
		if retried && wasOpen && (t.find(item.ID) == nil || pl.wasEdited(t, item.ID)) {
			return true
		}
	}
	return false
}

// wasEdited reports whether a template that was tried has other settings for a resource, or for one that it refers to immutably.
func (pl *player) wasEdited(t template, id string) bool {
	now := t.find(id)
	differs := func(was resource) bool { return !maps.Equal(was.settings, now.settings) }
	return slices.ContainsFunc(versions(pl.tried, id), differs) ||
		slices.ContainsFunc(now.uses(immutable), func(used string) bool { return pl.wasEdited(t, used) })
}

// grantsFor returns what a plan asks for. Only a custom resource gets more, since no plan knows whether its handler will replace it.
func grantsFor(change *prepare.Change) plan.Approvals {
	approvals := plan.ApprovalsOf(rig.Approved(change).Approvals)
	for _, item := range change.Plan.Items {
		if item.Type == kindNamed("Custom").typ && item.Action == action.Update {
			approvals.Give(item.ID, plan.ApprovalReplace, plan.ApprovalDataLoss)
		}
	}
	return approvals
}

// withhold returns the grants without those for one replacement, if that is the mishap, and the resource that waits for it.
func withhold(m mishap, change *prepare.Change, approvals plan.Approvals) (given plan.Approvals, held string) {
	replacements := plan.Approvals{}.Lacking(change.Plan, plan.ApprovalReplace)
	if m.kind != withheld || len(replacements) == 0 {
		return approvals, ""
	}
	held = replacements[m.after%len(replacements)].ID
	given = maps.Clone(approvals)
	given[held] = []plan.Approval{plan.ApprovalChange}
	return given, held
}

func (t template) retains() bool {
	return slices.ContainsFunc(t, func(r resource) bool { return r.policies != "" })
}

// isPlainFirstDeploy reports whether nothing but its template tells the latest deploy from the first one of another story.
func (pl *player) isPlainFirstDeploy(m mishap) bool {
	return len(pl.all) == 1 && m == (mishap{}) && !pl.team && pl.rotations == 0
}

// soundStarts has the texts of the templates whose first deploy has passed its checks. The tours of one kind all begin alike.
var soundStarts sync.Map

func (pl *player) checkFirstDeploy(t template) {
	if _, isSound := soundStarts.Load(t.String()); !isSound {
		pl.checkDeployed(t, nil)
		soundStarts.Store(t.String(), true)
	}
}

// checkDeployed checks all that must hold after a deploy that succeeded.
func (pl *player) checkDeployed(t template, before []object) {
	pl.expectHotfixesUndone(t)
	p := pl.start()
	defer p.end()
	objects := pl.objects(p)
	pl.checkRetained(before, objects, t)
	objects = slices.DeleteFunc(objects, pl.wasLetGo)
	if t == nil {
		if len(objects) > 0 {
			fail("the destroy left something", "%s", strings.Join(pictureOf(objects, nil, nil).settings, "\n"))
		}
		return
	}
	got := pictureOf(objects, pl.outputs(p), t).whole().withoutInheritedDescriptions(objects)
	want := freshPicture(t).whole().withoutInheritedDescriptions(objects)
	if !slices.Equal(got, want) {
		fail("the cloud differs from a fresh deploy", "only after the edits:\n%sonly in the fresh deploy:\n%s",
			indent(strings.Join(got.minus(want), "\n"), "  "), indent(strings.Join(want.minus(got), "\n"), "  "))
	}
	pl.checkNextPlanIsEmpty(p, t)
	pl.checkNoDrift(p)
}

// freshPictures has the picture of each template so far, by its text. Going back and shrinking ask for the same ones again.
var freshPictures sync.Map

// freshPicture deploys a template to an empty cloud.
func freshPicture(t template) picture {
	if known, ok := freshPictures.Load(t.String()); ok {
		return known.(picture)
	}
	w := newWorld()
	defer w.close()
	p := w.start()
	defer p.end()
	change := w.plan(p, t)
	w.notePlan(change)
	if result := w.apply(p, change, rig.Approved(change)); result.Exit != deploy.ExitDone {
		fail("a fresh deploy failed", "%s", w.log.String())
	}
	time.Sleep(rest)
	fresh := pictureOf(w.objects(p), w.outputs(p), t)
	freshPictures.Store(t.String(), fresh)
	return fresh
}

func (pl *player) checkNextPlanIsEmpty(p *process, t template) {
	next := pl.plan(p, t)
	for _, item := range next.Plan.Items {
		if item.Action != action.Noop {
			fail("the next plan is not empty", "%s %s: %s\n%s", item.Action, item.ID, item.Detail, encode(item.Fields))
		}
	}
	if next.OnlyOutputs {
		fail("the next plan is not empty", "it changes outputs: %v", next.Plan.Outputs)
	}
}

func (pl *player) checkNoDrift(p *process) {
	drift, _, err := p.Repair.Drift(p.ctx, pl.stack)
	check(err)
	for _, item := range drift.Items {
		if item.Drifted() || item.Unreadable() {
			fail("a deploy left drift", "%s is %s: %s\n%s", item.ID, item.State, item.Detail, encode(item.Fields))
		}
	}
}

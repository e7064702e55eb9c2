//go:build long

package edits

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/diff"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// stopping are the mishaps that end a run early.
var stopping = []mishapKind{killed, killed, denied, requestLost, answerLost}

// addRollback lets the user roll a step back. That is most telling after a deploy that stopped, when the old objects are still there.
func (a *author) addRollback(s *step) {
	if s.mishap == (mishap{}) && !a.oneIn(4) {
		s.mishap = drawMishap(a.t, stopping)
	}
	s.repeated = s.repeated && a.oneIn(3)
	s.rollback = &mishap{}
	if a.oneIn(2) {
		*s.rollback = drawMishap(a.t, stopping)
	}
}

func (s step) aboutRollback() string {
	switch {
	case s.rollback == nil:
		return ""
	case *s.rollback == (mishap{}):
		return ", then rolled back"
	}
	return fmt.Sprintf(", then rolled back: %s", *s.rollback)
}

// A goodDeploy is a template that was deployed whole, with the objects that the stack then had.
type goodDeploy struct {
	template template
	objects  []object
}

func (pl *player) rememberGood(t template) {
	p := pl.start()
	defer p.end()
	pl.good = &goodDeploy{t, slices.DeleteFunc(pl.objects(p), func(o object) bool { return !o.recorded })}
}

// lostAmong returns the objects of the deploy that a list lacks. One that was made again under its name is another one.
func (g *goodDeploy) lostAmong(objects []object) []object {
	return slices.DeleteFunc(slices.Clone(g.objects), func(o object) bool { return slices.ContainsFunc(objects, o.isSame) })
}

func (o object) isSame(other object) bool {
	remadeByUpdates := o.fields["type"] == "AWS::Route53::RecordSet" // its update is a delete and a create in one request
	return o.id == other.id && (o.madeBy == other.madeBy || remadeByUpdates)
}

// runs returns the stack's runs, oldest first.
func (w *world) runs() (runs []record.Run) {
	if w.stack.IsZero() {
		return nil
	}
	p := w.start()
	defer p.end()
	check(must(p.Store()).Read(p.ctx, func(v record.View) (err error) {
		runs, err = v.Runs(w.stack)
		return err
	}))
	return runs
}

// rollBack returns to the good deploy before a run. After a mishap, the user recovers and repeats the command.
func (pl *player) rollBack(run string, good *goodDeploy, m mishap) {
	pl.tried = append(pl.tried, good.template)
	pl.all = append(pl.all, good.template)
	p := pl.start()
	defer p.end()
	change := must(rig.PlanRollback(p.ctx, p.App, run, true))
	pl.notePlan(change)
	before := pl.objects(p)
	pl.checkRollbackPlan(change.Plan, good, before, must(p.Records(p.ctx, pl.stack)).Records)

	p.expect(m)
	result := pl.apply(p, change, rig.Consent{Approvals: grantsFor(change).Items(change.Plan)})
	p.end()
	time.Sleep(rest)
	pl.checkOnlyWentBack(good, before)
	pl.checkOutsideChangeStays(change.Plan, good.template)
	pl.noteCaveats(change.Plan, result)
	if result.Exit == deploy.ExitDone {
		pl.checkServesAsBefore(good, before)
		pl.released = pl.publications()
	}

	switch {
	case m != (mishap{}):
		pl.recover()
		pl.note("the rollback again")
		pl.rollBack(run, good, mishap{})
	case keptFailure(result):
		pl.good = nil
	case change.Plan.CountBlocked() > 0 || keepsWhatItDidNotCreate(change.Plan) || len(pl.hotfixed) > 0:
		pl.checkRestWentBack(change.Plan, result, good.template)
		pl.good = nil // The next rollback returns to this one, which has left more than any template says.
	case result.Exit != deploy.ExitDone:
		fail("the plan's approvals did not roll it back", "%s", result.Summary)
	default:
		pl.checkSecretsArrived(change.Plan)
		restored := withValuesNamedBy(change.Plan, good.template, pl.tried)
		pl.checkDeployed(restored, before)
		pl.tried = []template{restored}
		pl.rememberGood(restored)
	}
}

func (pl *player) checkRollbackPlan(p *plan.Plan, good *goodDeploy, now []object, records []record.Record) {
	if !p.HasTemplate() {
		fail("the rollback has no source", "%v", p.Notes)
	}
	// AWS shows a definition with its substitutions filled in. If that write was not answered, nothing says whose text it is (S24).
	mayBeRewritten := func(it *plan.Item) bool {
		return slices.ContainsFunc(records, func(r record.Record) bool { return r.ID == it.ID && r.Pending["DefinitionSubstitutions"].IsSet() })
	}
	// If an edit has replaced a hotfix, the earlier template's code is not what was live before.
	losesHotfix := func(it *plan.Item) bool {
		hadHotfix := slices.ContainsFunc(pl.overwritten, func(o object) bool { return o.isAt(it.Physical) })
		return hadHotfix && it.Why.Has(words.RollbackLosesManualFix)
	}
	overwrites := p.Any(func(it *plan.Item) bool {
		return slices.Contains(it.Needs, plan.ApprovalOverwrite) && !mayBeRewritten(it) && !losesHotfix(it)
	})
	if overwrites && len(pl.hotfixed) == 0 {
		fail("a rollback takes a deployed value for a stranger's", "nobody has changed anything")
	}
	// A resource that is retained, or that has no object of its own in the cloud, is lost without a trace there.
	mayBeLost := func(r resource) bool {
		hasObject := slices.ContainsFunc(good.objects, func(o object) bool { return o.owner == r.id })
		return !r.kind.revision && (r.policies != "" || !hasObject)
	}
	isRevision := func(id string) bool { return versions(pl.all, id)[0].kind.revision }
	keepsUsed := p.Any(func(it *plan.Item) bool { return it.Reason == verdict.StillUsed }) // A retained deployment keeps its methods.
	retains := p.Any(func(it *plan.Item) bool {
		isRetained := it.Action == action.Retain || it.Why.Has(words.RollbackKeepsRetained)
		return isRetained && (keepsUsed || !isRevision(it.ID))
	})
	lostForGood := slices.ContainsFunc(good.lostAmong(now), func(o object) bool { return !isRevision(o.owner) })
	inDoubt := slices.ContainsFunc(records, func(r record.Record) bool {
		return r.DeleteBegun() || r.Origin == record.Presumed
	})
	knownLimit := p.Any(func(it *plan.Item) bool {
		dropsImmutable := it.Why.Has(words.RollbackWouldReplace) && slices.ContainsFunc(it.Fields, func(f diff.Field) bool {
			return f.Replaces() && !f.Desired.IsSet() // it was set to what the object had anyway, and the default is not known
		})
		return dropsImmutable || it.Why.Has(words.SecretNotStored) || it.Why.Has(words.RollbackIDTaken) || it.Why.Has(words.RollbackMoveUnfinished)
	})
	mayBlock := knownLimit || retains || inDoubt || lostForGood || slices.ContainsFunc(good.template, mayBeLost)
	if p.CountBlocked() > 0 && !mayBlock {
		fail("the rollback is blocked", "all objects of the earlier deploy are still there, or are revisions")
	}
}

func keepsWhatItDidNotCreate(p *plan.Plan) bool {
	return slices.ContainsFunc(p.Notes, func(note string) bool {
		return testtool.Says(note, words.RollbackNotCreated.With()) || testtool.Says(note, words.RollbackReplacedStays.With())
	})
}

// checkOnlyWentBack checks that a rollback has created nothing that the good deploy lacked, and has deleted no
// object of the good deploy (S24).
func (pl *player) checkOnlyWentBack(good *goodDeploy, before []object) {
	p := pl.start()
	defer p.end()
	after := pl.objects(p)
	if lost := good.lostAmong(after); len(lost) > len(good.lostAmong(before)) {
		fail("a rollback deleted what the earlier deploy had", "%s of %s", lost[0].id, lost[0].owner)
	}
	for _, o := range after {
		byHandler := slices.ContainsFunc(pl.handler.objects(), o.isSame) // it may answer an Update with a new object
		isOfGoodDeploy := good.template.find(o.owner) != nil
		if !slices.ContainsFunc(before, o.isSame) && !byHandler && !isOfGoodDeploy {
			fail("a rollback created something", "%s of %s", o.id, o.owner)
		}
	}
}

// checkRestWentBack checks the resources that have nothing to do with those that a rollback could not take back, or with a hotfix.
func (pl *player) checkRestWentBack(planned *plan.Plan, result runner.Result, t template) {
	left := map[string]bool{}
	for _, item := range result.Items {
		switch item.Result {
		case event.Blocked, event.Skipped:
			left[item.ID] = true
		case event.Failed, event.Stale, event.Uncertain:
			fail("the plan's approvals did not roll it back", "%s: %s", item.ID, item.Reason)
		}
	}
	// An object also shows what its users have added to it, and a reference to an object that is gone has no symbol.
	touchesLeft := func(r resource) bool {
		usedByLeft := planned.Any(func(it *plan.Item) bool {
			users := versions(pl.all, it.ID)
			return left[it.ID] && slices.ContainsFunc(users, func(user resource) bool { return slices.Contains(user.uses(0), r.id) })
		})
		return left[r.id] || usedByLeft || slices.ContainsFunc(r.uses(0), func(id string) bool { return left[id] })
	}
	p := pl.start()
	defer p.end()
	objects := pl.objects(p)
	for _, o := range objects {
		left[o.owner] = left[o.owner] || slices.ContainsFunc(pl.hotfixed, o.isSame)
	}
	missing := freshPicture(t).settings.minus(pictureOf(objects, nil, t).settings)
	for _, line := range missing {
		owner, _, _ := strings.Cut(line, ".")
		mentionsLeft := planned.Any(func(it *plan.Item) bool { return left[it.ID] && strings.Contains(line, "<"+it.ID+".") })
		if r := t.find(owner); r != nil && !touchesLeft(*r) && !mentionsLeft {
			fail("a rollback left what it did not name", "the cloud lacks %s", line)
		}
	}
}

package tui

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/app/repair"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/widget"
)

// This file has the two ways on from the recovery screen: P plans the rest of the release, and Z plans its rollback. If
// a lock or an uncertain create is in the way, the key first asks to recover, and the plan opens afterwards as the
// "sequel".
//
// The key decides which answers are applied. Suppose that a killed deploy has not created its role, and "create it" is
// preselected. P creates the role. Z does not, because the rollback would only have to delete it again. Start at
// recoverThen.

// A sequel is the review that opens after a recovery.
type sequel struct {
	label   string // continues "recover, then"
	open    func()
	removes bool // it is a destroy or a rollback
}

// recoverThen asks to recover, and then opens a review. If there is nothing to recover, the review opens at once.
func (s *recoveryScreen) recoverThen(next sequel) {
	lacksAnswer := s.unanswered() > 0 && !next.removes
	if lacksAnswer || len(s.answersBefore(&next).applied)+len(s.locks()) > 0 {
		s.askRecover(&next)
		return
	}
	s.close(s)
	next.open()
}

// recoveryAnswers divides the topics into those whose answers a recovery applies, and those that it leaves as they are.
// A topic of the second kind can have an answer, if that would not suit the destroy or rollback that follows.
type recoveryAnswers struct{ applied, later []*topic }

// answersBefore returns the answers that suit what follows a recovery. next may be nil.
func (s *recoveryScreen) answersBefore(next *sequel) (answers recoveryAnswers) {
	applies := (*topic).decided
	if next != nil && next.removes {
		applies = (*topic).suitsRemoval
	}
	for _, t := range s.topics {
		if applies(t) {
			answers.applied = append(answers.applied, t)
		} else {
			answers.later = append(answers.later, t)
		}
	}
	return answers
}

// suitsRemoval reports whether the user has chosen an answer that sends no create. A preselected answer would continue
// the release. A destroy or rollback judges the other resources itself (S24).
func (t *topic) suitsRemoval() bool { return t.decided() && t.byHand && !t.chosen.mayCreate() }

// mayCreate reports whether an answer can send a create. A wait can end in a retry.
func (a *answer) mayCreate() bool {
	return slices.Contains([]action.Kind{action.Retry, action.Replace, action.Wait}, a.Option.Choice)
}

const continueWord, rollBackWord = "continue", "roll back"

// sequelKeys returns the two keys that follow an unfinished run on every screen: P plans the rest, and Z a rollback.
func sequelKeys(verb string, planRest, planRollback func()) (rest, back widget.Key) {
	rest = widget.Key{Names: "P D", Word: continueWord + "…", Help: "plan the rest", Effect: widget.Acts, Do: planRest}
	back = widget.Key{Names: "Z", Word: rollBackWord + "…", Help: "plan a rollback", Effect: widget.Acts, Do: planRollback}
	return rest, back.OffIf(verb != record.VerbDeploy, "Only a deploy can be rolled back.")
}

// sequelKeys recover first, if that is necessary. Otherwise they do not wait for AWS.
func (s *recoveryScreen) sequelKeys() (rest, back widget.Key) {
	run := s.release.Run
	undone := cmp.Or(s.release.own.Later, run)
	rollback := sequel{label: planTheRollback, removes: true, open: func() { s.openRollback(undone.Stack, undone.ID) }}
	rest, back = sequelKeys(run.Verb, func() { s.recoverThen(s.rest()) }, func() { s.recoverThen(rollback) })
	off := s.whyRunning()
	afterCleanUp := "Press o to continue the clean-up."
	if s.needsRecovery() {
		off = s.whyNotNow()
		afterCleanUp = "Press D to recover, and then o to continue the clean-up."
		rest.Names = "P"
		rest.Help = "recover, then " + s.rest().label
		back.Help = "unlock, then roll back"
	}
	rest.Off = cmp.Or(off, s.whyNoRest())
	back.Off = cmp.Or(off, back.Off)
	return s.afterCheck(rest.OffIf(run.IsCleanUp(), afterCleanUp)), s.afterCheck(back)
}

// afterCheck lets a key wait for the check of AWS, if the check is all that keeps the key from working.
func (s *recoveryScreen) afterCheck(k widget.Key) widget.Key {
	if k.Off != s.waiting() {
		return k
	}
	return s.afterRead(k)
}

// restVerb is the verb of the plan that P opens. A later destroy or rollback that is unfinished comes before the release.
func (s *recoveryScreen) restVerb() string {
	st := s.home.lookup(s.release.stackToContinue())
	if st.Unfinished != nil && !st.IsRolledBack() {
		return st.Unfinished.Verb
	}
	return s.release.Run.Verb
}

// deploysCheckout reports whether P plans the files of a checkout, as opposed to something that the store has.
func (s *recoveryScreen) deploysCheckout() bool {
	return s.release != nil && s.restVerb() == record.VerbDeploy && s.release.Run.Basis.AsOf == ""
}

const planThisFolder = "plan this folder"

// sequelLines say where P and Z lead. They omit a key that cannot work from here.
func (s *recoveryScreen) sequelLines() (out widget.Text) {
	if s.release == nil || s.runningStack() != nil || s.release.Run.IsCleanUp() {
		return nil
	}
	if s.whyNoRest() == "" {
		out = append(out, offerLine("P", continueWord, plain(s.whatContinues()), nowColumn))
	}
	if s.release.Run.Verb == record.VerbDeploy {
		out = append(out, offerLine("Z", rollBackWord, plain(s.release.whatRollsBack()), nowColumn))
	}
	return out
}

// whatContinues says from where P plans, since a folder may have other files than the release had.
func (s *recoveryScreen) whatContinues() string {
	switch {
	case s.finishes():
		return "plans the rest of " + cmp.Or(describe.Commit(s.release.Run).Row, "the release") + " from the store"
	case !s.deploysCheckout():
		return "plans the rest of the " + s.restVerb()
	}
	return "plans the rest from this folder" + labelled(", which is at ", cmp.Or(s.release.Checkout, &record.Git{}).Short())
}

func (r *interruptedRelease) whatRollsBack() string {
	text := "plans to undo this deploy"
	if r.own.Before != nil && r.own.Later == nil {
		text = "plans the return to " + cmp.Or(describe.Commit(r.own.Before).Row, "the previous release")
	}
	mayHaveLostData := func(s repair.Step) bool {
		return s.Action == repair.StepDelete && s.Data != "" && s.State.HasStarted() && !s.Untouched
	}
	if slices.ContainsFunc(r.own.Steps, mayHaveLostData) {
		text += "; deleted data does not come back"
	}
	return text
}

// whyNoCheckout shows the command that continues a deploy whose templates this checkout lacks, or is "".
func (s *recoveryScreen) whyNoCheckout() string {
	if s.series != nil || !s.deploysCheckout() || s.release.Checkout != nil {
		return ""
	}
	run := s.release.Run
	st := s.home.lookup(s.release.stackToContinue())
	inv := cmp.Or(st.Retry, st.Replan, &command.Invocation{}).As(command.Deploy)
	theirRoot := strings.TrimSuffix(run.Template, run.Basis.Template)
	inv.Targets = lists.Map(inv.Targets, func(target string) string {
		inProject, err := filepath.Rel(theirRoot, fileutil.Absolute(target))
		if err != nil || !filepath.IsLocal(inProject) || run.Basis.Template == "" {
			return target
		}
		return inProject
	})
	return "To continue, run this in a checkout" + labelled(" of ", describe.Commit(run).Row) + ": " + s.app.Command(inv)
}

// finishes reports whether P finishes the release from the store, because this folder lacks its files.
func (s *recoveryScreen) finishes() bool {
	return s.series == nil && s.deploysCheckout() && s.release.SuggestsFinish
}

// whyNoRest says why P cannot continue the release from here, or is "".
func (s *recoveryScreen) whyNoRest() string {
	switch {
	case s.awaitsFix():
		return "Roll back, or deploy a fix that ends the hold: esc, then P."
	case s.finishes():
		return ""
	}
	return s.whyNoCheckout()
}

// awaitsFix reports whether a bad release is live, so that no deploy can simply continue.
func (s *recoveryScreen) awaitsFix() bool {
	return s.deploysCheckout() && s.home.lookup(s.release.Run.Stack).HasBadRelease()
}

// otherRestKeys offer the way to continue a deploy that P does not take. Only the palette has the one that is not suggested.
func (s *recoveryScreen) otherRestKeys() widget.Keys {
	if !s.deploysCheckout() || !s.release.CanFinish || s.awaitsFix() {
		return nil
	}
	off := s.whyRunning()
	if s.needsRecovery() {
		off = s.whyNotNow()
	}
	if !s.finishes() {
		return widget.Keys{s.afterCheck(widget.Key{Names: "finish", Show: ":finish", Help: "finish from the store", Effect: widget.Acts, Off: off,
			Do: func() { s.recoverThen(s.finish()) }})}
	}
	folder := widget.Key{Names: "F", Word: planThisFolder + "…", Help: planThisFolder, Effect: widget.Acts,
		Off: cmp.Or(off, s.whyNoCheckout()), Do: func() { s.recoverThen(s.restFromHere()) }}
	return widget.Keys{s.afterCheck(folder).InFooterIf(s.release.Checkout != nil)}
}

// rest is what P opens.
func (s *recoveryScreen) rest() sequel {
	if s.finishes() {
		return s.finish()
	}
	return s.restFromHere()
}

func (s *recoveryScreen) finish() sequel {
	run := s.release.Run
	return sequel{label: planTheRest, open: func() { s.openNamed(run.Stack, command.Finishing(run.ID)) }}
}

// restFromHere repeats the unfinished command. For a deploy, that reads this folder's files.
func (s *recoveryScreen) restFromHere() sequel {
	label := planTheRest
	removes := s.release != nil && s.restVerb() != record.VerbDeploy
	if removes {
		label += " of the " + s.restVerb()
	}
	return sequel{label: label, removes: removes, open: func() {
		switch r := s.release; {
		case s.series != nil: // It has the parameters and the choices that the user has entered.
			s.series.again()
		case r == nil:
			s.openRest(s.stack)
		case r.Destroy != nil:
			s.openNamed(r.Run.Stack, *r.Destroy)
		default:
			s.openRest(r.stackToContinue())
		}
	}}
}

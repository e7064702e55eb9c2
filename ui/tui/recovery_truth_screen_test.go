package tui

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"reclaim/engine/app/repair"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/widget"
)

// This file compares the screens of recovery_truth_test.go with the cloud.

// recovery returns the recovery screen, once that has read AWS.
func (u *user) recovery() *recoveryScreen {
	u.Helper()
	s, isRecovery := u.m.top().(*recoveryScreen)
	if !isRecovery {
		u.Fatalf("this is not the recovery screen:\n%s", u.screen())
	}
	for s.busy != "" || s.stopCheck != nil {
		u.wait(100 * time.Millisecond)
	}
	return s
}

// checkScreen opens the recovery from the first screen, and reads each row with its pane.
func (a *aftermath) checkScreen(steps []repair.Step) {
	u := a.open("").size(80, 24).press("enter")
	screen := u.recovery()
	a.checkFirstSight(u, screen)
	a.checkCondition(screen.condition())
	u.size(120, 60) // Nothing is folded.
	u.screen()
	var shown []repair.Step
	var heading string
	for _, row := range screen.list.Rows() {
		if row.Key == "" {
			heading = row.Name
			continue
		}
		screen.goTo(row.Key)
		pane := screen.frame().Detail.All()
		if text := row.Text + flat(pane); strings.Contains(text, noEchoValue) || strings.Contains(text, referencedSecret) {
			a.Errorf("a secret is shown: %s", text)
		}
		shown = append(shown, a.checkRow(heading, row, pane, steps)...)
	}
	for _, s := range steps {
		isSame := func(other repair.Step) bool { return stepKey(&other) == stepKey(&s) && other.State == s.State }
		if !slices.ContainsFunc(shown, isSame) {
			a.Errorf("the screen lacks the %s of %s/%d", s.Action, s.ID, s.Gen)
		}
	}
	if a.watcher != nil {
		a.checkWatcher(u)
	}
	a.checkBesideDeniedReads(u, steps)
	if a.Failed() {
		a.Log("\n" + u.screen())
	}
}

func isUndoing(row widget.Row) bool { return strings.HasPrefix(row.Text, undoingLead) }

// isLive reports whether a row says that a create or an update of a deploy is done, and no later run may have changed it.
func (s *recoveryScreen) isLive(heading string, row widget.Row) bool {
	e, isEdit := row.Data.(*editRow)
	if !isEdit || heading != doneHeading || isUndoing(row) || s.release.Run.Verb != record.VerbDeploy {
		return false
	}
	first := e.parts[0].step.Action
	leaves := first.IsRemoval() || (first == repair.StepMove && len(e.parts) == 1)
	mayBeOutdated := func(p *editPart) bool { return s.release.listedStack(p.stack()).Overtaken || p.step.MovedAway }
	return !leaves && !slices.ContainsFunc(e.parts, mayBeOutdated)
}

func flat(text widget.Text) string {
	return strings.Join(strings.Fields(strings.Join(lists.Map(text, widget.Line.String), " ")), " ")
}

// checkFirstSight checks what the user sees without pressing a key.
func (a *aftermath) checkFirstSight(u *user, screen *recoveryScreen) {
	u.seesNo(noEchoValue, referencedSecret)
	switch {
	case a.ending == denied:
		u.sees("CAUSE")
		showsOwnFailure := a.cause != "" && strings.Contains(u.screen(), a.cause) // It may have come first.
		if !showsOwnFailure && !strings.Contains(u.screen(), "AccessDenied") {    // A long ARN can push that code out of the banner.
			u.sees("is not authorized to perform:")
		}
	case a.ending == undisturbed, a.undone != nil:
		u.sees("CAUSE", a.cause)
	}
	if len(screen.uncertain()) > 0 {
		u.sees("UNCERTAIN CREATES")
		if current[[]*topic](&screen.view) == nil {
			a.Errorf("the cursor is on no uncertain create:\n%s", u.screen())
		}
	}
}

// checkWatcher compares the screen that has followed the run with one that was opened afterwards.
func (a *aftermath) checkWatcher(reopened *user) {
	rows := func(s *recoveryScreen) []string {
		return append(s.causes(), lists.Map(s.list.Rows(), func(r widget.Row) string { return r.Mark + r.Place + r.Name + r.Text })...)
	}
	time.Sleep(time.Hour) // Otherwise AWS could finish a request between the two reads.
	a.watcher.size(120, 60).wait(longestPause + 5*time.Second).screen()
	watched := rows(a.watcher.recovery())
	if want := rows(reopened.press("r").recovery()); !slices.Equal(watched, want) {
		a.Errorf("the watched screen has\n%q\ninstead of\n%q", watched, want)
	}
}

// checkRow checks the words of a row and of its pane, and returns the steps that they show.
func (a *aftermath) checkRow(heading string, row widget.Row, pane widget.Text, steps []repair.Step) (shown []repair.Step) {
	cloud := a.cloudNow()
	switch data := row.Data.(type) {
	case []*topic:
		f := data[0].finding
		a.checkWords(row.Text, objectID{changedResource(f.ID), f.Gen}, cloud)
		if data[0].edit != nil {
			row.Data = data[0].edit
			return a.checkRow(heading, row, row.Data.(*editRow).partsText(time.Time.String), steps)
		}
		return lists.Filter(steps, func(s repair.Step) bool { return s.ID == f.ID && s.Gen == f.Gen })
	case wholeStack:
		shown = lists.Filter(steps, func(s repair.Step) bool { return s.Stack == data.id })
		for _, s := range shown {
			a.checkRolledBack(heading, s, cloud)
		}
	case *editRow:
		if a.undone != nil && !isUndoing(row) {
			a.undone.incident = a.incident
			a.undone.checkRow(heading, row, pane, nil)
			return nil
		}
		a.checkWords(heading+" "+row.Text, objectOfStep(*data.parts[0].step), cloud)
		for _, p := range data.parts {
			state := p.stepState(time.Time.String)
			if !strings.Contains(flat(pane), strings.Split(state, ":")[0]) {
				a.Errorf("the pane of %s lacks %q", row.Name, state)
			}
			a.checkWords(state, objectOfStep(*p.step), cloud)
			a.checkRolledBack(heading, *p.step, cloud)
			a.checkFields(p.step, pane, cloud)
			shown = append(shown, *p.step)
		}
	}
	return shown
}

// isOpenUpdate reports whether a step is a failed or unknown update of some properties. A move only changes Reclaim's tags.
func isOpenUpdate(s *repair.Step) bool {
	isOpen := s.State == repair.StepFailed || s.State == repair.StepUnknown
	return isOpen && s.Action == repair.StepUpdate && slices.Contains([]string{"worker", "service"}, changedResource(s.ID))
}

// checkFields compares the table of a step with the cloud.
func (a *aftermath) checkFields(s *repair.Step, pane widget.Text, cloud cloudTruth) {
	id := objectOfStep(*s)
	compared := 0
	for _, f := range s.Fields {
		now, isKnown := cloud.settings[id][string(f.Path)]
		if !isKnown {
			continue
		}
		compared++
		before := a.atStart.settings[id][string(f.Path)]
		shown := map[repair.ShownValue]value.Value{repair.ShowsBefore: f.Before, repair.ShowsRequested: f.Requested, repair.ShowsOther: f.Observed}
		if describe.Value(f.Before) != before || describe.Value(shown[f.Shows]) != now {
			a.Errorf("%s of %s was %q and is %q, but the table has %q", f.Path, s.ID, before, now, describe.StepFieldCells(f))
		}
		cells := describe.StepFieldCells(f)
		isItsLine := func(l widget.Line) bool { // A long value in between may be cut.
			return strings.HasPrefix(l.String(), cells[0]) && strings.HasSuffix(strings.TrimSpace(l.String()), cells[3])
		}
		if !slices.ContainsFunc(pane, isItsLine) {
			a.Errorf("the pane of %s lacks %q", s.ID, cells)
		}
	}
	wasRestoredByECS := a.run.Of != "" && id.subject == "service" // The rollback has no property left to change.
	if isOpenUpdate(s) && compared == 0 && !wasRestoredByECS {
		a.Errorf("the %s update of %s has no table: %v", s.State, s.ID, s.Fields)
	}
}

// checkBesideDeniedReads checks that a failed or unknown update keeps its properties if AWS cannot be read.
func (a *aftermath) checkBesideDeniedReads(u *user, steps []repair.Step) {
	isOfWorker := func(s *repair.Step) bool { return isOpenUpdate(s) && changedResource(s.ID) == "worker" }
	if len(lists.Where(steps, isOfWorker)) == 0 {
		return
	}
	a.fault(awssim.Denied, "GetRole", -1)
	u.press("r").recovery()
	u.on("WorkerRole").sees("AWS not read", "before requested in AWS", "release 1", "release 2").seesNo(noEchoValue, referencedSecret)
}

// checkRolledBack checks that an object which is listed as rolled back is as it was before the deploy.
func (a *aftermath) checkRolledBack(heading string, s repair.Step, cloud cloudTruth) {
	id := objectOfStep(s)
	if heading == doneHeading && a.undone != nil && a.undone.atStart.has(id) && !cloud.hasAsIn(a.undone.atStart, id) {
		a.Errorf("%v is not rolled back", id)
	}
}

// checkWordsBeforeRun checks that a plan, or a run that has only just begun, reports no delete or loss as a fact.
func (a *aftermath) checkWordsBeforeRun(u *user) {
	rows := u.m.top().base().list.Rows()
	if len(rows) == 0 {
		a.Errorf("no rows:\n%s", u.screen())
	}
	for _, row := range lists.Filter(rows, func(row widget.Row) bool { return changedResource(row.Name) != "" }) {
		a.checkWords(row.Text, objectID{changedResource(row.Name), 1}, a.atStart)
	}
}

// claims matches the words that state a fact about an object, with a preceding word that negates or weakens them.
var claims = regexp.MustCompile(`\b(not |being |been |partly )?(created|live|deleted|lost|still)\b`)

func (a *aftermath) checkWords(text string, id objectID, cloud cloudTruth) {
	isGone := a.atStart.has(id) && !cloud.has(id)
	facts := map[string]bool{
		"created":     cloud.has(id),
		"not created": !cloud.has(id),
		"live":        a.isLive(id, cloud),
		"deleted":     isGone,
		"not deleted": cloud.has(id),
		"lost":        isGone,
		"still":       cloud.hasAsIn(a.atStart, id),
	}
	for _, claim := range claims.FindAllString(strings.ToLower(text), -1) {
		if isTrue, isFact := facts[claim]; isFact && !isTrue {
			a.Errorf("%q is not true of %v: %s", claim, id, text)
		}
	}
}

package tui

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/ui/text"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// This file is the plan screen: its state, its frame and its keys. The user ticks the changes to run ("send"), and
// presses D:
//
//	─ Plan: 2 edits ─────────────────────────── 1 needs you, 1 of 2 ticked, 1 waits ─
//	 LOSES DATA 1                                    you confirm each by its name
//	>[ ] +- data  Logs  replaces the log group, loses all log events: …
//	 ORDINARY 1
//	 [x] ~  api   Logs  retention 7 → 30 days                 waits for data:Logs
//
// A planScreen has a stackPlan for each stack, here data and api. planner.go makes the plans, review.go holds the
// ticks, plan_rows.go and plan_detail.go draw the list and the pane, and deploy.go has the key D.

// largePlan is the size from which spelling out the command would delay the frame after a tick.
const largePlan = 1000

const onlyOutputsTitle = "Only outputs or parameters change"

// planScreen shows the plans of one stack or of an app as one list, and collects ticks for them.
// Only a key replaces the plans, and only from their own source.
type planScreen struct {
	view
	planner planner
	goal    string // names the planner in the question that unlocks for it, such as planTheDestroy
	listing listing

	interrupted *record.Execution // the run that the plans are to continue, or nil
	otherCommit string            // see otherCommitWarning

	origin      *planCommand // nil unless the plans are new ones of the user's files, or are expected to be
	otherStacks []prepare.OtherStack
	withdrawn   []*stackPlan // see withdrawIfEdited

	planSet   *prepare.PlanSet // nil while there are no plans to show
	whole     *describe.Review // the rows of all stacks
	stacks    []*stackPlan
	stackOf   map[*describe.Stack]*stackPlan
	rowOf     map[*describe.Entry]*planRow // made on first use
	units     units                        // what the count of ticks refers to; see plan_tally.go
	confirmed renameAnswer
	renames   []record.Move // those that the user has confirmed, and that reclaim.yaml lacks
	letGo     letGoAnswers
	switched  []*describe.Entry // the resources whose drift K has switched, until the new plans are shown
	revision  int               // grows with each change of the ticks, so that rows know when to refresh
	tally     *tally            // of that revision; made on first use

	takingBack record.Address // the data that the user has asked for, until its plan is on the screen
}

// stackPlan is one stack of a planScreen. It has all that concerns a row.
type stackPlan struct {
	*planScreen
	*review
	stack     record.StackID
	step      *prepare.Step
	sincePoll poller
}

func (s *planScreen) ofApp() bool { return s.planSet.Selection.OfApp }

func (s *stackPlan) path() string { return s.step.Path }

// focused returns the stack under the cursor, or the first one if the row is of none. It is nil without plans.
func (s *planScreen) focused() *stackPlan {
	if len(s.stacks) == 0 {
		return nil
	}
	if row := current[*planRow](&s.view); row != nil {
		return s.stackOf[row.first().Stack]
	}
	if kept := current[*describe.KeptDrift](&s.view); kept != nil {
		return s.stackOf[kept.Of.Stack]
	}
	return s.stacks[0]
}

func (s *planScreen) subject() record.StackID {
	if st := s.focused(); st != nil {
		return st.stack
	}
	return s.stack
}

// tick notices what others deploy. When a wait of a plan is over it plans again, unless that would cost a tick given by
// hand, or would plan an edit that the user has not asked to plan.
func (s *planScreen) tick() {
	if s.busy != "" {
		return
	}
	if s.err != nil && s.idle() { // Planning may fail before the edit that caused the failure is noticed.
		s.withdrawIfEdited()
	}
	var due []time.Time
	for _, st := range s.stacks {
		st.pollSince()
		due = append(due, st.due...)
	}
	if s.refreshDue(due) && !slices.ContainsFunc(s.stacks, (*stackPlan).hasTicksByHand) && !s.isEdited() {
		s.refresh()
	}
}

func (s *stackPlan) hasTicksByHand() bool {
	return s.plan.Any(func(it *plan.Item) bool {
		return (s.ticked[it] && !s.startsTicked(it)) || s.mayReplace[it] || s.acceptsFailure[it]
	})
}

// pollSince keeps the review up to date with what others deploy.
func (s *stackPlan) pollSince() {
	poll(&s.view, &s.sincePoll, func(ctx context.Context) (stackinfo.Since, error) { return s.app.Planner.ChangedSince(ctx, s.change) },
		func(since stackinfo.Since, err error) {
			if err != nil { // the run checks every resource again anyway
				return
			}
			changed := len(since.Changed) != len(s.stale)
			s.setSince(since)
			if changed {
				s.arrange()
			}
		})
}

func (s *planScreen) arrange() {
	if s.planSet == nil {
		return
	}
	for _, st := range s.stacks {
		st.ticksChanged()
	}
	s.listRows()
}

func (s *planScreen) listRows() {
	hasNoRows := len(s.whole.Sections) == 0 && len(s.whole.KeptDrift()) == 0
	s.listing.unchanged = s.showsAll() || (hasNoRows && !s.whole.Several())
	s.list.Refresh = refreshPlanRow
	s.list.Set(s.rows())
	if current[*describe.KeptDrift](&s.view) != nil {
		s.list.StartAt(func(r *widget.Row) bool { return isChangeRow(*r) })
	}
}

// ticksChanged updates all that follows from the ticks, except for the rows.
func (s *stackPlan) ticksChanged() {
	s.updateSelection()
	s.findHoldUp()
	s.holdBack()
	s.revision++
	s.tally = nil
	if s.ofApp() { // no one command has the ticks of several stacks
		return
	}
	s.command = ""
	if len(s.plan.Items) < largePlan {
		s.spellCommand()
	} else {
		s.after(300*time.Millisecond, s.spellCommand)
	}
}

// noteText names files relative to the working folder.
func (s *planScreen) noteText(note describe.Note) string {
	return strings.ReplaceAll(s.whole.Sentence(note), " "+s.folder+"/", " ")
}

func (s *planScreen) crumb() string {
	if s.planSet != nil && s.ofApp() {
		return s.whole.App + " plan"
	}
	if s.err != nil && s.appOutput.Load().failureLines() != nil { // The app has failed, and not one of its stacks.
		return "plan"
	}
	return words.Join(" ", s.subject().Name, "plan")
}

func (s *planScreen) frame() widget.Frame {
	const longestPath = 40
	f := widget.Frame{Title: "Plan", Split: widget.Review}
	f.Scope = s.scope()
	st := s.focused()
	if st == nil {
		f.Detail.Lead.Say(theme.Plain, "Comparing with what exists. This only reads.")
		return f
	}
	s.stack = st.stack
	f.Title = s.title()
	f.Scope = s.scope()
	f.Facts = []widget.Span{dim(widget.CutMiddle(s.shortPath(st.plan.Template.Path), longestPath))}
	if s.ofApp() {
		f.Facts = []widget.Span{plain(s.stacksShown())}
	} else if st.outside > 0 {
		f.Count = text.OutsideCount(st.outside)
	}
	f.Status = s.worstStatus()
	f.Detail = st.detail()
	f.Banner.Title = "Check the commit"
	f.Banner.Lead.Say(theme.Warn, s.otherCommit)
	if s.whole.Size.Runnable() > 0 {
		f.Count = s.counted().String()
	}
	return f
}

// stacksShown names the only stack of an app, or counts them.
func (s *planScreen) stacksShown() string {
	if len(s.planSet.Steps) == 1 {
		return s.stacks[0].path()
	}
	return s.whole.CountStacks()
}

func (s *planScreen) title() string {
	size := s.whole.Size
	switch first := s.stacks[0]; {
	case size.Resources == 0 && slices.ContainsFunc(s.stacks, (*stackPlan).savesGuards):
		return "Only guards need a deploy"
	case size.Resources == 0 && slices.ContainsFunc(s.stacks, (*stackPlan).onlyCompletes):
		return "Nothing to change: D marks the " + string(first.plan.Verb) + " as complete"
	case size.Resources == 0 && len(s.sending()) > 0:
		return onlyOutputsTitle
	case size.Resources == 0 && s.editedElsewhere() != "":
		return "Nothing to change in " + s.origin.name + "; " + s.editedElsewhere()
	case size.Resources == 0 && s.whole.Unread.Any():
		return words.WithCaveats(describe.NothingToChange, s.whole.CountCaveats())
	case size.Resources == 0:
		return words.WithCaveats("Nothing to change: "+words.Count(size.Unchanged, "resource"), s.whole.CountCaveats())
	case first.plan.Verb == plan.VerbDeploy:
		return "Plan: " + s.units.size
	default:
		return capital(first.verb()) + s.rollbackTarget() + ": " + s.units.size
	}
}

// worstStatus is that of the first stack to which something has happened since the plan.
func (s *planScreen) worstStatus() widget.Span {
	for _, st := range s.stacks {
		status := st.status()
		if status.Role == theme.Dim {
			continue
		}
		if s.whole.Several() {
			status.Text = st.path() + ": " + status.Text
		}
		return status
	}
	return s.stacks[0].status()
}

func (s *stackPlan) status() widget.Span {
	switch st := s.home.lookup(s.stack); {
	case st.Lock != nil:
		return warn(st.lock().Row + st.howFar())
	case s.since.Edited:
		return warn("template edited: P plans again")
	case len(s.since.Runs) > 0:
		e := &s.since.Runs[0]
		when := s.ago(cmp.Or(e.Ended, e.Began))
		if e.HasStoppedShort() {
			return warn(fmt.Sprintf("%s's %s %s: %s", e.Owner.User, describe.Verb(e), when, describe.Ended(e)))
		}
		return warn(e.Owner.User + " " + describe.Ended(e) + " " + when)
	}
	return dim("planned " + s.ago(s.plan.MadeAt))
}

func (s *stackPlan) detail() (d widget.Detail) {
	r := current[*planRow](&s.view)
	if current[*restRow](&s.view) != nil {
		return s.restDetail()
	}
	if kept := current[*describe.KeptDrift](&s.view); kept != nil {
		return s.keptDetail(kept)
	}
	if r == nil {
		note := current[string](&s.view)
		if note == "" && len(s.plan.Items) == 0 {
			note = "There is nothing to " + s.verb() + "."
		}
		d.Lead.Say(theme.Plain, note)
		return d
	}
	it := r.Items[0]
	if r.detailFor != s.canvas.Height {
		r.detail = nil
		r.detailFor = s.canvas.Height
	}
	if r.detail == nil {
		r.detail = new(s.entryDetail(r.Entry))
	}
	d = *r.detail
	if r.Kind != describe.OneResource || s.whole.IsForecast() {
		return d
	}
	if e := s.stale[it.ID]; e != nil {
		var with string
		if e.Template != "" {
			with = " with " + s.shortPath(e.Template)
		}
		d.Lead = nil
		d.Lead.Say(theme.Warn, fmt.Sprintf("%s changed it at %s%s, after you planned. It will not run as it is.",
			describe.Who(e.Owner), s.clock(e.Began), with))
		d.Lead.Say(theme.Plain, "Press "+s.replanKey()+" to plan your own template again. Your other ticks stay.")
		return d
	}
	if wait := s.selection.Waits[it]; wait.For != "" {
		d.Lead = slices.Concat(d.Lead, widget.Text{line(dim(s.whyWaits(it, wait)))})
	}
	switch {
	case s.ticked[it], asksAboutRename(r.Entry):
	case it.IsHeld():
		d.Lead = slices.Concat(d.Lead, widget.Text{
			line(warn(s.names.In(s.plan.HoldsOn([]*plan.Item{it})[0].Message().String()))),
			line(plain("Revert it. If your files correct it, press space.")),
		})
	case it.OverwritesDeploy():
		d.Lead = slices.Concat(d.Lead, widget.Text{line(plain("To overwrite it anyway, press space."))})
	case s.startsTicked(it):
		d.Lead = append(widget.Text{line(warn("Not ticked: you left it out. Press space to tick it."))}, d.Lead...)
	}
	d.Choices = choiceText(s.itemChoices(it))
	if s.isUnsavedRename(it) {
		offer(&d.Choices, "M", saveRenamesWord, plain("adds it under moved: in reclaim.yaml, for your other environments"))
	}
	if it.Reason == verdict.Uncertain {
		offer(&d.Choices, "R", "recover", plain("checks in AWS what happened to it"))
	}
	if it.IsBlockedAsDeleted() {
		offer(&d.Choices, "K", createAgain, plain("without any data that it had"))
	}
	return d
}

// whyWaits says why a ticked item would not be sent, and how to send it.
func (s *stackPlan) whyWaits(it *plan.Item, wait plan.Wait) string {
	if row := s.openRenameOf(wait.LeftOut); row != nil {
		return "This change waits until you answer whether " + row.Label + " was renamed."
	}
	if run := s.awaitedOverwrite(wait); run != nil {
		return "This change waits for " + s.names.Of(wait.LeftOut) + ", which would overwrite what " + run.User + " deployed. " +
			overwriteAdvice(run)
	}
	if wait.For == s.heldBy {
		return "Its stack comes after " + wait.For + ", which is not sent. To send it anyway, untick it and tick it again."
	}
	why := s.names.In(s.plan.WhyHeld(it, wait.For).String())
	if wait.LeftOut != wait.For {
		why += " That waits for " + s.names.Of(wait.LeftOut) + "."
	}
	if canSplit := !it.Removal && !slices.Contains(it.RunsAfter(), wait.For); canSplit {
		why += " To send it alone, untick it and tick it again."
	}
	return why
}

// item is the first resource of the row under the cursor. It is empty if the row has none.
func (s *stackPlan) item() *plan.Item {
	r := current[*planRow](&s.view)
	if r == nil {
		return &plan.Item{Action: action.Noop}
	}
	return r.first().Item()
}

func (s *planScreen) copies() []clip {
	if st := s.focused(); st != nil {
		return st.rowClips()
	}
	return nil
}

func (s *stackPlan) rowClips() []clip {
	it := s.item()
	out := slices.Concat(nameClips(s.nameOf(it), it.ID), []clip{{"ID", it.Physical}},
		attributes(s.recordOf(it)), outputClips(s.plan.Outputs))
	for _, f := range it.Fields {
		if f.Observed.IsSet() && !describe.MayBeSecret(&f) {
			out = append(out, clip{string(f.Path), describe.Value(f.Observed)})
		}
	}
	return out
}

func (s *planScreen) keys() widget.Keys {
	if consent, ok := errors.AsType[consentError](s.err); ok {
		return widget.Keys{{Names: "D", Word: "allow…", Help: "allow its macros", Effect: widget.Acts, Do: func() { s.askConsent(consent) }},
			s.quietRefreshKey()}
	}
	if missing, ok := errors.AsType[prepare.ParameterError](s.err); ok {
		return widget.Keys{{Names: "enter", Word: "type " + missing.Name, Help: "type the parameter", Do: func() { s.askParameter(missing) }},
			s.quietRefreshKey(), s.editKey()}
	}
	if line := prepare.BuildToOffer(s.err); line != "" {
		return widget.Keys{{Names: "1", Word: addBuildAnswer, Help: "add the build command", Effect: widget.Chooses, Do: func() { s.addBuild(line) }},
			s.quietRefreshKey()}
	}
	if s.planSet == nil {
		noPlan := cmp.Or(s.waiting(), "There is no plan. Press "+s.replanKey()+" to retry.")
		return widget.Keys{s.quietRefreshKey(), s.editKey(), {Names: "D space", Off: noPlan}}
	}
	return s.focused().rowKeys()
}

// replanKey names the key that makes the screen's plans again. P does so only for plans of the user's files.
func (s *planScreen) replanKey() string {
	if s.origin == nil {
		return "r"
	}
	return "P"
}

// quietRefreshKey is r, which the footer shows only if P does not do the same.
func (s *planScreen) quietRefreshKey() widget.Key {
	return s.refreshKey(s.refresh).InFooterIf(s.origin == nil)
}

// rowKeys act on the row under the cursor, or on its stack. D and U act on all stacks.
func (s *stackPlan) rowKeys() widget.Keys {
	it := s.item()
	row := current[*planRow](&s.view)
	wait := s.waiting()
	noTick := cmp.Or(wait, s.whyNoTick(it))
	var foldWord string
	if s.list.HasFolds() {
		foldWord = "fold"
	}
	return slices.Concat(choiceKeys(s.rowChoices(), wait), widget.Keys{
		widget.Key{Names: "space", Word: "tick", Help: "tick or untick, move down", Effect: widget.Chooses, Off: noTick, Do: s.toggle}.
			InFooterIf(row == nil || !asksAboutRename(row.Entry)),
		{Names: "enter", Word: "open", Help: "open the row", Do: s.enter},
		{Names: "D", Word: s.verb() + "…", Help: s.verb() + " what is ticked", Effect: widget.Acts, Off: s.whyNoDeploy(), Do: s.askDeploy},
		s.driftKey(),
		s.saveRenamesKey(),
	}, s.treeKeys(foldWord), widget.Keys{
		s.accessKey(),
		s.sourceDiffKey(s.home.lookup(s.stack)).OffIf(!s.plan.DeploysFiles(), "This plan is not of your files."),
		s.quietRefreshKey(),
		{Names: "R", Word: "recover", Help: "recover a dead deploy", Effect: widget.Acts, Off: s.home.lookup(s.stack).whyNoRecovery(),
			Do: func() { s.openRecovery(s.stack, it.ID) }},
		widget.Key{Names: "B", Word: "tick deletes", Help: "tick all of its kind", Effect: widget.Chooses, Off: wait, Do: s.tickAll}.
			InFooterIf(!s.plan.HasTemplate() && !s.destroysStack()),
		{Names: "U", Help: "untick all", Effect: widget.Chooses, Off: wait, Do: s.untickAll},
		s.foldKey(""),
		s.switchKey("T", "", "tree or list", &s.listing.flat),
		s.switchKey("v", "", "sort by danger or order", &s.listing.runOrder),
		s.editKey(),
	})
}

// goTo puts the cursor on the row of an item, and opens the folds around it. A row for one edit stays closed.
func (s *stackPlan) goTo(it *plan.Item) {
	entry := s.outline.Entry(it)
	for _, row := range s.whole.Edits() {
		if row.Kind == describe.OneEdit && s.rowOf[row] != nil && !s.listing.flat && slices.Contains(row.Items, it) {
			entry = row
		}
	}
	s.list.Seek(1, func(r *widget.Row) bool { return r.Data == s.rowOf[entry] })
}

func (s *stackPlan) enter() {
	kept := current[*describe.KeptDrift](&s.view)
	switch r := current[*planRow](&s.view); {
	case kept != nil:
		s.openItem(kept.Of.Item())
	case r == nil:
		s.zoom()
	case r.Kind == describe.OneResource:
		s.openItem(r.Items[0])
	default:
		s.list.Toggle()
	}
}

// editKey opens the file that has a problem at that problem, or else the CDK app or the template at the row's resource.
func (s *planScreen) editKey() widget.Key {
	var at template.Problem
	var id, env string
	var change *prepare.Change
	if problems, _ := errors.AsType[template.Problems](s.err); len(problems) > 0 {
		at = problems[0]
		id = resourceOf(at)
	} else if st := s.focused(); st != nil {
		at.File = st.plan.Template.Path
		id = st.item().ID
		env = st.plan.Template.ConfigEnv
		change = st.change
	}
	edit := widget.Key{Names: "e", Word: "edit", Help: "edit the template", Do: func() {
		if site := change.SiteOf(id); site.File != "" {
			at.File = site.File
			at.Line = site.Line
		}
		s.editTemplate(at.File, env, at.Line, id)
	}}
	return edit.InFooterIf(s.err != nil).OffIf(at.File == "", "There is no template to edit.")
}

package tui

import (
	"cmp"
	"context"
	"path/filepath"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/widget"
)

// The first screen has a row for the folder's CDK app or reclaim.yaml, above the stacks. That row reports on the
// release as a whole (newsOf), and its keys act on all of the app's stacks:
//
//	>! reclaim.yaml                 deploy of fb7d2406 died 4m ago
//	 ! api           1  2d ago  ci  fb7d2406 is not done
//	 ~ web           1  2d ago  ci  fb7d2406 not started

// appRow is the data of an app's row, or of a stage's (stages.go).
type appRow struct {
	project.App          // zero for a stage that the store has
	stage       string   // "" for an app
	stacks      []*stack // as far as the store has them, the most urgent first
	reported    []*stack // those of stacks whose news belong in this row
	hasStages   bool     // it is an app with stages, which have their own rows
}

func (s *stacksScreen) apps() []*appRow {
	return lists.Map(project.Apps(s.templates), func(app project.App) *appRow {
		declared := lists.Filter(s.templates, func(t project.Template) bool { return t.App() == app })
		a := &appRow{App: app}
		a.stacks = lists.Filter(s.stacks, func(st *stack) bool {
			return slices.ContainsFunc(declared, func(t project.Template) bool { return s.declares(t, st) })
		})
		slices.SortStableFunc(a.stacks, compareByNeed)
		a.reported = lists.Filter(a.stacks, func(st *stack) bool { return s.stageOf(st) == nil })
		a.hasStages = len(a.reported) < len(a.stacks) || slices.ContainsFunc(declared, func(t project.Template) bool { return t.Stage != "" })
		return a
	})
}

func (a *appRow) ids() []record.StackID { return lists.Map(a.stacks, stackID) }

// word names the row's stacks in a command.
func (a *appRow) word() string { return cmp.Or(a.stage, a.Path) }

// declares reports whether a stack comes from a template of an app in this folder. A CDK app that has not run here, as
// in a fresh clone, names no stacks, so the source in the store decides.
func (s *stacksScreen) declares(t project.Template, st *stack) bool {
	if !t.IsApp() {
		return t.Stack == st.ID.Name
	}
	isPlannedFromFolder := st.Replan != nil && slices.Contains(st.Replan.Targets, s.folder)
	return isPlannedFromFolder || fileutil.IsInside(filepath.Join(s.folder, project.CDKOutput), st.Template)
}

func (s *stacksScreen) rowOfApp(a *appRow) widget.Row {
	row := widget.Row{Key: "app " + a.Path, Mark: " ", Name: a.Path, Text: "plan all its stacks as one", Data: a}
	if a.hasStages {
		row.Text = "plan all stages as one"
	}
	if saved := s.savedForApp(a); saved != "" {
		row.Mark = stateStyles[planned].sign
		row.Text = s.saveRemark(saved)
	}
	if news := s.newsOf(a); news != "" {
		needsYouStyle.applyTo(&row)
		row.Text = news
	}
	return row
}

func (s *stacksScreen) savedForApp(a *appRow) string {
	return cmp.Or(lists.Map(a.reported, func(st *stack) string { return s.savedFor(st.ID) })...)
}

func (a *appRow) in(state state) []*stack {
	return lists.Filter(a.reported, func(st *stack) bool { return st.state() == state })
}

func stackName(st *stack) string { return st.ID.Name }

// toRecover returns the most urgent stack that is uncertain or has an interrupted release, or nil.
func (a *appRow) toRecover() *stack {
	if len(a.in(running)) > 0 && len(a.in(uncertain)) == 0 { // Somebody is continuing the release.
		return nil
	}
	return cmp.Or(lists.Filter(a.reported, func(st *stack) bool {
		return st.state() == uncertain || (st.Interrupted != nil && !st.Emptied)
	})...)
}

// unfinishedDeploy returns a run of the release that the row reports as unfinished, or nil.
func (a *appRow) unfinishedDeploy() *record.Run {
	run := cmp.Or(a.toRecover(), &stack{}).Interrupted
	if run == nil || run.Verb != record.VerbDeploy {
		return nil
	}
	if stoppedInOtherStage := a.stage != "" && !slices.Contains(a.ids(), run.Stack); stoppedInOtherStage {
		return nil
	}
	return run
}

// newsOf says how the app's last release stands, unless there is nothing to do about it.
func (s *stacksScreen) newsOf(a *appRow) string {
	names := func(stacks []*stack) string {
		return some(lists.Map(stacks, stackName))
	}
	ahead := lists.Filter(a.reported, (*stack).KeepsUndoneRelease)
	rollingBack := lists.Filter(a.in(running), func(st *stack) bool { return st.Lock.Verb == string(plan.VerbRollback) })
	switch st := a.toRecover(); {
	case st != nil && st.Interrupted != nil:
		var cause string
		if stopped := s.lookup(st.Interrupted.Stack); stopped.IsOpen(st.Interrupted) {
			cause = labelled(": "+stopped.ID.Name+":", briefCause(stopped.cause()))
		}
		return s.howItStopped(st.Interrupted, describe.Commit(st.Interrupted).Row) + cause
	case st != nil:
		return st.ID.Name + ": " + s.summary(st)
	case len(rollingBack) > 0:
		return "rolling back " + names(rollingBack)
	case len(ahead) > 0:
		return "rolled back in part: the release is still in " + names(ahead)
	case len(a.in(failed)) > 0:
		return "failed in " + names(a.in(failed))
	}
	return ""
}

// subject is the stack that R (recover) and w (watch) act on: the most urgent one, if any is locked, needs the user or
// has an unfinished release.
func (a *appRow) subject() record.StackID {
	if len(a.stacks) == 0 || a.stacks[0].state() > running {
		return cmp.Or(a.toRecover(), &stack{}).ID
	}
	return a.stacks[0].ID
}

func (s *stacksScreen) appKeys(a *appRow) widget.Keys {
	var undeployed string
	if len(a.stacks) == 0 {
		undeployed = "No stack of this app has been planned yet. Press enter to plan them."
	}
	locked := cmp.Or(lists.Map(a.stacks, (*stack).whyLocked)...)
	drift := widget.Key{Names: "d", Word: "drift", Help: "check for drift", Off: cmp.Or(undeployed, s.waiting()),
		Do: func() { s.openDeployed(a.word(), true, a.ids()...) }}
	rollBack := s.rollbackKey(undeployed, a.unfinishedDeploy(), a.stage, a.ids()...)
	return widget.Keys{
		{Names: "h", Word: "history", Help: "its releases", Off: undeployed, Do: func() { s.openReleases(a) }},
		rollBack.OffIf(countStages(a.stacks) > 1, "Select the stage to roll back."),
		{Names: "X", Help: "destroy all: shows the plan", Effect: widget.Acts, Off: cmp.Or(undeployed, locked), Do: func() { s.openDestroyOf(a) }},
		{Names: "i", Help: "what is deployed", Off: undeployed, Do: func() { s.openDeployed(a.word(), false, a.ids()...) }},
		drift.InFooterIf(a.stage != ""),
		s.sourceDiffKey(a.stacks...),
	}
}

// openDestroyOf plans the destroy of an app's or a stage's stacks.
func (s *stacksScreen) openDestroyOf(a *appRow) {
	if a.stage != "" {
		s.openPlan(record.StackID{}, planTheDestroy, func(ctx context.Context) (*prepare.PlanSet, error) {
			c, err := s.app.Planner.CommandOfStage(ctx, a.stacks[0].ID, a.stage)
			if err != nil {
				return nil, err
			}
			return s.app.Planner.Open(ctx, c.As(command.Destroy))
		})
		return
	}
	destroy := s.app.Planner.PlanOfFound(a.Path, "").As(command.Destroy)
	if a.Path != project.FileName { // A destroy of a CDK app wants its stacks named.
		destroy.Targets = append(destroy.Targets, "**")
	}
	s.openNamed(record.StackID{}, destroy)
}

// commandOfEnter returns what enter plans on the app's row, which is under the cursor. After the user has saved a
// source file, that is the last plan command again, as with P.
func (s *stacksScreen) commandOfEnter(a *appRow) *planCommand {
	if s.savedForApp(a) != "" {
		return s.nextCommand()
	}
	return s.commandOfRow(s.list.Current())
}

func (s *stacksScreen) enterApp(a *appRow) {
	if a.stage != "" {
		s.enterStage(a)
		return
	}
	if st := a.toRecover(); st != nil {
		s.openRecovery(st.ID, "")
		return
	}
	s.startCommand(s.commandOfEnter(a))
}

package tui

import (
	"cmp"
	"slices"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/tui/widget"
)

// This file decides what P plans in a UI that has planned nothing yet: the user's usual stacks, or else the answer to a
// menu. For example, the user deploys staging all day, and ends the day with a release to prod. If P took the list's
// first row, or the last deploy, the next morning's P, D and Y would deploy production. Start at adoptUsualCommand and
// mustAskForTarget.

const targetMenuTitle = "Plan which stack?"

// adoptUsualCommand makes the user's last deploy command current, if all the recent ones had the same stacks.
func (s *stacksScreen) adoptUsualCommand() {
	hasChosen := s.options.Plan != nil || s.current.command != nil || s.current.chosenRow != ""
	if hasChosen || len(s.snapshot.recent) != 1 {
		return
	}
	if c := s.commandOfRecent(s.snapshot.recent[0]); c != nil && !s.spansStages(c) {
		s.makeCurrent(c)
	}
}

// spansStages reports whether a command plans several stages. That is never a default, because it includes production.
func (s *stacksScreen) spansStages(c *planCommand) bool {
	return countStages(lists.Map(c.stacks, s.lookup)) > 1
}

// commandOfRecent returns the command that plans the same stacks as an earlier deploy, or nil.
func (s *stacksScreen) commandOfRecent(recent stackinfo.RecentCommand) *planCommand {
	first := s.byID[recent.Stacks[0]]
	stage := s.stageWith(recent.Stacks)
	switch {
	case stage != nil && recent.Plan == nil:
		return s.commandOfStage(stage)
	case stage != nil:
		return (&planCommand{name: stage.stage, stage: stage.stage, stacks: recent.Stacks}).of(*recent.Plan)
	case len(recent.Stacks) == 1 && first != nil:
		return s.commandOfStack(first)
	case recent.Plan == nil:
		return nil
	}
	c := &planCommand{name: titleOfStacks(lists.Map(recent.Stacks, func(id record.StackID) string { return id.Name })), stacks: recent.Stacks}
	if len(recent.Plan.Targets) == 1 && nameOfInvocation(*recent.Plan) == allStacks {
		c.name = allStacks
		c.isWholeApp = true
	}
	return c.of(*recent.Plan)
}

// stageWith returns the stage that has exactly some stacks, or nil.
func (s *stacksScreen) stageWith(ids []record.StackID) *appRow {
	stage := s.stageOf(s.lookup(ids[0]))
	if stage == nil || !areSameStacks(stage.ids(), ids) {
		return nil
	}
	return stage
}

func areSameStacks(x, y []record.StackID) bool {
	return len(x) == len(y) && !slices.ContainsFunc(x, func(id record.StackID) bool { return !slices.Contains(y, id) })
}

// mustAskForTarget reports whether P could mean several stacks, as long as the user has neither a command nor a
// selection. An app of which nothing is deployed has no stage to mistake.
func (s *stacksScreen) mustAskForTarget() bool {
	isStored := slices.ContainsFunc(s.stacks, func(st *stack) bool { return !st.hasOnlyHistory() })
	return isStored && len(s.stages)+len(s.plannableStacks())+len(s.undeployedStacks()) > 1
}

// plannableStacks leaves out the stacks for which a stage stands.
func (s *stacksScreen) plannableStacks() []*stack {
	return lists.Filter(s.stacks, func(st *stack) bool { return !st.hasOnlyHistory() && s.stageOf(st) == nil })
}

// undeployedStacks returns the stacks that the folder's app declares, and that neither the store nor a stage has.
func (s *stacksScreen) undeployedStacks() []project.Template {
	return lists.Filter(s.templates, func(t project.Template) bool {
		return t.Stack != "" && s.stageNamed(t.Stage) == nil && !s.hasStackOf(t)
	})
}

// askForTarget opens the menu of what P can plan, with the cursor on the user's most frequent command.
func (s *stacksScreen) askForTarget() {
	var usual *planCommand
	if len(s.snapshot.recent) > 0 {
		usual = s.commandOfRecent(s.snapshot.recent[0])
	}
	menu := s.newMenu(targetMenuTitle, "plan")
	start := 0
	for i, c := range s.targets() {
		menu.add(c.name, s.describeTarget(c), func() { s.startCommand(c) })
		isUsual := usual != nil && c.isWholeApp == usual.isWholeApp && (c.isWholeApp || areSameStacks(c.stacks, usual.stacks))
		if isUsual && !s.spansStages(c) {
			start = i
		}
	}
	menu.isDialog = true
	menu.list.Set(menu.rows)
	menu.list.Move(start)
	s.open(menu)
}

// targets returns the menu's commands: each stage, each other stack, the parts of an app that the user has deployed together, and the app.
func (s *stacksScreen) targets() []*planCommand {
	targets := slices.Concat(lists.Map(s.stages, s.commandOfStage), lists.Map(s.plannableStacks(), s.commandOfStack))
	for _, t := range s.undeployedStacks() {
		targets = append(targets, s.commandOfRow(rowOfTemplate(t)))
	}
	for _, recent := range s.snapshot.recent {
		if c := s.commandOfRecent(recent); c != nil && len(c.stacks) > 1 && !c.isWholeApp && c.stage == "" {
			targets = append(targets, c)
		}
	}
	for _, a := range s.apps() {
		targets = append(targets, s.commandOfRow(s.rowOfApp(a)))
	}
	return targets
}

// describeTarget says what a command of the menu plans, and how often the user has deployed that.
func (s *stacksScreen) describeTarget(c *planCommand) string {
	var what, often string
	switch {
	case c.isWholeApp:
		what = "every stack of " + c.request.Load().Targets[0]
	case len(c.stacks) == 0:
		what = "not deployed yet"
	case len(c.stacks) == 1:
		what = where(c.stacks[0])
	default:
		what = some(lists.Map(c.stacks, func(id record.StackID) string { return id.Name }))
	}
	for _, recent := range s.snapshot.recent {
		if areSameStacks(recent.Stacks, c.stacks) {
			often = words.Count(recent.Times, "recent deploy") + " by you"
		}
	}
	return words.Join("; ", what, often)
}

// startOnUrgentRow puts a cursor that nothing has placed yet on the row that needs the user most. That selects nothing.
func (s *stacksScreen) startOnUrgentRow(apps []*appRow) {
	if slices.ContainsFunc(apps, func(a *appRow) bool { return s.newsOf(a) != "" }) {
		return // The app's row comes first, and reports on the whole release.
	}
	urgent := lists.Filter(s.stacks, func(st *stack) bool { return st.needsUser() || st.state() <= running || s.countNewAlarms(st) > 0 })
	if len(urgent) > 0 {
		first := slices.MinFunc(urgent, compareByNeed)
		s.list.StartAt(func(r *widget.Row) bool { return slices.Contains(stacksOfRow(*r), first) })
	}
}

func compareByNeed(a, b *stack) int { return cmp.Compare(a.state(), b.state()) }

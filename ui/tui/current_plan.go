package tui

import (
	"cmp"
	"context"
	"slices"
	"sync/atomic"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/ui/tui/widget"
)

// This file decides what P plans: the last plan command again, unless the user has since selected a stack, an app or a
// template in the list. No screen has a say in that. For example, the stacks prod and staging share app.yaml, and the
// user runs "reclaim app.yaml --stack staging", deploys, and presses esc. The list's first row is prod. If P took
// whichever row is under the cursor, the next P, D and Y would deploy production. Start at planKey;
// first_target.go has the rule for a UI without any command.

// currentPlan is what the UI remembers of the user's plans after their screens have closed.
type currentPlan struct {
	command   *planCommand // nil until the first plan, unless the user has usual stacks
	chosenRow string       // the key of the row that the user has selected since that command started, or ""

	sources *sourceWatch                // of the latest plans that have read the user's files; may be nil
	reading atomic.Pointer[sourceWatch] // of the plans that are being made; may be nil

	plannedAt map[record.StackID]time.Time // of each stack's last plan of the user's files
}

// A planCommand plans the user's files.
type planCommand struct {
	request  atomic.Pointer[prepare.Command] // nil until a selected stack's first plan has read the store
	selected record.StackID                  // zero unless the command is a stack from the list
	stage    string                          // set if the command plans one whole stage

	// These are expectations until the first plans are made.
	name       string // for the footer
	stacks     []record.StackID
	isWholeApp bool
	row        string // the key of the app or template that the command was started from, or ""
}

// allStacks names a command that plans every stack of an app.
const allStacks = "all"

func (m *model) planKey(s screen) widget.Key {
	k := widget.Key{Names: "P", Help: "plan your files", Place: widget.Reserved}
	const roomForBoth = 60 // columns for P and the keys that tick a plan's rows
	if _, isPlan := s.(*planScreen); isPlan && m.canvas.Width < roomForBoth {
		k.Place = widget.Left
	}
	c := m.nextCommand()
	if c == nil && m.home.mustAskForTarget() {
		k.Word = "plan…"
		k.Do = m.home.askForTarget
		return k
	}
	if c == nil {
		return k.OffIf(true, "Select a stack or a template first.")
	}
	const longestName = 22
	k.Word = "plan " + widget.CutMiddle(c.name, longestName)
	if open := m.openPlanOfFiles(); open != nil {
		k.Off = open.waiting()
		k.Do = func() { m.returnAndRefresh(open) }
		return k
	}
	k.Do = func() { m.startCommand(c) }
	run, isRun := s.(*runScreen)
	return k.OffIf(m.isChanging(c) || (isRun && run.anyLive()), notWhileChanged)
}

const notWhileChanged = "Not while the stack is being changed. Press P when the run has ended."

// isChanging reports whether a run of this UI has one of a command's stacks.
func (m *model) isChanging(c *planCommand) bool {
	return slices.ContainsFunc(c.stacks, func(id record.StackID) bool { return m.runOf(id) != nil })
}

// nextCommand returns what P plans, or nil.
func (m *model) nextCommand() *planCommand {
	if open := m.openPlanOfFiles(); open != nil {
		return open.origin
	}
	row := m.home.list.Current()
	isOnlyCandidate := m.current.command == nil && !m.home.mustAskForTarget()
	if isOnlyCandidate || row.Key == m.current.chosenRow {
		return cmp.Or(m.commandOfRow(row), m.current.command)
	}
	return m.current.command
}

// openPlanOfFiles returns the topmost open plan of the user's files, or nil. Only an open plan keeps its answers and its
// one-time flags.
func (m *model) openPlanOfFiles() *planScreen {
	for _, s := range slices.Backward(m.screens) {
		if open, isPlan := s.(*planScreen); isPlan && open.origin != nil {
			return open
		}
	}
	return nil
}

func (m *model) returnAndRefresh(open *planScreen) {
	for m.top() != screen(open) {
		m.back()
	}
	if open.busy == "" { // Returning to the plan starts a refresh if one of its waits is over.
		open.refresh()
	}
}

// commandOfRow returns the command for a row of the list, or nil if the row has nothing to plan. If the current command
// plans exactly that row, it stays, with its parameters and context.
func (m *model) commandOfRow(row widget.Row) *planCommand {
	switch data := row.Data.(type) {
	case *stack:
		return m.commandOfStack(data)
	case *appRow:
		if data.stage != "" {
			return m.commandOfStage(data)
		}
		if now := m.current.command; now != nil && now.isWholeApp && m.home.rowOfCommand(now) == row.Key {
			return now
		}
		c := &planCommand{name: allStacks, stacks: data.ids(), isWholeApp: true, row: row.Key}
		return c.of(m.app.Planner.PlanOfFound(data.Path, ""))
	case project.Template:
		c := &planCommand{name: row.Name, row: row.Key}
		return c.of(m.app.Planner.PlanOfFound(data.Path, data.Stack))
	}
	return nil
}

func (m *model) commandOfStack(st *stack) *planCommand {
	only := []record.StackID{st.ID}
	if now := m.current.command; now != nil && (now.selected == st.ID || slices.Equal(now.stacks, only)) {
		return now
	}
	c := &planCommand{selected: st.ID, name: st.word, stacks: only}
	if st.Replan != nil && st.Replan.Exclusively { // Only running the CDK app tells which stacks it needs.
		c.name += " + deps"
	}
	return c
}

// of sets the invocation that the command repeats, without its one-time flags.
func (c *planCommand) of(inv command.Invocation) *planCommand {
	inv.Once = command.Once{}
	c.request.Store(&prepare.Command{Invocation: inv})
	return c
}

// startTyped plans the invocation that the UI was started with. Only this first plan gets the one-time flags.
func (m *model) startTyped(inv command.Invocation) {
	if inv.Verb != command.Plan || inv.AsOf != "" {
		m.openNamed(record.StackID{}, inv)
		return
	}
	c := &planCommand{name: nameOfInvocation(inv)}
	m.makeCurrent(c.of(inv))
	m.openPlanFrom(c, nil, record.StackID{}, planAgain, func(ctx context.Context) (*prepare.PlanSet, error) {
		return m.app.Planner.Open(ctx, inv)
	})
}

// nameOfInvocation names what the user has typed, until its plans name the stacks.
func nameOfInvocation(inv command.Invocation) string {
	if inv.Stack != "" || len(inv.Targets) == 0 {
		return cmp.Or(inv.Stack, inv.ConfigEnv, "again")
	}
	last := inv.Targets[len(inv.Targets)-1]
	if slices.Contains([]string{".", project.FileName, project.CDKFile}, last) {
		return allStacks
	}
	return fileutil.Stem(last)
}

// startCommand makes a command current, and opens its plans over the list.
func (m *model) startCommand(c *planCommand) {
	m.goHome()
	m.makeCurrent(c)
	m.openPlanFrom(c, nil, c.selected, planAgain, m.plannerOf(c))
}

// plannerOf looks up the files of a selected stack or stage only once, so that a colleague's later deploy cannot change them.
func (m *model) plannerOf(c *planCommand) planner {
	lookUp := func(ctx context.Context) (prepare.Command, error) {
		return m.app.Planner.CommandOfStack(ctx, c.selected)
	}
	if stage, stacks := c.stage, c.stacks; stage != "" {
		lookUp = func(ctx context.Context) (prepare.Command, error) {
			return m.app.Planner.CommandOfStage(ctx, stacks[0], stage)
		}
	}
	return func(ctx context.Context) (*prepare.PlanSet, error) {
		if known := c.request.Load(); known != nil {
			return m.app.Planner.OpenCommand(ctx, *known)
		}
		first, err := lookUp(ctx)
		if err != nil {
			return nil, err
		}
		repeated := first
		repeated.Once = command.Once{}
		c.request.Store(&repeated)
		return m.app.Planner.OpenCommand(ctx, first)
	}
}

func (m *model) makeCurrent(c *planCommand) {
	m.current.command = c
	m.current.chosenRow = ""
	m.home.followCommand()
}

// notePlans updates the current command with the plans that a screen has got. A saved plan, a rollback and a destroy
// leave the command alone.
func (s *planScreen) notePlans() {
	request, isOfFiles := s.planSet.Command()
	if !isOfFiles {
		s.origin = nil
		wasTyped := s.home.options.Plan != nil && s.current.command == nil && s.current.chosenRow == ""
		if wasTyped {
			s.current.chosenRow = s.stacks[0].stack.String()
			s.home.followCommand()
		}
		return
	}
	c := cmp.Or(s.origin, &planCommand{})
	c.request.CompareAndSwap(nil, &request)
	c.stacks = lists.Map(s.stacks, func(st *stackPlan) record.StackID { return st.stack })
	c.isWholeApp = s.ofApp() && len(s.otherStacks) == 0 && c.selected.IsZero() && c.stage == ""
	first := cmp.Or(c.selected, c.stacks[0])
	c.name = first.Name
	if st := s.home.byID[first]; st != nil {
		c.name = st.word
	}
	if len(s.planSet.Steps) > 1 {
		c.name = titleOfStacks(lists.Map(s.planSet.Steps, func(step *prepare.Step) string { return step.Path }))
	}
	if c.isWholeApp {
		c.name = allStacks
	} else if c.selected.IsZero() {
		c.stage = s.planSet.Selection.Stage()
		c.name = cmp.Or(c.stage, c.name)
	}
	s.origin = c
	s.makeCurrent(c)
	for _, st := range s.stacks {
		s.current.plannedAt[st.stack] = st.plan.MadeAt
	}
}

// noteSelection is called after each key or click. before is the key of the row that the list's cursor was on.
func (m *model) noteSelection(before string) {
	if now := m.home.list.Current().Key; now != before && len(m.screens) == 1 {
		m.current.chosenRow = now
	}
}

// followCommand keeps the list's cursor on what P plans.
func (s *stacksScreen) followCommand() {
	wanted := s.current.chosenRow
	if c := s.current.command; c != nil && !s.hasRow(wanted) {
		wanted = s.rowOfCommand(c)
		s.list.Pin()
	}
	if wanted != "" && wanted != s.list.Current().Key {
		s.goTo(wanted)
	}
}

func (s *stacksScreen) hasRow(key string) bool {
	return key != "" && slices.ContainsFunc(s.list.Rows(), func(r widget.Row) bool { return r.Key == key })
}

// rowOfCommand returns the key of the row that stands for a command, or "".
func (s *stacksScreen) rowOfCommand(c *planCommand) string {
	switch {
	case !c.selected.IsZero():
		return c.selected.String()
	case s.stageNamed(c.stage) != nil:
		return stageKey(c.stage)
	case s.hasRow(c.row):
		return c.row
	case len(c.stacks) == 0:
		return ""
	}
	for _, row := range s.list.Rows() {
		app, isApp := row.Data.(*appRow)
		if !isApp || !slices.Contains(app.ids(), c.stacks[0]) {
			continue
		}
		isOfRow := c.isWholeApp || len(c.stacks) > 1
		if app.stage != "" {
			isOfRow = !c.isWholeApp && len(c.stacks) > 1 && countStages(lists.Map(c.stacks, s.lookup)) == 1
		}
		if isOfRow {
			return row.Key
		}
	}
	return c.stacks[0].String()
}

// saveNotice names the files that were saved after the last plan, and warns if P would not plan the same stacks. It is
// "" if nothing was saved. The list also knows of an edit that precedes the first plan. inRecovery is set if P
// continues a release instead.
func (m *model) saveNotice(inRecovery bool) string {
	next := m.nextCommand()
	last := next
	var saved string
	if extra := m.home.extras[m.home.subject()]; len(m.screens) == 1 && extra.edited {
		saved = m.shortPath(extra.counts.Template.Path)
	}
	if w := m.current.sources; w != nil && w.saved != "" {
		saved = w.saved
		last = w.command
	}
	if saved == "" || next == nil {
		return ""
	}
	isLeftOut := func(id record.StackID) bool { return !slices.Contains(next.stacks, id) }
	switch {
	case inRecovery && m.savedFor(m.top().subject()) == "":
		return ""
	case inRecovery, next == last:
	case slices.ContainsFunc(last.stacks, isLeftOut):
		return saved + " changed. P plans " + next.name + ", not " + last.name + "."
	case len(next.stacks) > len(last.stacks):
		return saved + " changed. P plans " + next.name + ", not only " + last.name + "."
	}
	if m.home.hasNewerPlan() {
		return saved + " changed. P plans again."
	}
	return saved + " changed after the last plan. P plans again."
}

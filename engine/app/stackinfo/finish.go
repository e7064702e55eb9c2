package stackinfo

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// This file chooses the stacks of "deploy --finish". For example, a job deploys the stages Dev and Prod, and dies in Dev/Data:
//
//	Dev/Net     done            nothing to do
//	Dev/Data    killed          finished
//	Dev/Api     never started   finished, unless somebody has deployed it since
//	Prod/*      never started   left out, unless the user names Prod
//
// Start at Remainder. prepare/plan_finish.go plans the stacks.

// A Remainder is what is left of a deploy command.
type Remainder struct {
	Run    *record.Run     // a run of that command; never one that --finish has started
	Stacks []StackToFinish // in the command's order
	// Done has the command's stacks that need nothing, and that no run has changed since.
	Done  []record.Member
	Notes words.Messages // about the stacks that are left out
}

// A StackToFinish is a stack that a deploy command has left open, or has never started.
type StackToFinish struct {
	record.Member
	Planned *plan.Plan
	// Run is the stack's run in the command. For a stack that never started, it has what that run would have stored.
	Run *record.Run
}

// Remainder returns what is left of a run's command. named has the stacks and stages to finish, or is empty for all stages
// that have started. It returns an error if the store cannot finish one of those stacks, or if none is left.
func (si *Reader) Remainder(ctx context.Context, id string, named []string) (*Remainder, error) {
	stack, err := si.FindRun(ctx, id)
	if err != nil {
		return nil, err
	}
	return si.Read(ctx, func(v record.View) (*Remainder, error) {
		runs, err := v.Runs(stack)
		if err != nil {
			return nil, err
		}
		at := slices.IndexFunc(runs, func(run record.Run) bool { return run.ID == id })
		return si.remainderOf(v, &runs[at], named)
	})
}

func (si *Reader) remainderOf(v record.View, asked *record.Run, named []string) (*Remainder, error) {
	status := si.Line("status", workspace.ShortName(v, asked.Stack))
	if !deploysFiles(asked) || asked.Release == nil {
		return nil, words.FinishNoDeploy.With(asked.ID, status)
	}
	run, err := firstOfFinish(v, asked)
	if err != nil {
		return nil, err
	}
	members, err := si.membersToFinish(v, run)
	if err != nil {
		return nil, err
	}
	for _, name := range named {
		if !slices.ContainsFunc(members, func(m finishMember) bool { return m.isNamedBy(name) }) {
			paths := lists.Map(members, func(m finishMember) string { return m.Path })
			return nil, words.FinishNoSuchPart.With(asked.ID, name, workspace.ShortList(paths))
		}
	}
	rest := &Remainder{Run: run}
	for _, stage := range lists.GroupBy(members, func(m finishMember) string { return m.Stage }) {
		if err := si.addStage(v, rest, stage, asked, named); err != nil {
			return nil, err
		}
	}
	if len(rest.Stacks) == 0 {
		return nil, append(rest.Notes, words.FinishNothingLeft.With(asked.ID, status))
	}
	turn := func(st StackToFinish) int {
		return slices.IndexFunc(members, func(m finishMember) bool { return m.Stack == st.Stack })
	}
	slices.SortFunc(rest.Stacks, func(a, b StackToFinish) int { return turn(a) - turn(b) })
	return rest, nil
}

// firstOfFinish returns the run that a run of --finish was to finish. It returns any other run itself.
func firstOfFinish(v record.View, run *record.Run) (*record.Run, error) {
	if run.Basis.FromStore == "" {
		return run, nil
	}
	stacks, err := v.Stacks()
	if err != nil {
		return nil, err
	}
	for _, stack := range stacks {
		runs, err := v.Runs(stack)
		if err := record.SkipDamaged(err); err != nil {
			return nil, err
		}
		if at := slices.IndexFunc(runs, func(other record.Run) bool { return other.ID == run.Basis.FromStore }); at >= 0 {
			return &runs[at], nil
		}
	}
	return nil, words.FinishLacksPlan.With(run.Stack.Name)
}

// A finishMember is a stack of the command to finish, with what has happened there since.
type finishMember struct {
	member
	hasStarted, isOpen      bool
	isChanged, isRolledBack bool // by a later run, other than one that finishes the same command
}

func (m finishMember) isNamedBy(name string) bool {
	isOfStage := m.Stage != "" && strings.TrimSuffix(name, "/*") == m.Stage
	return isOfStage || name == m.Path || m.Stack.Matches(name)
}

func (si *Reader) membersToFinish(v record.View, run *record.Run) ([]finishMember, error) {
	members, err := si.membersOf(v, run)
	if err != nil {
		return nil, err
	}
	work, err := release.ReadOpenWork(v, run.Stack, run.Basis.AppStacks)
	if err != nil {
		return nil, err
	}
	finishesCommand := func(later *record.Run) bool {
		return slices.ContainsFunc(members, func(m member) bool { return m.run != nil && m.run.ID == later.Basis.FromStore })
	}
	return lists.Map(members, func(m member) finishMember {
		own := m.run
		found := finishMember{member: m}
		for _, later := range m.runsSince(run.Release) {
			switch {
			case finishesCommand(later):
				own = later
			case mayHaveChangedStack(*later), later.CoversStack():
				found.isChanged = true
				found.isRolledBack = found.isRolledBack || later.Verb == record.VerbRollback
			}
		}
		found.hasStarted = own != nil
		found.isOpen = slices.Contains(work.WaitingFor(run), m.Stack) || (own != nil && work.IsOpen(own))
		return found
	}), nil
}

// runsSince returns the member's runs after its run in a command or, without one, since that command began to plan.
func (m member) runsSince(command *record.Command) []*record.Run {
	if m.run != nil {
		return lists.Where(m.runs[m.at+1:], record.AnyRun)
	}
	return lists.Where(m.runs, func(run *record.Run) bool { return run.Began.After(command.Began) })
}

// addStage adds the stacks of one stage to rest, or says why they are left out.
func (si *Reader) addStage(v record.View, rest *Remainder, stage []finishMember, asked *record.Run, named []string) error {
	isWanted := func(m finishMember) bool { return len(named) == 0 || slices.ContainsFunc(named, m.isNamedBy) }
	isAskedFor := func(m finishMember) bool {
		return slices.ContainsFunc(named, m.isNamedBy) || (len(named) == 0 && m.Stack == asked.Stack)
	}
	name := stage[0].Stage
	rolledBack := slices.IndexFunc(stage, func(m finishMember) bool { return m.isRolledBack })
	if rolledBack >= 0 && slices.ContainsFunc(stage, isAskedFor) {
		return words.FinishRolledBack.With(stage[rolledBack].Path).AsRefusal()
	}
	hasStarted := slices.ContainsFunc(stage, func(m finishMember) bool { return m.hasStarted })
	for _, m := range stage {
		meantToRun := m.Pending || m.hasStarted
		switch {
		case !m.isOpen && !m.isChanged && rolledBack < 0:
			rest.Done = append(rest.Done, m.Member)
		case !isWanted(m), !meantToRun:
		case rolledBack >= 0:
			rest.Notes = append(rest.Notes, words.FinishSkipsRolledBack.With(m.Path))
		case m.isChanged:
			rest.Notes = append(rest.Notes, words.FinishSkipsChanged.With(m.Path))
		case !hasStarted && name != "" && len(named) == 0:
			further := command.Finishing(asked.ID)
			further.Targets = []string{name}
			if note := words.FinishSkipsStage.With(name, si.Command(further)); !slices.ContainsFunc(rest.Notes, note.Equal) {
				rest.Notes = append(rest.Notes, note)
			}
		default:
			st, err := m.readInputs(v, rest.Run)
			if err != nil {
				return err
			}
			rest.Stacks = append(rest.Stacks, st)
		}
	}
	return nil
}

// readInputs loads the member's plan, and checks that the store has all that finishing the stack needs.
func (m finishMember) readInputs(v record.View, first *record.Run) (none StackToFinish, _ error) {
	p, err := plan.LoadUsable(v, m.Plan)
	if err != nil {
		return none, err
	}
	if p == nil {
		return none, words.FinishLacksPlan.With(m.Path).AsRefusal()
	}
	run := m.run
	if run == nil {
		run = &record.Run{ID: first.ID, Stack: m.Stack, Plan: m.Plan, Template: p.Template.Path, Basis: p.Basis}
		run.Basis.Git = first.Basis.Git
	}
	run = new(*run)
	run.Basis.Source = cmp.Or(run.Basis.Source, m.Source)
	packed, err := v.Source(m.Stack, run.Basis.Source)
	if err := record.SkipDamaged(err); err != nil {
		return none, err
	}
	if packed == nil {
		return none, words.FinishLacksSource.With(m.Path).AsRefusal()
	}
	if id := mayMoveBetweenStacks(v, p); id != "" {
		return none, words.FinishHasMove.With(m.Path, id).AsRefusal()
	}
	return StackToFinish{Member: m.Member, Planned: p, Run: run}, nil
}

// mayMoveBetweenStacks returns a resource that a plan moves between stacks and that has not arrived, or that the plan
// suspects of such a move, or "". Only the app's other templates could tell such a move from a delete and a create (S68).
func mayMoveBetweenStacks(v record.View, p *plan.Plan) string {
	for _, mv := range lists.Filter(p.Moves, func(mv record.Move) bool { return mv.From.Stack != mv.To.Stack }) {
		records, err := record.UsableRecords(v, record.StackID{Name: mv.To.Stack, Scope: p.Stack.Scope})
		if err != nil || !slices.ContainsFunc(records, func(r record.Record) bool { return r.ID == mv.To.ID }) {
			return mv.From.ID
		}
	}
	for i := range p.Items {
		it := &p.Items[i]
		if it.MayHaveMoved || slices.ContainsFunc(it.LooksMoved, func(s plan.Suggestion) bool { return s.From.Stack != s.To.Stack }) {
			return it.ID
		}
	}
	return ""
}

// IsLockOfProcess reports whether a lock is that of a run, or another lock of that run's process. A killed job leaves a
// lock in each stack that it was deploying.
func (si *Reader) IsLockOfProcess(ctx context.Context, lock record.Lock, run string) bool {
	if lock.RunID == run {
		return true
	}
	stack, err := si.FindRun(ctx, run)
	if err != nil {
		return false
	}
	isOfProcess := func(other record.Run) bool { return other.ID == run && other.Owner == lock.Owner }
	return slices.ContainsFunc(optional.Value(si.Runs(ctx, stack)), isOfProcess)
}

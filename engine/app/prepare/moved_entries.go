package prepare

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/input/assembly"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/move"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// maxEntryNotes limits the warnings about "moved:" entries in reclaim.yaml, because a generated file may have
// thousands.
const maxEntryNotes = 20

// checkMovedTargets warns once about "moved:" entries in reclaim.yaml whose destination is not a resource of the app.
// Such an entry is not an error, because a later release may have removed the resource.
func (sl *Selector) checkMovedTargets(own *Target) {
	sl.movedChecked.Do(func() {
		file := own.project
		request, err := move.ParseRequest(nil, file.Moved)
		entries := move.InStageOf(own.CDK.StagePath(), request.Pairs)
		if err != nil || len(entries) == 0 {
			return
		}
		targets := []*Target{own}
		if own.CDK != nil {
			targets = assemblyTargets(own.CDK.Assembly)
		} else if file.Stacks[own.Name].Template == fileutil.Absolute(own.File) {
			targets = listedTargets(file)
		}
		problems := move.CheckTargets(entries, sl.offlineStacks(targets))
		for _, problem := range problems[:min(len(problems), maxEntryNotes)] {
			sl.Tell(problem)
		}
		if len(problems) > maxEntryNotes {
			sl.Tell(words.MoreEntries.With(len(problems) - maxEntryNotes))
		}
	})
}

// offlineStacks binds the targets' templates without calling AWS. A stack gets no graph if its template has errors,
// which its own validation reports, or if its macros could add resources.
func (sl *Selector) offlineStacks(targets []*Target) (stacks []move.Stack) {
	for _, t := range targets {
		s := move.Stack{ID: record.StackID{Name: t.Name}}
		if t.CDK != nil {
			s.Path = t.CDK.Path
		}
		if g, err := sl.Binder.BindOffline(t); err == nil && len(g.Unread) == 0 {
			s.Graph = g
		}
		stacks = append(stacks, s)
	}
	return stacks
}

// SaveMoves adds moves of a plan set to the list under "moved:" in reclaim.yaml, so that other environments get them too.
// IsForEveryEnvironment must hold for each.
func (sl *Selector) SaveMoves(ctx context.Context, r *PlanSet, moves []record.Move) error {
	sl.ReloadProject() // The file may have been edited since the plan.
	defer sl.ReloadProject()
	file, err := sl.Project()
	if err != nil {
		return err
	}
	return file.AddMoved(lists.Map(moves, func(m record.Move) string { return sl.entryOf(ctx, r, m) }))
}

// IsForEveryEnvironment reports whether a move has an entry that other environments can use: it is within one stack, or
// within one stage. Any other entry would name the stacks of only this environment.
func (r *PlanSet) IsForEveryEnvironment(m record.Move) bool {
	_, _, isInStage := r.stacksInStage(m)
	return isInStage || !m.BetweenStacks()
}

// entryOf returns the entry of a move. Within one stack the logical IDs are enough, unless they contain the stage.
func (sl *Selector) entryOf(ctx context.Context, r *PlanSet, m record.Move) string {
	from, to, isInStage := r.stacksInStage(m)
	if !isInStage {
		return m.String()
	}
	peers := lists.Filter(from.Assembly.Stacks, func(s *assembly.Stack) bool { return s.Stage() == from.Stage() })
	stage := move.Stage{Path: from.StagePath(), Stacks: assembly.Paths(peers)}
	recorded := sl.stackInfo.Names(ctx, record.StackID{Name: from.Name, Scope: r.stepWith(m).PlannedStack().Scope})
	declared := names.New(to.Constructs())
	entry := move.Pair{
		Old: stage.NameInEvery(from.Path, m.From.ID, recorded.Path(m.From.ID)),
		New: stage.NameInEvery(to.Path, m.To.ID, declared.Path(m.To.ID)),
	}
	if !m.BetweenStacks() && entry.Old.Resource == m.From.ID && entry.New.Resource == m.To.ID {
		return m.String()
	}
	return entry.String()
}

// stacksInStage returns the two stacks of a move, if the CDK app has both in the same stage.
func (r *PlanSet) stacksInStage(m record.Move) (from, to *assembly.Stack, found bool) {
	step := r.stepWith(m)
	if step == nil || step.Request.CDK.StagePath() == "" {
		return nil, nil, false
	}
	own := step.Request.CDK
	named := func(name string) *assembly.Stack {
		return cmp.Or(lists.Filter(own.Assembly.Stacks, func(s *assembly.Stack) bool { return s.Name == name && s.Stage() == own.Stage() })...)
	}
	from, to = named(m.From.Stack), named(m.To.Stack)
	return from, to, from != nil && to != nil
}

// stepWith returns a step whose plan has the move, or nil.
func (r *PlanSet) stepWith(m record.Move) *Step {
	isSame := func(other record.Move) bool { return other.From == m.From && other.To == m.To }
	return cmp.Or(lists.Filter(r.Planned(), func(s *Step) bool { return slices.ContainsFunc(s.Change.Plan.Moves, isSame) })...)
}

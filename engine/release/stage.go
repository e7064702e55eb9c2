package release

import (
	"cmp"
	"slices"

	"reclaim/engine/input/assembly"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// This file limits the rules of this package to one stage of a CDK app. For example, one command deploys a bad release to
// Dev and Prod, and Dev then gets a fix. The rollback of the whole release is refused, because the fix may rely on it.
// Within Prod, the release is still the last one, and its rollback leaves Dev alone.

// StageOf returns the stage that all of some stacks are in, or "". It skips damaged runs.
func StageOf(v record.View, stacks ...record.StackID) string {
	stages := lists.Unique(lists.Map(stacks, func(stack record.StackID) string {
		return assembly.StageOfRuns(optional.Value(v.Runs(stack)))
	}))
	if len(stages) != 1 {
		return ""
	}
	return stages[0]
}

// stageOfMember also knows the stage of a stack that has never run. runs are those of the member's stack.
func stageOfMember(m record.Member, runs []record.Run) string {
	if len(runs) == 0 {
		return m.Stage
	}
	return assembly.StageOfRuns(runs)
}

// Within returns a view in which only one stage has runs, and in which their commands have selected no other stacks. The
// Release of each run names the stage. For the stage "", Within returns v.
func Within(v record.View, stage string) record.View {
	if stage == "" {
		return v
	}
	return &stageView{View: v, stage: stage, runs: map[record.StackID][]record.Run{}, isInStage: map[record.StackID]bool{}}
}

// WithinStageOf is Within for the stage that all of some stacks are in.
func WithinStageOf(v record.View, stacks ...record.StackID) record.View {
	return Within(v, StageOf(v, stacks...))
}

type stageView struct {
	record.View
	stage     string
	runs      map[record.StackID][]record.Run
	isInStage map[record.StackID]bool
}

func (s *stageView) Runs(stack record.StackID) ([]record.Run, error) {
	if runs, isKnown := s.runs[stack]; isKnown {
		return runs, nil
	}
	runs, err := s.View.Runs(stack)
	if err != nil || assembly.StageOfRuns(runs) != s.stage {
		return nil, err
	}
	runs = slices.Clone(runs)
	for _, run := range lists.Where(runs, func(run *record.Run) bool { return run.Release != nil }) {
		part := *run.Release
		part.Stacks = lists.Filter(part.Stacks, s.has)
		part.Stage = s.stage
		run.Release = &part
	}
	s.runs[stack] = runs
	return runs, nil
}

func (s *stageView) has(m record.Member) bool {
	has, isKnown := s.isInStage[m.Stack]
	if !isKnown {
		has = stageOfMember(m, optional.Value(s.View.Runs(m.Stack))) == s.stage
		s.isInStage[m.Stack] = has
	}
	return has
}

// RunInStage returns a run that a stage has had in the same command as a stack's run, which may be that run itself.
func RunInStage(v record.View, flags command.Flags, stack record.StackID, id, stage string) (*record.Run, error) {
	runs, err := v.Runs(stack)
	if err != nil {
		return nil, err
	}
	named := &runs[indexOf(runs, id)]
	if assembly.StageOfRuns(runs) == stage {
		return named, nil
	}
	named = cmp.Or(record.UndoneAutomaticallyBy(named, runs), named) // The stage may have had nothing to roll back.
	if named.Release == nil {
		return nil, words.ReleaseUnknown.With(id).AsRefusal()
	}
	for _, m := range named.Release.Stacks {
		theirs, err := Within(v, stage).Runs(m.Stack)
		if err != nil {
			return nil, err
		}
		isOfCommand := func(run *record.Run) bool { return run.Verb == named.Verb && areOfSameCommand(run, named) }
		if run := newestMatch(theirs, isOfCommand); run != nil {
			return run, nil
		}
	}
	return nil, words.ReleaseLacksStage.With(id, stage, flags.Line("history", stage))
}

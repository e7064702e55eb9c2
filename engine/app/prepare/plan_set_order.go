package prepare

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
)

// Steps run concurrently unless Step.After orders them. A step waits for an earlier stack if
//
//   - the app declares that dependency, or the reverse dependency for a destroy;
//   - the step's plan imports from that stack, or reads an SSM parameter that the stack changes;
//   - that stack currently imports from the step, and may first have to stop using an export that the step removes;
//   - both have moves that involve the same stack, because a move locks both of its stacks.

// tie makes a step wait for an earlier one.
func (s *Step) tie(earlier *Step) {
	if !slices.Contains(s.After, earlier) {
		s.After = append(s.After, earlier)
	}
}

// tieTo makes the step wait for each earlier step that it imports from or shares a stack lock with.
func (s *Step) tieTo(earlier []*Step) {
	if s.Change == nil {
		return
	}
	for _, other := range earlier {
		if importsFrom(s.Change.Plan.Basis.Answers, other.Name) || s.sharesLockWith(other) {
			s.tie(other)
		}
	}
}

func importsFrom(answers []resource.Answered, stack string) bool {
	return slices.ContainsFunc(answers, func(a resource.Answered) bool { return a.From == stack })
}

func (s *Step) sharesLockWith(other *Step) bool {
	if other.Change == nil || other.Change.Plan.Stack.Scope != s.Change.Plan.Stack.Scope {
		return false
	}
	theirs := other.locks()
	return slices.ContainsFunc(s.locks(), func(stack string) bool { return slices.Contains(theirs, stack) })
}

// locks names the stacks whose locks a step's run may take.
func (s *Step) locks() []string {
	stacks := []string{s.Name}
	for _, m := range lists.Filter(s.Change.Plan.Moves, record.Move.BetweenStacks) {
		stacks = append(stacks, m.From.Stack, m.To.Stack)
	}
	return stacks
}

// tieToImporters makes each step wait for the earlier steps whose stacks, as currently deployed, import from it.
func tieToImporters(steps []*Step) {
	for i, importer := range steps {
		used := record.Used(importer.Change.runs)
		for _, later := range steps[i+1:] {
			if importsFrom(used, later.Name) {
				later.tie(importer)
			}
		}
	}
}

// PlannedStack returns the ID of the step's stack. The step must have a plan.
func (s *Step) PlannedStack() record.StackID { return s.Change.Plan.Stack }

// predecessors returns all steps that this step waits for, directly or indirectly.
func (s *Step) predecessors() []*Step {
	all := slices.Clone(s.After)
	for i := 0; i < len(all); i++ {
		all = append(all, lists.Filter(all[i].After, func(earlier *Step) bool { return !slices.Contains(all, earlier) })...)
	}
	return all
}

// WaitsLongerThan reports whether the step's predecessors are a strict superset of other's.
func (s *Step) WaitsLongerThan(other *Step) bool {
	own, theirs := s.predecessors(), other.predecessors()
	isOnlyTheirs := func(earlier *Step) bool { return !slices.Contains(own, earlier) }
	return len(own) > len(theirs) && !slices.ContainsFunc(theirs, isOnlyTheirs)
}

package repair

import "reclaim/engine/model/record"

// markUnfinishedRollouts marks the new revisions that may not be in service. A task definition changes nothing until
// its service uses it. This needs the states after AWS was asked, because the service may have finished since the run.
// tracked has the source of each step.
func markUnfinishedRollouts(steps []Step, tracked []*trackedStep) {
	type object struct {
		stack record.StackID
		ref   record.Ref
	}
	hasSwitched := map[object]map[string]bool{} // for each revision, by the logical IDs of its dependents
	awaitsDelete := map[object]bool{}
	// The CDK gives each Lambda version a new logical ID. A version with a successor shares its row, and leaves the
	// state of the rollout to that successor.
	hasSuccessor := map[record.Address]bool{}
	for i := range steps {
		s := &steps[i]
		if s.Action.IsRemoval() {
			awaitsDelete[object{s.Stack, s.Ref()}] = true
			continue
		}
		if it := tracked[i].shown; it != nil && tracked[i].isRevision && s.State == StepDone {
			for _, id := range it.CausedBy {
				hasSuccessor[record.Address{Stack: s.Stack.Name, ID: id}] = true
			}
		}
		for _, ref := range tracked[i].revisionsUsed {
			used := object{s.Stack, ref}
			if hasSwitched[used] == nil {
				hasSwitched[used] = map[string]bool{}
			}
			hasSwitched[used][s.ID] = hasSwitched[used][s.ID] || s.State == StepDone
		}
	}
	for i := range steps {
		s := &steps[i]
		if !tracked[i].isRevision || s.Action.IsRemoval() || s.State != StepDone {
			continue
		}
		own := object{s.Stack, s.Ref()}
		isUnused := awaitsDelete[own] && len(hasSwitched[own]) == 0
		s.RolloutUnfinished = isUnused && !hasSuccessor[record.Address{Stack: s.Stack.Name, ID: s.ID}]
		for _, isDone := range hasSwitched[own] {
			s.RolloutUnfinished = s.RolloutUnfinished || !isDone
		}
	}
}

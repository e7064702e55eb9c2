package record

import (
	"cmp"
	"slices"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
)

// ImportedStack is a CloudFormation stack whose resources an import records.
type ImportedStack struct {
	ID     string `json:"id"`
	Digest string `json:"digest"` // a digest of the IDs of the stack's resources
}

// ImportedObject is a resource of CloudFormation's stack at the time of an import.
type ImportedObject struct {
	ID       string `json:"id"`
	Type     string `json:"type"`
	Physical string `json:"physical"`
	// Listed is the physical ID that CloudFormation lists, which differs from Physical for some types. Earlier releases
	// did not store it.
	Listed string `json:"listed,omitempty"`
	// Drifted is set if the object differed from CloudFormation's template.
	Drifted bool `json:"drifted,omitempty"`
}

// Imported returns the CloudFormation stacks of the last import, parents first. It returns nil if that import failed or
// records may have been dropped since, because CloudFormation must not release a resource that has no record.
func Imported(runs []Run) []ImportedStack {
	for _, run := range slices.Backward(runs) {
		if run.completed(VerbImport) {
			return run.Basis.Imported
		}
		destroyed := run.Verb == VerbDestroy && !run.Refused
		mayHaveDropped := run.Verb == VerbForget || destroyed || run.HandsOver()
		if run.BeginsTrial() || mayHaveDropped {
			break
		}
	}
	return nil
}

// TrialOutputs returns the CloudFormation stack's outputs at the time of the import, or nil once the trial has ended.
func TrialOutputs(runs []Run) []Output {
	for _, run := range slices.Backward(runs) {
		if run.EndsImport() {
			break
		}
		if run.BeginsTrial() && run.Outputs != nil {
			return run.Outputs
		}
	}
	return nil
}

// CallDeleteStack is the journal's name for the call that deletes CloudFormation's stack.
const CallDeleteStack = "DeleteStack"

// StepStackGone names the step that records that the CloudFormation stack no longer exists.
func StepStackGone(name string) string { return "import:" + name + ":gone" }

// LettingGo reports whether an unfinished import may already have deleted the CloudFormation stack, or found it deleted.
// If so, the user must finish the import instead of ending the trial. The stack's TrialImporters are checked too,
// because their trials would have to end first. Damaged entries are skipped.
func LettingGo(v View, id StackID) (bool, error) {
	importers, err := TrialImporters(v, id)
	if err != nil {
		return false, err
	}
	for _, name := range append(importers, id.Name) {
		if gone, err := stackMayBeGone(v, StackID{Name: name, Scope: id.Scope}); gone || err != nil {
			return gone, err
		}
	}
	return false, nil
}

func stackMayBeGone(v View, id StackID) (bool, error) {
	runs, err := v.Runs(id)
	if err := SkipDamaged(err); err != nil {
		return false, err
	}
	var attempts []string
	for _, run := range runs {
		switch {
		case run.Verb == VerbImport, run.EndsImport():
			attempts = nil
		case run.Verb == VerbLetGo:
			attempts = append(attempts, run.ID)
		}
	}
	if len(attempts) == 0 {
		return false, nil
	}
	steps, err := v.Steps(id, 0, 0)
	signs := []string{StepCall(id.Name, CallDeleteStack, "before"), StepStackGone(id.Name)}
	isSign := func(s Step) bool { return slices.Contains(signs, s.Name) && slices.Contains(attempts, s.RunID) }
	return slices.ContainsFunc(steps, isSign), SkipDamaged(err)
}

// LastTrialWithDeploy finds the newest ended trial that included a deploy, and returns the trial's first run and last
// deploy. Both are nil if there is no such trial, or if the stack was exported or destroyed since.
func LastTrialWithDeploy(runs []Run) (began, deployed *Run) {
	for i, run := range slices.Backward(runs) {
		if !run.EndsStack() {
			continue
		}
		if !run.givesUpTrial(runs[:i]) {
			break
		}
		if last := LastWithParameters(runs[:i]); last != nil && !last.BeginsTrial() {
			return CustodyOf(runs[:i]).Trial(), last
		}
	}
	return nil, nil
}

// ImportedSince reports whether an import finished after a time, and only Reclaim has managed the stack since.
func ImportedSince(runs []Run, at time.Time) bool {
	for _, run := range slices.Backward(runs) {
		if run.HandsOver() || run.BeginsTrial() {
			return false
		}
		if run.completed(VerbLetGo) {
			return run.Ended.After(at)
		}
	}
	return false
}

// LeftSince reports whether an export or an ended trial left the stack to CloudFormation after a time, even if the stack
// was imported again later.
func LeftSince(runs []Run, at time.Time) bool {
	for i, run := range runs {
		leaves := run.HandsOver() || run.givesUpTrial(runs[:i])
		if leaves && run.Ended.After(at) {
			return true
		}
	}
	return false
}

func (run *Run) givesUpTrial(earlier []Run) bool {
	return run.completed(VerbDestroy) && CustodyOf(earlier).IsOnTrial()
}

// EndsTrial reports whether a run was a destroy of a stack on trial, which retains everything whatever its policy says.
func EndsTrial(runs []Run, run string) bool { return slices.Contains(TrialDestroys(runs), run) }

// TrialDestroys returns the IDs of all runs for which EndsTrial holds.
func TrialDestroys(runs []Run) (ids []string) {
	var custody Custody
	for i := range runs {
		run := &runs[i]
		if run.Verb == VerbDestroy && custody.IsOnTrial() {
			ids = append(ids, run.ID)
		}
		custody = custody.after(run)
	}
	return ids
}

// BeginsTrial reports whether the run records objects that a CloudFormation stack also manages. An import does that, and
// so does a rebuild that finds such objects.
func (run *Run) BeginsTrial() bool {
	return run.Verb == VerbImport || (run.Verb == VerbRebuild && len(run.Basis.Imported) > 0)
}

// TrialRebuilt reports whether the records of a stack on trial come from a rebuild. A rebuild misses objects that tags
// cannot find, so the user can end such a trial but cannot finish the import.
func TrialRebuilt(runs []Run) bool {
	for _, run := range slices.Backward(runs) {
		if run.BeginsTrial() || run.EndsImport() {
			return run.Verb == VerbRebuild
		}
	}
	return false
}

// EndsImport reports whether the run ended a trial, either by finishing the import or by dropping the records.
func (run *Run) EndsImport() bool { return run.completed(VerbLetGo) || run.completed(VerbDestroy) }

// TrialImporters returns the other stacks on trial that use a stack's outputs, directly or indirectly, with consumers
// before their producers. Their imports must finish first, and they may use outputs that only this stack's trial has
// added. Damaged entries are skipped, because a missing stack loses no resource.
func TrialImporters(v View, id StackID) ([]string, error) {
	importers := map[string][]string{} // by exporter
	ids, err := v.Stacks()
	if err := SkipDamaged(err); err != nil {
		return nil, err
	}
	for _, other := range ids {
		runs, err := v.Runs(other)
		if err := SkipDamaged(err); err != nil {
			return nil, err
		}
		if other.Scope != id.Scope || !CustodyOf(runs).IsOnTrial() {
			continue
		}
		// CloudFormation's stack still has the imports that a deploy on trial has dropped.
		for _, a := range slices.Concat(Used(runs), answersAtImport(runs)) {
			if a.IsFromStack() && cmp.Or(a.Region, id.Scope.Region) == id.Scope.Region {
				importers[a.From] = append(importers[a.From], other.Name)
			}
		}
	}
	order := lists.Postorder([]string{id.Name}, func(name string) []string { return importers[name] })
	return order[:len(order)-1], nil
}

// ImportArgs returns the arguments of the command that imports a stack and its TrialImporters from CloudFormation.
func ImportArgs(stack string, importers ...string) []string {
	return slices.Concat([]string{"import", "--from-cloudformation"}, importers, []string{stack})
}

func answersAtImport(runs []Run) []resource.Answered {
	for _, run := range slices.Backward(runs) {
		if run.Verb == VerbImport {
			return run.Basis.Answers
		}
	}
	return nil
}

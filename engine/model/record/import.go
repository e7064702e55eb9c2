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
	Digest string `json:"digest"` // of its resources' IDs
}

// ImportedObject is a resource of CloudFormation's stack at the time of an import.
type ImportedObject struct {
	ID       string `json:"id"`
	Type     string `json:"type"`
	Physical string `json:"physical"`
	// Listed is CloudFormation's own physical ID, which for some types is another. Earlier releases stored none.
	Listed string `json:"listed,omitempty"`
	// Drifted is set if the object was not as CloudFormation's template says.
	Drifted bool `json:"drifted,omitempty"`
}

// Imported returns the stacks of the last import, parents first. It is nil if that import did not end well,
// or if records may have been dropped since: CloudFormation must not give up a resource that no record has.
func Imported(runs []Execution) []ImportedStack {
	for _, e := range slices.Backward(runs) {
		if e.completed(VerbImport) {
			return e.Basis.Imported
		}
		destroyed := e.Verb == VerbDestroy && !e.Refused
		mayHaveDropped := e.Verb == VerbForget || destroyed || e.HandsOver()
		if e.BeginsTrial() || mayHaveDropped {
			break
		}
	}
	return nil
}

// TrialOutputs returns the outputs that CloudFormation's stack had at the import, as long as it has not let go.
func TrialOutputs(runs []Execution) []Output {
	for _, e := range slices.Backward(runs) {
		if e.EndsImport() {
			break
		}
		if e.BeginsTrial() && e.Outputs != nil {
			return e.Outputs
		}
	}
	return nil
}

// CallDeleteStack is the journal's name for the call that deletes CloudFormation's stack.
const CallDeleteStack = "DeleteStack"

// StepStackGone notes that CloudFormation's stack is gone, whoever has deleted it.
func StepStackGone(name string) string { return "import:" + name + ":gone" }

// LettingGo reports whether an unfinished import may have deleted CloudFormation's stack, or has found it deleted. The stack of an importer
// counts too, since its trial would have to end first. Only finishing the import is then sure to work.
// It skips damaged entries.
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
	runs, err := v.Executions(id)
	if err := SkipDamaged(err); err != nil {
		return false, err
	}
	var attempts []string
	for _, e := range runs {
		switch {
		case e.Verb == VerbImport, e.EndsImport():
			attempts = nil
		case e.Verb == VerbLetGo:
			attempts = append(attempts, e.ID)
		}
	}
	if len(attempts) == 0 {
		return false, nil
	}
	steps, err := v.Steps(id, 0, 0)
	signs := []string{StepCall(id.Name, CallDeleteStack, "before"), StepStackGone(id.Name)}
	isSign := func(s Step) bool { return slices.Contains(signs, s.Name) && slices.Contains(attempts, s.Execution) }
	return slices.ContainsFunc(steps, isSign), SkipDamaged(err)
}

// LastTrialWithDeploy returns the first run and the last deploy of the newest ended trial that had one.
// Both are nil if there is none, or if the stack has been exported or deleted since.
func LastTrialWithDeploy(runs []Execution) (began, deployed *Execution) {
	for i, e := range slices.Backward(runs) {
		if !e.endsStack() {
			continue
		}
		if !e.givesUpTrial(runs[:i]) {
			break
		}
		if last := LastWithParameters(runs[:i]); last != nil && !last.BeginsTrial() {
			return CustodyOf(runs[:i]).Trial(), last
		}
	}
	return nil, nil
}

// ImportedSince reports whether an import was finished after a time, and the stack is still Reclaim's alone.
func ImportedSince(runs []Execution, at time.Time) bool {
	for _, e := range slices.Backward(runs) {
		if e.HandsOver() || e.BeginsTrial() {
			return false
		}
		if e.completed(VerbLetGo) {
			return e.Ended.After(at)
		}
	}
	return false
}

// LeftSince reports whether an export or a trial has ended with the stack in CloudFormation after a time, even if it has come back.
func LeftSince(runs []Execution, at time.Time) bool {
	for i, e := range runs {
		leaves := e.HandsOver() || e.givesUpTrial(runs[:i])
		if leaves && e.Ended.After(at) {
			return true
		}
	}
	return false
}

func (e *Execution) givesUpTrial(earlier []Execution) bool {
	return e.completed(VerbDestroy) && CustodyOf(earlier).IsOnTrial()
}

// EndsTrial reports whether a run was a destroy of a stack on trial, which retains everything whatever its policy says.
func EndsTrial(runs []Execution, run string) bool {
	i := slices.IndexFunc(runs, func(e Execution) bool { return e.ID == run })
	return i >= 0 && runs[i].Verb == VerbDestroy && CustodyOf(runs[:i]).IsOnTrial()
}

// BeginsTrial reports whether a run records objects that CloudFormation's stack has too: an import, or a rebuild that has found such.
func (e *Execution) BeginsTrial() bool {
	return e.Verb == VerbImport || (e.Verb == VerbRebuild && len(e.Basis.Imported) > 0)
}

// TrialRebuilt reports whether a stack is on trial with records from a rebuild. Those lack what tags cannot find, so the trial can only end.
func TrialRebuilt(runs []Execution) bool {
	for _, e := range slices.Backward(runs) {
		if e.BeginsTrial() || e.EndsImport() {
			return e.Verb == VerbRebuild
		}
	}
	return false
}

// EndsImport reports whether a run leaves the stack to one side alone: CloudFormation has let go, or Reclaim has dropped its records.
func (e *Execution) EndsImport() bool { return e.completed(VerbLetGo) || e.completed(VerbDestroy) }

// TrialImporters names the stacks that import a stack's exports or read its outputs, however indirectly, and that are on trial too.
// Each comes before those that it imports from. Their imports must finish first, and their trials may use what only its own has added.
// No resource is lost if one is missing, so it skips damaged entries.
func TrialImporters(v View, id StackID) ([]string, error) {
	importers := map[string][]string{} // by exporter
	ids, err := v.Stacks()
	if err := SkipDamaged(err); err != nil {
		return nil, err
	}
	for _, other := range ids {
		runs, err := v.Executions(other)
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

// ImportArgs are the arguments that import a stack or finish its import, together with those of the stacks that import from it.
func ImportArgs(stack string, importers ...string) []string {
	return slices.Concat([]string{"import", "--from-cloudformation"}, importers, []string{stack})
}

func answersAtImport(runs []Execution) []resource.Answered {
	for _, e := range slices.Backward(runs) {
		if e.Verb == VerbImport {
			return e.Basis.Answers
		}
	}
	return nil
}

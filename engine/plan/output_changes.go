package plan

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// OutputsDiffer reports whether a plan without resource changes must still run. A deploy must run to store new outputs,
// imports or parameters. A destroy must run to end a stack that has no resources.
func (p *Plan) OutputsDiffer(v record.View, runs []record.Run) (bool, error) {
	if p.Verb == VerbDestroy && len(p.Items) == 0 && len(p.Removes) == 0 {
		return record.DeployedLast(runs), nil
	}
	if !p.outputsAreFinal() {
		return false, nil
	}
	if last := record.LastDeploy(runs); last != nil && basisDiffers(last.Basis, p.Basis) {
		return true, nil
	}
	for i := len(runs) - 1; i >= 0 && runs[i].Outputs == nil; i-- {
		if len(runs[i].StaleOutputs) > 0 { // A coincidental string match may have marked a valid output as stale.
			return true, nil
		}
	}
	if differ := p.OnlyOutputsChange(runs); differ || len(p.Template.Parameters) == 0 {
		return differ, nil
	}
	last, err := LastParameters(v, runs)
	// Ignore secret parameters, because a changed secret appears as a change of the resource that uses it. Earlier
	// Reclaim versions stored some secrets in plain text.
	same := func(was, is value.Value) bool {
		secret := is.HasSensitive() && (was.HasSensitive() || p.Basis.Encrypted != nil)
		return secret || value.Equal(was, is)
	}
	return !maps.EqualFunc(last, p.SetParameters(), same), err
}

// OnlyOutputsChange reports whether a deploy would change no resource, but would change an output or export, or stop
// importing a value.
func (p *Plan) OnlyOutputsChange(runs []record.Run) bool {
	used, _ := record.UsedApart(runs)
	dropsImport := p.IsComplete() && importsMore(used, p.Basis.Answers)
	return p.outputsAreFinal() && (dropsImport || !sameOutputs(storedOutputs(runs), p.Outputs))
}

// storedOutputs returns the outputs that the runs have stored last, including those that a later run has invalidated.
func storedOutputs(runs []record.Run) []Output {
	last := LastWithOutputs(runs)
	if last == nil || record.DestroyedLast(runs) {
		return nil
	}
	return last.Outputs
}

// outputsAreFinal reports whether the outputs are those that a deploy would store, because nothing is left to change.
func (p *Plan) outputsAreFinal() bool {
	return p.Verb == VerbDeploy && p.IsLive() && !slices.ContainsFunc(p.Outputs, func(o Output) bool { return o.Value.HasUnknown() })
}

// LastWithOutputs returns the newest run that stored outputs, or nil.
func LastWithOutputs(runs []record.Run) *record.Run {
	for i := range slices.Backward(runs) {
		if runs[i].Outputs != nil {
			return &runs[i]
		}
		if runs[i].Verb == record.VerbImport && runs[i].Complete() { // The imported stack had no outputs.
			break
		}
	}
	return nil
}

// sameOutputs compares two lists of outputs in any order, because an imported template may order them differently from
// the user's template.
func sameOutputs(x, y []record.Output) bool {
	byName := func(a, b record.Output) int { return cmp.Compare(a.Name, b.Name) }
	return slices.EqualFunc(slices.SortedFunc(slices.Values(x), byName), slices.SortedFunc(slices.Values(y), byName), sameOutput)
}

func sameOutput(x, y record.Output) bool {
	xJSON, xErr := json.Marshal(x)
	yJSON, yErr := json.Marshal(y)
	if xErr != nil || yErr != nil {
		return false
	}
	return bytes.Equal(xJSON, yJSON) && value.Equal(x.Value, y.Value)
}

// basisDiffers reports whether the values that the stack imports from other stacks have changed. Other commands rely on
// the stored imports.
func basisDiffers(was, is record.Basis) bool {
	hasOtherOverrides := is.Overridden != nil && !maps.Equal(was.Overridden, is.Overridden)
	return hasOtherOverrides || importsMore(is.Answers, was.Answers) || importsMore(was.Answers, is.Answers)
}

// importsMore reports whether x has a value from another stack that y lacks.
func importsMore(x, y []resource.Answered) bool {
	return slices.ContainsFunc(x, func(a resource.Answered) bool {
		same := func(b resource.Answered) bool { return a.Lookup == b.Lookup && value.Equal(a.Value, b.Value) }
		return a.IsFromStack() && a.Found() && !slices.ContainsFunc(y, same)
	})
}

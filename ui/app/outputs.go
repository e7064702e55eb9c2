package app

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/value"
)

// Outputs are a stack's outputs as of its last deploy.
type Outputs struct {
	Run   *record.Execution // has the values
	Since []string          // later runs, as "VERB ID"; they may have changed the stack
}

// Outputs reads only the store.
func (a *App) Outputs(ctx context.Context, id record.StackID) (Outputs, error) {
	return read(ctx, a, func(v record.View) (Outputs, error) {
		runs, runErr := v.Executions(id)
		records, bad, recordErr := v.Records(id)
		out := Outputs{Run: lastWithOutputs(runs)}
		switch err := cmp.Or(runErr, recordErr); {
		case err != nil:
			return out, err
		case out.Run == nil:
			return out, fmt.Errorf("%s has no outputs: no deploy has finished yet. Next: %s", id, a.Line("status", shortName(v, id)))
		case len(records)+len(bad) == 0:
			return out, fmt.Errorf("%s has no outputs: it has no resources left. Next: %s", id, a.Line("history", shortName(v, id)))
		}
		for _, run := range runs {
			if run.Began.After(out.Run.Began) {
				out.Since = append(out.Since, run.Verb+" "+run.ID)
			}
		}
		return out, nil
	})
}

func lastWithOutputs(runs []record.Execution) *record.Execution {
	for i := range slices.Backward(runs) {
		if runs[i].Outputs != nil {
			return &runs[i]
		}
	}
	return nil
}

// OutputsDiffer reports whether a deploy without changes must still run, to store new outputs or parameters.
func (a *App) OutputsDiffer(ctx context.Context, p *plan.Plan) (bool, error) {
	if p.Verb != plan.VerbDeploy || anyItem(p, func(it *plan.Item) bool { return it.Action != plan.Noop }) ||
		slices.ContainsFunc(p.Outputs, func(o plan.Output) bool { return o.Value.HasUnknown() }) {
		return false, nil
	}
	return read(ctx, a, func(v record.View) (bool, error) {
		runs, err := v.Executions(p.Stack)
		if last := record.LastDeploy(runs); last != nil && basisDiffers(last.Basis, p.Basis) {
			return true, err
		}
		stored := cmp.Or(lastWithOutputs(runs), &record.Execution{}).Outputs
		if differ := !slices.EqualFunc(stored, p.Outputs, sameOutput); differ || err != nil || len(p.Template.Parameters) == 0 {
			return differ, err
		}
		last, err := plan.LastParameters(v, p.Stack)
		same := func(x, y value.Value) bool { return x.HasSensitive() && y.HasSensitive() || value.Equal(x, y) }
		return !maps.EqualFunc(last, p.SetParameters(), same), err
	})
}

func sameOutput(x, y record.Output) bool {
	xJSON, xErr := json.Marshal(x)
	yJSON, yErr := json.Marshal(y)
	return xErr == nil && yErr == nil && bytes.Equal(xJSON, yJSON) && value.Equal(x.Value, y.Value)
}

// basisDiffers reports a change that other commands go by: termination protection, or which exports the stack imports.
func basisDiffers(x, y record.Basis) bool {
	imports := func(b record.Basis) (names []string) {
		for _, a := range b.Answers {
			if a.Kind == resource.LookupExport {
				names = append(names, a.Name)
			}
		}
		return names
	}
	return x.CDK.Protected != y.CDK.Protected || !slices.Equal(imports(x), imports(y))
}

package crossstack

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// checkValueCanCome refuses the import of an output that a complete deploy has left without a value, such as the
// StreamArn of a table that has no stream. stored is the store's answer to q. An unknown value usually means "deploy the
// exporting stack first", but that would not help here.
func checkValueCanCome(ctx context.Context, env decide.Env, scope resource.Scope, q resource.Lookup, stored resource.Answer) error {
	if !stored.Value.HasUnknown() {
		return nil
	}
	scope.Region = cmp.Or(q.Region, scope.Region)
	exporter := record.StackID{Name: stored.From, Scope: scope}
	mayBringValue := func(p *plan.Plan) bool {
		coming, stays := plan.Earlier{p}.Answer(scope, q)
		isEdited := !stays || !coming.Value.HasUnknown()
		return p.Stack == exporter && (isEdited || p.HasChanges() || p.Awaits() != "")
	}
	if slices.ContainsFunc(env.Earlier, mayBringValue) {
		return nil
	}
	records, err := state.Read(ctx, env.Store, exporter, env.Now())
	if err != nil {
		return err
	}
	runs, err := records.Runs()
	if err != nil {
		return err
	}
	isUnfinished := func(id string) bool {
		r := records.Current(id)
		return r == nil || r.IsStillChanging()
	}
	last := plan.LastWithOutputs(runs)
	if last == nil || !last.Complete() || slices.ContainsFunc(plan.Awaited(stored.Value), isUnfinished) {
		return nil
	}
	awaited := strings.Join(stored.Value.Waits(), ", ")
	return NoValueError{words.ImportWithoutValue.With(q, exporter.Name, awaited).AsRefusal()}
}

// NoValueError means that an imported output has no value. A plan of the exporting stack may still bring one.
type NoValueError struct{ words.Message }

// Unwrap returns the message.
func (e NoValueError) Unwrap() error { return e.Message }

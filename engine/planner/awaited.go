package planner

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// Settle fills in the imports that a plan waits for, once the plans that bring them have run. The items and the fingerprint stay those
// that were reviewed: the run treats such an import like any other value that the plan did not know (S17).
// The plan that it returns is for one run, and must not be saved.
func Settle(ctx context.Context, env decide.Env, t *template.Template, in template.Binding, p *plan.Plan) (*plan.Plan, *template.Graph, error) {
	env.Earlier = nil // From here on only the store counts.
	if err := checkAwaited(ctx, env, p); err != nil {
		return nil, nil, err
	}
	settled := *p
	settled.Basis.Answers = slices.DeleteFunc(slices.Clone(p.Basis.Answers), func(a resource.Answered) bool { return a.Value.HasUnknown() })
	g, err := bindTo(ctx, env, t, in, p.Stack, settled.Basis)
	if err != nil {
		return nil, nil, err
	}
	settled.Basis.Answers = basis(env, g).Answers
	if from := settled.Awaits(); from != "" { // That stack's run has left the value unknown.
		return nil, nil, words.PlanIsAPreview.With(from).AsRefusal()
	}
	if g.Sources != p.Template.Sources || !plansExactly(p, g) {
		return nil, nil, ReshapedError{words.ImportReshapes.With(p.Awaits()).AsRefusal()}
	}
	return &settled, g, nil
}

// ReshapedError means that the awaited values give the template other resources than its plan has, for example through a condition.
type ReshapedError struct{ words.Message }

// Unwrap returns the message.
func (e ReshapedError) Unwrap() error { return e.Message }

// plansExactly reports whether a plan has a graph's resources and no others. An import may decide a condition.
func plansExactly(p *plan.Plan, g *template.Graph) bool {
	planned := map[string]bool{}
	for i := range p.Items {
		if it := &p.Items[i]; !it.Removal {
			planned[it.ID] = true
		}
	}
	return len(planned) == len(g.Resources) && !slices.ContainsFunc(g.Resources, func(r *template.Resource) bool { return !planned[r.ID] })
}

// checkAwaited refuses a plan that waits for another one which has not run and does not come first.
// The store might have an export of that name already, but not with the value that the review assumed.
func checkAwaited(ctx context.Context, env decide.Env, p *plan.Plan) error {
	for _, a := range p.Basis.Answers {
		comesFirst := slices.ContainsFunc(env.Earlier, func(earlier *plan.Plan) bool { return earlier.Fingerprint == a.Version })
		if !a.Value.HasUnknown() || comesFirst {
			continue
		}
		from := record.StackID{Name: a.From, Scope: p.Stack.Scope}
		from.Scope.Region = cmp.Or(a.Region, from.Scope.Region)
		err := env.Store.Read(ctx, func(v record.View) error {
			runs, err := v.Executions(from)
			ran := slices.ContainsFunc(runs, func(e record.Execution) bool { return e.Plan == a.Version && !e.Refused })
			if err == nil && (a.Version == "" || !ran) {
				return words.PlanIsAPreview.With(a.From).AsRefusal()
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

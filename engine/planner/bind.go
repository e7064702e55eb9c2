package planner

import (
	"cmp"
	"context"
	"fmt"
	"uuid"

	"reclaim/engine/decide"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/planner/crossstack"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Bind builds a stack's resource graph and resolves the template's lookups, such as imports and SSM parameters. It
// reuses the stack ID and Availability Zones from the stack's runs. planned holds a saved plan's stack ID and lookup
// results, and is nil for a new plan.
func Bind(ctx context.Context, env decide.Env, t *template.Template, in template.Binding, stack record.StackID,
	runs []record.Run, planned *record.Basis) (*template.Graph, error) {
	if stack.Scope.IsLocal() {
		g, err := t.Bind(in)
		if err == nil && len(g.Lookups) > 0 {
			return nil, words.CannotAsk.With(g.Lookups[0])
		}
		return g, err
	}
	return crossstack.BindTo(ctx, env, t, in, stack, basisOf(stack, runs, planned))
}

// RecheckSavedPlan checks a saved plan against the current state, and returns the lookups whose results have changed. It
// refuses a plan whose exports, imports or creates are no longer valid.
func RecheckSavedPlan(ctx context.Context, env decide.Env, p *plan.Plan) ([]resource.Answered, error) {
	if err := CheckMadeSinceHandover(ctx, env, p); err != nil {
		return nil, err
	}
	if err := crossstack.RecheckExports(ctx, env, p); err != nil {
		return nil, err
	}
	if err := recheckCreates(ctx, env, p); err != nil {
		return nil, err
	}
	return crossstack.ChangedLookups(ctx, env, p)
}

// basisOf returns the stack ID and the lookup results that a run must reuse.
func basisOf(stack record.StackID, runs []record.Run, planned *record.Basis) record.Basis {
	if planned != nil && planned.StackID != "" {
		return *planned
	}
	isKept := func(a resource.Answered) bool {
		return a.Kind == resource.LookupZones || a.Kind == resource.LookupNestedID
	}
	return record.Basis{
		StackID: cmp.Or(record.StackIDOf(runs), newStackID(stack)),
		Answers: lists.Filter(record.Used(runs), isKept),
	}
}

// newStackID returns a stack ID in CloudFormation's format. It includes a UUID, because templates derive names from
// that part.
func newStackID(stack record.StackID) string {
	at := stack.Scope
	return fmt.Sprintf("arn:%s:cloudformation:%s:%s:stack/%s/%s", at.Partition, at.Region, at.Account, stack.Name, uuid.NewV4())
}

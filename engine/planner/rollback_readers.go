package planner

import (
	"context"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/release"
)

// noteSkippedReader says on a custom resource's item that the rollback will skip its Update (S24). For example, the
// handler reads the SSM parameter /shop/table, which the release changed in another stack. Unless an earlier plan of
// this rollback restores the parameter, the handler would read the release's value again.
func (m *maker) noteSkippedReader(ctx context.Context, it *plan.Item, s *decide.Subject) {
	if s.Custom == nil || s.Custom.Next.Type != resource.UpdateRequest {
		return
	}
	var unrestored []release.UnrestoredParameter
	m.fail(m.Env.Store.Read(ctx, func(v record.View) (err error) {
		unrestored, err = release.UnrestoredParameters(v, m.Stack, pass.RunIDs(m.restoration.Undone))
		return err
	}))
	for _, parameter := range unrestored {
		scope := m.Stack.Scope
		scope.Region = parameter.Region
		restores := func(p *plan.Plan) bool { return p.WrittenParameter(scope, parameter.Name).IsSet() }
		if resource.ReadsParameter(it.Type, s.Desired, parameter.Name) && !slices.ContainsFunc(m.Env.Earlier, restores) {
			it.Explain(parameter.WhySkipped(m.Env.Flags))
			return
		}
	}
}

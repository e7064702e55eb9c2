package plan

import (
	"context"
	"slices"

	"reclaim/engine/action"
	"reclaim/engine/record"
	"reclaim/engine/resource"
)

// narrowed limits the read of a recorded object. Only a plan shows what was set outside, so a deploy and a removal skip unset params.
func (s *Subject) narrowed(ctx context.Context) context.Context {
	r, schema, desired, wanted := s.Record, s.recorded(), s.Desired, s.Wanted
	if r == nil || wanted && !s.Preflight {
		return ctx
	}
	return resource.Needing(ctx, resource.Need{Obstacles: !wanted, Param: func(name string) bool {
		f := schema.Param(name)
		baseline := wanted && r.Status != record.Created && f != nil && f.Loose // the record keeps what the service filled in (S29)
		return baseline || desired[name].IsSet() || r.Params[name].IsSet() || r.Pending[name].IsSet() || slices.Contains(schema.Detaches, name)
	}})
}

// findObstacles reads what would stop the delete of an object that must be replaced. If that read fails, the delete will tell.
func (s *Subject) findObstacles(ctx context.Context, env Env, p resource.Provider) {
	if !s.Wanted || s.Record == nil || s.Look.Obs == nil || !p.Schema().Obstacles || Decide(*s).Action != action.Replace {
		return
	}
	ctx = resource.Needing(ctx, resource.Need{Obstacles: true, Param: func(string) bool { return false }})
	if l := At(ctx, env.Cloud, p, s.Stack.Scope, s.Look.Obs.Key); l.Obs != nil {
		s.Look.Obs.Obstacles = l.Obs.Obstacles
	}
}

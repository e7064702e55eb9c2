package decide

import (
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Prefetch reads the object at a key before Observe needs it, with the params that a plan would ask for.
// r is the record of the object, or nil if there is none.
func Prefetch(ctx context.Context, env Env, p resource.Provider, scope resource.Scope, key resource.Key, r *record.Record) *Prefetched {
	read := &Prefetched{Key: key, Began: env.Now()}
	if r != nil {
		read.asked = env.askedByPlan(p.Schema(), r, nil)
		ctx = resource.Expecting(resource.Needing(ctx, resource.Need{Param: read.asked, IndexStatus: r.MayFillIndex()}), r.Output)
	}
	read.Look = At(ctx, env.Cloud, p, scope, key)
	return read
}

// askedByPlan returns a filter for the params that a plan reads of a recorded object. It passes all params except
// those that are read on demand, and that neither the template nor the record has.
func (env Env) askedByPlan(schema *resource.Schema, r *record.Record, desired value.Map) func(param string) bool {
	return func(name string) bool {
		f := schema.Param(name)
		if f == nil || !f.OnDemand || env.ReadsAllParams {
			return true
		}
		isInEcho := r.Echo != nil && r.Echo.Shown[name].IsSet()
		isRecorded := r.Params[name].IsSet() || r.Pending[name].IsSet() || isInEcho
		return desired[name].IsSet() || isRecorded
	}
}

// covers reports whether the read has asked for all of a type's params that a filter passes.
func (read *Prefetched) covers(schema *resource.Schema, needed func(param string) bool) bool {
	if read.asked == nil {
		return true
	}
	return !slices.ContainsFunc(schema.Params, func(f resource.Field) bool {
		return f.OnDemand && needed(f.Name) && !read.asked(f.Name)
	})
}

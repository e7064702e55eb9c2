package recovery

import (
	"context"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
)

// The create of a function's version publishes whatever code the function has at that moment. The same request can therefore make
// another object later, such as a version of a hotfix under the name of a release. A deploy first gives the function its code. A recovery
// has no template, so it repeats such a create only while nothing has changed (S19).

// capturesOtherState reports whether repeating a record's create may publish different content than its first attempt
// would have.
func (g *Gatherer) capturesOtherState(ctx context.Context, r *record.Record, schema *resource.Schema) (bool, error) {
	if !schema.Captures || g.HasTemplate || r.Intent.Last() == nil {
		return false, nil
	}
	for _, ref := range r.DependsOn {
		var source record.Record
		var found bool
		err := g.Store.Read(ctx, func(v record.View) (err error) {
			source, found, err = v.Record(r.Stack, ref.ID, ref.Gen)
			return err
		})
		if err != nil {
			return false, err
		}
		if !found || source.TouchedAt.After(r.Intent.Last().SentAt) || g.mayRunOtherCode(ctx, &source) {
			return true, nil
		}
	}
	return false, nil
}

// mayRunOtherCode reports whether a record's witness, such as the hash of a function's code, has changed or cannot be
// read.
func (g *Gatherer) mayRunOtherCode(ctx context.Context, r *record.Record) bool {
	p, ok := g.provider(r.Type)
	if !ok || p.Schema().Witness.Name == "" {
		return false
	}
	read := resource.Reader{Cloud: g.Cloud, Provider: p, Scope: r.Stack.Scope}.Read(ctx, r.Key)
	if len(read.Found) == 0 {
		return true
	}
	compared := diff.Compare(diff.Input{Schema: p.Schema(), Desired: r.Params, Recorded: r.Params, Observed: &read.Found[0].Observation,
		Sealer: g.Sealer, Deployed: true, Echo: r.Echo, Output: r.Output})
	return slices.ContainsFunc(compared.Fields, func(f diff.Field) bool { return f.Overwrites && p.Schema().Witness.Covers(f.Path) })
}

// withholdRetry removes the option to retry a create that may now publish different content. Only a deploy may repeat
// such a create.
func (q *inquiry) withholdRetry(f *Finding) {
	isRetry := func(o Option) bool { return o.Choice == action.Retry }
	if !q.CapturesOther || !slices.ContainsFunc(f.Offered, isRetry) {
		return
	}
	f.Offered = slices.DeleteFunc(f.Offered, isRetry)
	f.Auto = false
	f.Default = action.Later
	f.setWhy(words.WouldPublishOther.With())
}

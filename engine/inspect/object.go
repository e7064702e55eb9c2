package inspect

import (
	"context"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/planner"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// checkObject reads the object of a resource that CloudFormation believes in, and compares it.
func (c *checker) checkObject(ctx context.Context, r *Resource, id string, cause Cause) {
	from, ok := reader(c.env, c.Scope, r.Type)
	if !ok {
		r.uncheck(words.InspectNoReader)
		return
	}
	schema := from.Provider.Schema()
	res := c.resolve(ctx, from.Provider, id)
	before, tried := c.fromEvents(id, r.Type)
	sought := res
	if before != nil { // the template may be that of the failed update, with another key
		sought = decide.Resolved{Desired: before}
	}
	need := resource.NeedOf(ctx)
	need.Obstacles = cause.Kind == DeleteFailed || (c.leaves != nil && c.leaves(r.ID))
	found := locate(resource.Needing(ctx, need), from, r.Physical, sought)

	declared := c.declaredParams(id, schema, res, found.Object, tried != nil)
	compared := sides{schema: schema, before: before, tried: tried, sealer: c.sealer, hides: c.hider(declared, before, tried), isAttribute: c.isAttribute}
	if before == nil {
		compared.before = declared
	}
	found.Object, r.edited = compared.readCopies(ctx, from, found.Object)
	r.HasTried = tried != nil
	r.Object = found.Object
	r.Declared = declared
	r.sides = compared
	r.take(found, compared)
	c.readPolicy(ctx, r)
	if need.Obstacles && found.Object != nil {
		r.Blockers = blockersOf(from.Provider, found.Object)
	}
	updateIsOpen := strings.HasPrefix(c.stack.Status, "UPDATE_") && !c.stack.Stable()
	if updateIsOpen && before == nil && len(r.Fields) > 0 {
		r.Remarks = append(r.Remarks, unconfirmed(words.InspectWhichOne))
	}
	switch cause.Kind {
	case RollbackFailed:
		r.explainSkip()
	case DeleteFailed:
		r.explainDelete()
	}
}

// declaredParams makes an object known to its dependents. It returns the template's params without a generated name, and beside an event's
// also without those that Reclaim derives: an event has neither, and that is no difference.
func (c *checker) declaredParams(id string, schema *resource.Schema, res decide.Resolved, obs *resource.Observation, besideEvent bool) value.Map {
	params := res.Desired
	if params == nil {
		return nil
	}
	if obs != nil {
		params = planner.AsDeployed(schema, res, obs)
		c.known.Set(id, schema, params, schema.Conceal(obs.Output, params))
	}
	if res.Generated {
		params = params.Without(schema.Name.Param)
	}
	if besideEvent {
		params = params.Without(slices.Collect(maps.Keys(schema.Derived))...)
	}
	return params
}

// take sets the state and the fields from a search.
func (r *Resource) take(found planner.Located, compared sides) {
	switch {
	case found.Gone:
		r.State = Gone
		compared.compare(r, nil)
	case found.Object == nil:
		r.State = Unchecked
		r.Remarks = append(r.Remarks, whyNotFound(found))
		r.notFound = true
		compared.compare(r, nil)
	case compared.before == nil:
		r.uncheck(words.InspectNoSettings)
	default:
		compared.compare(r, found.Object)
	}
}

// fromEvents returns a resource's params before an update that did not succeed, and as that tried them. Either may be nil.
func (c *checker) fromEvents(id, typ string) (before, tried value.Map) {
	if succeeded(c.top().Stack) {
		return nil, nil
	}
	forward, _ := c.stack.operation.aroundRollback()
	update := forward.of(id).last(func(e cfn.Event) bool { return strings.HasPrefix(e.Status, "UPDATE_") && e.Properties != "" })
	tried = eventParams(c.env, typ, update.Properties)
	if tried == nil {
		return nil, nil
	}
	earlier := c.stack.events[:len(c.stack.events)-len(c.stack.operation)]
	completed := earlier.of(id).last(func(e cfn.Event) bool { return strings.HasSuffix(e.Status, "_COMPLETE") && e.Properties != "" })
	return eventParams(c.env, typ, completed.Properties), tried
}

// hider hides a whole param if any side has a secret in it, because the read may have that secret at another place of a list.
// Without the template's params nothing says where the secrets are.
func (c *checker) hider(declared, before, tried value.Map) func(param string) bool {
	return func(param string) bool {
		secret := declared[param].HasSecret() || before[param].HasSecret() || tried[param].HasSecret()
		maybeSecret := declared[param].HasUnknown() && c.stack.mayHaveSecrets()
		return declared == nil || secret || maybeSecret
	}
}

// isAttribute is false for what a handler or a nested stack returns, which may be empty.
func (c *checker) isAttribute(ref string) bool {
	id, _, _ := strings.Cut(ref, ".")
	typ := c.stack.Resources[id].Type
	return typ != "" && typ != cfn.NestedType && !resource.IsCustom(typ)
}

// reader returns false for a type that cannot be read in the cloud.
func reader(env Env, scope resource.Scope, typ string) (resource.Reader, bool) {
	p, ok := env.Cloud.Provider(typ)
	return resource.Reader{Cloud: env.Cloud, Provider: p, Scope: scope}, ok && !p.Schema().Local && !resource.IsCustom(typ)
}

// locate does not trust a name that the physical ID lacks: it may be that of a failed replacement, or have a ? for another character.
func locate(ctx context.Context, from resource.Reader, physical string, res decide.Resolved) planner.Located {
	rule := from.Provider.Schema().Name
	if rule != nil && !res.Desired[rule.Param].IsSet() {
		res.Generated = true
	}
	found := planner.Locate(ctx, from, physical, res)
	if found.Object != nil || rule == nil || res.Generated {
		return found
	}
	if name, known := res.Desired[rule.Param].Str(); known && strings.Contains(physical, name) {
		return found
	}
	res.Generated = true
	return planner.Locate(ctx, from, physical, res)
}

func whyNotFound(found planner.Located) Remark {
	if found.Err != nil {
		return unreadable(found.Err)
	}
	if found.Unseen {
		return remark(words.EmulatorCannotSee, "It")
	}
	return remark(words.InspectNotFound)
}

// explainSkip says what a skip of the resource would leave to repair.
func (r *Resource) explainSkip() {
	unverified := lists.Filter(r.Gaps, func(g Gap) bool { return g.Path != StrayPolicy })
	switch r.State {
	case AsBefore:
		if len(unverified) == 0 {
			r.say(words.InspectSkipSafe)
		}
	case Gone:
		r.say(words.InspectSkipGone)
	case AsTried, Differs:
		wrong := lists.Filter(r.Fields, func(f Field) bool { return f.notBefore })
		r.say(words.InspectSkipDiffers, strings.Join(lists.Map(wrong, func(f Field) string { return string(f.Path) }), ", "))
	}
	if len(unverified) > 0 {
		r.say(words.InspectSkipUnsure, strings.Join(lists.Map(unverified, func(g Gap) string { return string(g.Path) }), ", "))
	}
}

// explainDelete says whether a delete would still fail.
func (r *Resource) explainDelete() {
	for _, b := range r.Blockers {
		r.say(words.InspectBlocked, b.Why)
	}
	switch {
	case r.State == Gone:
		r.say(words.InspectDeleteGone)
	case r.Object != nil && len(r.Blockers) == 0:
		r.say(words.InspectNoBlocker)
	}
}

// A Blocker keeps an object from being deleted.
type Blocker struct {
	Why        string
	Holder     string // the type of the other object that is in the way, if it is one
	IsContents bool
}

// blockersOf makes the checks that Reclaim makes before a delete of its own (S42).
func blockersOf(p resource.Provider, obs *resource.Observation) []Blocker {
	blockers := lists.Map(obs.Obstacles, func(o resource.Obstacle) Blocker {
		return Blocker{Why: o.Err.Error(), Holder: o.Type, IsContents: o.Type == ""}
	})
	// Unmake only plans calls, and sends none.
	if _, err := p.Unmake(resource.Delete{Key: obs.Key, Expect: obs.Identity, Recorded: obs.Params, Consent: true}, obs); err != nil {
		blockers = append(blockers, Blocker{Why: err.Error()})
	}
	return slices.CompactFunc(blockers, func(a, b Blocker) bool { return a.Why == b.Why })
}

package planner

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/crossstack"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file is the search ("survey") behind "state rebuild", which restores a stack's records after the store was lost.
// It walks the template as a plan does, and looks for each resource's object. For example, a queue that has the
// ownership tags of this stack and logical ID is Found, and gets a record. A type without tags, such as a queue policy,
// is only listed as Untagged, because nothing proves whose it is. Start at MakeSurvey.

// surveyor holds the state of one survey.
type surveyor struct {
	*maker
	result *plan.Survey // guarded by mu
	proven *plan.Known  // the objects that outputs may use
	tagged sync.Map     // see findUnderOtherNames
}

// MakeSurvey finds the objects of a stack that has no records. from is the ID of the lost store, or "" for any. It only reads.
func MakeSurvey(ctx context.Context, env decide.Env, g *template.Graph, stack record.StackID, from string) (*plan.Survey, error) {
	// Plan as for an import, because the original CloudFormation stack may still have the same exports.
	m, err := newTemplateMaker(ctx, env, g, stack, Options{Importing: true})
	if err != nil {
		return nil, err
	}
	if !m.State.Empty() {
		return nil, words.RebuildRecorded.With(stack.Name)
	}
	m.State.Stores = []string{from} // Treat the lost store's tags as this store's own.
	m.search.ownStoreOnly = true
	m.Decisions.SearchThoroughly()
	sv := &plan.Survey{Stack: stack, Baselines: map[string]diff.Input{}}
	su := &surveyor{maker: m, result: sv, proven: plan.NewKnown()}
	m.templateItems(ctx, su.surveyResource)
	if m.err != nil {
		return nil, m.err
	}
	if err := cmp.Or(ctx.Err(), su.addUnnamed(), su.addExports(ctx)); err != nil {
		return nil, err
	}
	slices.Sort(sv.Assumed)
	slices.Sort(sv.Stores)
	sv.Stores = slices.Compact(sv.Stores)
	for _, list := range [][]plan.Surveyed{sv.Found, sv.Untagged, sv.Missing, sv.Custom, sv.Unproven} {
		slices.SortFunc(list, func(a, b plan.Surveyed) int {
			return cmp.Or(b.CreatedAt.Compare(a.CreatedAt), strings.Compare(a.Type, b.Type), strings.Compare(a.ID, b.ID))
		})
	}
	return sv, nil
}

// surveyResource is like planResource, but also searches under other names, and adds the outcome to the survey.
func (su *surveyor) surveyResource(ctx context.Context, r *template.Resource) (plan.Item, error) {
	s, err := su.observe(ctx, r)
	if err != nil {
		return plan.Item{}, err
	}
	if err := su.findUnderOtherNames(ctx, s); err != nil {
		return plan.Item{}, err
	}
	it, err := su.makeItem(ctx, s)
	if err != nil {
		return plan.Item{}, err
	}
	return it, su.add(s)
}

// add adds one resource to the survey. If the search failed, it returns an error instead of reporting the resource as
// missing.
func (su *surveyor) add(s *decide.Subject) error {
	schema := s.Provider.Schema()
	obs := s.Look.Object()
	switch {
	case s.Look.Err != nil:
		return words.RebuildUnread.With(s.ID, s.Look.Err)
	case s.Look.Partial.Unwrap() != nil:
		return words.RebuildUnread.With(s.ID, s.Look.Partial)
	case obs != nil && obs.Owner == nil && schema.HasTags():
		return words.RebuildUnread.With(s.ID, words.OwnerUnreadable.With())
	case len(s.Look.Ours) > 1:
		var all []string
		for _, c := range s.Look.Ours {
			all = append(all, schema.Physical(c.Key)+" (store "+c.Owner[resource.TagStore]+")")
		}
		return words.RebuildSeveral.With(s.ID, strings.Join(all, ", "))
	}
	su.mu.Lock()
	defer su.mu.Unlock()
	entry := plan.Surveyed{ID: s.ID, Type: schema.Type}
	switch {
	case obs != nil && s.OwnTags(obs.Owner):
		// The tags prove that the object belongs to this resource.
		entry.Physical = schema.Physical(obs.Key)
		entry.CreatedAt = obs.CreatedAt
		su.result.Found = append(su.result.Found, entry)
		su.addRecord(s, obs)
		su.result.Stores = append(su.result.Stores, obs.Owner[resource.TagStore])
		if !value.Of(s.Desired).HasUnknown() { // Otherwise the next plan may replace it, which an importer would block.
			su.proven.Set(s.ID, schema, s.Desired, schema.Conceal(obs.Output, s.Desired))
		}
	case s.IsCustom() && !resource.HandledByReclaim(s.Desired): // Reclaim's built-in handlers are safe to repeat.
		su.result.Custom = append(su.result.Custom, entry)
		su.result.Unproven = append(su.result.Unproven, entry)
	case s.IsCustom():
		su.result.Missing = append(su.result.Missing, entry)
	case searchFinds(schema):
		// The search would have found a tagged object, so there is none.
		su.result.Missing = append(su.result.Missing, entry)
		if s.MayDouble() { // An import, a take-over or a move may have been unable to tag the object.
			su.result.Unproven = append(su.result.Unproven, entry)
		}
	default:
		if obs != nil {
			entry.Physical = schema.Physical(obs.Key)
		} else if len(s.Lookalikes) == 1 {
			entry.Physical = s.Lookalikes[0]
			i := slices.IndexFunc(s.Look.Others, func(c resource.Candidate) bool { return schema.Physical(c.Key) == entry.Physical })
			obs = &s.Look.Others[i].Observation
		}
		su.result.Untagged = append(su.result.Untagged, entry)
		if s.MayDouble() {
			su.result.Unproven = append(su.result.Unproven, entry)
		}
	}
	if entry.Physical != "" { // Its values are needed to find its dependents.
		su.Known.Set(s.ID, schema, s.Desired, obs.Output)
	}
	return nil
}

// searchFinds reports whether a survey can find every object of a type that has its ownership tags.
func searchFinds(schema *resource.Schema) bool {
	reachable := !schema.Unlisted || schema.KeyByParams()
	return schema.HasTags() && reachable
}

// addExports adds the stack's imports to the survey, and the outputs that can be resolved from the found objects. The
// next deploy restores the other outputs.
func (su *surveyor) addExports(ctx context.Context) error {
	isImport := func(a resource.Answered) bool { return a.Kind == resource.LookupExport }
	su.result.Basis.Answers = lists.Filter(su.Graph.Answers, isImport)
	outputs, err := su.Graph.ResolveOutputs(su.proven.Attribute)
	if err != nil {
		return err
	}
	su.result.Outputs = slices.DeleteFunc(outputs, func(o template.ResolvedOutput) bool { return o.Value.HasUnknown() })
	su.Plan.Outputs = plan.AppendOutputs(nil, su.result.Outputs, su.Env.Sealer)
	return crossstack.CheckExports(ctx, su.Draft)
}

// addUnnamed lists the objects in the stack's inventory that match no resource found from the template, so that the
// user learns of them.
func (su *surveyor) addUnnamed() error {
	for why := range su.search.failures {
		return words.RebuildUnread.With(su.Stack.Name, why)
	}
	if su.search.inventory == nil {
		return nil
	}
	listed, err := su.search.inventory("")
	if err != nil {
		return words.RebuildUnread.With(su.Stack.Name, err)
	}
	for _, l := range listed {
		if !slices.ContainsFunc(su.result.Found, func(f plan.Surveyed) bool { return resource.TagValueOf(f.ID) == l.Resource }) {
			su.result.Unnamed = append(su.result.Unnamed, l.ARN)
		}
	}
	return nil
}

// addRecord adds the record of a found object. The user has named the template of the last deploy, so its values are
// the baseline, and what differs from them is drift: a token that somebody has filled in by hand stays (S66).
func (su *surveyor) addRecord(s *decide.Subject, obs *resource.Observation) {
	inferred := su.assumeSeeds(s, su.lastParams(s, obs))
	r := rebuilt(s, obs, inferred)
	baseline, isUsable := baselineOf(s, obs, inferred)
	if isUsable {
		r.Params = baseline.Recorded
		r.Unconfirmed = unconfirmedInputs(su.Graph, su.Graph.Resource(s.ID), baseline)
		baseline.Desired = baseline.Recorded
		su.result.Baselines[s.ID] = baseline
	}
	su.result.Records = append(su.result.Records, r)
}

// baselineOf returns the comparison of an object with its template as the deployed one. The baseline omits what a deploy
// would change without being able to keep it as drift: immutable values that differ, and values that no read shows. It
// is unusable if an omitted or unknown value could then be mistaken for an edit that needs a replacement.
func baselineOf(s *decide.Subject, obs *resource.Observation, inferred value.Map) (_ diff.Input, isUsable bool) {
	in := diff.Input{Schema: s.Provider.Schema(), Desired: s.Desired, Recorded: inferred, Observed: obs, Sealer: s.Sealer}
	unassumed := diff.Compare(in).Fields
	deployed := value.OfMap(s.Desired)
	for _, f := range slices.Backward(unassumed) { // Removing an item of a list shifts the later ones.
		if f.Verdict == diff.Changed || f.Replaces() {
			deployed = deployed.WithAt(f.Path, value.Value{})
		}
	}
	in.Recorded = deployed.Rewrite(unknownAsSecret).Fields()
	in.Deployed = true
	awaitsImmutable := slices.ContainsFunc(unassumed, func(f diff.Field) bool { return f.Immutable && f.Verdict == diff.Unknown })
	addsReplacement := slices.ContainsFunc(diff.Compare(in).Fields, diff.Field.Replaces) && !slices.ContainsFunc(unassumed, diff.Field.Replaces)
	return in, !awaitsImmutable && !addsReplacement
}

// lastParams returns the few params that can be inferred without a baseline: a generated name, confirmed immutable
// values, and placeholders for secrets.
func (su *surveyor) lastParams(s *decide.Subject, obs *resource.Observation) (last value.Map) {
	schema := s.Provider.Schema()
	if s.Generated {
		last = last.With(schema.Name.Param, value.Of(s.Name))
	}
	// Record the immutable values that match. A form that AWS normalized, such as a zone name with a trailing dot,
	// matches only if the value is recorded, and would otherwise cause a replacement (S28).
	for _, f := range diff.Compare(diff.Input{Schema: schema, Desired: s.Desired, Recorded: s.Desired, Observed: obs}).Fields {
		v := s.Desired[string(f.Path)]
		confirmed := f.Verdict == diff.Match && v.IsSet() && f.Observed.IsSet()
		if f.Immutable && confirmed && !v.HasSensitive() {
			last = last.With(string(f.Path), v)
		}
	}
	// Treat values from a custom resource as secret, because only the lost record said whether they were (S32).
	fromHandler := slices.ContainsFunc(s.DependsOn, func(id string) bool {
		r := su.Graph.Resource(id)
		return r != nil && resource.IsCustom(r.Type)
	})
	for name, v := range s.Desired {
		if fromHandler && v.HasUnknown() {
			last = last.With(name, s.Sealer.Seal(v.Rewrite(unknownAsSecret)))
		}
	}
	return last
}

// assumeSeeds adds the template's values for the type's Seeds to a rebuilt record's params, and lists them in the
// survey. The next deploy would otherwise overwrite a secret that was rotated or filled in by hand (S85).
func (su *surveyor) assumeSeeds(s *decide.Subject, params value.Map) value.Map {
	for _, name := range s.Provider.Schema().Seeds {
		if v := s.Desired[name]; !v.IsNil() && !v.HasUnknown() {
			params = params.With(name, v)
			su.result.Assumed = append(su.result.Assumed, s.ID+"."+name)
		}
	}
	return params
}

func unknownAsSecret(v value.Value) value.Value {
	if v.Kind() == value.Unknown {
		return value.Of("unknown").AsSensitive()
	}
	return v
}

// rebuilt returns a new record for an object that was found by its tags.
func rebuilt(s *decide.Subject, obs *resource.Observation, last value.Map) record.Record {
	schema := s.Provider.Schema()
	r := record.Record{Stack: s.Stack, ID: s.ID, Type: schema.Type, Gen: s.LastGen + 1, Status: record.Updating, Origin: record.ByCreate,
		Key: obs.Key, Physical: schema.Physical(obs.Key), Claim: schema.Claim(s.Stack.Scope, obs.Key), Identity: obs.Identity,
		Nonce: obs.Owner[resource.TagNonce], Output: s.Sealer.SealMap(schema.Conceal(obs.Output, s.Desired)), UpdatedAt: s.Now.UTC(),
		Params: last, DependsOn: s.Refs, DeletionPolicy: s.Policies.Deletion, UpdateReplacePolicy: s.Policies.UpdateReplace}
	if r.Nonce == "" {
		r.Origin = record.ByAdopt
	}
	return r
}

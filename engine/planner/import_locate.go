package planner

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

const cfnStackTag = "aws:cloudformation:stack-id"

// locate finds a resource by the ID that CloudFormation lists. That is what Ref gives, which may be a key, a part of one, or neither.
func (im *importer) locate(ctx context.Context, p resource.Provider, id string, res decide.Resolved) (*resource.Observation, error) {
	_, listed := im.source(id)
	schema, params := p.Schema(), res.Desired
	if res.Generated {
		params = params.Without(schema.Name.Param)
	}
	// Policies, routes and the like are found by their properties alone: CloudFormation makes their IDs up.
	_, keyed := schema.KeyOf(params, "")
	madeUp := keyed && schema.Name == nil && !schema.Taggable()
	from := resource.Reader{Cloud: im.env.Cloud, Provider: p, Scope: im.stack.Scope}
	var failure error
	only := func(keys []resource.Key) (found *resource.Observation) {
		for _, key := range keys {
			a := from.Read(ctx, key)
			if failure = cmp.Or(failure, a.Err); len(a.Found) > 0 && (madeUp || hasID(schema, &a.Found[0].Observation, listed.Physical)) {
				if found != nil && !found.Key.Equal(a.Found[0].Key) {
					return nil
				}
				found = &a.Found[0].Observation
			}
		}
		return found
	}
	obs := only(guessKeys(schema, params, listed.Physical))
	if res.Generated {
		params = params.With(schema.Name.Param, value.Of(lastPart(listed.Physical)))
	}
	for _, part := range []string{listed.Physical, ""} {
		if obs == nil && !keyed {
			a := from.Find(ctx, resource.Query{Key: schema.Place(params), Like: params, Part: part})
			failure = cmp.Or(failure, a.Err, a.Partial.Unwrap())
			obs = only(decide.KeysOf(a.Found)) // a list may lack what Ref gives
		}
	}
	if obs != nil {
		return obs, nil
	}
	if failure != nil {
		return nil, fmt.Errorf("read %s (%s): %w", id, listed.Physical, failure)
	}
	return nil, words.ImportNotFound.With(id, schema.Type, listed.Physical)
}

// guessKeys returns the keys that a physical ID may stand for.
func guessKeys(schema *resource.Schema, params value.Map, physical string) (keys []resource.Key) {
	if key, ok := schema.KeyOf(params, ""); ok {
		return []resource.Key{key}
	}
	if key, err := schema.ParsePhysical(physical, ""); err == nil {
		keys = append(keys, key)
	}
	known := schema.Place(params)
	maps.DeleteFunc(known, func(part, _ string) bool { return !slices.Contains(schema.Key, part) })
	missing := slices.DeleteFunc(slices.Clone(schema.Key), func(part string) bool { return known[part] != "" })
	if len(missing) != 1 {
		return keys
	}
	for _, text := range []string{physical, lastPart(physical)} {
		key := maps.Clone(known)
		if key[missing[0]] = text; !slices.ContainsFunc(keys, key.Equal) {
			keys = append(keys, key)
		}
	}
	return keys
}

func lastPart(id string) string { return id[strings.LastIndexAny(id, "|/:")+1:] }

// hasID reports whether an object goes by a physical ID.
func hasID(schema *resource.Schema, o *resource.Observation, physical string) bool {
	return o.Output[schema.Ref].Reveal() == physical || // it may be a secret
		state.NamedIn(value.Of([]any{map[string]string(o.Key), schema.Physical(o.Key), o.Output, o.Params[schema.Ref]}))(physical)
}

// checkOwner refuses what another stack or store has (S3, S4).
func (im *importer) checkOwner(ctx context.Context, rec *record.Record, obs *resource.Observation) error {
	stack, _ := im.source(rec.ID)
	by, err := record.ClaimantIn(ctx, im.env.Store, rec.Claim)
	switch tagged, store := obs.Owner[cfnStackTag], obs.Owner[resource.TagStore]; {
	case by != nil && by.Stack != rec.Stack:
		return words.ImportOwned.With(rec.ID, rec.Physical, by.Stack)
	case tagged != "" && tagged != stack.ID:
		return words.ImportOwned.With(rec.ID, rec.Physical, tagged)
	case store != "" && store != im.env.Store.ID():
		return words.ImportOwned.With(rec.ID, rec.Physical, "store "+store)
	}
	return err
}

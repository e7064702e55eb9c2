package plan

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/look"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

const cfnStackTag = "aws:cloudformation:stack-id"

// locate finds a resource by the ID that CloudFormation lists. That is what Ref gives, which may be a key, a part of one, or neither.
func (im *importer) locate(ctx context.Context, p resource.Provider, id string, res Resolved) (*resource.Observation, error) {
	_, listed := im.source(id)
	schema, params := p.Schema(), res.Desired
	if res.Generated {
		params = params.Without(schema.Name.Param)
	}
	// Policies, routes and the like are found by their properties alone: CloudFormation makes their IDs up.
	_, keyed := schema.KeyOf(params, "")
	madeUp := keyed && schema.Name == nil && !schema.Taggable()
	from := look.From{Cloud: im.env.Cloud, Provider: p, Scope: im.stack.Scope}
	var failure error
	pick := func(a look.Answer) *resource.Observation {
		failure = cmp.Or(failure, a.Err)
		found := slices.DeleteFunc(a.Found, func(c resource.Candidate) bool { return !madeUp && !hasID(schema, &c.Observation, listed.Physical) })
		if len(found) != 1 {
			return nil
		}
		return &found[0].Observation
	}
	for _, key := range guessKeys(schema, params, listed.Physical) {
		if obs := pick(from.Read(ctx, key)); obs != nil {
			return obs, nil
		}
	}
	if !keyed {
		if res.Generated {
			params = params.With(schema.Name.Param, value.Of(lastPart(listed.Physical)))
		}
		if obs := pick(from.Find(ctx, resource.Query{Key: schema.Place(params), Like: params})); obs != nil {
			return obs, nil
		}
	}
	if failure != nil {
		return nil, fmt.Errorf("read %s (%s): %w", id, listed.Physical, failure)
	}
	return nil, words.ImportNotFound.With(id, schema.Type, listed.Physical)
}

// guessKeys returns the keys that a physical ID may stand for, the likeliest first.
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
	return namedIn(value.Of([]any{map[string]string(o.Key), schema.Physical(o.Key), o.Output, o.Params[schema.Ref]}))(physical)
}

// checkOwner refuses what another stack or store has (S3, S4).
func (im *importer) checkOwner(ctx context.Context, rec *record.Record, obs *resource.Observation) error {
	stack, _ := im.source(rec.ID)
	by, err := claimant(ctx, im.env.Store, rec.Claim)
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

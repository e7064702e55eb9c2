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
	"reclaim/engine/planner/custody"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// This file finds an imported resource's object from the physical ID that CloudFormation lists. That ID is the value of
// Ref, which is not always the key that a read needs:
//   - For a role, it is the key: the role's name.
//   - For an API's stage, it is only one part. The API's ID comes from the template.
//   - For an AWS::IAM::Policy, it is a string that CloudFormation made up, so only the properties identify the object.
//
// Locate reads each key that the ID may stand for (guessKeys), and searches if the template does not give the key.

// locate reads the object for one of the stack's resources. It refuses the import if the object is not found.
func (im *importer) locate(ctx context.Context, p resource.Provider, id string, res decide.Resolved) (*resource.Observation, error) {
	if im.Graph.WholeOf(id) != "" {
		return im.locatePart(ctx, im.Graph.Resource(id))
	}
	_, listed := im.source(id)
	found := Locate(ctx, im.reader(p), listed.Physical, res)
	switch {
	case found.Object != nil:
		return found.Object, nil
	case found.Unseen:
		return nil, words.EmulatorCannotSee.With(id).AsRefusal()
	case found.Err != nil:
		return nil, fmt.Errorf("read %s (%s): %w", id, listed.Physical, found.Err)
	}
	return nil, words.ImportNotFound.With(id, p.Schema().Type, listed.Physical).AsRefusal()
}

func (im *importer) reader(p resource.Provider) resource.Reader {
	return resource.Reader{Cloud: im.env.Cloud, Provider: p, Scope: im.stack.Scope}
}

// Located is the result of Locate.
type Located struct {
	Object *resource.Observation // nil if it was not found
	Gone   bool                  // a read by exact key found nothing; a guess or search cannot prove this (S12)
	Unseen bool                  // an emulator did not find it, but may not be able to
	Err    error                 // the first read that failed, if there is no Object
}

// Locate finds an object by the physical ID that CloudFormation lists. res has the resource's template values.
func Locate(ctx context.Context, from resource.Reader, physical string, res decide.Resolved) Located {
	schema := from.Provider.Schema()
	params := res.Desired
	if res.Generated {
		params = params.Without(schema.Name.Param)
	}
	// Policies, routes and the like are found by their properties alone. CloudFormation invents their physical IDs,
	// which the service does not know.
	_, keyed := schema.KeyOf(params, "")
	hasOwnARN := !schema.KeyByParams() && strings.HasPrefix(physical, "arn:") // such as a subscription, although its create is an upsert
	hasNoOwnID := schema.Name == nil && !schema.Taggable() && schema.Identity != resource.Assigned && !hasOwnARN
	madeUp := keyed && schema.Name == nil && !schema.Taggable()
	var failure error
	sawAny := false
	answered := false // whether any read has succeeded, even without finding an object
	// only reads each key, and returns the object that has the physical ID. It returns nil unless exactly one does.
	only := func(keys []resource.Key, guessed bool) (found *resource.Observation) {
		for _, key := range keys {
			a := from.Read(ctx, key)
			// Once AWS has accepted one form of the ID, ignore its rejection of other guessed forms.
			isWrongGuess := guessed && answered && resource.Is(a.Err, resource.Rejected)
			if isWrongGuess {
				continue
			}
			answered = answered || a.Err == nil
			failure = cmp.Or(failure, a.Err)
			sawAny = sawAny || len(a.Found) > 0
			if len(a.Found) > 0 && (madeUp || HasID(schema, &a.Found[0].Observation, physical)) {
				if found != nil && !found.Key.Equal(a.Found[0].Key) {
					return nil
				}
				found = &a.Found[0].Observation
			}
		}
		return found
	}
	guesses := guessKeys(schema, params, physical)
	obs := only(guesses, true)
	idIsKey := len(guesses) > 0 && slices.Contains(schema.Key, schema.Ref) && !hasNoOwnID
	keyIsKnown := keyed || idIsKey
	gone := keyIsKnown && !sawAny && failure == nil
	if res.Generated {
		params = params.With(schema.Name.Param, value.Of(lastPart(physical)))
	}
	// Without a key, first search the objects whose ID contains the physical ID, and then search all objects.
	for _, part := range []string{physical, ""} {
		if obs == nil && !keyed {
			a := from.Find(ctx, resource.Query{Key: schema.Place(params), Like: params, Part: part})
			failure = cmp.Or(failure, a.Err, a.Partial.Unwrap())
			obs = only(decide.KeysOf(a.Found), false) // Read each result, because a listing may lack the Ref value.
		}
	}
	if obs != nil {
		return Located{Object: obs}
	}
	emulator, isEmulator := from.Cloud.(resource.Emulator)
	if failure == nil && isEmulator && emulator.MayPretend(ctx, schema.Type) {
		return Located{Unseen: true}
	}
	return Located{Gone: gone, Err: failure}
}

// guessKeys returns the keys that a physical ID may stand for.
func guessKeys(schema *resource.Schema, params value.Map, physical string) (keys []resource.Key) {
	if key, ok := schema.KeyOf(params, ""); ok {
		return []resource.Key{key}
	}
	if key, err := schema.ParsePhysical(physical, ""); err == nil {
		keys = append(keys, key)
	}
	if schema.DeriveKey != nil {
		params = schema.DeriveKey(params)
	}
	known := schema.Place(params)
	maps.DeleteFunc(known, func(part, _ string) bool { return !slices.Contains(schema.Key, part) })
	missing := slices.DeleteFunc(slices.Clone(schema.Key), func(part string) bool { return known[part] != "" })
	if len(missing) != 1 {
		return keys
	}
	for _, text := range []string{physical, lastPart(physical)} {
		key := maps.Clone(known)
		key[missing[0]] = text
		if !slices.ContainsFunc(keys, key.Equal) {
			keys = append(keys, key)
		}
	}
	return keys
}

// lastPart returns the end of an ARN, a path or a composite ID, which is usually the object's name.
func lastPart(id string) string { return id[strings.LastIndexAny(id, "|/:")+1:] }

// HasID reports whether the physical ID matches an object's key, its Ref value or one of its outputs.
func HasID(schema *resource.Schema, o *resource.Observation, physical string) bool {
	if o.Output[schema.Ref].Reveal() == physical { // It may be a secret, which the test below would skip.
		return true
	}
	names := value.Of([]any{map[string]string(o.Key), schema.Physical(o.Key), o.Output, o.Params[schema.Ref]})
	return state.NamedIn(names)(physical)
}

// checkOwner refuses to import an object that another stack or store owns (S3, S4).
func (im *importer) checkOwner(ctx context.Context, rec *record.Record, obs *resource.Observation) error {
	stack, _ := im.source(cmp.Or(im.Graph.WholeOf(rec.ID), rec.ID))
	by, err := record.ClaimantIn(ctx, im.env.Store, rec.Claim)
	tagged := obs.Owner[resource.TagCloudFormation]
	store := obs.Owner[resource.TagStore]
	inherited := by != nil && slices.Contains(im.ancestors, store) // The store was moved during the trial.
	switch {
	case by != nil && by.Stack != rec.Stack:
		return words.ImportOwned.With(rec.ID, rec.Physical, by.Stack).AsRefusal()
	case tagged != "" && tagged != stack.ID:
		return words.ImportOwned.With(rec.ID, rec.Physical, tagged).AsRefusal()
	case store != "" && store != im.env.Store.ID() && !inherited:
		rebuild := im.env.Flags.Line("state", "rebuild", "FILE", "--stack", im.stack.Name)
		return words.ImportOtherStore.With(rec.ID, rec.Physical, store, rebuild, custody.EndTrialCommand(im.env.Flags, im.stack, nil)).AsRefusal()
	}
	return err
}

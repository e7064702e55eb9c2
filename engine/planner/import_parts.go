package planner

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/input/template"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file imports the parts of an HTTP API that is defined by a Body. CloudFormation lists only the API, whereas
// Reclaim records each route, authorizer and integration. The API's ID proves that the parts belong to the stack. A
// route is found by its key, an authorizer by its name, and an integration through its route.

// locatePart reads one part of an API. It refuses the import if the part is not found.
func (im *importer) locatePart(ctx context.Context, part *template.Resource) (*resource.Observation, error) {
	find := im.findThroughUser
	if len(part.Schema.Natural) > 0 {
		find = im.findByNaturalKey
	}
	obs, err := find(ctx, part)
	switch {
	case err != nil:
		return nil, fmt.Errorf("read %s: %w", part.ID, err)
	case obs == nil:
		return nil, words.ImportPartMissing.With(part.ID, im.Graph.WholeOf(part.ID)).AsRefusal()
	}
	return obs, nil
}

// findByNaturalKey finds a part by its route key or name, independently of the other parts. It returns nil unless
// exactly one object matches.
func (im *importer) findByNaturalKey(ctx context.Context, part *template.Resource) (*resource.Observation, error) {
	p, _ := im.env.Cloud.Provider(part.Type) // The graph has only supported types.
	params := part.Sketch(im.known.Attribute)
	found := im.reader(p).Find(ctx, resource.Query{Key: part.Schema.Place(params), Like: params})
	matching := lists.Filter(found.Found, func(c resource.Candidate) bool { return c.ByKey })
	if len(matching) != 1 {
		return nil, cmp.Or(found.Err, found.Partial.Unwrap())
	}
	return &matching[0].Observation, nil
}

// findThroughUser finds a part by reading its ID from the part that refers to it. It returns nil if there is no such
// object.
func (im *importer) findThroughUser(ctx context.Context, part *template.Resource) (*resource.Observation, error) {
	user, param := im.userOf(part)
	if user == nil {
		return nil, nil
	}
	obs, err := im.locatePart(ctx, user)
	if err != nil || obs.Params.Text(param) == "" {
		return nil, err
	}
	p, _ := im.env.Cloud.Provider(part.Type)
	found := Locate(ctx, im.reader(p), lastPart(obs.Params.Text(param)), decide.Resolved{Desired: part.Sketch(im.known.Attribute)})
	return found.Object, found.Err
}

// userOf returns the part that refers to the given part, and the property that contains the reference.
func (im *importer) userOf(part *template.Resource) (user *template.Resource, param string) {
	for _, r := range im.Graph.Resources {
		if im.Graph.WholeOf(r.ID) == "" || !slices.Contains(r.DependsOn, part.ID) {
			continue
		}
		for name, written := range r.WrittenProperties(im.known.Attribute) {
			if slices.Contains(written.Uses, template.Use{ID: part.ID}) {
				return r, name
			}
		}
	}
	return nil, ""
}

// checkPartsDistinct refuses routes that share an integration, since each would have a record of that one object (S3).
func (im *Import) checkPartsDistinct() error {
	first := map[string]string{}
	for _, r := range im.Records {
		whole := im.Graph.WholeOf(r.ID)
		if whole == "" {
			continue
		}
		object := r.Type + " " + r.Physical
		if other := first[object]; other != "" {
			return words.ImportPartShared.With(other, r.ID, whole).AsRefusal()
		}
		first[object] = r.ID
	}
	return nil
}

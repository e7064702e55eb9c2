package decide

import (
	"encoding/hex"
	"iter"
	"slices"
	"strings"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// This file finds the parts of a publication, and computes their digests. A part is the publication's "original", such as a
// function or an API, or a resource of the original that the publication copies. For example, the method Orders has
// RestApiId: !Ref Api, and so has the deployment Release. Orders is then a part of Release, even if Release does not list
// it in DependsOn.
//
// Records store the digests. A change to how they are computed would replace every publication, or give it a false caveat.

// PartsOf returns the logical IDs of a publication's parts in the template. It returns nil for any other resource.
func (sh *Shared) PartsOf(publication string) []string { return sh.parts().byPublication[publication] }

// PartsBefore returns those of a publication's parts that can be planned before it.
func (sh *Shared) PartsBefore(publication string) []string {
	return lists.Filter(sh.PartsOf(publication), func(id string) bool { return !sh.isLate(publication, id) })
}

// isLate reports whether a part of a deployment depends on a deployment. The part of a version always precedes it.
func (sh *Shared) isLate(publication, part string) bool {
	return isDeployment(sh.graph.Resource(publication)) && sh.parts().late[part]
}

// partIndex has the parts of a template's publications. Its keys are logical IDs.
type partIndex struct {
	byPublication map[string][]string
	isPart        map[string]bool
	late          map[string]bool // the deployments, and all that depends on one
}

func (sh *Shared) indexParts() partIndex {
	publications := lists.Filter(sh.graph.Resources, isPublication)
	if len(publications) == 0 {
		return partIndex{}
	}
	index := partIndex{byPublication: map[string][]string{}, isPart: map[string]bool{}, late: map[string]bool{}}
	for _, r := range sh.graph.Resources {
		index.late[r.ID] = isDeployment(r) || slices.ContainsFunc(r.DependsOn, func(id string) bool { return index.late[id] })
	}
	originals := map[string]string{}
	for _, publication := range publications {
		original := sh.declaredOriginal(publication, publication.Schema)
		for _, r := range sh.graph.Resources {
			if !slices.Contains(publication.Schema.Copies.Types, r.Type) {
				continue
			}
			if originals[r.ID] == "" {
				originals[r.ID] = sh.declaredOriginal(r, publication.Schema)
			}
			if originals[r.ID] == original && (isDeployment(publication) || sh.graph.Precedes(r.ID, publication.ID)) {
				index.byPublication[publication.ID] = append(index.byPublication[publication.ID], r.ID)
				index.isPart[r.ID] = true
			}
		}
	}
	return index
}

func isPublication(r *template.Resource) bool { return r.Schema.Captures }

func isDeployment(r *template.Resource) bool { return r.Schema.Copies.IsOfAPI() }

// declaredOriginal returns a string that is equal for all the template's resources of one original. That also holds in a
// first deploy, where the original has no ID yet.
func (sh *Shared) declaredOriginal(r *template.Resource, publication *resource.Schema) string {
	attribute := func(id, name string) (value.Value, bool) {
		if source := sh.graph.Resource(id); source != nil && source.Type == publication.Copies.Original {
			name = "" // Ref and Fn::GetAtt both identify the original.
		}
		if deployed, isKnown := sh.deployedAttribute(id, name); isKnown {
			return deployed, true
		}
		return logicalName(id, name)
	}
	original, _ := attribute(r.ID, "")
	if r.Type != publication.Copies.Original {
		original = r.Sketch(attribute)[publication.RevisionOf]
	}
	return originalKey(sh.env.Sealer.Seal(original))
}

// originalKey returns the same string for the sealed name and the ARN of an original.
func originalKey(id value.Value) string {
	if text, isPlain := id.Str(); isPlain && !id.Sensitive() {
		return text[strings.LastIndex(text, ":")+1:]
	}
	return shortDigest(id)
}

// logicalName is a template.AttributeFunc that returns the name of an attribute instead of its value.
func logicalName(id, attribute string) (value.Value, bool) {
	return value.Of(id + "." + attribute), true
}

// definitionOf returns the Contents.Definition of a template's publication. It stays the same if a function that a route
// calls is created again under another name. It leaves secrets out, because a stored template lacks them.
func (sh *Shared) definitionOf(publication *template.Resource) string {
	withoutSecret := func(v value.Value) value.Value {
		if v.Sensitive() {
			return value.Wait()
		}
		return v
	}
	var digests []string
	for _, id := range sh.PartsOf(publication.ID) {
		r := sh.graph.Resource(id)
		params := value.OfMap(publication.Schema.Copies.ParamsOf(r.Type, r.Sketch(logicalName)))
		digests = append(digests, r.Type+shortDigest(sh.env.Sealer.Seal(params).Rewrite(withoutSecret)))
	}
	slices.Sort(digests)
	return shortDigest(value.Of(digests))
}

// shortDigest returns 64 bits of a sealed value's digest, which keeps the record of an API with 300 routes small.
func shortDigest(v value.Value) string {
	sum := value.Digest(v)
	return hex.EncodeToString(sum[:8])
}

// recordedOriginal has the records of one original's parts.
type recordedOriginal struct {
	shared  *Shared
	copies  resource.Copies
	records []*record.Record     // without the paths
	paths   map[string]value.Map // the params of each path, by the ID that AWS gave it
}

// originalOf picks a publication's parts from records. These include replaced and removed resources that still exist.
func (sh *Shared) originalOf(publication *record.Record, schema *resource.Schema, records iter.Seq[*record.Record]) recordedOriginal {
	original := recordedOriginal{shared: sh, copies: sh.copiesOf(publication, schema), paths: map[string]value.Map{}}
	for r := range records {
		if !isPartOf(r, publication, schema) || r.Refused() {
			continue
		}
		if r.Type != schema.Copies.Path.Type {
			original.records = append(original.records, r)
		} else if id, isKnown := RecordedAttribute(sh.env.Cloud, r, ""); isKnown {
			original.paths[id.Reveal()] = r.Params
		}
	}
	return original
}

// copiesOf returns what is compared of a publication's parts. A generated version that declares the hash of its code gets
// another logical ID with other code, so the code's location does not count. Serverless changes that in every build.
func (sh *Shared) copiesOf(publication *record.Record, schema *resource.Schema) resource.Copies {
	copies := schema.Copies
	p, isSupported := sh.env.Cloud.Provider(copies.Original)
	if !isSupported {
		return copies
	}
	witness := p.Schema().Witness
	if state.SentParams(publication)[witness.Name].IsSet() && isGenerated().MatchString(publication.ID) {
		copies.Except = slices.Concat(copies.Except, witness.Names())
	}
	return copies
}

// ownRecords yields a stack's records, without those of other stacks.
func ownRecords(stack *state.Stack) iter.Seq[*record.Record] {
	return slices.Values(lists.Where(stack.Records(), func(*record.Record) bool { return true }))
}

// isPartOf reports whether a record is of a publication's original, or of a copied type that belongs to the original.
func isPartOf(r, publication *record.Record, schema *resource.Schema) bool {
	return slices.Contains(schema.Copies.Types, r.Type) && hasOriginalOf(r, publication, schema)
}

// hasOriginalOf reports whether a record is a publication's original, or belongs to that original.
func hasOriginalOf(r, publication *record.Record, schema *resource.Schema) bool {
	id := state.SentParams(r)[schema.RevisionOf]
	if r.Type == schema.Copies.Original {
		id = value.Of(r.Physical)
	}
	return originalKey(id) == originalKey(state.SentParams(publication)[schema.RevisionOf])
}

// part returns what a publication that is created now copies of a record.
func (o recordedOriginal) part(r *record.Record) record.Part {
	part := o.lastWritten(r)
	if o.isHalfWritten(r) || r.Uncertain() || r.DeleteBegun() {
		part.Digest = ""
	}
	return part
}

// isHalfWritten reports whether an unfinished write may have changed what a publication copies of a record. An acknowledged
// create counts as written, because a deployment may start before the API's create is confirmed.
func (o recordedOriginal) isHalfWritten(r *record.Record) bool {
	isWriting := r.Pending != nil && r.Status != record.Created && r.Status != record.Acknowledged
	return isWriting && o.digest(r.Type, r.Pending) != o.digest(r.Type, r.Params)
}

// lastWritten is like part, but ignores a write that has not finished.
func (o recordedOriginal) lastWritten(r *record.Record) record.Part {
	return record.Part{ID: r.ID, Digest: o.digest(r.Type, r.Params), IsRoute: o.copies.IsRoute(r.Type)}
}

// digest returns the digest of a part's sealed params, or "" if one of them is unknown.
func (o recordedOriginal) digest(typ string, params value.Map) string {
	params = o.copies.ParamsOf(typ, params)
	if typ == o.copies.Route {
		params = o.withPath(params, o.copies.Path.OfRoute)
	}
	if value.OfMap(params).HasUnknown() {
		return ""
	}
	return shortDigest(value.ListOf(value.Of(typ), value.OfMap(params)))
}

// withPath replaces the ID of a path in a param by that path's params. If /orders is deleted and created again, it gets a
// new ID, but a deployment that has GET /orders still serves the same route.
func (o recordedOriginal) withPath(params value.Map, param string) value.Map {
	path := o.paths[params.Text(param)]
	if awaited := plan.Awaited(params[param]); len(awaited) == 1 { // The plan may be about to create the path.
		if planned := o.shared.afterPlan(awaited[0]); planned != nil && planned.Type == o.copies.Path.Type {
			path = planned.Params
		}
	}
	if path == nil {
		return params
	}
	return params.With(param, value.OfMap(o.withPath(path, o.copies.Path.Parent)))
}

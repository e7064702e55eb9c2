package cfnexport

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/input/cfn"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Survey chooses the export method for each resource, and finds the obstacles that the template alone reveals. records
// may be nil. They provide the values of Ref and GetAtt, without which the sizes of inline policies are estimates.
func Survey(g *template.Graph, records []record.Record, types Types, consent Consent) *Route {
	r := &Route{Resources: []Resource{}, Obstacles: []Obstacle{}, Unconfirmed: []string{},
		graph: g, portable: g.Portable(), names: plan.TemplateNames(g), declared: map[string]*template.PortableResource{}}
	for i, d := range r.portable.Declared {
		r.declared[d.ID] = &r.portable.Declared[i]
	}
	r.addResources(types, consent)
	r.known = knownFrom(g, records)
	attributes := withUsualIDs(r.known)

	r.checkWhole()
	for i := range r.Resources {
		r.checkMethod(&r.Resources[i], attributes, consent)
	}
	r.checkReferences()
	r.checkAttributes(types, attributes)
	r.checkStackID()
	r.checkRoom(attributes)
	r.addUnconfirmed()
	return r
}

// addResources fills r.Resources, dependencies first. It follows the references in both branches of each Fn::If, as
// CloudFormation does when it validates a template.
func (r *Route) addResources(types Types, consent Consent) {
	seen := map[string]bool{}
	var add func(id string)
	add = func(id string) {
		d := r.declared[id]
		if seen[id] || d == nil {
			return
		}
		seen[id] = true
		for _, earlier := range slices.Concat(d.Refers, d.Awaits) {
			add(earlier)
		}
		if !d.Exists {
			return
		}
		res := Resource{ID: id, Name: r.names.Of(id), Type: d.Type, Importing: types[d.Type], Method: types[d.Type].Method}
		if r.graph.Resource(id) == nil && template.MakesNothing(d.Type) {
			res.Method = cfn.Added
		}
		res.Gap = res.Method == cfn.Swapped && slices.Contains(consent.Gaps, id)
		r.Resources = append(r.Resources, res)
	}
	for _, d := range r.portable.Declared {
		add(d.ID)
	}
}

func knownFrom(g *template.Graph, records []record.Record) *plan.Known {
	known := plan.NewKnown()
	for i := range records {
		rec := &records[i]
		if declared := g.Resource(rec.ID); declared != nil && rec.Current() && declared.Type == rec.Type {
			known.SetRecorded(rec.ID, declared.Schema, rec)
		}
	}
	return known
}

// usualID is the assumed length of an unknown Ref or attribute, which is about the length of an ARN.
const usualID = 80

// withUsualIDs returns a function that resolves Ref and GetAtt from known. For an unknown value, the function returns a
// placeholder that is padded to usualID characters, so that sizes can be estimated.
func withUsualIDs(known *plan.Known) template.AttributeFunc {
	return func(id, attr string) (value.Value, bool) {
		if v, ok := known.Attribute(id, attr); ok {
			return v, true
		}
		return value.Of(id + strings.Repeat("-", max(0, usualID-len(id)))), true
	}
}

func (r *Route) checkWhole() {
	if r.portable.Transforms {
		r.Block("", words.CFNExportTransforms.With())
	}
	for _, secret := range r.portable.Secrets {
		r.Block(secret.ID, words.CFNExportSecretText.With(cmp.Or(secret.Path, "Properties")))
	}
	r.checkNames()
	r.checkSizes()
	if len(r.WithMethod(cfn.Imported, cfn.NoMethod)) == 0 { // A NoMethod resource gets a more specific obstacle.
		r.Block("", words.CFNExportNothing.With())
	}
}

func (r *Route) checkMethod(res *Resource, attributes template.AttributeFunc, consent Consent) {
	hasParts := slices.ContainsFunc(r.graph.Resources, func(part *template.Resource) bool { return strings.HasPrefix(part.ID, res.ID+"/") })
	switch {
	case res.Type == cfn.NestedType:
		r.Block(res.ID, words.CFNExportNested.With())
	case hasParts:
		r.Block(res.ID, words.CFNExportOpenAPI.With())
	case res.Method == cfn.NoMethod:
		r.Block(res.ID, words.CFNExportType.With(res.Type))
	case res.Method == cfn.Recreated && !slices.Contains(consent.Recreates, res.ID):
		r.Block(res.ID, words.CFNExportRecreate.With(), RecreateFlag, r.names.Typed(res.ID))
	case res.Importing.Refuses != nil:
		if why := res.Importing.Refuses(r.graph.Resource(res.ID).Sketch(attributes)); !why.IsZero() {
			r.Block(res.ID, why)
		}
	}
}

// checkReferences adds an obstacle for each imported resource that refers to a resource that CloudFormation creates
// only after the import.
func (r *Route) checkReferences() {
	later := idsOf(r.leftOut())
	for _, res := range r.WithMethod(cfn.Imported) {
		var lacking []string
		for _, id := range append(r.unmadeFor(res.ID), res.ID) {
			lacking = append(lacking, lists.Filter(r.declared[id].Refers, func(other string) bool { return slices.Contains(later, other) })...)
		}
		if len(lacking) > 0 {
			r.Block(res.ID, words.CFNExportRefers.With(strings.Join(r.names.OfEach(lacking), ", ")))
		}
	}
}

// checkAttributes adds an obstacle for each Fn::GetAtt that Reclaim accepts but CloudFormation does not, such as that of
// a bucket's BucketName.
func (r *Route) checkAttributes(types Types, attributes template.AttributeFunc) {
	check := func(id, user string, uses []template.Use) {
		for _, use := range uses {
			used := r.graph.Resource(use.ID)
			if used != nil && types[used.Type].Attributes.Lack(use.Attr) {
				r.Block(id, words.CFNExportUnlistedAttribute.With(user, use.ID, use.Attr, used.Type))
			}
		}
	}
	for _, res := range r.graph.Resources {
		check(res.ID, "This resource", res.Uses())
	}
	outputs := r.graph.WrittenOutputs(attributes)
	for _, name := range lists.SortedKeys(outputs) {
		check("", "The output "+name, outputs[name].Uses)
	}
}

// leftOut returns the resources that CloudFormation creates after the import.
func (r *Route) leftOut() []*Resource {
	return r.WithMethod(cfn.Overwritten, cfn.Swapped, cfn.Recreated, cfn.Added)
}

// unmadeFor returns the resources whose condition is false and that the given resources refer to, directly or through
// other such resources. CloudFormation does not create them, but the import's template must still declare them.
func (r *Route) unmadeFor(ids ...string) (unmade []string) {
	for todo := slices.Clone(ids); len(todo) > 0; todo = todo[1:] {
		for _, id := range r.declared[todo[0]].Refers {
			if d := r.declared[id]; d != nil && !d.Exists && !slices.Contains(unmade, id) {
				unmade = append(unmade, id)
				todo = append(todo, id)
			}
		}
	}
	return unmade
}

// checkStackID checks the uses of AWS::StackId, whose value changes with the export. A use in a create-only property is
// an obstacle, because it would replace the resource. Other uses by imported resources are listed in Notes.
func (r *Route) checkStackID() {
	var others []string
	for _, res := range r.WithMethod(cfn.Imported, cfn.Swapped) {
		for _, path := range r.declared[res.ID].FromStackID {
			overlaps := func(fixed string) bool {
				return strings.HasPrefix(path+"/", fixed+"/") || strings.HasPrefix(fixed, path+"/")
			}
			if slices.ContainsFunc(res.Importing.CreateOnly, overlaps) {
				r.Block(res.ID, words.CFNExportStackID.With(path))
			} else if res.Method == cfn.Imported {
				others = append(others, res.Name+" ("+path+")")
			}
		}
	}
	if len(others) > 0 {
		r.Notes = append(r.Notes, words.CFNExportStackIDUsed.With(strings.Join(others, ", ")).String())
	}
}

// CheckImported checks an exported output that the stack importer reads with Fn::ImportValue. It adds an obstacle if
// the output refers to AWS::StackId or to a recreated resource, because CloudFormation assigns those IDs again.
func (r *Route) CheckImported(output record.Output, importer string) {
	renewed := append(idsOf(r.WithMethod(cfn.Recreated)), "AWS::StackId")
	for _, o := range lists.Filter(r.graph.Outputs, func(o template.OutputDef) bool { return o.Name == output.Name }) {
		changing := lists.Filter(o.Refs(), func(name string) bool { return slices.Contains(renewed, name) })
		if len(changing) > 0 {
			r.Block("", words.CFNExportExportChanges.With(output.Export, importer, changing[0]))
		}
	}
}

// checkRoom adds an obstacle, which GapFlag overrides, for each inline policy whose temporary copy would exceed IAM's
// size limit for a role, user or group. It counts only this template's policies. If policies from other stacks use up
// the space, that is discovered only during the export.
func (r *Route) checkRoom(attributes template.AttributeFunc) {
	used := map[string]int{}
	shares := map[string][]cfn.Share{}
	for _, res := range lists.Where(r.Resources, func(res *Resource) bool { return res.Importing.Fills != nil }) {
		ref, _ := attributes(res.ID, "")
		shares[res.ID] = res.Importing.Fills(ref.Reveal(), r.graph.Resource(res.ID).Sketch(attributes))
		for _, share := range shares[res.ID] {
			used[share.Of] += share.Size
		}
	}
	for _, res := range lists.Filter(r.WithMethod(cfn.Swapped), func(res *Resource) bool { return !res.Gap }) {
		full := slices.IndexFunc(shares[res.ID], func(share cfn.Share) bool { return used[share.Of]+share.Size > share.Limit })
		if full >= 0 {
			kind, _, _ := strings.Cut(shares[res.ID][full].Of, " ")
			r.Block(res.ID, words.CFNExportGap.With(kind), GapFlag, r.names.Typed(res.ID))
			continue
		}
		for _, share := range shares[res.ID] {
			used[share.Of] += share.Size
		}
	}
}

// maxUnconfirmed limits how many resources one entry of Route.Unconfirmed lists.
const maxUnconfirmed = 5

func (r *Route) addUnconfirmed() {
	add := func(code words.Code, resources []*Resource) {
		if len(resources) > 0 {
			r.Unconfirmed = append(r.Unconfirmed, code.With(words.Some(r.names.OfEach(idsOf(resources)), maxUnconfirmed)).String())
		}
	}
	add(words.CFNExportUnconfirmedCopy, r.WithMethod(cfn.Swapped))
	add(words.CFNExportUnconfirmedCreate, r.WithMethod(cfn.Recreated))
	add(words.CFNExportUnconfirmedSecret, r.Secrets())
}

// Secrets returns the resources that hold a secret value, which the export must not change.
func (r *Route) Secrets() []*Resource {
	return lists.Where(r.Resources, func(res *Resource) bool { return res.Importing.IsSecret })
}

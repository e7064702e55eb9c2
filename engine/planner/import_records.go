package planner

import (
	"cmp"
	"context"
	"maps"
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
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/support/schedule"
)

// importer finds the resources of an Import.
type importer struct {
	*Import
	env   decide.Env
	stack record.StackID
	known *plan.Known

	ancestors  []string           // the stores from which this one was moved or copied
	handedOver []record.Tombstone // see handoverTombstones
}

// records locates every resource in dependency order. It returns their records, sorted by ID, and the first error.
func (im *importer) records(ctx context.Context) (out []record.Record, first error) {
	var nodes []schedule.Node
	for _, r := range im.Graph.Resources {
		nodes = append(nodes, schedule.Node{Name: r.ID, After: r.DependsOn})
	}
	var mu sync.Mutex
	schedule.Run(ctx, nodes, cmp.Or(im.env.Parallel, plan.DefaultParallel), func(ctx context.Context, id string) {
		rec, err := im.record(ctx, im.Graph.Resource(id))
		mu.Lock()
		defer mu.Unlock()
		out = append(out, rec)
		if first == nil {
			first = err
		}
	})
	slices.SortFunc(out, func(a, b record.Record) int { return cmp.Compare(a.ID, b.ID) })
	return out, first
}

// record builds the record of one imported resource. It records the template's values, because CloudFormation has
// applied them.
func (im *importer) record(ctx context.Context, r *template.Resource) (record.Record, error) {
	rec := record.Record{Stack: im.stack, ID: r.ID, Type: r.Type, Gen: 1, Status: record.Created, Origin: record.ByAdopt,
		DeletionPolicy: r.DeletionPolicy, UpdateReplacePolicy: r.UpdateReplacePolicy, Construct: r.Construct(), HandsOver: r.HandedOver()}
	for _, id := range r.DependsOn {
		rec.DependsOn = append(rec.DependsOn, record.Ref{ID: id, Gen: 1})
	}
	p, _ := im.env.Cloud.Provider(r.Type) // The graph has only supported types.
	res, err := decide.Resolve(ctx, p, r, im.known.Attribute, im.stack.Name, "", nil)
	if err != nil {
		return rec, err
	}
	if resource.IsCustom(r.Type) {
		im.recordCustom(&rec, p.(resource.Handler), res.Desired)
		im.known.Set(r.ID, r.Schema, nil, rec.Output)
		return rec, nil
	}
	obs, err := im.locate(ctx, p, r.ID, res)
	if err != nil {
		return rec, err
	}
	params := im.withoutMissingStackTags(r.Schema, AsDeployed(r.Schema, res, obs), obs)
	output := r.Schema.Conceal(obs.Output, params)
	if ref := r.Schema.Output(r.Schema.Ref); ref != nil && ref.OfCreate { // Only CloudFormation knows what its create gave.
		_, listed := im.source(r.ID)
		output = output.With(ref.Name, value.Of(listed.Physical))
	}
	im.known.Set(r.ID, r.Schema, params, output)
	rec.SetKey(r.Schema, obs.Key)
	rec.Identity = obs.Identity
	rec.Params = im.env.Sealer.SealMap(params)
	rec.Output = im.env.Sealer.SealMap(output)
	compared := diff.Input{Schema: r.Schema, Desired: params, Recorded: rec.Params, Observed: obs, Sealer: im.env.Sealer, Deployed: true}
	rec.Echo = diff.FirstEcho(compared)
	rec.Unconfirmed = unconfirmedInputs(im.Graph, r, compared)
	im.recallMoves(&rec)
	im.recallTrial(&rec, r.Schema, params, obs)
	return rec, im.checkOwner(ctx, &rec, obs)
}

// AsDeployed returns the params as CloudFormation deployed them, with its generated name. It drops derived hashes that
// differ from the observed ones, because CloudFormation zips inline code differently.
func AsDeployed(schema *resource.Schema, res decide.Resolved, obs *resource.Observation) value.Map {
	params := res.Desired
	if res.Generated {
		name := schema.Name.Param
		params = params.With(name, value.Of(cmp.Or(obs.Key[name], obs.Params.Text(name))))
	}
	for name := range schema.Derived {
		if !value.Equal(params[name], obs.Params[name]) && !slices.Contains(schema.Key, name) {
			params = params.Without(name)
		}
	}
	return params
}

// recordCustom fills in a custom resource's record without invoking its handler. The attributes come from the stack's
// outputs and from the user.
func (im *importer) recordCustom(rec *record.Record, handler resource.Handler, properties value.Map) {
	stack, listed := im.source(rec.ID)
	rec.Physical = listed.Physical
	rec.Key = resource.Key{resource.PhysicalID: listed.Physical}
	rec.Params = properties
	rec.Custom = &record.Custom{StackID: stack.ID}
	rec.Output = value.Map{resource.CustomRef: value.Of(listed.Physical)}
	if resource.HandledByReclaim(properties) {
		maps.Copy(rec.Output, handler.Attributes(properties))
	}
	// Resolve each attribute to a marker, to find the outputs that consist of just one attribute. Such an output
	// reveals the attribute's deployed value. Errors are ignored, because the user is asked for missing attributes.
	const mark = "\x00"
	marked := func(id, attr string) (value.Value, bool) {
		return value.Of(mark + attr + mark), id == rec.ID && attr != ""
	}
	outputs := optional.Value(im.Graph.ResolveOutputs(marked))
	for _, o := range outputs {
		attr := strings.Trim(o.Value.Reveal(), mark)
		if text := im.Stacks[0].Outputs[o.Name]; o.Value.Reveal() == mark+attr+mark && !strings.Contains(attr, mark) && !isMasked(text) {
			rec.Output[attr] = value.Of(text)
		}
	}
	for name, text := range im.Attributes {
		if attr, ok := strings.CutPrefix(name, rec.ID+"."); ok {
			rec.Output[attr] = attribute(text)
			if im.usesAsSecret(mark+attr+mark, marked, outputs) {
				rec.Output[attr] = rec.Output[attr].AsUnmarked()
			}
		}
	}
	// An exported value stays plain until the handler's next response, because its importers got it from CloudFormation.
	public := []string{listed.Physical}
	for _, o := range lists.Filter(outputs, func(o template.ResolvedOutput) bool { return o.Export != "" }) {
		public = append(public, im.Stacks[0].Outputs[o.Name])
	}
	rec.Output = decide.MarkSecretAttributes(rec.Output, public...)
}

// usesAsSecret reports whether the stack shows that an attribute is a secret, whatever its name is. Either CloudFormation
// masks an output that consists of it, or a sensitive property such as a password contains it. marked resolves the
// attribute to marker.
func (im *importer) usesAsSecret(marker string, marked template.AttributeFunc, outputs []template.ResolvedOutput) (isSecret bool) {
	for _, o := range outputs {
		isSecret = isSecret || (o.Value.Reveal() == marker && isMasked(im.Stacks[0].Outputs[o.Name]))
	}
	for _, r := range im.Graph.Resources {
		for name, v := range r.Sketch(marked) {
			f := r.Schema.Param(name)
			isSecret = isSecret || (f != nil && f.Sensitive && v.Reveal() == marker)
		}
	}
	return isSecret
}

// attribute parses an attribute value that the user typed. A JSON array becomes a list, and anything else a string.
func attribute(text string) value.Value {
	if list, err := value.ParseJSON([]byte(text)); err == nil && list.Kind() == value.List {
		return list
	}
	return value.Of(text)
}

// isMasked reports whether CloudFormation has masked a secret in an output or parameter value.
func isMasked(text string) bool { return strings.Contains(text, "****") }

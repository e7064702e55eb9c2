package native

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/wire"
)

// Tags says how a type is tagged.
type Tags struct {
	Read        Op   // returns them in its Items or in Tags; unset if they come with the object
	Add, Remove Op   // get the address with Tags or TagKeys
	Replace     Op   // instead of those two, where the service only takes the whole set
	List        bool // operations take a list of Key and Value, not a map
	Inline      bool // tags come with the object, and Read only confirms that there are none
	Fold        bool // the service compares names without case
	// Address converts key and outputs to the members that these operations need. The default is the type's address.
	Address func(ctx context.Context, object value.Map) (value.Map, error)
}

// tagAddress returns the members by which the tagging operations name an object.
func (t *Type) tagAddress(ctx context.Context, key resource.Key, output value.Map) (value.Map, error) {
	if t.Tags.Address == nil {
		return t.address(ctx, key)
	}
	return t.Tags.Address(ctx, Join(output, KeyParams(key)))
}

// ARNAs returns a Tags.Address that sends the output Arn as the given member.
func ARNAs(member string) func(context.Context, value.Map) (value.Map, error) {
	return func(_ context.Context, object value.Map) (value.Map, error) {
		return value.Map{member: object["Arn"]}, nil
	}
}

// write returns tags in the form that the service takes.
func (t Tags) write(tags map[string]string) value.Value {
	if t.List {
		return wire.TagList(tags)
	}
	return value.Of(tags)
}

// readTags is fetchTags for callers that can do with a gap.
func (p *Provider) readTags(ctx context.Context, early earlyCalls, o *resource.Observation) []failure {
	path := value.Path(p.Type.Schema.TagParam)
	if _, refused := o.Gaps[path]; refused {
		return nil
	}
	if err := p.fetchTags(ctx, early, o); err != nil {
		return []failure{{path, err}}
	}
	return nil
}

// fetchTags reads the tags, where that takes a call.
func (p *Provider) fetchTags(ctx context.Context, early earlyCalls, o *resource.Observation) error {
	op := p.Tags.Read
	if op.Name == "" || o.Owner != nil {
		return nil
	}
	o.Sources["tags"] = op.Name
	at, err := p.tagAddress(ctx, o.Key, o.Output)
	if err != nil {
		return err
	}
	answer, err := p.readPart(ctx, early, tagsPart, op, at)
	if err != nil {
		return err
	}
	p.tagged(o, answer[cmp.Or(op.Items, "Tags")], op.Name)
	return nil
}

// tagged puts tags into o: the template's among the params, ownership tags apart.
func (t *Type) tagged(o *resource.Observation, tags value.Value, source string) {
	own, marks := resource.SplitTags(wire.Tags(tags))
	o.Owner = marks
	o.Sources["tags"] = source
	name := t.Schema.TagParam
	switch {
	case t.Schema.Param(name) == nil: // the service takes tags, but a template cannot set any
	case t.Schema.Tags == resource.TagList:
		o.Params[name] = wire.TagList(own)
	default:
		o.Params[name] = value.Of(own)
	}
}

// syncTags returns the calls that write the template's tags.
func (p *Provider) syncTags(c resource.Change) []resource.Call {
	name := p.Type.Schema.TagParam
	if name == "" || !slices.Contains(c.Write, name) {
		return nil
	}
	wanted := wire.Tags(c.Desired[name])
	observed := wire.Tags(c.Observed.Params[name])
	if !c.Observed.Params[name].IsSet() {
		observed = nil
	}
	set, remove := wire.TagChange(wanted, wire.Tags(c.Recorded[name]), observed)
	// Where case is ignored, removing the old spelling of a name would also remove the new one.
	for kept := range wanted {
		remove = slices.DeleteFunc(remove, func(old string) bool { return p.Tags.Fold && strings.EqualFold(kept, old) })
	}
	params := []string{name}
	if p.Tags.Replace.Name == "" && len(wanted)+len(remove)+len(c.Observed.Owner) > maxTags {
		return slices.Concat(p.retag(c, "tags", nil, remove, params), p.retag(c, "tags", set, nil, params))
	}
	return p.retag(c, "tags", set, remove, params)
}

// maxTags is most services' quota. Old and new tags count together, so a swap near it must remove first.
const maxTags = 50

// retag returns the calls that set and remove some tags, and keep all others.
func (p *Provider) retag(c resource.Change, detail string, set map[string]string, remove, params []string) (calls []resource.Call) {
	add := func(op Op, detail string, run func(context.Context) error) {
		calls = append(calls, resource.Call{Name: op.Name, Detail: detail, Params: params, Run: run})
	}
	if p.Tags.Replace.Name != "" && len(set)+len(remove) > 0 {
		add(p.Tags.Replace, detail, func(ctx context.Context) error { return p.replaceTags(ctx, c, set, remove) })
		return calls
	}
	if len(set) > 0 {
		add(p.Tags.Add, detail, func(ctx context.Context) error {
			return p.sendTags(ctx, c, p.Tags.Add, "Tags", p.Tags.write(set))
		})
	}
	if len(remove) > 0 {
		if !c.Recorded[p.Type.Schema.TagParam].HasSensitive() { // otherwise one of the names may be a secret
			detail += " " + strings.Join(remove, ", ")
		}
		add(p.Tags.Remove, detail, func(ctx context.Context) error {
			return p.sendTags(ctx, c, p.Tags.Remove, "TagKeys", value.Of(remove))
		})
	}
	return calls
}

// replaceTags reads the set right before it writes it, so that tags of others survive (S26).
func (p *Provider) replaceTags(ctx context.Context, c resource.Change, set map[string]string, remove []string) error {
	o, _, err := p.Head(ctx, c.Key)
	if err == nil {
		err = p.fetchTags(ctx, earlyCalls{}, o)
	}
	if err != nil {
		return err
	}
	all := map[string]string(o.Owner)
	maps.Copy(all, wire.Tags(o.Params[p.Type.Schema.TagParam]))
	// The ownership tags are written first, and a late read would bring back the old ones.
	maps.Copy(all, c.Own)
	maps.Copy(all, set)
	for _, name := range slices.Concat(c.Disown, remove) {
		delete(all, name)
	}
	return p.sendTags(ctx, c, p.Tags.Replace, "Tags", p.Tags.write(all))
}

// sendTags sends one tagging operation, with v as the given member.
func (p *Provider) sendTags(ctx context.Context, c resource.Change, op Op, member string, v value.Value) error {
	at, err := p.tagAddress(ctx, c.Key, c.Observed.Output)
	if err != nil {
		return err
	}
	_, _, err = p.call(ctx, op, at.With(member, v), false)
	return wire.Conceal(p.busyIfChanging(ctx, err, c.Key), c.Desired)
}

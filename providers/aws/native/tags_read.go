package native

import (
	"cmp"
	"context"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/wire"
)

func (p *Provider) fetchTagsOrGap(ctx context.Context, early earlyCalls, o *resource.Observation) []failure {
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
	p.observeTags(o, answer[cmp.Or(op.Items, "Tags")], op.Name)
	return nil
}

// observeTags puts tags into o: the template's among the params, ownership tags apart.
func (t *Type) observeTags(o *resource.Observation, tags value.Value, source string) {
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

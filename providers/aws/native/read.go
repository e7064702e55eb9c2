package native

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// Read implements resource.Provider.
func (p *Provider) Read(ctx context.Context, key resource.Key) (*resource.Observation, error) {
	var running sync.WaitGroup
	defer running.Wait()
	early := p.startEarly(ctx, &running, key)
	o, answer, err := p.Head(ctx, key)
	if err == nil {
		err = p.complete(ctx, early, o, key, answer)
	}
	if err != nil {
		return nil, err
	}
	return o, nil
}

// Head reads the object without its parts, and also returns the response.
func (p *Provider) Head(ctx context.Context, key resource.Key) (*resource.Observation, value.Map, error) {
	at, err := p.address(ctx, key)
	if err != nil {
		return nil, nil, err
	}
	op := p.Type.Read
	answer, reply, err := p.one(ctx, op, at)
	if err != nil && p.Unreadable != nil {
		err = p.Unreadable(ctx, err, key)
	}
	if err != nil {
		return nil, nil, err
	}
	o, err := p.observe(answer, key, reply.ServedAt, op.Name)
	if err == nil && !p.sameID(o.Key, key) {
		err = session.Invalid(op.Name, "the response describes a different resource than the one requested")
	}
	return o, answer, err
}

// sameID reports whether two keys end in the same ID, in the way that the service compares names.
func (t *Type) sameID(a, b resource.Key) bool {
	if t.Schema.FoldKey {
		return strings.EqualFold(a[t.id()], b[t.id()])
	}
	return a[t.id()] == b[t.id()]
}

// lacksRequired reports whether a response misses something that every response has.
func (t *Type) lacksRequired(got value.Map) bool {
	return slices.ContainsFunc(t.Required, func(name string) bool { return wire.Empty(got[name]) })
}

// id names the last part of the key. The other parts name the parents.
func (t *Type) id() string { return t.Schema.Key[len(t.Schema.Key)-1] }

// keyIn reads the key from the params of a response. parent supplies the parts that the response lacks.
func (t *Type) keyIn(got value.Map, parent resource.Key) resource.Key {
	key := resource.Key{}
	for _, name := range t.Schema.Key {
		text := got.Text(name)
		parentLeftOut := text == "" && name != t.id()
		if t.Keyless || parentLeftOut {
			text = parent[name]
		}
		unusedAlternative := text == "" && slices.Contains(t.Schema.AnyOf, name)
		if !unusedAlternative {
			key[name] = text
		}
	}
	return key
}

// observe converts a response to an observation.
func (t *Type) observe(answer value.Map, parent resource.Key, served time.Time, source string) (*resource.Observation, error) {
	got := t.params(answer)
	o := &resource.Observation{
		Key:      t.keyIn(got, parent),
		Params:   value.Map{},
		Output:   value.Map{},
		ServedAt: served,
		Gaps:     map[value.Path]resource.Gap{},
		Ready:    true,
		Sources:  map[string]string{"object": source},
	}
	for name, text := range o.Key {
		got[name] = t.decode(name, t.Schema.Param(name), value.Of(text))
	}
	if o.Key[t.id()] == "" || t.lacksRequired(got) {
		return nil, session.Invalid(source, "the response does not identify its resource")
	}
	for name, v := range got {
		if t.Schema.HasOutput(name) {
			o.Output[name] = v
		}
		if t.Schema.Param(name) != nil && name != t.Schema.TagParam {
			o.Params[name] = v
		}
	}
	o.CreatedAt = wire.Time(got[t.Created])
	o.Identity = resource.Identity{UniqueID: got.Text(t.UniqueID), CreatedAt: o.CreatedAt}
	if t.Schema.TagParam != "" && t.Tags.Read.Name == "" {
		t.observeTags(o, got[t.Schema.TagParam], source)
	} else if t.Tags.Inline && !wire.Empty(answer["Tags"]) {
		t.observeTags(o, answer["Tags"], source)
	}
	for _, name := range t.Hidden {
		if !o.Params[name].IsSet() {
			o.Gaps[value.Path(name)] = resource.Gap{Kind: resource.GapNotReturned}
		}
	}
	if t.Ready != nil {
		o.Ready, o.NotReady = t.Ready(answer)
	}
	o.Deleting = t.Deleting != nil && t.Deleting(answer)
	if t.Adjust != nil {
		t.Adjust(o, answer)
	}
	return o, nil
}

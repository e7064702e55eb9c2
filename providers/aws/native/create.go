package native

import (
	"cmp"
	"context"
	"maps"
	"net/http"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// Create implements resource.Provider. It sends one call, and leaves what that cannot carry to Sync.
func (p *Provider) Create(ctx context.Context, c resource.Create) (resource.Created, error) {
	op := p.Type.Create
	s := p.Type.Schema
	if err := wire.Whole(op.Name, c.Params); err != nil {
		return resource.Created{}, err
	}
	if err := p.check(op.Name, c.Params, c.Params.Keys()); err != nil {
		return resource.Created{}, err
	}
	in := p.createParams(c.Params)
	if len(c.Key) > 0 { // an assigned ID is not known yet
		at, err := p.address(ctx, c.Key)
		if err != nil {
			return resource.Created{}, err
		}
		in = Join(in, at)
	}
	if s.TagParam != "" {
		in = in.Without(s.TagParam)
		tags := wire.Tags(c.Params[s.TagParam])
		maps.Copy(tags, c.Tags)
		if len(tags) > 0 { // services refuse an empty list
			in = in.With(s.TagParam, p.Tags.encode(tags))
		}
	}
	answer, reply, err := p.call(ctx, op, in, true)
	if err != nil {
		return resource.Created{}, p.refused(ctx, err, reply, c)
	}
	got := p.params(op.object(answer, in))
	made := resource.Created{
		Key:      p.createdKey(c, got),
		Output:   value.Map{},
		ServedAt: reply.ServedAt,
		Unsent:   s.Unsent(c.Params),
	}
	if !p.acknowledges(got, c.Key, made.Key) {
		return resource.Created{}, session.Unacknowledged(op.Name, reply, "it succeeded, but did not say what it created")
	}
	for _, o := range s.Outputs {
		if v := got[o.Name]; wire.Set(v) {
			made.Output[o.Name] = v
		}
	}
	made.Identity = resource.Identity{UniqueID: got.Text(p.UniqueID), CreatedAt: wire.Time(got[p.Created])}
	if p.Identify {
		made.Identity = p.identify(ctx, made.Key)
	}
	return made, nil
}

// createdKey returns the key of a new object. Parents come from the request if the response leaves them out.
// The object's own ID does so only for a type whose response never names it.
func (t *Type) createdKey(c resource.Create, got value.Map) resource.Key {
	key := resource.Key{}
	for _, name := range t.Schema.Key {
		text := got.Text(name)
		mayBeLeftOut := t.SilentCreate || name != t.id()
		if text == "" && mayBeLeftOut {
			text = cmp.Or(c.Key[name], c.Params.Text(name))
		}
		if text != "" {
			key[name] = text
		}
	}
	return key
}

// acknowledges reports whether a create's response tells which object was made, and that it is the one we asked for.
func (t *Type) acknowledges(got value.Map, asked, made resource.Key) bool {
	if made[t.id()] == "" {
		return false
	}
	if t.SilentCreate || t.Keyless {
		return true
	}
	namesAnother := asked[t.id()] != "" && !t.sameID(made, asked)
	return !t.lacksRequired(got) && !namesAnother
}

// identify reads a new object's identity. If that fails, our nonce still identifies it.
func (p *Provider) identify(ctx context.Context, key resource.Key) resource.Identity {
	o, err := p.Read(ctx, key)
	// With a nonce, it may be a stale read of an earlier object. A partial read may hide such a nonce.
	if err != nil || o.Partial || o.Owner[resource.TagNonce] != "" {
		return resource.Identity{}
	}
	return o.Identity
}

// createParams are the params that go with the create.
func (t *Type) createParams(params value.Map) value.Map {
	for _, w := range t.Writes {
		if w.AfterCreate {
			params = params.Without(w.Params...)
		}
	}
	for name := range t.Clear {
		if t.blank(name, params[name]) {
			params = params.Without(name)
		}
	}
	return params
}

// blank reports whether a param asks for nothing: it is empty, or a scalar at its default.
func (t *Type) blank(name string, v value.Value) bool {
	f := t.Schema.Param(name)
	if f.Type == resource.TObject && f.Equal != resource.EmptyIsNil && !f.Loose {
		return !wire.Set(v) // an empty object may switch something on
	}
	text, ok := f.Default.Str()
	isDefault := ok && text != "" && text == v.Reveal()
	return wire.Empty(v) || isDefault
}

// unsent names the params that need their own calls after the create.
func (t *Type) unsent(params value.Map) (names []string) {
	for _, w := range t.Writes {
		if !w.AfterCreate || w.skippedFor(params) {
			continue
		}
		for _, name := range w.Params {
			if !t.blank(name, params[name]) {
				names = append(names, name)
			}
		}
	}
	return names
}

// refused classifies a create's error. "Not found" is about a dependency, which may not be visible yet.
// One of ExistsCodes means "exists" only if a search finds the object.
func (p *Provider) refused(ctx context.Context, err error, reply session.Reply, c resource.Create) error {
	if e := session.Typed(err); e.Executed == resource.No {
		switch {
		case e.Kind == resource.NotFound:
			e.Kind = resource.NotReady
		case reply.Status != http.StatusTooManyRequests && slices.Contains(p.ExistsCodes, e.Code):
			if found, err := p.Find(ctx, resource.Query{Key: p.Type.Schema.Place(c.Params)}); err == nil && len(found) > 0 {
				e.Kind = resource.AlreadyExists
			}
		}
	}
	return p.explain(ctx, err, reply, Join(KeyParams(c.Key), c.Params))
}

// check applies Schema.Check to the params being written, for a clearer error than the service's.
func (t *Type) check(operation string, params value.Map, write []string) error {
	if t.Schema.Check == nil {
		return nil
	}
	for _, wrong := range t.Schema.Check(params) {
		if slices.Contains(write, wrong.Param) && !wrong.Warning {
			return Rejected(operation, strings.TrimSuffix(wrong.Text+". "+wrong.Hint, ". "))
		}
	}
	return nil
}

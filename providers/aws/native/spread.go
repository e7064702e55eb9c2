package native

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// Spread is a type that puts one document on several targets, such as a policy on queues, topics or roles.
// The create writes the first target, and Sync the others.
type Spread struct {
	Schema   *resource.Schema
	Document string   // the param that holds the document
	Over     []string // the params that list what it is put on

	// Get returns the document of one object, absent for none. Put and Drop change it.
	Get  func(context.Context, Place) (value.Value, session.Reply, error)
	Put  func(ctx context.Context, at Place, document string) (session.Reply, error)
	Drop func(context.Context, Place) error
	// Names returns the operations of Put and Drop for a target. The default is the schema's Create and Delete.
	Names func(Place) (put, drop string)
}

// Place is one object that has the document.
type Place struct {
	Over string // the param that lists it
	Name string
	Key  resource.Key
}

// NewSpread returns the provider of a type.
func NewSpread(s Spread) resource.Provider {
	return &spread{s}
}

// Described completes the schema with what the table says about calls.
func (s Spread) Described() Spread {
	s.Schema.Unsent = s.unsent
	return s
}

type spread struct{ Spread }

// Schema implements resource.Provider.
func (p *spread) Schema() *resource.Schema { return p.Spread.Schema }

func (s *Spread) names(at Place) (put, drop string) {
	if s.Names == nil {
		return s.Schema.Create, s.Schema.Delete
	}
	return s.Names(at)
}

// places are the objects that a key names.
func (s *Spread) places(key resource.Key) []Place {
	var out []Place
	for _, over := range s.Over {
		for _, name := range strings.Fields(key[over]) {
			out = append(out, Place{over, name, key})
		}
	}
	return out
}

// unsent are the lists with objects that the create does not reach.
func (s *Spread) unsent(params value.Map) (lists []string) {
	n := 0
	for _, over := range s.Over {
		if n += len(params[over].Items()); n > 1 && !wire.Empty(params[over]) {
			lists = append(lists, over)
		}
	}
	return lists
}

// Read implements resource.Provider. The document is the first one found; the lists name the objects that have that document.
func (p *spread) Read(ctx context.Context, key resource.Key) (*resource.Observation, error) {
	o := &resource.Observation{Key: key, Params: KeyParams(key).Without(p.Over...), Output: value.Map{},
		Gaps: map[value.Path]resource.Gap{}, Ready: true,
		Sources: map[string]string{"object": p.Spread.Schema.Create}}
	for _, at := range p.places(key) {
		doc, reply, err := p.Get(ctx, at)
		if err := session.SkipGone(err); err != nil {
			return nil, err
		}
		o.ServedAt = reply.ServedAt
		if !wire.Set(doc) {
			continue
		}
		if !o.Params[p.Document].IsSet() {
			o.Params[p.Document] = wire.Parsed(doc)
		}
		if wire.SameDocument(o.Params[p.Document], doc) {
			o.Params[at.Over] = value.Of(append(wire.Strings(o.Params[at.Over]), at.Name))
		}
	}
	if !o.Params[p.Document].IsSet() {
		return nil, MissingAt(o.ServedAt, "read "+p.Spread.Schema.Type, "none of its targets has it")
	}
	return o, nil
}

// Create implements resource.Provider: it puts the document on the first object.
func (p *spread) Create(ctx context.Context, c resource.Create) (resource.Created, error) {
	places := p.places(c.Key)
	if len(places) == 0 {
		return resource.Created{}, Rejected(p.Spread.Schema.Create, "it has no target")
	}
	reply, err := p.put(ctx, places[0], c.Params)
	if err != nil {
		return resource.Created{}, err
	}
	return resource.Created{Key: c.Key, ServedAt: reply.ServedAt, Unsent: p.unsent(c.Params)}, nil
}

// Sync implements resource.Provider. Puts come first, so that a mistyped target fails before any other loses the document.
func (p *spread) Sync(c resource.Change) (calls []resource.Call, err error) {
	want, ok := p.Spread.Schema.KeyOf(c.Desired, "")
	if !ok {
		want = c.Key // a plan does not know all targets yet
	}
	for _, at := range p.places(want) {
		added := slices.Contains(c.Write, at.Over) && !slices.Contains(wire.Strings(c.Observed.Params[at.Over]), at.Name)
		if put, _ := p.names(at); added || slices.Contains(c.Write, p.Document) {
			calls = append(calls, resource.Call{Name: put, Detail: at.Name, Params: c.Write, Run: func(ctx context.Context) error {
				_, err := p.put(ctx, at, c.Desired)
				return err
			}})
		}
	}
	if len(c.Recorded) == 0 { // nothing is recorded as ours (S26)
		return calls, nil
	}
	leaving, _ := p.Spread.Schema.Beyond(c.Key, want)
	for _, at := range p.places(leaving) {
		_, drop := p.names(at)
		calls = append(calls, resource.Call{Name: drop, Detail: at.Name, Run: func(ctx context.Context) error {
			return session.SkipGone(p.Drop(ctx, at))
		}})
	}
	return calls, nil
}

// put writes the document on one object. If that is not found, it may not be visible yet.
func (p *spread) put(ctx context.Context, at Place, params value.Map) (session.Reply, error) {
	op, _ := p.names(at)
	if err := wire.Whole(op, params); err != nil {
		return session.Reply{}, err
	}
	text, err := wire.Document(params[p.Document])
	if err != nil {
		return session.Reply{}, Rejected(op, p.Document+" is not a JSON document")
	}
	reply, err := p.Put(ctx, at, text)
	if resource.Is(err, resource.NotFound) {
		err = retyped(err, resource.NotReady)
	}
	return reply, wire.Conceal(err, params)
}

// Unmake implements resource.Provider. It clears all targets but the last, which Delete clears.
func (p *spread) Unmake(d resource.Delete, o *resource.Observation) ([]resource.Call, error) {
	if err := p.confirm(d, o); err != nil {
		return nil, err
	}
	var calls []resource.Call
	places := p.places(d.Key)
	for _, at := range places[:len(places)-1] {
		_, drop := p.names(at)
		calls = append(calls, resource.Call{Name: drop, Detail: at.Name, Run: func(ctx context.Context) error {
			return session.SkipGone(p.remove(ctx, d, at))
		}})
	}
	return calls, nil
}

// Delete implements resource.Provider. There is no identity, so the document must match its record (S20).
func (p *spread) Delete(ctx context.Context, d resource.Delete) error {
	places := p.places(d.Key)
	return p.remove(ctx, d, places[len(places)-1])
}

// remove takes the document from one object, if it still is the recorded one there.
func (p *spread) remove(ctx context.Context, d resource.Delete, at Place) error {
	doc, _, err := p.Get(ctx, at)
	if err != nil {
		return err
	}
	if !wire.Set(doc) {
		return NotSent(resource.NotFound, p.Spread.Schema.Delete, "it has none")
	}
	if err := p.confirm(d, &resource.Observation{Params: value.Map{p.Document: doc}}); err != nil {
		return err
	}
	return p.Drop(ctx, at)
}

// confirm reports whether the document is the one that was recorded.
func (p *spread) confirm(d resource.Delete, o *resource.Observation) error {
	doc := o.Params[p.Document]
	if wire.SameDocument(d.Recorded[p.Document], doc) {
		return nil
	}
	return changed(p.Spread.Schema.Delete)
}

func retyped(err error, kind resource.Kind) error {
	e, ok := asError(err)
	if !ok {
		return err
	}
	c := *e
	c.Kind = kind
	return &c
}

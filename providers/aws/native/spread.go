package native

import (
	"context"
	"errors"
	"slices"
	"strings"

	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// Spread is a type whose objects are one document on several others: a policy on queues, on topics, on roles and users. The first of
// them gets it by the create, the others by calls of their own.
type Spread struct {
	Schema   *resource.Schema
	Document string   // the param that holds the document
	Over     []string // the params that list what it is put on

	// Get returns the document of one object, absent for none. Put and Drop change it.
	Get  func(context.Context, Place) (value.Value, session.Reply, error)
	Put  func(ctx context.Context, at Place, document string) (session.Reply, error)
	Drop func(context.Context, Place) error
	// Names says how Put and Drop are called for an object; nil where the schema's names are right for all.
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
	s.Schema.Unsent, s.Schema.Derived = s.unsent, map[string][]string{onAll: s.Over}
	s.Schema.Params = append(s.Schema.Params, resource.Field{Name: onAll, Type: resource.TBool, Mode: resource.Mutable, Progress: true,
		Doc: "Whether all of several targets have the same document."})
	return s
}

// onAll is the param that a create leaves false when it has reached only the first of several objects.
const onAll = "OnAll"

type spread struct{ Spread }

// Schema implements resource.Provider.
func (p *spread) Schema() *resource.Schema { return p.Spread.Schema }

// names are how the operations are called.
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

// unsent is onAll, while there are objects that the create did not put it on.
func (s *Spread) unsent(params value.Map) []string {
	n := 0
	for _, over := range s.Over {
		n += len(params[over].Items())
	}
	if n > 1 {
		return []string{onAll}
	}
	return nil
}

// Expand implements resource.Expander.
func (p *spread) Expand(_ context.Context, params value.Map) (value.Map, error) {
	if len(p.unsent(params)) == 0 {
		return params, nil
	}
	return params.With(onAll, value.Of(true)), nil
}

// Read implements resource.Provider. The document is there while one object has it; where objects disagree, it is not the first one's.
func (p *spread) Read(ctx context.Context, key resource.Key) (*resource.Observation, error) {
	o := &resource.Observation{Key: key, Params: value.Map{}, Output: value.Map{}, Gaps: map[value.Path]resource.Gap{}, Ready: true,
		Sources: map[string]string{"object": p.Spread.Schema.Create}}
	for name, text := range key {
		o.Params[name] = value.Of(text)
		if slices.Contains(p.Over, name) {
			o.Params[name] = value.Of(strings.Fields(text))
		}
	}
	var first value.Value
	there, same := 0, true
	places := p.places(key)
	for _, at := range places {
		doc, reply, err := p.Get(ctx, at)
		if err := session.SkipGone(err); err != nil {
			return nil, err
		}
		o.ServedAt = reply.ServedAt
		if !wire.Set(doc) {
			continue
		}
		if there++; there == 1 {
			first = doc
		} else if !wire.SameDocument(first, doc) {
			same = false
			o.Params[p.Document] = doc
		}
	}
	switch {
	case there == 0:
		return nil, &resource.Error{Kind: resource.NotFound, Op: "read " + p.Spread.Schema.Type, Executed: resource.No, ServedAt: o.ServedAt,
			Err: errors.New("none of what it is for has it")}
	case same:
		o.Params[p.Document] = wire.Parsed(first)
	}
	if len(places) > 1 {
		o.Params[onAll] = value.Of(same && there == len(places))
	}
	return o, nil
}

// Create implements resource.Provider: it puts the document on the first object.
func (p *spread) Create(ctx context.Context, c resource.Create) (resource.Created, error) {
	op := p.Spread.Schema.Create
	if err := wire.Whole(op, c.Params); err != nil {
		return resource.Created{}, err
	}
	text, err := wire.Document(c.Params[p.Document])
	places := p.places(c.Key)
	if err != nil || len(places) == 0 {
		return resource.Created{}, Rejected(op, "it is for nothing, or its "+p.Document+" is no document")
	}
	reply, err := p.Put(ctx, places[0], text)
	if resource.Is(err, resource.NotFound) {
		err = retyped(err, resource.NotReady)
	}
	if err != nil {
		return resource.Created{}, wire.Conceal(err, c.Params)
	}
	return resource.Created{Key: c.Key, ServedAt: reply.ServedAt, Unsent: p.unsent(c.Params)}, nil
}

// Sync implements resource.Provider: the document goes to every object.
func (p *spread) Sync(c resource.Change) ([]resource.Call, error) {
	write := slices.DeleteFunc(slices.Clone(c.Write), func(name string) bool { return name != p.Document && name != onAll })
	if len(write) == 0 {
		return nil, nil
	}
	if err := wire.Whole("sync "+p.Spread.Schema.Type, c.Desired); err != nil {
		return nil, err
	}
	text, err := wire.Document(c.Desired[p.Document])
	if err != nil {
		return nil, Rejected("sync "+p.Spread.Schema.Type, err.Error())
	}
	var calls []resource.Call
	for _, at := range p.places(c.Key) {
		put, _ := p.names(at)
		calls = append(calls, resource.Call{Name: put, Detail: at.Name, Params: write, Run: func(ctx context.Context) error {
			_, err := p.Put(ctx, at, text)
			return wire.Conceal(err, c.Desired)
		}})
	}
	return calls, nil
}

// Unmake implements resource.Provider: Delete takes the document from the last object, this from the others.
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

// Delete implements resource.Provider. Without identity, what was recorded must be equal to what is there (SAFETY S20).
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
		return &resource.Error{Kind: resource.NotFound, Op: p.Spread.Schema.Delete, Executed: resource.No, Err: errors.New("it has none")}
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

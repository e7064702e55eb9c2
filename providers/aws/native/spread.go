package native

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

const document = "PolicyDocument"

// Spread is a type that puts its PolicyDocument on several targets, such as queues, topics or roles. Its member params list them.
// The create writes the first target, and Sync the others.
type Spread struct {
	Get, Drop func(Place) api.Request
	Put       func(at Place, document string) api.Request
	// Document takes the document out of the response to Get. It is absent if the target has none.
	Document func(at Place, answer value.Map) (value.Value, error)
	// Refused is as in Type, for Put. It may be nil.
	Refused func(ctx context.Context, err error, status int, params value.Map) error
}

// Place is one object that has the document.
type Place struct {
	Over string // the param that lists it, such as Queues
	Name string
	Key  resource.Key
}

// Open is an Opener.
func (t Spread) Open(c *api.Client, s *resource.Schema) resource.Provider {
	over := slices.DeleteFunc(slices.Clone(s.Key), func(name string) bool {
		return s.Param(name).Mode != resource.MemberParam
	})
	return &spread{t, c, s, over}
}

type spread struct {
	Spread
	client *api.Client
	schema *resource.Schema
	over   []string // the params that list targets
}

func (p *spread) describe() { p.schema.Unsent = p.unsent }

// Schema implements resource.Provider.
func (p *spread) Schema() *resource.Schema { return p.schema }

// get reads the document on one target. It is absent if the target has none.
func (p *spread) get(ctx context.Context, at Place) (doc value.Value, reply session.Reply, err error) {
	answer, reply, err := p.client.Call(ctx, p.Get(at))
	if err == nil {
		doc, err = p.Document(at, answer)
	}
	return doc, reply, err
}

// places are the objects that a key names.
func (p *spread) places(key resource.Key) []Place {
	var out []Place
	for _, over := range p.over {
		for name := range strings.FieldsSeq(key[over]) {
			out = append(out, Place{over, name, key})
		}
	}
	return out
}

// unsent are the lists with objects that the create does not reach.
func (p *spread) unsent(params value.Map) (lists []string) {
	targets := 0
	for _, over := range p.over {
		targets += len(params[over].Items())
		if targets > 1 && !wire.Empty(params[over]) {
			lists = append(lists, over)
		}
	}
	return lists
}

// Read implements resource.Provider. The document is the first one found; the lists name the objects that have that document.
func (p *spread) Read(ctx context.Context, key resource.Key) (*resource.Observation, error) {
	o := &resource.Observation{
		Key:    key,
		Params: KeyParams(key).Without(p.over...),
		Output: value.Map{},
		Gaps:   map[value.Path]resource.Gap{},
		Ready:  true,
	}
	for _, at := range p.places(key) {
		doc, reply, err := p.get(ctx, at)
		if err := session.SkipGone(err); err != nil {
			return nil, err
		}
		o.ServedAt = reply.ServedAt
		if !wire.Set(doc) {
			continue
		}
		if !o.Params[document].IsSet() {
			o.Params[document] = wire.Parsed(doc)
			o.Sources = map[string]string{"object": p.Get(at).Operation}
		}
		if wire.SameDocument(o.Params[document], doc) {
			o.Params[at.Over] = value.Of(append(wire.Strings(o.Params[at.Over]), at.Name))
		}
	}
	if !o.Params[document].IsSet() {
		return nil, MissingAt(o.ServedAt, "read "+p.schema.Type, "none of its targets has it")
	}
	if p.schema.HasOutput("Id") {
		o.Output["Id"] = value.Of(p.places(key)[0].Name)
	}
	return o, nil
}

// Create implements resource.Provider: it puts the document on the first object.
func (p *spread) Create(ctx context.Context, c resource.Create) (resource.Created, error) {
	places := p.places(c.Key)
	if len(places) == 0 {
		return resource.Created{}, Rejected(p.schema.Create, "it has no target")
	}
	reply, err := p.put(ctx, places[0], c.Params, true)
	if err != nil {
		return resource.Created{}, err
	}
	created := resource.Created{Key: c.Key, ServedAt: reply.ServedAt, Unsent: p.unsent(c.Params)}
	if p.schema.HasOutput("Id") {
		targets := c.Params[p.over[0]].Items()
		created.Output = value.Map{"Id": targets[len(targets)-1]}
	}
	return created, nil
}

// Sync implements resource.Provider. Puts come first, so that a mistyped target fails before any other loses the document.
func (p *spread) Sync(c resource.Change) (calls []resource.Call, err error) {
	want, ok := p.schema.KeyOf(c.Desired, "")
	if !ok {
		want = c.Key // a plan does not know all targets yet
	}
	for _, at := range p.places(want) {
		added := slices.Contains(c.Write, at.Over) && !slices.Contains(wire.Strings(c.Observed.Params[at.Over]), at.Name)
		if added || slices.Contains(c.Write, document) {
			calls = append(calls, resource.Call{
				Name:   p.Put(at, "").Operation,
				Detail: at.Name,
				Params: c.Write,
				Run: func(ctx context.Context) error {
					_, err := p.put(ctx, at, c.Desired, false)
					return err
				},
			})
		}
	}
	if len(c.Recorded) == 0 { // nothing is recorded as ours (S26)
		return calls, nil
	}
	leaving, _ := p.schema.Beyond(c.Key, want)
	for _, at := range p.places(leaving) {
		calls = append(calls, resource.Call{
			Name:   p.Drop(at).Operation,
			Detail: at.Name,
			Params: []string{at.Over},
			Run: func(ctx context.Context) error {
				return session.SkipGone(p.leave(ctx, c, at))
			},
		})
	}
	return calls, nil
}

// leave clears a target that is no longer wanted, unless somebody has written there (S26).
// After an interrupted update it may have the older document, whose statements are still in the record.
func (p *spread) leave(ctx context.Context, c resource.Change, at Place) error {
	doc, _, err := p.get(ctx, at)
	if err != nil || !wire.Set(doc) {
		return err
	}
	ours := api.Items(wire.Parsed(c.Recorded[document]).Get("Statement"))
	foreign := slices.ContainsFunc(api.Items(wire.Parsed(doc).Get("Statement")), func(statement value.Value) bool {
		return !slices.ContainsFunc(ours, func(our value.Value) bool { return wire.SameDocument(our, statement) })
	})
	if foreign && !wire.SameDocument(c.Observed.Params[document], doc) {
		return Rejected(p.Drop(at).Operation, "somebody changed the policy on "+at.Name+". Remove it there by hand, then deploy again")
	}
	_, err = sendOnce(ctx, p.client, p.Drop(at))
	return err
}

// put writes the document on one object. If that is not found, it may not be visible yet. once turns retries off,
// which a create needs (S10). An update is safe to repeat, because it overwrites the whole document.
func (p *spread) put(ctx context.Context, at Place, params value.Map, once bool) (session.Reply, error) {
	op := p.Put(at, "").Operation
	if err := wire.Whole(op, params); err != nil {
		return session.Reply{}, err
	}
	text, err := wire.Document(params[document])
	if err != nil {
		return session.Reply{}, Rejected(op, document+" is not a JSON document")
	}
	request := p.Put(at, text)
	request.Once = once
	_, reply, err := p.client.Call(ctx, request)
	if session.Gone(err) {
		session.Typed(err).Kind = resource.NotReady
	}
	if err != nil && p.Refused != nil {
		err = p.Refused(ctx, err, reply.Status, params)
	}
	return reply, wire.Conceal(err, params)
}

// Unmake implements resource.Provider. It clears all targets but the last, which Delete clears.
func (p *spread) Unmake(d resource.Delete, o *resource.Observation) ([]resource.Call, error) {
	if !wire.SameDocument(d.Recorded[document], o.Params[document]) {
		return nil, changed(p.schema.Delete)
	}
	var calls []resource.Call
	places := p.places(d.Key)
	for _, at := range places[:len(places)-1] {
		calls = append(calls, resource.Call{
			Name:   p.Drop(at).Operation,
			Detail: at.Name,
			Run: func(ctx context.Context) error {
				return session.SkipGone(p.remove(ctx, d, at))
			},
		})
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
	if err := p.confirm(ctx, d, at); err != nil {
		return err
	}
	_, err := sendOnce(ctx, p.client, p.Drop(at))
	return err
}

// confirm checks that one object has the recorded document. It reads the object unless the caller's read shows that.
func (p *spread) confirm(ctx context.Context, d resource.Delete, at Place) error {
	if o := d.JustRead; o != nil {
		hasDocument := slices.Contains(wire.Strings(o.Params[at.Over]), at.Name)
		if hasDocument && wire.SameDocument(d.Recorded[document], o.Params[document]) {
			return nil
		}
	}
	doc, _, err := p.get(ctx, at)
	if err != nil {
		return err
	}
	if !wire.Set(doc) {
		return session.NotSent(resource.NotFound, p.schema.Delete, "it has none")
	}
	if !wire.SameDocument(d.Recorded[document], doc) {
		return changed(p.schema.Delete)
	}
	return nil
}

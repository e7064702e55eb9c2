package native

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// Find implements resource.Finder.
func (p *Provider) Find(ctx context.Context, q resource.Query) ([]resource.Candidate, error) {
	s := p.Type.Schema
	// A listed object of such a type can only be recognised by its ownership tags.
	needsTags := s.KeyByParams() && s.Taggable()
	asksForTags := q.Nonce != "" || q.Resource != ""
	key, named := s.KeyOf(Join(q.Like, KeyParams(q.Key)), "")
	switch {
	case named && s.KeyByParams():
		return p.findByName(ctx, q, key)
	case p.Lookup != nil:
		key, err := p.Lookup(ctx, q)
		if err != nil || key == nil {
			return nil, session.SkipGone(err)
		}
		return p.candidateAt(ctx, q, resource.Candidate{ByKey: true}, key)
	case p.List.Name == "", needsTags && !asksForTags:
		return nil, nil
	}
	parents, err := p.parents(ctx, q.Key)
	if err != nil {
		return nil, err
	}
	var found []resource.Candidate
	for _, parent := range parents {
		err := p.Each(ctx, parent, func(o *resource.Observation) error {
			c, err := p.candidate(ctx, q, o)
			if c != nil {
				found = append(found, *c)
			}
			return session.SkipGone(err) // deleted since it was listed
		})
		if len(p.within()) > 0 {
			err = session.SkipGone(err) // a missing parent has no children
		}
		if err != nil {
			return nil, err
		}
	}
	return found, nil
}

// findByName reads one name. A service that ignores case may still need the exact spelling, so that comes from its list.
func (p *Provider) findByName(ctx context.Context, q resource.Query, key resource.Key) ([]resource.Candidate, error) {
	if p.Type.Schema.FoldKey && p.List.Name != "" {
		listed := false
		err := p.Each(ctx, key, func(o *resource.Observation) error {
			if p.sameID(o.Key, key) {
				key = o.Key
				listed = true
			}
			return nil
		})
		if err != nil || !listed {
			return nil, err
		}
	}
	return p.candidateAt(ctx, q, resource.Candidate{ByName: true}, key)
}

// candidate reads a listed object fully if it matches the query. Unreadable tags are an error, because the object may be ours.
func (p *Provider) candidate(ctx context.Context, q resource.Query, o *resource.Observation) (*resource.Candidate, error) {
	if err := p.fetchTags(ctx, earlyCalls{}, o); err != nil {
		return nil, err
	}
	c, ok := p.match(q, o)
	if !ok {
		return nil, nil
	}
	if len(p.Parts) > 0 || p.Summaries {
		whole, err := p.Read(ctx, o.Key)
		if err != nil {
			return nil, err
		}
		c.Observation = *whole
	}
	return &c, nil
}

// candidateAt completes c with the object at key, if there is one.
func (p *Provider) candidateAt(ctx context.Context, q resource.Query, c resource.Candidate, key resource.Key) ([]resource.Candidate, error) {
	o, err := p.Read(ctx, key)
	if err != nil {
		return nil, session.SkipGone(err)
	}
	c.Observation = *o
	c.ByNonce, c.ByTags = session.Match(q, o.Owner)
	return []resource.Candidate{c}, nil
}

// within names the params that limit a list to one parent.
func (t *Type) within() []string { return slices.Concat(t.Schema.Parent, t.Within) }

// parents returns the parents to search: the one that the key names in full, or else all that the table knows of.
func (p *Provider) parents(ctx context.Context, key resource.Key) ([]resource.Key, error) {
	needed := slices.Concat(p.within(), p.Type.Schema.Natural)
	incomplete := slices.ContainsFunc(needed, func(name string) bool { return key[name] == "" })
	switch {
	case !incomplete:
		return []resource.Key{key}, nil
	case p.Parents != nil:
		return p.Parents(ctx)
	}
	return nil, nil
}

// match reports whether and how a listed object matches a query.
func (p *Provider) match(q resource.Query, o *resource.Observation) (resource.Candidate, bool) {
	c := resource.Candidate{Observation: *o}
	s := p.Type.Schema
	if len(s.Natural) > 0 {
		c.ByKey = !slices.ContainsFunc(s.Natural, func(name string) bool { return o.Params.Text(name) != q.Key[name] })
		return c, c.ByKey
	}
	if !s.Taggable() {
		return c, true // the engine compares each one with the create
	}
	c.ByNonce, c.ByTags = session.Match(q, o.Owner)
	name := q.Like.Text("Name")
	c.ByName = name != "" && o.Params.Text("Name") == name
	return c, c.ByNonce || c.ByTags || c.ByName
}

// Each visits every object, or every one in a parent, over all pages.
func (p *Provider) Each(ctx context.Context, parent resource.Key, visit func(*resource.Observation) error) error {
	in := wire.Compact(wire.Pick(KeyParams(parent), p.within()))
	op := p.List
	op.Items = cmp.Or(op.Items, p.spell("Items"))
	return p.pages(ctx, op, in, func(answer value.Map, reply session.Reply) (bool, error) {
		for _, item := range api.Items(answer[op.Items]) {
			o, err := p.listed(ctx, item, parent, reply)
			if session.Gone(err) {
				continue
			}
			if err == nil {
				err = visit(o)
			}
			if err != nil {
				return false, err
			}
		}
		return false, nil
	})
}

// listed observes one item of a list. If the list has only names, that takes a read.
func (p *Provider) listed(ctx context.Context, item value.Value, parent resource.Key, reply session.Reply) (*resource.Observation, error) {
	if !p.ListsNames {
		return p.observe(item.Fields(), parent, reply.ServedAt, p.List.Name)
	}
	o, _, err := p.Head(ctx, resource.Key{p.id(): item.Reveal()})
	return o, err
}

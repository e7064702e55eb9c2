package cloudcontrol

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

const (
	perPage       = 100 // the service's maximum
	parallelReads = 8   // concurrent reads of listed objects
)

// Find implements resource.Finder. A list reliably has only identifiers, so it reads each object.
func (p *provider) Find(ctx context.Context, q resource.Query) ([]resource.Candidate, error) {
	parents, ok := p.parents(q)
	if !ok {
		return nil, nil
	}
	identifiers, err := p.list(ctx, parents)
	if err != nil {
		return nil, err
	}
	if q.Part != "" {
		identifiers = slices.DeleteFunc(identifiers, func(id string) bool { return !strings.Contains(id, q.Part) })
	}
	seen := make([]*resource.Observation, len(identifiers))
	group, reads := errgroup.WithContext(ctx)
	group.SetLimit(parallelReads)
	for i, identifier := range identifiers {
		group.Go(func() (err error) {
			seen[i], err = p.get(reads, identifier)
			return session.SkipGone(err)
		})
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	var found []resource.Candidate
	for _, o := range seen {
		if o == nil {
			continue
		}
		c := resource.Candidate{Observation: *o}
		c.ByNonce, c.ByTags = session.Match(q, o.Owner)
		c.ByName = p.namesake(q, o)
		if c.ByNonce || c.ByTags || c.ByName || q.Part != "" || !p.schema.Taggable() && p.schema.Identity == resource.Assigned {
			found = append(found, c)
		}
	}
	return found, nil
}

// parents returns the model that ListResources needs, or false if the type has no list or the parent is unknown.
func (p *provider) parents(q resource.Query) (string, bool) {
	list, ok := p.facts.Handlers["list"]
	if !ok {
		return "", false
	}
	if len(list.Parents) == 0 {
		return "", true
	}
	model := map[string]any{}
	for _, name := range list.Parents {
		text := q.Key[name]
		if v := q.Like[name]; text == "" && wire.Set(v) {
			text = v.Reveal()
		}
		if text == "" {
			return "", false
		}
		model[name] = text
	}
	text, err := json.Marshal(model)
	return string(text), err == nil
}

// list returns the identifiers under the parents. An endpoint that cannot list returns none.
func (p *provider) list(ctx context.Context, parents string) ([]string, error) {
	var all []string
	first := wire.Compact(value.Map{"ResourceModel": value.Of(parents), "MaxResults": value.Of(perPage)})
	err := session.Pages("ListResources", "NextToken", first, func(in value.Map) (string, error) {
		if err := p.pace.read(ctx); err != nil {
			return "", err
		}
		answer, _, err := p.call(ctx, "ListResources", in)
		if err != nil {
			return "", err
		}
		if answer["ResourceDescriptions"].Kind() != value.List {
			return "", session.Invalid("ListResources", "the answer has no list")
		}
		for _, d := range answer["ResourceDescriptions"].Items() {
			if id := d.Fields().Text("Identifier"); !slices.Contains(all, id) {
				all = append(all, id)
			}
		}
		return answer.Text("NextToken"), nil
	})
	if unsupported(err) || session.Gone(err) { // a deleted parent has no children
		return nil, nil
	}
	return all, err
}

// namesake reports whether an object with an assigned ID has the template's name. That is allowed, and the plan mentions it.
func (p *provider) namesake(q resource.Query, o *resource.Observation) bool {
	if p.schema.Identity != resource.Assigned || !p.schema.Taggable() {
		return false
	}
	kind := p.schema.Type[strings.LastIndexByte(p.schema.Type, ':')+1:] + "Name"
	for name, v := range q.Like {
		if strings.HasSuffix(name, "Name") && strings.HasSuffix(kind, name) && wire.Set(v) && v.Reveal() == o.Params.Text(name) {
			return true
		}
	}
	return false
}

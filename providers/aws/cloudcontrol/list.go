package cloudcontrol

import (
	"context"
	"encoding/json"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// perPage is the service's maximum.
const perPage = 100

// listing is the answer of ListResources over all pages.
type listing struct {
	entries []entry
	partial *resource.PartialSearch // nil if the entries are all there is now
}

// entry is one listed object. Only its identifier is reliable: handlers differ in which properties they list.
type entry struct {
	identifier string
	properties value.Map
}

// listFor returns the objects under a query's parent.
func (p *provider) listFor(ctx context.Context, q resource.Query) (listing, error) {
	parents, listable := p.parents(q)
	if !listable {
		return listing{partial: &resource.PartialSearch{}}, nil
	}
	fresh := false
	l, err := resource.Recall(q.Memo, "list "+p.schema.Type+parents, func() (listing, error) {
		fresh = true
		return p.list(ctx, parents)
	})
	if err != nil || fresh || l.partial != nil {
		return l, err
	}
	// Without tags, only a fresh list can tell our new object from someone else's. That is worth one call, but not
	// many.
	if !p.schema.Taggable() && len(l.entries) < perPage {
		return p.list(ctx, parents)
	}
	l.partial = &resource.PartialSearch{}
	return l, nil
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

// list fetches the objects under the parents. The list handlers of some types always fail, which makes the listing partial.
func (p *provider) list(ctx context.Context, parents string) (listing, error) {
	var l listing
	seen := map[string]bool{}
	first := wire.Compact(value.Map{"ResourceModel": value.Of(parents), "MaxResults": value.Of(perPage)})
	err := session.Pages("ListResources", "NextToken", first, func(in value.Map) (string, error) {
		answer, _, err := p.call(ctx, "ListResources", in)
		if err != nil {
			return "", err
		}
		if answer["ResourceDescriptions"].Kind() != value.List {
			return "", session.Invalid("ListResources", "the response has no list")
		}
		for _, d := range answer["ResourceDescriptions"].Items() {
			identifier := d.Fields().Text("Identifier")
			if !seen[identifier] {
				seen[identifier] = true
				l.entries = append(l.entries, entry{identifier, wire.Parsed(d.Get("Properties")).Fields()})
			}
		}
		return answer.Text("NextToken"), nil
	})
	switch {
	case session.Gone(err): // a deleted parent has no children
		return listing{}, nil
	case lasting(err):
		l.partial = &resource.PartialSearch{Cause: err}
		return l, nil
	}
	return l, err
}

// lasting reports whether the service answered a read with an error that asking again would not cure.
func lasting(err error) bool {
	e := session.Typed(err)
	passing := slices.Contains([]resource.Kind{resource.Expired, resource.Throttled}, e.Kind)
	return e.Kind == resource.ReadInvalid || (e.Code != "" && !passing)
}

package plan

import (
	"context"
	"slices"
	"strconv"
	"sync"

	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
)

// blockRenamed blocks the removal of an object that the template now has under another logical ID (S3).
// The new ID gets the same advice, because another name would give it an empty resource.
func (m *maker) blockRenamed(items []Item) {
	wanted := sync.OnceValue(func() map[string][]*Item { return m.wantedByClaim(items) })
	for i := range items {
		it := &items[i]
		p, ok := m.env.Cloud.Provider(it.Type)
		if !ok || !it.Removal || it.Action == action.Blocked || it.freesKey() || len(it.Key) == 0 {
			continue
		}
		same := wanted()[p.Schema().Claim(m.stack.Scope, it.Key)]
		j := slices.IndexFunc(same, func(o *Item) bool { return o.ID != it.ID })
		if j < 0 {
			continue
		}
		to := same[j].ID
		keep := words.KeepRenamed.With(m.env.Flags.Line("state", "forget", m.stack.String(), it.ID, "--gen", strconv.Itoa(it.Gen)),
			approvalLine(GrantAdopt, to, it.Physical))
		it.block(verdict.ClaimedTwice, words.Renamed.With(it.Physical, to, it.ID), words.RemoveRenamed.With(to), keep)
		if same[j].Why.Has(words.InStack) {
			same[j].explain(words.RenamedFrom.With(it.Physical, it.ID), keep)
		}
	}
}

// wantedByClaim indexes the template's items whose key is known.
func (m *maker) wantedByClaim(items []Item) map[string][]*Item {
	out := map[string][]*Item{}
	for i := range items {
		it := &items[i]
		if p, ok := m.env.Cloud.Provider(it.Type); ok && !it.Removal && len(it.Key) > 0 {
			claim := p.Schema().Claim(m.stack.Scope, it.Key)
			out[claim] = append(out[claim], it)
		}
	}
	return out
}

// RenamedTo returns the logical ID under which the template now has the item's object, or "".
func (i *Item) RenamedTo() string {
	if len(i.Why) == 0 || i.Why[0].Code != words.Renamed || len(i.Why[0].Args) < 2 {
		return ""
	}
	return i.Why[0].Args[1]
}

// Outline returns a template's items with only ID, type and key. It takes attributes from the records, and reads no resource.
// It fails if a name that it cannot resolve may be that of a removed resource.
func Outline(ctx context.Context, cloud resource.Cloud, g *template.Graph, records []record.Record) (items []Item, _ error) {
	removed := map[string][]*record.Record{} // by type
	for i := range records {
		if r := &records[i]; g.Resource(r.ID) == nil {
			removed[r.Type] = append(removed[r.Type], r)
		}
	}
	index, known := (&State{Records: records}).Index(), NewKnown()
	for _, r := range g.Resources {
		params, err := r.Resolve(known.Facts)
		rec := index.Current(r.ID)
		var key resource.Key
		if err == nil && rec == nil {
			params = normalized(ctx, cloud, r.Type, params)
			key, _ = r.Schema.KeyOf(params, cloud.Machine())
			rec, err = renamedFrom(r.ID, r.Schema, key, params, removed[r.Type])
		}
		if err != nil {
			return nil, err
		}
		var output value.Map
		if rec != nil {
			key, params, output = rec.Key, Readable(rec.Params), Readable(rec.Output)
		}
		known.Set(r.ID, r.Schema, params, output)
		items = append(items, Item{ID: r.ID, Type: r.Type, Key: key})
	}
	return items, nil
}

// normalized spells params as records do. It ignores errors: code that is not built yet changes no key.
func normalized(ctx context.Context, cloud resource.Cloud, typ string, params value.Map) value.Map {
	p, _ := cloud.Provider(typ)
	if e, ok := p.(resource.Expander); ok {
		if full, _ := e.Expand(ctx, params); full != nil {
			return full
		}
	}
	return params
}

// renamedFrom returns the removed record that has a new resource's key or natural key, or nil.
func renamedFrom(id string, schema *resource.Schema, key resource.Key, params value.Map, removed []*record.Record) (*record.Record, error) {
	unknown := slices.ContainsFunc(slices.Concat(schema.Key, schema.Natural), func(name string) bool { return params[name].HasUnknown() })
	for _, r := range removed {
		if unknown {
			return nil, words.OrphanMaybeRenamed.With(id, r.ID)
		}
		if c := claimOf(schema, r.Stack.Scope, key, params); c != "" && (c == r.Claim || c == claimOf(schema, r.Stack.Scope, nil, r.Params)) {
			return r, nil
		}
	}
	return nil, nil
}

package planner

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
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// blockRenamed blocks the removal of an object that the template now has under another logical ID, unless it makes way (S3).
// The new ID gets the same advice, because another name would give it an empty resource.
func (m *maker) blockRenamed(items []plan.Item) {
	wanted := sync.OnceValue(func() map[string][]*plan.Item { return m.wantedByClaim(items) })
	for i := range items {
		it := &items[i]
		p, ok := m.env.Cloud.Provider(it.Type)
		if !ok || !it.Removal || it.Action == action.Blocked || it.FreesKey() || len(it.Key) == 0 {
			continue
		}
		same := wanted()[p.Schema().Claim(m.stack.Scope, it.Key)]
		j := slices.IndexFunc(same, func(o *plan.Item) bool { return o.ID != it.ID && !slices.Contains(o.DeletesFirst, it.Ref()) })
		if j < 0 {
			continue
		}
		m.blockRename(it, same[j])
	}
}

func (m *maker) blockRename(from, to *plan.Item) {
	keep := m.keepRenamed(from, to)
	from.Block(verdict.ClaimedTwice, words.Renamed.With(from.Physical, to.ID, from.ID), words.RemoveRenamed.With(to.ID), keep)
	if to.Action == action.Blocked && (to.Reason == verdict.ClaimedTwice || to.Reason == verdict.StillUsed) {
		to.Explain(words.RenamedFrom.With(from.Physical, from.ID), keep)
	}
}

// keepRenamed says how to move an object to its new logical ID.
func (m *maker) keepRenamed(from, to *plan.Item) words.Fact {
	forget := m.env.Flags.Line("state", "forget", m.stack.String(), from.ID, "--gen", strconv.Itoa(from.Gen))
	return words.KeepRenamed.With(forget, plan.ApprovalLine(plan.GrantAdopt, to.ID, from.Physical))
}

// wantedByClaim indexes the template's items whose key is known.
func (m *maker) wantedByClaim(items []plan.Item) map[string][]*plan.Item {
	out := map[string][]*plan.Item{}
	for i := range items {
		it := &items[i]
		if p, ok := m.env.Cloud.Provider(it.Type); ok && !it.Removal && len(it.Key) > 0 {
			claim := p.Schema().Claim(m.stack.Scope, it.Key)
			out[claim] = append(out[claim], it)
		}
	}
	return out
}

// Outline returns a template's items with only ID, type and key. It takes attributes from the records, and reads no resource.
// It fails if a name that it cannot resolve may be that of a removed resource.
func Outline(ctx context.Context, cloud resource.Cloud, g *template.Graph, records []record.Record) (items []plan.Item, _ error) {
	removed := map[string][]*record.Record{} // by type
	for i := range records {
		if r := &records[i]; g.Resource(r.ID) == nil {
			removed[r.Type] = append(removed[r.Type], r)
		}
	}
	index, known := state.New(records, nil), plan.NewKnown()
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
			key, params, output = rec.Key, plan.Readable(rec.Params), plan.Readable(rec.Output)
		}
		known.Set(r.ID, r.Schema, params, output)
		items = append(items, plan.Item{ID: r.ID, Type: r.Type, Key: key})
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

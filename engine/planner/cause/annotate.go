package cause

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/names"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// Annotate adds display details to each changed item: its location in the template, and descriptions of its unknown
// values. No decision depends on them.
func Annotate(d *pass.Draft) {
	p := d.Plan
	var table *names.Table
	var t tracer
	for i := range p.Items {
		it := &p.Items[i]
		r := d.Graph.Resource(it.ID)
		if r == nil || it.Removal || it.Action == action.Noop {
			continue
		}
		if table == nil { // Build the indexes on first use, because a plan without changes needs none.
			table = p.Names()
			t = tracer{d, pass.WantedByID(p.Items)}
		}
		if !d.Graph.Stored() { // A stored template lacks the original line numbers.
			it.Source = sourceOf(d, it, r)
		}
		it.Gaps = t.gapsOf(it, table)
		addUnreadEdits(d, p, it)
	}
}

// addUnreadEdits compares the template with the record for an item whose read has failed, and which therefore has no
// fields. A property that contains a secret is hashed whole, because its other side may have that secret in plain text.
func addUnreadEdits(d *pass.Draft, p *plan.Plan, it *plan.Item) {
	s := d.Subjects[it.Ref()]
	isUnread := s != nil && s.Look.Err != nil && it.Action == action.Blocked && len(it.Fields) == 0
	if !isUnread || len(s.Record.Params) == 0 || state.LacksParams(s.Record) || s.Record.Type != it.Type {
		return
	}
	sealer := d.Env.Sealer
	desired := sealer.SealMap(s.Desired)
	for _, name := range lists.Unique(slices.Concat(desired.Keys(), s.Record.Params.Keys())) {
		f := diff.Field{Path: value.Path("").Child(name), Verdict: diff.Changed, Recorded: s.Record.Params[name], Desired: desired[name]}
		if value.Equal(f.Recorded, f.Desired) {
			continue
		}
		if value.ListOf(f.Recorded, f.Desired).HasSecret() {
			f.Recorded = sealer.Seal(f.Recorded.AsSensitive())
			f.Desired = sealer.Seal(f.Desired.AsSensitive())
		}
		if p.UnreadEdits == nil {
			p.UnreadEdits = map[string][]diff.Field{}
		}
		p.UnreadEdits[it.ID] = append(p.UnreadEdits[it.ID], f)
	}
}

// sourceOf returns the file and line of the item's first edited property. It falls back to the first changed property,
// and then to the resource.
func sourceOf(d *pass.Draft, it *plan.Item, r *template.Resource) plan.Source {
	var edit, change value.Path
	for _, f := range it.Fields {
		if f.Changes() {
			change = cmp.Or(change, f.Path)
		}
		if f.Changes() && len(f.Follows) == 0 {
			edit = cmp.Or(edit, f.Path)
		}
	}
	file, line := r.Position(cmp.Or(edit, change))
	if d.Request.Unbuilt != nil {
		if own, ok := d.Request.Unbuilt(file, line); ok {
			return own
		}
	}
	if relative, err := filepath.Rel(filepath.Dir(d.Graph.Path), file); err == nil {
		file = relative
	}
	return plan.Source{File: file, Line: line}
}

// gapsOf describes the item's values that are unknown until deploy, by reference. It omits references that have no
// further details.
func (t tracer) gapsOf(it *plan.Item, table *names.Table) map[string]plan.Gap {
	refs := value.OfMap(it.Desired).Waits()
	for _, f := range it.Fields {
		refs = append(refs, f.Desired.Waits()...)
	}
	if len(refs) == 0 {
		return nil
	}
	subject := t.Subjects[it.Ref()]
	var moved map[template.Use]changedReference
	if subject != nil {
		moved = t.changedReferences(subject)
	}
	gaps := map[string]plan.Gap{}
	for _, ref := range refs {
		id, attr, _ := strings.Cut(ref, ".")
		var gap plan.Gap
		name := t.Env.Earlier.NameOf(id)
		isNew := t.Env.Earlier.BringsNew(id)
		if own := t.wanted[id]; own != nil {
			name = table.Of(id)
			isNew = own.BringsNew()
		}
		gap.New = subject != nil && isNew
		gap.Was, _ = moved[template.Use{ID: id, Attr: attr}].before.Str()
		if name != id {
			gap.Name = name
		}
		if gap != (plan.Gap{}) {
			gaps[ref] = gap
		}
	}
	return gaps
}

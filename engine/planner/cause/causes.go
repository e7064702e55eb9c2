package cause

import (
	"context"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
)

// This file tells direct edits from the changes that "follow" from another resource. For example, the user edits a
// table's TableName, which replaces it. A function with "TABLE: !Ref Table" changes too, although nobody edited it, so
// its item gets CausedBy: [Table]. If that line is also edited to "TABLE: !Sub ${Table}/2", the function has an edit of
// its own.
//
// To find out, each changed resource is evaluated again, with the values that its references had at its last deploy. A
// property that then equals the record was not edited. An unclear case is treated as an edit.

// Trace sets Follows on fields and CausedBy on items. The result affects which changes wait for each other, but
// not their actions.
func Trace(ctx context.Context, d *pass.Draft) {
	items := d.Plan.Items
	if len(d.Subjects) == 0 {
		return
	}
	t := tracer{d, pass.WantedByID(items)}
	for i := range items {
		it := &items[i]
		if s := changedSubject(d, it); s != nil {
			t.traceCause(ctx, it, s)
		}
	}
	traceImports(ctx, d, items)
}

// changedSubject returns the subject of an item that updates or replaces a fully created resource, or nil for any other
// item.
func changedSubject(d *pass.Draft, it *plan.Item) *decide.Subject {
	s := d.Subjects[it.Ref()]
	changes := !it.Removal && (it.Intended() == action.Update || it.Intended() == action.Replace)
	if s == nil || !changes || s.Record.Status != record.Created {
		return nil
	}
	return s
}

func hasEditBesideFields(it *plan.Item, s *decide.Subject) bool {
	editsPolicy := it.PolicyDelete != s.Record.DeletionPolicy || it.PolicyReplace != s.Record.UpdateReplacePolicy
	return editsPolicy || it.Incomplete != "" || s.Record.AwaitsSuccess()
}

// tracer finds out why items change.
type tracer struct {
	*pass.Draft
	wanted map[string]*plan.Item
}

// changedReference is a Ref or Fn::GetAtt whose value differs from its value at the last deploy.
type changedReference struct {
	id          string
	before, now value.Value
	// predecessor is the removed resource that the reference used to point to, if the resource id is new.
	predecessor string
}

// traceCause sets Follows on each field that changes because of another resource. If the item has no direct edit, it
// also sets the item's CausedBy.
func (t tracer) traceCause(ctx context.Context, it *plan.Item, s *decide.Subject) {
	moved := t.changedReferences(s)
	unedited := t.uneditedParams(ctx, s, moved)
	answers := slices.Collect(maps.Values(moved))

	var causes []string
	edited := hasEditBesideFields(it, s)
	for i := range it.Fields {
		f := &it.Fields[i]
		if !f.Changes() {
			continue
		}
		for _, answer := range answers {
			if answer.explains(f, unedited[f.Path.Top()]) {
				f.Follows = append(f.Follows, answer.id)
				t.noteSuccessor(answer)
			}
		}
		f.Follows = pass.SortedSet(f.Follows)
		causes = append(causes, f.Follows...)
		edited = edited || len(f.Follows) == 0
	}
	switch {
	case edited:
		// The item has an edit of its own.
	case len(causes) > 0:
		it.CausedBy = pass.SortedSet(causes)
	default: // No property changes, so the cause is a dependency that gets a new object.
		it.CausedBy = t.renewedDependencies(s)
	}
}

// changedReferences returns the subject's references whose values may have changed since its last deploy.
func (t tracer) changedReferences(s *decide.Subject) map[template.Use]changedReference {
	changes := func(id string) bool { return t.wanted[id].Action != action.Noop }
	if !slices.ContainsFunc(s.DependsOn, changes) {
		return nil
	}
	r := t.Graph.Resource(s.ID)
	attributes := t.AttributesFor(r)
	deployed := plan.NewKnown()
	moved := map[template.Use]changedReference{}
	for _, use := range r.Uses() {
		used := t.usedBefore(s, use.ID)
		if used == nil || !changes(use.ID) {
			continue
		}
		deployed.Set(use.ID, t.Graph.Resource(use.ID).Schema, plan.Readable(used.Params), plan.Readable(used.Output))
		before, wasKnown := deployed.Attribute(use.ID, use.Attr)
		now, isKnown := attributes(use.ID, use.Attr)
		if !wasKnown || (isKnown && value.Equal(before, now)) {
			continue
		}
		answer := changedReference{id: use.ID, before: before, now: now}
		if used.ID != use.ID {
			answer.predecessor = used.ID
		}
		moved[use] = answer
	}
	return moved
}

// usedBefore returns the record that the subject used for the dependency id at its last deploy, or nil. If id is new,
// it returns the subject's removed dependency of the same type, provided that there is exactly one.
func (t tracer) usedBefore(s *decide.Subject, id string) *record.Record {
	var dropped []*record.Record
	for _, ref := range s.Record.DependsOn {
		switch used := t.State.Generation(ref); {
		case used == nil || used.Type != t.wanted[id].Type:
			continue
		case ref.ID == id:
			return used
		case !t.InTemplate(ref.ID):
			dropped = append(dropped, used)
		}
	}
	if len(dropped) != 1 || t.State.Current(id) != nil {
		return nil
	}
	return dropped[0]
}

// uneditedParams reports, for each param affected by a changed reference, whether the param would equal the record if
// the reference had kept its old value.
func (t tracer) uneditedParams(ctx context.Context, s *decide.Subject, moved map[template.Use]changedReference) map[string]bool {
	if len(moved) == 0 {
		return nil
	}
	r := t.Graph.Resource(s.ID)
	attributes := t.AttributesFor(r)
	now := r.Sketch(attributes)
	before := r.Sketch(func(id, attr string) (value.Value, bool) {
		if answer, ok := moved[template.Use{ID: id, Attr: attr}]; ok {
			return answer.before, true
		}
		return attributes(id, attr)
	})
	maps.DeleteFunc(before, func(name string, v value.Value) bool { return value.Equal(v, now[name]) })
	edited := diff.Edited(r.Schema, resource.Normalized(ctx, t.Env.Cloud, r.Type, before), state.SentParams(s.Record), t.Env.Sealer)
	unedited := map[string]bool{}
	for name := range before {
		unedited[name] = !slices.Contains(edited, name)
	}
	return unedited
}

// explains reports whether a field changes because of this reference, and not because of an edit. If the enclosing
// param was edited, the field must consist of the reference alone.
func (a changedReference) explains(f *diff.Field, paramUnedited bool) bool {
	if !paramUnedited && !value.Equal(f.Recorded, a.before) {
		return false
	}
	if slices.Contains(plan.Awaited(f.Desired), a.id) {
		return paramUnedited || len(f.Desired.Parts()) == 1 // One part means that the field is the awaited value, with no text around it.
	}
	if !paramUnedited {
		return value.Equal(f.Desired, a.now)
	}
	// In an unordered list, one field removes the old value and another adds the new one.
	return mentions(f.Desired, a.now) || (f.Edited && mentions(f.Recorded, a.before))
}

// mentions reports whether any string in v contains one of the strings in answer.
func mentions(v, answer value.Value) bool {
	texts := state.Scalars(v)
	return slices.ContainsFunc(state.Scalars(answer), func(part string) bool {
		return part != "" && slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(text, part) })
	})
}

// noteSuccessor marks a new resource as caused by the removal of its predecessor, so that the two are treated as one
// edit.
func (t tracer) noteSuccessor(a changedReference) {
	if successor := t.wanted[a.id]; a.predecessor != "" && len(successor.CausedBy) == 0 {
		successor.CausedBy = []string{a.predecessor}
	}
}

// renewedDependencies returns the subject's dependencies that get a new object.
func (t tracer) renewedDependencies(s *decide.Subject) (ids []string) {
	for _, used := range s.Record.DependsOn {
		if t.InTemplate(used.ID) && used.ID != s.ID && t.wanted[used.ID].BringsNew() {
			ids = append(ids, used.ID)
		}
	}
	return pass.SortedSet(ids)
}

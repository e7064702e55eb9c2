package planner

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
	"reclaim/engine/state"
)

// traceCauses tells edits from their consequences. No action rests on that, only which changes wait for each other.
//
// It evaluates each changed resource once more, with its references answering as they did at its last deploy. What then equals the record
// was not edited, and changes only because of the resources whose answers have moved. In doubt a change counts as an edit.
func (m *maker) traceCauses(ctx context.Context, items []plan.Item) {
	if len(m.subjects) == 0 {
		return
	}
	t := tracer{m, wantedByID(items)}
	for i := range items {
		it := &items[i]
		if s := m.changedSubject(it); s != nil {
			t.traceCause(ctx, it, s)
		}
	}
	m.traceImports(ctx, items)
}

// changedSubject is nil unless an item updates or replaces a finished resource.
func (m *maker) changedSubject(it *plan.Item) *decide.Subject {
	s := m.subjects[it.Ref()]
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
	*maker
	wanted map[string]*plan.Item
}

// wantedByID indexes the template's items as they are after the checks that compare them.
func wantedByID(items []plan.Item) map[string]*plan.Item {
	wanted := make(map[string]*plan.Item, len(items))
	for i := range items {
		if it := &items[i]; !it.Removal {
			wanted[it.ID] = it
		}
	}
	return wanted
}

// movedAnswer is a reference that gives another value than at the last deploy.
type movedAnswer struct {
	id          string
	before, now value.Value
	// predecessor is the removed resource that was used instead, if the one with this ID is new.
	predecessor string
}

// traceCause sets Follows on the item's changed fields, and on the item itself if none of them is an edit.
func (t tracer) traceCause(ctx context.Context, it *plan.Item, s *decide.Subject) {
	moved := t.movedAnswers(s)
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
		f.Follows = sortedSet(f.Follows)
		causes = append(causes, f.Follows...)
		edited = edited || len(f.Follows) == 0
	}
	switch {
	case edited:
		// It changes in its own right.
	case len(causes) > 0:
		it.CausedBy = sortedSet(causes)
	default: // No value changes, but the item goes with the object that it depends on.
		it.CausedBy = t.renewedDependencies(s)
	}
}

// movedAnswers returns the references to changing resources that may answer differently than at the subject's last deploy.
func (t tracer) movedAnswers(s *decide.Subject) map[template.Use]movedAnswer {
	changes := func(id string) bool { return t.wanted[id].Action != action.Noop }
	if !slices.ContainsFunc(s.DependsOn, changes) {
		return nil
	}
	r := t.graph.Resource(s.ID)
	attributes := t.attributesFor(r)
	deployed := plan.NewKnown()
	moved := map[template.Use]movedAnswer{}
	for _, use := range r.Uses() {
		used := t.usedBefore(s, use.ID)
		if used == nil || !changes(use.ID) {
			continue
		}
		deployed.Set(use.ID, t.graph.Resource(use.ID).Schema, plan.Readable(used.Params), plan.Readable(used.Output))
		before, wasKnown := deployed.Attribute(use.ID, use.Attr)
		now, isKnown := attributes(use.ID, use.Attr)
		if !wasKnown || (isKnown && value.Equal(before, now)) {
			continue
		}
		answer := movedAnswer{id: use.ID, before: before, now: now}
		if used.ID != use.ID {
			answer.predecessor = used.ID
		}
		moved[use] = answer
	}
	return moved
}

// usedBefore returns the record that the subject used for a dependency at its last deploy, or nil. For a new resource, that is the only
// one of its type that the subject used and the template has dropped.
func (t tracer) usedBefore(s *decide.Subject, id string) *record.Record {
	var dropped []*record.Record
	for _, ref := range s.Record.DependsOn {
		switch used := t.state.Generation(ref); {
		case used == nil || used.Type != t.wanted[id].Type:
			continue
		case ref.ID == id:
			return used
		case !t.inTemplate(ref.ID):
			dropped = append(dropped, used)
		}
	}
	if len(dropped) != 1 || t.state.Current(id) != nil {
		return nil
	}
	return dropped[0]
}

// uneditedParams returns the params that have a moved answer, and that equal the record without the move.
func (t tracer) uneditedParams(ctx context.Context, s *decide.Subject, moved map[template.Use]movedAnswer) map[string]bool {
	if len(moved) == 0 {
		return nil
	}
	r := t.graph.Resource(s.ID)
	attributes := t.attributesFor(r)
	now := r.Sketch(attributes)
	before := r.Sketch(func(id, attr string) (value.Value, bool) {
		if answer, ok := moved[template.Use{ID: id, Attr: attr}]; ok {
			return answer.before, true
		}
		return attributes(id, attr)
	})
	maps.DeleteFunc(before, func(name string, v value.Value) bool { return value.Equal(v, now[name]) })
	edited := diff.Edited(r.Schema, resource.Normalized(ctx, t.env.Cloud, r.Type, before), state.SentParams(s.Record), t.env.Sealer)
	unedited := map[string]bool{}
	for name := range before {
		unedited[name] = !slices.Contains(edited, name)
	}
	return unedited
}

// explains reports whether the answer is a reason why a field changes, and nothing in the field is edited.
// In a param with an edit, the field must be the answer and nothing else.
func (a movedAnswer) explains(f *diff.Field, paramUnedited bool) bool {
	if !paramUnedited && !value.Equal(f.Recorded, a.before) {
		return false
	}
	if slices.Contains(plan.Awaited(f.Desired), a.id) {
		return paramUnedited || len(f.Desired.Parts()) == 1 // One part means that the field is the awaited value, with no text around it.
	}
	if !paramUnedited {
		return value.Equal(f.Desired, a.now)
	}
	// Where a list has no order, the old answer goes in one field and the new one comes in another.
	return mentions(f.Desired, a.now) || (f.Edited && mentions(f.Recorded, a.before))
}

// mentions reports whether a value has the text of an answer in it.
func mentions(v, answer value.Value) bool {
	texts := state.Scalars(v)
	return slices.ContainsFunc(state.Scalars(answer), func(part string) bool {
		return part != "" && slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(text, part) })
	})
}

// noteSuccessor makes a new resource follow the removal of the one whose place it takes, so that the two count as one edit.
func (t tracer) noteSuccessor(a movedAnswer) {
	if successor := t.wanted[a.id]; a.predecessor != "" && len(successor.CausedBy) == 0 {
		successor.CausedBy = []string{a.predecessor}
	}
}

// renewedDependencies returns the subject's dependencies that get a new object.
func (t tracer) renewedDependencies(s *decide.Subject) (ids []string) {
	for _, used := range s.Record.DependsOn {
		if t.inTemplate(used.ID) && used.ID != s.ID && t.wanted[used.ID].BringsNew() {
			ids = append(ids, used.ID)
		}
	}
	return sortedSet(ids)
}

func sortedSet(ids []string) []string {
	slices.Sort(ids)
	return slices.Compact(ids)
}

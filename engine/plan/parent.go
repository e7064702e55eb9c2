package plan

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
)

// parentsOf returns the records of a child's service that a fixed part of its address names, such as a policy's role.
func (n *Nests) parentsOf(child *record.Record) (parents []*record.Record) {
	p, ok := n.provider(child.Type)
	if !ok || child.Refused() {
		return nil
	}
	address := p.Schema().Place(sentParams(child))
	maps.Copy(address, recordedKey(child))
	for _, part := range slices.Sorted(maps.Keys(address)) {
		if f := p.Schema().Param(part); f == nil || f.Mode == resource.Mutable {
			continue
		}
		for name := range strings.FieldsSeq(address[part]) {
			for _, r := range n.byName()[name] {
				// An equal name alone says nothing: an instance profile often has that of its role.
				meant := strings.HasPrefix(name, "arn:") || strings.Contains(part, r.Type[strings.LastIndexByte(r.Type, ':')+1:]) ||
					part != "Name" && r.Key[part] != "" && len(address) > 1
				if meant && r.Type != child.Type && service(r.Type) == service(child.Type) && !slices.Contains(parents, r) {
					parents = append(parents, r)
				}
			}
		}
	}
	return parents
}

// byName indexes all records by physical ID and ARN.
func (s *State) byName() map[string][]*record.Record {
	out := map[string][]*record.Record{}
	for r := range s.all {
		for _, name := range []string{r.Physical, r.Output.Text("Arn")} {
			out[name] = append(out[name], r)
		}
	}
	return out
}

// sentParams returns a record's params, or those of its unfinished create.
func sentParams(r *record.Record) value.Map {
	if len(r.Params) == 0 && r.Intent != nil {
		return r.Intent.Params
	}
	return JoinMembers(r.Params, r.Pending)
}

// CheckParents finds the parents of the subject's object that are no longer ours, since a child without tags cannot show that itself (S20).
// It skips those of this stack that the caller has checked, and reads each of the others once in a plan or run.
func (s *Subject) CheckParents(ctx context.Context, env Env, checked func(parent *record.Record) bool) {
	if schema := s.recordedSchema(); s.Record == nil || schema.Local || schema.HasTags() || s.Look.Obs == nil && s.Finding == nil {
		return
	}
	for _, r := range s.Nests.parentsOf(s.Record) {
		elsewhere := r.Stack != s.Stack
		if r.Uncertain() || !elsewhere && checked(r) {
			continue
		}
		read, _ := s.Nests.reads.LoadOrStore(r, sync.OnceValue(func() Look { return s.strangerAt(ctx, env, r) }))
		switch l := read.(func() Look)(); {
		case elsewhere && resource.Is(l.Err, resource.AccessDenied): // this stack's credentials need not cover another's resources
		case l.Err != nil:
			s.parentErr = l.Err
		case l.Obs != nil && !(elsewhere && s.mayBeOurParent(r, l.Obs)):
			s.lostParents = append(s.lostParents, s.label(r))
		}
	}
}

// mayBeOurParent reports whether the child may have been created on an object that another stack has lost.
// It may be the same object with other tags, or older than the child.
func (s *Subject) mayBeOurParent(r *record.Record, obs *resource.Observation) bool {
	same, known := r.Identity.Same(obs.Identity)
	return known && same || !obs.CreatedAt.IsZero() && obs.CreatedAt.Before(s.Record.AckedAt)
}

// strangerAt reads a record's key. The result has an object only if it is a stranger's.
func (s *Subject) strangerAt(ctx context.Context, env Env, r *record.Record) Look {
	p, ok := env.Cloud.Provider(r.Type)
	if !ok || len(r.Key) == 0 {
		return Look{}
	}
	parent := NewSubject(env, r.Stack, s.State, r.ID, p)
	parent.Record = r
	l := At(resource.Needing(ctx, resource.Need{Param: func(string) bool { return false }}), env.Cloud, p, s.Stack.Scope, r.Key)
	if l.Obs != nil && (!parent.isStranger(l.Obs) || parent.tagsLag(l.Obs)) {
		l.Obs = nil
	}
	return l
}

// label is a record's ID, with its stack if that is another.
func (s Subject) label(r *record.Record) string {
	if r.Stack == s.Stack {
		return r.ID
	}
	return words.OfOtherStack.With(r.ID, r.Stack.Name).String()
}

// spareStrangersChild keeps an item from changing the child of a parent that is not known to be ours.
func (s Subject) spareStrangersChild(it *Item) {
	deletes := it.Action == action.Delete && len(it.Calls) > 0 || it.Removal && it.Reason == verdict.Foreign
	if !deletes && it.Action != action.Update && it.Order != DeleteFirst || s.parentErr == nil && len(s.lostParents) == 0 {
		return
	}
	it.lose()
	switch lost := words.ParentLost.With(strings.Join(s.lostParents, ", ")); {
	case s.parentErr != nil:
		it.block(verdict.OfError(s.parentErr), words.ParentUnread.With(s.parentErr))
	case deletes && s.recordedSchema().CountMembers(s.Record.Key) <= len(s.lostParents):
		it.Calls, it.Reason = nil, ""
		it.act(action.Delete, GrantChange, lost, words.LeftAlone.With())
	case deletes:
		it.block(verdict.Foreign, lost, words.RemoveFromOthers.With(), words.ToDropRecord.With(s.forgetCommand()))
	default:
		it.block(verdict.Foreign, lost, words.ToDropRecord.With(s.forgetCommand()))
	}
}

// blockIfParent blocks a delete-first replacement while recorded children would vanish with the old object, or stop its delete (S22).
func (s Subject) blockIfParent(it *Item) {
	if it.Action != action.Replace || it.Order != DeleteFirst || s.Nests == nil || s.recordedSchema().Local {
		return
	}
	var ids []string
	isSubject := func(r *record.Record) bool { return r.Stack == s.Stack && r.Ref() == s.Record.Ref() }
	for r := range s.State.all {
		child := service(r.Type) == service(s.Record.Type) && slices.ContainsFunc(s.Nests.parentsOf(r), isSubject) || s.stopsDelete(r)
		if child && (r.Stack != s.Stack || Keeps(r.DeletionPolicy) || !s.RemovedFirst(r)) {
			ids = append(ids, s.label(r))
		}
	}
	if len(ids) == 0 {
		return
	}
	it.lose()
	it.OldFate = ""
	it.block(verdict.StillUsed, it.Why[0], words.HasChildren.With(it.Old, strings.Join(slices.Compact(ids), ", ")))
	if !s.Provider.Schema().DeleteFirst && !s.Remake {
		it.also(words.OrRename.With())
	}
}

// removedFirst reports whether the run deletes a child before it replaces the parent. A child with users would have to wait for them.
func (m *maker) removedFirst(child, parent *record.Record) bool {
	uses := func(r record.Record) bool { return m.state.Uses(&r, child.Ref()) }
	return !m.inTemplate(child.ID) && m.state.Uses(child, parent.Ref()) && !slices.ContainsFunc(m.state.Records, uses)
}

// stopsDelete reports whether the subject's object cannot be deleted before another record's is (S42).
func (s Subject) stopsDelete(by *record.Record) bool {
	obs := s.Look.Obs
	return slices.ContainsFunc(obs.Obstacles, func(o resource.Obstacle) bool { return o.Type != "" && clears(by, s.Record, o) }) ||
		slices.Contains(by.DependsOn, s.Record.Ref()) && slices.ContainsFunc(s.recordedSchema().Detaches, func(list string) bool {
			return slices.ContainsFunc(obs.Params[list].Items(), value.Of(by.Physical).Equal)
		})
}

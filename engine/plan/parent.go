package plan

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

	"reclaim/engine/action"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/verdict"
	"reclaim/engine/words"
)

// parentOf returns a test for a record's parents: objects of its service that a fixed part of its address names, such as a policy's role.
func (n *Nests) parentOf(child *record.Record) func(*record.Record) bool {
	p, ok := n.provider(child.Type)
	if !ok || child.Refused() {
		return func(*record.Record) bool { return false }
	}
	address, partsByName := p.Schema().Place(sentParams(child)), map[string][]string{}
	maps.Copy(address, recordedKey(child))
	for part, text := range address {
		if f := p.Schema().Param(part); f != nil && f.Mode != resource.Mutable {
			for name := range strings.FieldsSeq(text) {
				partsByName[name] = append(partsByName[name], part)
			}
		}
	}
	return func(r *record.Record) bool {
		// An equal name alone says nothing: an instance profile often has that of its role.
		means := func(part string) bool {
			return strings.Contains(part, r.Type[strings.LastIndexByte(r.Type, ':')+1:]) || strings.HasPrefix(r.Physical, "arn:") ||
				part != "Name" && r.Key[part] != "" && len(address) > 1
		}
		return r.Type != child.Type && service(r.Type) == service(child.Type) &&
			(slices.ContainsFunc(partsByName[r.Physical], means) || partsByName[r.Output.Text("Arn")] != nil)
	}
}

// sentParams returns a record's params, or those of its unfinished create.
func sentParams(r *record.Record) value.Map {
	if len(r.Params) == 0 && r.Intent != nil {
		return r.Intent.Params
	}
	return JoinMembers(r.Params, r.Pending)
}

// CheckParents finds the parents of the subject's object that are no longer ours, since a child without tags cannot show that itself (S20).
// It skips those that the caller has checked, and reads each of the others once in a plan or run.
func (s *Subject) CheckParents(ctx context.Context, env Env, checked func(parent *record.Record) bool) {
	if schema := s.recordedSchema(); s.Record == nil || schema.Local || schema.HasTags() || s.Look.Obs == nil && s.Finding == nil {
		return
	}
	isParent := s.Nests.parentOf(s.Record)
	for i := range s.State.Records {
		r := &s.State.Records[i]
		if !isParent(r) || r.Uncertain() || checked(r) {
			continue
		}
		read, _ := s.Nests.reads.LoadOrStore(r.Ref(), sync.OnceValues(func() (bool, error) { return s.isLost(ctx, env, r) }))
		if lost, err := read.(func() (bool, error))(); err != nil {
			s.parentErr = err
		} else if lost {
			s.lostParents = append(s.lostParents, r.ID)
		}
	}
}

// isLost reports whether a stranger's object is at a record's key.
func (s *Subject) isLost(ctx context.Context, env Env, r *record.Record) (bool, error) {
	p, ok := env.Cloud.Provider(r.Type)
	if !ok || len(r.Key) == 0 {
		return false, nil
	}
	parent := NewSubject(env, s.Stack, s.State, r.ID, p)
	parent.Record = r
	l := At(resource.Needing(ctx, resource.Need{Param: func(string) bool { return false }}), env.Cloud, p, s.Stack.Scope, r.Key)
	return l.Obs != nil && parent.isStranger(l.Obs) && !parent.tagsLag(l.Obs), l.Err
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
	for _, r := range slices.Concat(s.State.Records, s.State.Others) {
		switch {
		case !s.Nests.parentOf(&r)(s.Record) && !s.stopsDelete(&r):
		case r.Stack == s.Stack:
			ids = append(ids, r.ID)
		default:
			ids = append(ids, words.OfOtherStack.With(r.ID, r.Stack.Name).String())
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

// stopsDelete reports whether the subject's object cannot be deleted before another record's is (S42).
func (s Subject) stopsDelete(by *record.Record) bool {
	obs := s.Look.Obs
	return slices.ContainsFunc(obs.Obstacles, func(o resource.Obstacle) bool { return o.Type != "" && clears(by, s.Record, o) }) ||
		slices.Contains(by.DependsOn, s.Record.Ref()) && slices.ContainsFunc(s.recordedSchema().Detaches, func(list string) bool {
			return slices.ContainsFunc(obs.Params[list].Items(), value.Of(by.Physical).Equal)
		})
}

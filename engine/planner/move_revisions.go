package planner

import (
	"slices"
	"time"

	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A new logical ID asks for a new revision. But Lambda refuses a second version of an unchanged function, so there the version has only
// been renamed, as it is along with its function. Only the plan's items tell whether the function stays unchanged (S67).

// matchesOfRevisions pairs each revision that leaves with the new one that the service would refuse in its place.
func (m *maker) matchesOfRevisions(items []plan.Item, own ends) (matches []move.Match) {
	if m.opts.Move.None || m.back != nil {
		return nil
	}
	for _, it := range lists.Where(items, func(it *plan.Item) bool { return it.Action == action.Create && it.Status == "" }) {
		at := m.address(it.ID)
		isSuggested := func(match move.Match) bool { return slices.Contains(match.New, at) }
		if !m.schemaOf(it.Type).OnePerEdit || slices.ContainsFunc(m.moves.Matches, isSuggested) {
			continue
		}
		olds := lists.Where(m.state.Records(), func(r *record.Record) bool {
			leaves := r.Type == it.Type && r.Status == record.Created && !m.inTemplate(r.ID)
			return leaves && !isGone(own[r.Address()]) && m.isSameRevision(own, r, it)
		})
		if len(olds) > 0 {
			matches = append(matches, move.Match{Old: lists.Map(olds, (*record.Record).Address), New: []record.Address{at}, Evidence: move.SameUsers})
		}
	}
	return matches
}

// isSameRevision reports whether a record and a create are revisions of one resource, which has not changed between the two.
func (m *maker) isSameRevision(own ends, old *record.Record, create *plan.Item) bool {
	// The records do not show a revision that a person or an ended trial has published since.
	isSuperseded := create.NewestRevision != "" && create.NewestRevision != old.Physical
	if isSuperseded {
		return false
	}
	of := old.Params.Text(m.schemaOf(old.Type).RevisionOf)
	return slices.ContainsFunc(m.graph.Resource(create.ID).Uses(), func(use template.Use) bool {
		subject := m.state.Peek(use.ID)
		if subject == nil || !state.Mentions(of, subject) || !m.changesOnlyTags(own[subject.Address()]) {
			return false
		}
		return subject.TouchedAt.Before(m.currentAt(old)) || m.wasRefusedAsSame(create.ID)
	})
}

// currentAt returns a time at which a revision had all edits of its resource. The CDK publishes one for each edit, so there that also
// goes for the end of its import.
func (m *maker) currentAt(revision *record.Record) time.Time {
	for _, run := range m.runs {
		if run.ID == revision.CreatedBy && run.Verb == record.VerbImport && revision.Construct != "" {
			return run.Ended
		}
	}
	return revision.AckedAt
}

// warnOfMovedRevisions marks each version that moves while its function is edited, since no new version then publishes the edit.
func (m *maker) warnOfMovedRevisions(own ends) {
	for _, it := range own {
		if it.Action != action.Update {
			continue
		}
		r := m.state.Peek(it.ID)
		isKeptByMove := r != nil && r.TagsBehind
		if !isKeptByMove || !m.schemaOf(it.Type).OnePerEdit || m.opts.Stored != nil {
			continue
		}
		for _, id := range m.subjectsOfRevision(it) {
			change := own[m.address(id)]
			isEdited := change != nil && change.Action == action.Update && !m.changesOnlyTags(change)
			if isEdited {
				it.Also(words.MovedRevisionLacksEdit.With(id))
			}
		}
	}
}

func (m *maker) changesOnlyTags(it *plan.Item) bool {
	if it == nil || (it.Action != action.Noop && it.Action != action.Update) {
		return false
	}
	tags := m.schemaOf(it.Type).TagParam
	return !slices.ContainsFunc(it.Fields, func(f diff.Field) bool { return (f.Changes() || f.Edited) && f.Path.Top() != tags })
}

// wasRefusedAsSame reports whether the service has said so of a create in the stack's last deploy.
func (m *maker) wasRefusedAsSame(id string) bool {
	last := record.LastDeploy(m.runs)
	return last != nil && slices.ContainsFunc(last.Problems, func(p record.Problem) bool {
		return p.ID == id && p.SameRevision
	})
}

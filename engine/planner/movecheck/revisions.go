package movecheck

import (
	"slices"
	"time"

	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A new logical ID asks for a new revision. But Lambda refuses a second version of an unchanged function, so there the version has only
// been renamed, as it is along with its function. Only the plan's items tell whether the function stays unchanged (S67).

// matchesOfRevisions pairs each revision that leaves with the new one that the service would refuse in its place.
func (in *Input) matchesOfRevisions(items []plan.Item, own ends) (matches []move.Match) {
	if in.NothingMoved || in.IsRollback {
		return nil
	}
	for _, it := range lists.Where(items, func(it *plan.Item) bool { return it.Action == action.Create && it.Status == "" }) {
		at := in.address(it.ID)
		isSuggested := func(match move.Match) bool { return slices.Contains(match.New, at) }
		if !in.schemaOf(it.Type).OnePerEdit || slices.ContainsFunc(in.Moves.Matches, isSuggested) {
			continue
		}
		olds := lists.Where(in.State.Records(), func(r *record.Record) bool {
			leaves := r.Type == it.Type && r.Status == record.Created && !in.inTemplate(r.ID)
			return leaves && !isGone(own[r.Address()]) && in.isSameRevision(own, r, it)
		})
		if len(olds) > 0 {
			matches = append(matches, move.Match{Old: lists.Map(olds, (*record.Record).Address), New: []record.Address{at}, Evidence: move.SameUsers})
		}
	}
	return matches
}

// ConfirmTentative returns the tentative moves whose new revision the service would refuse, so that they keep nothing from being published.
func (in *Input) ConfirmTentative(items []plan.Item) []record.Move {
	if len(in.Moves.Tentative) == 0 {
		return nil
	}
	own := in.endsOf(items)
	return lists.Filter(in.Moves.Tentative, func(m record.Move) bool {
		old := in.State.Peek(m.From.ID)
		create := own[m.To]
		return old != nil && create != nil && in.schemaOf(create.Type).OnePerEdit && in.isSameRevision(own, old, create)
	})
}

// isSameRevision reports whether a record and a create are revisions of one resource, which has not changed between the two.
func (in *Input) isSameRevision(own ends, old *record.Record, create *plan.Item) bool {
	// The records do not show a revision that a person or an ended trial has published since.
	isSuperseded := create.NewestRevision != "" && create.NewestRevision != old.Physical
	if isSuperseded {
		return false
	}
	of := old.Params.Text(in.schemaOf(old.Type).RevisionOf)
	return slices.ContainsFunc(in.Graph.Resource(create.ID).Uses(), func(use template.Use) bool {
		subject := in.State.Peek(use.ID)
		if subject == nil || !state.Mentions(of, subject) || !in.changesOnlyTags(own[subject.Address()]) {
			return false
		}
		return subject.TouchedAt.Before(in.currentAt(old)) || in.wasRefusedAsSame(create.ID)
	})
}

// currentAt returns a time at which a revision had all edits of its resource. The CDK publishes one for each edit, so there that also
// goes for the end of its import.
func (in *Input) currentAt(revision *record.Record) time.Time {
	for _, run := range in.Runs {
		if run.ID == revision.CreatedBy && run.Verb == record.VerbImport && revision.Construct != "" {
			return run.Ended
		}
	}
	return revision.AckedAt
}

// warnOfMovedRevisions marks each version that moves while its function is edited, since no new version then publishes the edit.
func (in *Input) warnOfMovedRevisions(own ends) {
	for _, it := range own {
		if it.Action != action.Update {
			continue
		}
		r := in.State.Peek(it.ID)
		isKeptByMove := r != nil && r.TagsBehind
		if !isKeptByMove || !in.schemaOf(it.Type).OnePerEdit || in.IsEarlierSource {
			continue
		}
		for _, id := range SubjectsOfRevision(in.State, in.schemaOf(it.Type), it) {
			change := own[in.address(id)]
			isEdited := change != nil && change.Action == action.Update && !in.changesOnlyTags(change)
			if isEdited {
				it.Also(words.MovedRevisionLacksEdit.With(id))
			}
		}
	}
}

func (in *Input) changesOnlyTags(it *plan.Item) bool {
	if it == nil || (it.Action != action.Noop && it.Action != action.Update) {
		return false
	}
	tags := in.schemaOf(it.Type).TagParam
	return !slices.ContainsFunc(it.Fields, func(f diff.Field) bool { return (f.Changes() || f.Edited) && f.Path.Top() != tags })
}

// wasRefusedAsSame reports whether the service has said so of a create in the stack's last deploy.
func (in *Input) wasRefusedAsSame(id string) bool {
	last := record.LastDeploy(in.Runs)
	return last != nil && slices.ContainsFunc(last.Problems, func(p record.Problem) bool {
		return p.ID == id && p.SameRevision
	})
}

// SubjectsOfRevision returns the IDs of those dependencies that a deployed revision is a version of.
func SubjectsOfRevision(records *state.Stack, schema *resource.Schema, it *plan.Item) []string {
	r := records.Peek(it.ID)
	if r == nil {
		return nil
	}
	of := r.Params.Text(schema.RevisionOf)
	return lists.Filter(it.DependsOn, func(id string) bool {
		subject := records.Peek(id)
		return subject != nil && state.Mentions(of, subject)
	})
}

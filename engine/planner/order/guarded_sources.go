package order

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file delays the edits that would force a forbidden change (S61). For example, the Auto Scaling group Web has
// a guard against updates, and the user edits the image in its launch template (the "source"). The edit would create a
// new version, which Web would then have to use, and no later edit could bring the old version number back. So the
// launch template's update is grouped with Web's, and waits too.

// GroupSourcesOfGuarded groups each change that a guard stops with the changes that cause it.
func GroupSourcesOfGuarded(d *pass.Draft) {
	items := d.Plan.Items
	guarded := lists.Where(items, func(it *plan.Item) bool { return len(guardedFields(d, it)) > 0 })
	if len(guarded) == 0 {
		return
	}
	wanted := pass.WantedByID(items)
	for _, it := range guarded {
		fields := guardedFields(d, it)
		var held []string
		for _, source := range sourcesOf(fields, wanted) {
			mergeGroups(items, it, source)
			held = append(held, source.ID)
		}
		if len(held) > 0 {
			it.Also(words.StopsSources.With(words.Some(held, pass.MaxNamed)))
		}
		if it.Intended() == action.Update && len(it.Never.Under(record.NeverUpdate)) > 0 {
			noteMovedSource(d, it, fields)
		}
	}
}

// guardedFields returns the changed fields that are stopped by a guard of the stack or of the template.
func guardedFields(d *pass.Draft, it *plan.Item) []diff.Field {
	if it.Removal || it.Action == action.Noop || it.IsOrdinary() {
		return nil
	}
	isForbidden := (it.Forbidden() && len(it.Never) > 0) || it.PassesLifted()
	mayUpdate := len(it.Never.And(it.Lifted...).Under(record.NeverUpdate)) == 0
	s := d.Subjects[it.Ref()]
	hasObject := s != nil && it.Intended() != action.Create
	return lists.Filter(it.Fields, func(f diff.Field) bool {
		byStack := isForbidden && (f.Immutable || !mayUpdate)
		byTemplate := hasObject && s.GuardsEdit(f)
		return f.Changes() && (byStack || byTemplate)
	})
}

// sourcesOf returns the runnable items that cause the given fields to change, directly or indirectly.
func sourcesOf(fields []diff.Field, wanted map[string]*plan.Item) (sources []*plan.Item) {
	fields = slices.Clip(fields)
	for i := 0; i < len(fields); i++ {
		for _, id := range fields[i].Follows {
			if source := wanted[id]; source.CanRun() && !slices.Contains(sources, source) {
				sources = append(sources, source)
				fields = append(fields, source.Fields...)
			}
		}
	}
	return sources
}

// mergeGroups adds newcomer, and all other members of its group, to the item's group.
func mergeGroups(items []plan.Item, it, newcomer *plan.Item) {
	if it.Group == "" {
		it.Group = it.ID
	}
	members := []*plan.Item{newcomer}
	if newcomer.Group != "" && newcomer.Group != it.Group {
		members = lists.Where(items, func(other *plan.Item) bool { return other.Group == newcomer.Group })
	}
	for _, member := range members {
		member.Group = it.Group
	}
}

// noteMovedSource warns if a guarded field takes its value from another resource's attribute, and nothing in this plan
// explains the difference. An earlier deploy may have changed that attribute, so the user has no edit to revert.
func noteMovedSource(d *pass.Draft, it *plan.Item, fields []diff.Field) {
	r := d.Graph.Resource(it.ID)
	attributes := d.AttributesFor(r)
	unexplained := lists.Filter(fields, func(f diff.Field) bool {
		isNoDrift := f.Edited || f.Verdict == diff.Unknown
		return isNoDrift && len(f.Follows) == 0 && !f.Recorded.IsNil()
	})
	for _, use := range r.Uses() {
		answer, isKnown := attributes(use.ID, use.Attr)
		i := slices.IndexFunc(unexplained, func(f diff.Field) bool {
			hasAnswer := isKnown && slices.Equal(state.Scalars(f.Desired), state.Scalars(answer))
			return hasAnswer || slices.Contains(plan.Awaited(f.Desired), use.ID)
		})
		if i >= 0 && use.Attr != "" {
			it.Also(words.SourceMayHaveMoved.With(unexplained[i].Path, use.ID))
			return
		}
	}
}

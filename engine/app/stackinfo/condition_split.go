package stackinfo

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// This file finds the groups that a run has begun, but not finished (S61). For example, a release replaces a table. The
// role's policy moves to the new table, and the job dies before the function Worker follows. Nothing is deleted, yet
// each of Worker's requests fails.

// A Split is a group of changes that must run together, and of which only some have run.
type Split struct {
	Changed   []Subject `json:"changed,omitempty"`
	Unsure    []Subject `json:"unsure,omitempty"` // have an unfinished write
	Unchanged []Subject `json:"unchanged,omitempty"`
}

func (s Split) isBegun() bool    { return len(s.Changed)+len(s.Unsure) > 0 }
func (s Split) isFinished() bool { return len(s.Unchanged)+len(s.Unsure) == 0 }
func (s Split) size() int        { return len(s.Changed) + len(s.Unsure) + len(s.Unchanged) }

// splits returns the split groups of all plans since the stack was last live. The plan of a retry lacks what the first
// attempt has written, so an earlier plan's group counts unless a later one that was begun has one of its members. A group
// with a member that is down is omitted, because that says more.
func (c *comparison) splits(down []Outage) (found []Split) {
	sinceLive := editsByID(c.runs)
	isAccountedFor := map[string]bool{}
	for _, o := range down {
		isAccountedFor[o.ID] = true
	}
	for turn, run := range slices.Backward(c.runs) {
		members := lists.Where(run.Items, c.isListedMember)
		if len(members) == 0 {
			continue
		}
		edits := editsByID(c.runs[turn:])
		for _, group := range lists.GroupBy(members, func(it *plan.Item) string { return it.Group }) {
			split := c.sortGroup(group, edits, sinceLive)
			if !split.isBegun() || slices.ContainsFunc(group, func(it *plan.Item) bool { return isAccountedFor[it.ID] }) {
				continue
			}
			for _, it := range group {
				isAccountedFor[it.ID] = true
			}
			if !split.isFinished() && split.size() > 1 {
				found = append(found, split)
			}
		}
	}
	return found
}

func editsByID(runs []plannedRun) map[string]*edit {
	byID := map[string]*edit{}
	for _, e := range editsIn(runs) {
		byID[e.first.ID] = e
	}
	return byID
}

// isListedMember reports whether an item is in a group, and its change can reach callers. A new revision reaches none by
// itself, unless it is a deployment that names its own stage. The group of a suspected rename only awaits an answer.
func (c *comparison) isListedMember(it *plan.Item) bool {
	isOnlyRevision := c.isRevision(it.Type) && !it.Marks.HasOwnStage
	return it.Group != "" && !isOnlyRevision && len(it.LooksMoved) == 0
}

// sortGroup says how far each member of a group has got. edits begin with the group's own plan, and sinceLive with the
// first one.
func (c *comparison) sortGroup(group []*plan.Item, edits, sinceLive map[string]*edit) (split Split) {
	for _, it := range group {
		subject := c.subject(it.ID)
		switch {
		case it.Removal: // Only a route is a member, and it goes before its deployment is created.
			if len(c.records[it.ID]) == 0 {
				split.Changed = append(split.Changed, subject)
			}
		case it.Action == action.Noop:
			if earlier := sinceLive[it.ID]; earlier != nil && !isAddition(earlier.first) && c.progressOfFirst(earlier) == written {
				split.Changed = append(split.Changed, subject)
			}
		default:
			state := c.progressOfFirst(edits[it.ID])
			if state == uncreated || !isAddition(sinceLive[it.ID].first) {
				split.add(subject, state)
			}
		}
	}
	return split
}

// isAddition reports whether an item creates a resource that had no callers before, such as a new route. That it exists
// already takes nothing down. A deployment that names its own stage does take over that stage's callers.
func isAddition(it *plan.Item) bool { return it.Action == action.Create && !it.Marks.HasOwnStage }

func (s *Split) add(member Subject, state progress) {
	switch state {
	case written:
		s.Changed = append(s.Changed, member)
	case halfWritten, mayExist:
		s.Unsure = append(s.Unsure, member)
	case unwritten, uncreated:
		s.Unchanged = append(s.Unchanged, member)
	}
}

// progressOfFirst is progressOf for what an edit's first plan wanted. A later plan that has not got to the resource changes
// nothing about that, but a rollback that has takes it back.
func (c *comparison) progressOfFirst(e *edit) progress {
	state := c.progressOf(e)
	r := c.current(e.first.ID)
	switch {
	case e.last == e.first:
		return state
	case state == halfWritten && !r.Status.Unfinished() && r.Failure() == "":
		return written
	case state == written && e.isRolledBack:
		return unwritten
	}
	return state
}

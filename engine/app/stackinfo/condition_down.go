package stackinfo

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// This file finds the resources that a run has taken out of service. For example, a new path replaces the role Partner.
// Two roles cannot share a name, so the run deletes the old one first. The function Hook is then broken until the new
// role exists, and until Hook has that role's ARN. A resource that the template drops on purpose is not down.

// isInService reports whether a generation exists, and can be used.
func isInService(r *record.Record) bool {
	isBeingCreated := r.Status == record.Creating || r.Status == record.Acknowledged || r.Incomplete != ""
	return !isBeingCreated && !r.DeleteBegun() && !r.RolledBack
}

// outages returns the resources that are still wanted, and that a run has deleted to make room.
func (c *comparison) outages() (down []Outage) {
	isWanted := c.wantedIDs()
	edits := editsByID(c.runs)
	types := map[string]string{}
	var atRisk []string
	for _, run := range c.runs {
		for i := range run.Items {
			it := &run.Items[i]
			types[it.ID] = it.Type
			isReplaced := it.Intended() == action.Replace && it.Incomplete == ""
			isDestroyed := run.Verb == plan.VerbDestroy && it.DeletesObject()
			if isWanted[it.ID] && (isReplaced || isDestroyed) {
				atRisk = append(atRisk, it.ID)
			}
			if !it.NeedsRoom() {
				continue
			}
			// A resource that leaves the template, as in a rename, is missed until its successor is there.
			lacksSuccessor := isWanted[it.ID] && edits[it.ID] != nil && c.progressOf(edits[it.ID]) != written
			for _, ref := range it.DeletesFirst {
				if isWanted[ref.ID] || lacksSuccessor {
					atRisk = append(atRisk, ref.ID)
				}
			}
		}
	}
	for _, id := range lists.SortedKeys(c.records) { // These need no plan, which the store may have pruned.
		if r := c.current(id); c.lacksPlans && r != nil && r.Intent != nil && r.Intent.DeleteFirst {
			types[id] = r.Type
			atRisk = append(atRisk, id)
		}
	}
	for _, id := range lists.Unique(atRisk) {
		o := Outage{Subject: c.subject(id), Type: types[id], State: c.outageOf(id), Users: c.usersOf(id)}
		if o.State == "" {
			o.State = Recreated
			o.Users = lists.Filter(o.Users, func(user Subject) bool { return c.refersToDeleted(edits[user.ID], id) })
		}
		isAffected := o.State != Recreated || len(o.Users) > 0
		if isAffected && !c.isRevision(o.Type) {
			down = append(down, o)
		}
	}
	return down
}

// wantedIDs returns the logical IDs of the newest template.
func (c *comparison) wantedIDs() map[string]bool {
	isWanted := map[string]bool{}
	for _, run := range slices.Backward(c.runs) {
		if !run.HasTemplate() {
			continue
		}
		for i := range run.Items {
			isWanted[run.Items[i].ID] = isWanted[run.Items[i].ID] || !run.Items[i].Removal
		}
		break
	}
	return isWanted
}

// outageOf returns the state of a resource that once existed, or "" if one of its generations is in service.
func (c *comparison) outageOf(id string) OutageState {
	generations := c.records[id]
	switch r := c.current(id); {
	case slices.ContainsFunc(generations, isInService):
		return ""
	case r != nil && r.Status == record.Creating && !r.Refused():
		return MaybeRecreated
	case r != nil && r.Status != record.Creating && !r.DeleteBegun():
		return HalfRecreated
	case slices.ContainsFunc(generations, (*record.Record).DeleteBegun):
		return MaybeDeleted
	}
	return Deleted
}

// usersOf returns the resources in service that depend on a resource.
func (c *comparison) usersOf(id string) (users []Subject) {
	isUser := func(r *record.Record) bool {
		return isInService(r) && slices.ContainsFunc(r.DependsOn, func(ref record.Ref) bool { return ref.ID == id })
	}
	for other, generations := range c.records {
		if other != id && slices.ContainsFunc(generations, isUser) {
			users = append(users, c.subject(other))
		}
	}
	slices.SortFunc(users, func(a, b Subject) int { return cmp.Compare(a.ID, b.ID) })
	return users
}

// refersToDeleted reports whether a user of a replaced resource still waits for a value of the new resource, while the old
// one is gone. user may be nil. A table that keeps its name keeps its ARN too, so its users need no update.
func (c *comparison) refersToDeleted(user *edit, id string) bool {
	if user == nil || len(lists.Filter(c.records[id], isInService)) != 1 {
		return false
	}
	used, using := c.current(id), c.current(user.first.ID)
	if used == nil || using == nil || !isInService(used) || c.progressOf(user) == written {
		return false
	}
	texts := state.Scalars(value.OfMap(using.Params))
	for reference := range user.first.Gaps {
		source, attribute, _ := strings.Cut(reference, ".")
		now := cmp.Or(used.Output.Text(attribute), used.Physical)
		if source == id && !slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(text, now) }) {
			return true
		}
	}
	return false
}

// sortDeletes lists what a destroy has deleted as down, and the rest as old.
func (c *comparison) sortDeletes(found *Condition) {
	runs := c.lastRuns()
	for _, it := range deletesIn(runs) {
		o := Outage{Subject: c.subject(it.ID), Type: it.Type, State: Deleted}
		switch generations := c.records[it.ID]; {
		case slices.ContainsFunc(generations, (*record.Record).DeleteBegun):
			o.State = MaybeDeleted
			found.Down = append(found.Down, o)
		case len(generations) > 0:
			found.Old = append(found.Old, o.Subject)
		case runs[0].writesSince.Sent(it.ID): // Otherwise somebody has let it go.
			found.Down = append(found.Down, o)
		}
	}
}

package describe

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// Class is the heading under which a plan lists an item, such as LOSES DATA. A lower class is more dangerous.
type Class int

// The classes, in the order in which they are shown.
const (
	WouldFail Class = iota // only in a forecast, as is NotChecked
	LosesData
	OpensAccess
	DropsProtection // such as encryption or backups, and opens nothing
	Deletes         // or replaces
	NotChecked
	Unguarded // goes without what the template asks for
	Blocked
	Held           // would bring back what was rolled back
	Reclaims       // a resource that was the stack's before, and needs its own approval to return
	TakesOver      // needs any other approval of its own
	NeedsAttention // needs only --yes, but is not routine; see needsAttention
	Overwrites     // a run that the checkout lacks
	UndoesDrift
	DriftStays // a section only in a forecast; see KeptDrift
	Ordinary
	PartlyRead // nothing is sent, but some of its settings could not be read
	Unchanged
)

// IsIdle reports whether nothing is to be done with the items of the class.
func (c Class) IsIdle() bool { return c == PartlyRead || c == Unchanged }

// Title is the heading of the class.
func (c Class) Title() string {
	return [...]string{
		WouldFail:       "WOULD FAIL",
		NotChecked:      "NOT CHECKED",
		DriftStays:      "DRIFT THAT STAYS",
		LosesData:       "LOSES DATA",
		OpensAccess:     "OPENS ACCESS",
		DropsProtection: "DROPS A PROTECTION",
		Deletes:         "DELETES OR REPLACES",
		Unguarded:       "GOES UNGUARDED",
		Blocked:         "BLOCKED",
		Held:            "HELD AFTER A ROLLBACK",
		Reclaims:        "RECLAIMS",
		TakesOver:       "TAKES OVER",
		NeedsAttention:  "NEEDS ATTENTION",
		Overwrites:      "OVERWRITES WHAT SOMEBODY DEPLOYED",
		UndoesDrift:     "UNDOES WHAT SOMEBODY CHANGED",
		Ordinary:        "ORDINARY",
		PartlyRead:      "NOT COMPARED",
		Unchanged:       "DOES NOT CHANGE",
	}[c]
}

// ClassOf returns the class of an item. If the item needs an approval beyond --yes, that approval decides the class.
// The removal of a superseded revision, such as an old task definition, is as ordinary as an update. account is that of
// the item's stack.
func ClassOf(it *plan.Item, account string) Class { return classOf(it, rowChanges(it), account) }

func classOf(it *plan.Item, changes []Change, account string) Class {
	if it.Outlook != nil {
		return forecastClass(it, plannedClass(it, changes, account))
	}
	if isNotCompared(it) {
		return PartlyRead
	}
	return plannedClass(it, changes, account)
}

// plannedClass is ClassOf without the rules for forecasts and failed reads. The first case that matches decides.
func plannedClass(it *plan.Item, changes []Change, account string) Class {
	switch {
	case it.Action == action.Noop:
		return Unchanged
	case it.Action == action.Blocked:
		return Blocked
	case it.LeavesData, slices.Contains(it.Needs, plan.ApprovalDataLoss):
		return LosesData
	case it.IsHeld(): // Under another heading, such as OPENS ACCESS, it would pass for a part of the user's own edit.
		return Held
	case isRoutineRemoval(it):
		return routineClass(it, changes, account)
	case it.Action == action.Replace || slices.Contains(it.Needs, plan.ApprovalReplace) || slices.Contains(it.Needs, plan.ApprovalDelete):
		return Deletes
	case slices.Contains(it.Needs, plan.ApprovalDeleteFirst): // A create that needs the place of a removed resource.
		return Deletes
	case slices.Contains(it.Needs, plan.ApprovalUnguarded):
		return Unguarded
	case slices.Contains(it.Needs, plan.ApprovalOverwrite):
		return UndoesDrift
	case !it.NeedsOnlyYes() && (it.Action == action.Reclaim || it.ReclaimsRetained):
		return Reclaims
	case !it.NeedsOnlyYes() && !it.LetsGo():
		return TakesOver
	}
	return routineClass(it, changes, account)
}

// isRoutineRemoval reports whether an item only removes a superseded revision or replaces an attachment. The other
// deletes that --yes approves, such as that of a route and its permission in a rollback, are listed as deletes.
func isRoutineRemoval(it *plan.Item) bool {
	replacesAttachment := it.Marks.ImpliedByYes && it.IsAttachment() && it.Action != action.Delete
	return (it.Superseded || replacesAttachment) && it.Consent(plan.InUI) == plan.Implied
}

// letsIn reports whether an item opens access. Dropping a protection does not count.
func letsIn(it *plan.Item, account string) bool {
	return slices.ContainsFunc(it.Access, func(c exposure.Change) bool {
		return standsOut(c, account) && c.Area != exposure.Protection
	})
}

// routineClass returns the class of an item whose approvals do not decide it.
func routineClass(it *plan.Item, changes []Change, account string) Class {
	switch {
	case letsIn(it, account):
		return OpensAccess
	case it.OpensAccess():
		return DropsProtection
	case it.Why.Has(words.DataStaysInRetained), needsAttention(it, changes):
		return NeedsAttention
	case it.OverwritesDeploy():
		return Overwrites
	case it.Why.Has(words.DeletedOutside), it.Why.Has(words.OverwritesRelease):
		return UndoesDrift
	case slices.ContainsFunc(changes, func(c Change) bool { return c.Drift }):
		return UndoesDrift
	}
	return Ordinary
}

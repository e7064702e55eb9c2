package plan

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// DriftChoices say what the user wanted a plan to do with outside changes. The items hold the result.
type DriftChoices struct {
	Setting command.DriftMode `json:"setting,omitempty"` // of reclaim.yaml, or the default; plans up to 0.6 omit the default, which was undo
	command.DriftFlags
}

// KeepsDrift reports whether the item leaves outside changes of unedited values alone, whether or not it has any.
func (i *Item) KeepsDrift() bool { return resource.DriftKeptBy(i.Managed) != "" }

// IsUnreadByDenial reports whether the item is assumed to match its record, because its read was denied and its drift
// would be kept anyway.
func (i *Item) IsUnreadByDenial() bool { return i.Unread && i.Reason == verdict.Denied }

// KeptDrift returns the fields whose outside changes stay, or may stay once their values are known.
func (i *Item) KeptDrift() []diff.Field { return lists.Filter(i.Fields, diff.Field.MayBeKept) }

// KeptPaths returns the paths of KeptDrift.
func (i *Item) KeptPaths() []value.Path {
	return lists.Map(i.KeptDrift(), func(f diff.Field) value.Path { return f.Path })
}

// Undoes reports whether writing one of the item's fields undoes an outside change.
func (i *Item) Undoes(f diff.Field) bool {
	// After an interrupted write, a difference from the record may be Reclaim's own, unless it is Keepable.
	ownWritesEnded := i.Status == record.Created && i.Action != action.Adopt
	return f.Keepable || f.OverwritesByEdit() || f.IsLostWithOld() || (ownWritesEnded && f.RestoresUnedited())
}

// RecreatesDeleted reports whether the item creates a resource again that was deleted outside Reclaim.
func (i *Item) RecreatesDeleted() bool {
	return i.Action == action.Create && i.Status == record.Created
}

// IsBlockedAsDeleted reports whether the item's resource was deleted outside Reclaim, and only --undo-drift creates it again.
func (i *Item) IsBlockedAsDeleted() bool {
	return i.Action == action.Blocked && i.Reason == verdict.DriftGone
}

// UndoesDrift reports whether running the item undoes an outside change.
func (i *Item) UndoesDrift() bool {
	return i.RecreatesDeleted() || (i.CanRun() && slices.ContainsFunc(i.Fields, i.Undoes))
}

// maxDriftNamed is how many resources or values a note about drift lists.
const maxDriftNamed = 50

// ListDrift joins the names of resources or values for a note about drift.
func ListDrift(names []string) string { return words.Some(names, maxDriftNamed) }

// withOnlyWritten returns copies of two decisions with only the fields that either one writes or records. If drift is
// kept, the other live values may change without affecting the approval.
func withOnlyWritten(planned, now Item) (_, _ *Item) {
	written := map[value.Path]bool{}
	for _, f := range slices.Concat(planned.Fields, now.Fields) {
		isCertain := !f.MayBeKept() && !f.IsLostWithOld() && f.Verdict != diff.Unknown
		if isCertain && (f.Changes() || f.Edited) {
			written[f.Path] = true
		}
	}
	isWritten := func(f diff.Field) bool { return written[f.Path] }
	planned.Fields = lists.Filter(planned.Fields, isWritten)
	now.Fields = lists.Filter(now.Fields, isWritten)
	return &planned, &now
}

// UnannouncedLoss returns the path of an outside change that a later decision would lose although the planned item did
// not say so, or "".
func UnannouncedLoss(planned, now *Item) value.Path {
	for _, f := range now.Fields {
		wasKept := func(shown diff.Field) bool { return shown.IsKept() && shown.Path.Overlaps(f.Path) }
		wasShown := func(shown diff.Field) bool {
			isAtRisk := shown.Changes() || (shown.IsKept() && planned.MayBeReplaced())
			return isAtRisk && shown.Path.Overlaps(f.Path)
		}
		isOverwritten := f.Changes() && f.Verdict != diff.Removed && slices.ContainsFunc(planned.Fields, wasKept)
		isLeftBehind := now.Action == action.Replace && f.IsKept() && !slices.ContainsFunc(planned.Fields, wasShown)
		if isOverwritten || isLeftBehind {
			return f.Path
		}
	}
	return ""
}

// KeptDriftMoved returns the paths of the kept values that have appeared, changed or gone since the planned item.
func KeptDriftMoved(planned, now *Item, sealer value.Sealer) (paths []value.Path) {
	hash := func(f diff.Field) value.Value { return sealer.Seal(f.Observed.AsSensitive()) }
	addUnmatched := func(fields, others []diff.Field) {
		for _, f := range lists.Filter(fields, diff.Field.IsKept) {
			isSame := func(other diff.Field) bool {
				// The planner may have hashed a live value that contains a secret.
				return other.Path == f.Path && (sameJSON(f.Observed, other.Observed) || sameJSON(hash(f), hash(other)))
			}
			if !slices.ContainsFunc(others, isSame) {
				paths = append(paths, f.Path)
			}
		}
	}
	addUnmatched(now.Fields, planned.Fields)
	addUnmatched(planned.Fields, now.Fields)
	return lists.Unique(paths)
}

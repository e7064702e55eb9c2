package repair

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// This file joins the plan items of two deploys that wrote to the same resource. The joined item has the oldest
// "before" and the newest "requested" value, so its row shows the net change since the last good release:
//
//	                       good release   first attempt   second attempt     the row shows
//	a queue's delay        11             22              11                 nothing
//	a group's open ports   7001 7002      7003 7004       7005 7004 7002     - 7001, + 7004, + 7005
//
// Start at joinItems. fieldJoin.add has the cases for one property.

// joinItems returns the item that describes two successive writes of one object. isReverted is set if the newer write
// has finished undoing all that the older write changed. isNewest is false if another write is to be joined.
func joinItems(older, newer *listedStep, isNewest bool) (joined *plan.Item, isReverted bool) {
	if older.shown == nil || newer.shown == nil { // The store no longer has one of the plans.
		return newer.shown, false
	}
	it := withoutExplanation(newer.shown)
	isCreation := older.shown.Action == action.Create || older.shown.Action == action.Replace
	if isCreation || it.Action == action.Wait {
		it = withoutExplanation(older.shown)
	}
	it.Fields = joinFields(older, newer, isNewest)
	it.Gaps = joinGaps(older.shown, newer.shown)
	it.MovedFrom = cmp.Or(newer.shown.MovedFrom, older.shown.MovedFrom)
	if params := desiredParams(newer.shown); len(params) > 0 {
		it.Desired = params
	}
	if it.Loss == "" && older.isDone() {
		it.Lose(older.shown.Lost...)
	}
	if !isCreation && !hasCause(older.shown) { // The older write was an edit, which another row must not hide.
		it.CausedBy = nil
		it.FollowsAcross = nil
	}
	isEmptied := len(changedFields(older.shown)) > 0 && len(changedFields(it)) == 0
	return it, isEmptied && newer.isDone() && it.Loss == ""
}

// joinReplacements returns the item of a replacement that also describes a write of the replaced object.
func joinReplacements(older, newer *listedStep) *plan.Item {
	if older.shown == nil {
		return newer.shown
	}
	it := withoutExplanation(newer.shown)
	it.Fields = joinFields(older, newer, true)
	it.Gaps = joinGaps(older.shown, newer.shown)
	if older.shown.Action == action.Create {
		it.Action = action.Create
		it.Desired = desiredParams(newer.shown)
		it.Lose()
	}
	it.Cause = nil
	return it
}

// joinGaps merges the descriptions of the values that were unknown when the two items were planned.
func joinGaps(older, newer *plan.Item) map[string]plan.Gap {
	gaps := map[string]plan.Gap{}
	maps.Copy(gaps, older.Gaps)
	maps.Copy(gaps, newer.Gaps)
	return gaps
}

// withoutExplanation returns a copy of an item without the texts that are true only of the item's own fields.
func withoutExplanation(it *plan.Item) *plan.Item {
	plain := *it
	plain.Explain()
	plain.Access = nil
	plain.Marks.FollowsFailure = false // The joined row includes the write that has failed.
	return &plain
}

// withoutChangesOf returns the item of a create without the values that an unfinished update may have changed. Either
// item may be nil.
func withoutChangesOf(created, update *plan.Item) *plan.Item {
	if created == nil || update == nil {
		return nil
	}
	changed := lists.Map(changedFields(update), func(f diff.Field) string { return f.Path.Top() })
	it := withoutExplanation(created)
	it.Desired = it.Desired.Without(changed...)
	it.Fields = lists.Filter(it.Fields, func(f diff.Field) bool { return !slices.Contains(changed, f.Path.Top()) })
	return it
}

func hasCause(it *plan.Item) bool { return len(it.CausedBy)+len(it.FollowsAcross) > 0 }

func changedFields(it *plan.Item) []diff.Field { return lists.Filter(it.Fields, diff.Field.Changes) }

// desiredParams returns the template's params.
func desiredParams(it *plan.Item) value.Map {
	if len(it.Desired) > 0 {
		return it.Desired
	}
	return paramsOf(it.Fields, func(f diff.Field) value.Value { return f.Desired })
}

// changesFurtherFields reports whether an item changes a property that an earlier item did not.
func changesFurtherFields(it, earlier *plan.Item) bool {
	return slices.ContainsFunc(changedFields(it), func(f diff.Field) bool {
		return !slices.ContainsFunc(changedFields(earlier), func(old diff.Field) bool { return old.Path.Overlaps(f.Path) })
	})
}

// asksOtherwise reports whether an item requests other values than an earlier item did, as far as that item knew them.
func asksOtherwise(it, earlier *plan.Item) bool {
	now := desiredParams(it)
	then := desiredParams(earlier)
	return len(now) > 0 && slices.ContainsFunc(slices.Concat(now.Keys(), then.Keys()), func(name string) bool {
		return !then[name].HasUnknown() && !isSame(now[name], then[name])
	})
}

// A fieldJoin adds the changes of an older write to the fields of a newer write.
type fieldJoin struct {
	fields  []diff.Field // those of the newer write that are not joined yet
	joined  []diff.Field
	desired value.Value // the newer write's params

	olderIsDone, newerIsDone, isNewest bool
}

func joinFields(older, newer *listedStep, isNewest bool) []diff.Field {
	params := desiredParams(newer.shown)
	if len(params)+len(newer.shown.Fields) == 0 { // The newer run only waited for the older write.
		return older.shown.Fields
	}
	j := fieldJoin{fields: slices.Clone(newer.shown.Fields), desired: value.OfMap(params),
		olderIsDone: older.isDone(), newerIsDone: newer.isDone(), isNewest: isNewest}
	for _, old := range changedFields(older.shown) {
		j.add(old)
	}
	return append(j.joined, j.fields...)
}

// add joins one changed field of the older write.
func (j *fieldJoin) add(old diff.Field) {
	edits := lists.Where(j.fields, func(f *diff.Field) bool { return f.Path.Overlaps(old.Path) && (f.Changes() || f.Edited) })
	changesSecret := slices.ContainsFunc(edits, func(f *diff.Field) bool { return f.Changes() && hasSecret(*f) })
	switch {
	case changesSecret: // The older plan may have in plain text what the newer plan hides (S32).
	case isUnkeyedItem(old): // Such as a rule of a security group.
		j.addItem(old)
	case len(edits) == 0 && j.olderIsDone: // The older change is live, and the newer write keeps it.
		j.joined = append(j.joined, old)
	case len(edits) > 0 && edits[0].Changes() && !edits[0].Path.Within(old.Path):
		// The newer write changes a larger value that contains the field.
		restoreBefore(edits[0], old)
	default:
		j.replace(old, j.desired.At(old.Path), func(f diff.Field) bool { return f.Path.Within(old.Path) })
	}
}

// replace joins an older field with the newer fields that match.
func (j *fieldJoin) replace(old diff.Field, desired value.Value, matches func(diff.Field) bool) {
	switch {
	case !isRevertedBy(old, desired):
		j.joined = append(j.joined, requesting(old, desired))
	case j.newerIsDone: // Nothing is left of the change.
	case j.isNewest: // The newer fields say what remains to be undone.
		return
	default: // The next write decides whether the change stays.
		j.joined = append(j.joined, old)
	}
	j.fields = slices.DeleteFunc(j.fields, matches)
}

// addItem joins an item of a list without keys by its value, because the positions in such a list shift.
func (j *fieldJoin) addItem(old diff.Field) {
	list := listOf(old.Path)
	isInList := func(f diff.Field) bool { return f.Changes() && isUnkeyedItem(f) && listOf(f.Path) == list }
	// A newer field continues the older one if it changes what that field added, or adds back what that field removed.
	continues := func(f diff.Field) bool {
		if old.Desired.IsNil() {
			return isInList(f) && before(f).IsNil() && wasBefore(old, f.Desired)
		}
		return isInList(f) && wasBefore(f, old.Desired)
	}
	// A newer field repeats the older one if it makes the same change again.
	repeats := func(f diff.Field) bool {
		asksSame := isSame(f.Desired, old.Desired) || old.Desired.HasUnknown()
		return isInList(f) && asksSame && isSame(before(f), before(old))
	}
	items := j.desired.At(list).Items()
	isStillRequested := old.Desired.HasUnknown() || slices.ContainsFunc(items, old.Desired.Equal)
	if old.Desired.IsNil() {
		isStillRequested = !slices.ContainsFunc(items, func(item value.Value) bool { return wasBefore(old, item) })
	}
	if at := slices.IndexFunc(j.fields, continues); at >= 0 {
		j.replace(old, j.fields[at].Desired, continues)
	} else if isStillRequested && (j.olderIsDone || !slices.ContainsFunc(j.fields, repeats)) {
		j.joined = append(j.joined, old)
	}
}

// listOf returns the path of the list that has the item at a path.
func listOf(item value.Path) value.Path {
	end := strings.LastIndex(string(item), "[")
	if name := "[" + last(item.Steps()).Name + "]"; strings.HasSuffix(string(item), name) {
		end = len(item) - len(name)
	}
	return item[:end]
}

// restoreBefore puts the old value of a part into the old value of a newer field that changes the whole.
func restoreBefore(whole *diff.Field, part diff.Field) {
	if before(*whole).IsNil() {
		return
	}
	inside := value.Path(strings.TrimPrefix(string(part.Path[len(whole.Path):]), "."))
	whole.Normalized = before(*whole).WithAt(inside, before(part))
}

// requesting returns a field with the same old value and another requested value.
func requesting(f diff.Field, desired value.Value) diff.Field {
	if isSame(f.Desired, desired) {
		return f
	}
	switch {
	case desired.IsNil():
		f.Verdict = diff.Removed
	case desired.HasUnknown():
		f.Verdict = diff.Unknown
	case f.Verdict != diff.Differs:
		f.Verdict = diff.Changed
	}
	f.Desired = desired
	f.Edited = true
	f.Reason = ""
	f.Code = ""
	f.Fate = ""
	return f
}

// before returns the value that a field had when it was planned.
func before(f diff.Field) value.Value {
	switch {
	case !f.Normalized.IsNil():
		return f.Normalized
	case !f.Observed.IsNil(), f.Verdict == diff.Differs:
		return f.Observed
	}
	return f.Recorded
}

// wasBefore reports whether a field had a value, as AWS spells it or as the template did.
func wasBefore(f diff.Field, v value.Value) bool {
	return !v.IsNil() && (isSame(before(f), v) || isSame(f.Recorded, v))
}

// isRevertedBy reports whether a request undoes the change of a field. Dropping a property that the older template
// has added restores the default that AWS had filled in.
func isRevertedBy(f diff.Field, desired value.Value) bool {
	undoesEdit := f.Edited && isSame(f.Recorded, desired)
	return !isSame(f.Desired, desired) && (undoesEdit || isSame(before(f), desired))
}

func isSame(x, y value.Value) bool { return (x.IsNil() && y.IsNil()) || value.Equal(x, y) }

package describe

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

var signs = map[action.Kind]string{
	action.Create: "+", action.Update: "~", action.Delete: "-", action.Replace: "+-", action.Blocked: "!",
	action.Reclaim: "~", action.Adopt: "~", action.Wait: "?", action.Retain: ".", action.Noop: "=",
}

// Sign is the sign of an item's action.
func Sign(it *plan.Item) string {
	if it.Action == action.Replace && it.Order == plan.DeleteFirst {
		return "-+"
	}
	return signs[it.Action]
}

// Action is the word for an action.
func Action(a action.Kind) string {
	if a == action.Noop {
		return "unchanged"
	}
	return words.Choice(string(a))
}

// Row says in a few words what an item changes. A loss comes first.
func Row(it *plan.Item) string { return row(it, rowChanges(it)) }

// rowChanges are the changes that decide an item's row and class. Of a create, only broad permissions do.
func rowChanges(it *plan.Item) []Change {
	switch it.Action {
	case action.Noop, action.Blocked:
		return nil
	case action.Create:
		var out []Change
		for _, name := range it.Desired.Keys() {
			if strings.Contains(name, "Polic") {
				out = append(out, ChangeOf(&diff.Field{Path: value.Path(name), Desired: it.Desired[name]}))
			}
		}
		return slices.DeleteFunc(out, func(c Change) bool { return !c.broad })
	}
	return Changes(it)
}

func row(it *plan.Item, changes []Change) string {
	name, why, loss := cmp.Or(it.Physical, it.Name), it.Why.Row(), Loss(it).Row
	switch it.Action {
	case action.Noop:
		return cmp.Or(name, "does not change")
	case action.Blocked:
		if it.Why.Has(words.NameTaken) {
			return words.Join(": ", why, name)
		}
		return cmp.Or(why, it.Detail)
	case action.Create:
		parts := []string{why, cmp.Or(changesRow(changes), name, it.Desired.Text("Name"))}
		return cmp.Or(words.Join(": ", slices.Compact(parts)...), "new")
	case action.Delete:
		return cmp.Or(loss, words.Join(": ", why, name), "deleted")
	case action.Replace:
		causes := lists.Filter(changes, func(c Change) bool { return slices.ContainsFunc(it.Cause, c.Field.Path.Within) })
		return words.Join(": ", cmp.Or(loss, "new one"), cmp.Or(changesRow(causes), why, words.Settings(it.Cause)))
	}
	if len(it.MaybeReplace) > 0 {
		why = cmp.Or(why, "may be replaced")
	}
	return cmp.Or(words.Join(": ", cmp.Or(loss, why), changesRow(changes)), it.Detail)
}

// changesRow names the first changes, those that can hurt before the others.
func changesRow(changes []Change) string {
	var urgent, known, later []string
	for _, c := range changes {
		switch {
		case c.Drift:
			urgent = append(urgent, c.Row+", drift")
		case c.Wider != "":
			urgent = append(urgent, c.Row)
		case c.Field.Verdict == diff.Unknown:
			later = append(later, c.Row)
		default:
			known = append(known, c.Row)
		}
	}
	return words.Some(slices.Concat(urgent, known, later), 2)
}

// Sentences say what an item does and why. A loss comes first.
func Sentences(it *plan.Item) []string {
	first := cmp.Or(Loss(it).Full, deed(it))
	out := append([]string{first}, Reasons(it, words.TakeOverWith)...)
	return slices.DeleteFunc(out, func(s string) bool { return s == "" })
}

// Reasons are the sentences that say more than an item's action, loss and list of changes. Facts with a code in omit are left out.
func Reasons(it *plan.Item, omit ...words.Code) []string {
	why := it.Why.Without(words.WillBeDeleted, words.ChangesSettings, words.AssignedID, words.AssignedIDOf).Without(omit...).String()
	if len(it.Why) == 0 && it.Detail != it.Physical { // a plan of an older version has no codes
		why = it.Detail
	}
	out := []string{why}
	if it.CanRun() {
		out = append(out, snapshot(it), it.OldFate, it.WhyMayReplace().String())
	}
	for _, c := range rowChanges(it) {
		out = append(out, c.Wider)
	}
	return slices.DeleteFunc(out, func(s string) bool { return s == "" })
}

func deed(it *plan.Item) string {
	switch {
	case it.Action == action.Create:
		return "Creates " + subject(it) + "."
	case it.Action == action.Replace:
		return "Replaces " + subject(it) + "."
	case it.Action == action.Update && it.Why.Has(words.ChangesSettings):
		return "Changes " + subject(it) + "."
	case it.Action == action.Delete && slices.Contains(it.Needs, plan.GrantDelete):
		return "Deletes " + subject(it) + "."
	}
	return ""
}

func subject(it *plan.Item) string {
	return "the " + words.Noun(cmp.Or(it.OldType, it.Type)) + " " + it.ExistingID()
}

func snapshot(it *plan.Item) string {
	deletes := it.Action == action.Replace && !state.Keeps(it.PolicyReplace) || slices.Contains(it.Needs, plan.GrantDelete)
	asked := it.PolicyReplace == record.PolicySnapshot || it.PolicyDelete == record.PolicySnapshot
	byDefault := slices.ContainsFunc(it.Calls, func(call string) bool {
		return strings.HasPrefix(call, "Create") && strings.HasSuffix(call, "Snapshot")
	})
	if deletes && (asked || byDefault) {
		return "Takes a snapshot first."
	}
	return ""
}

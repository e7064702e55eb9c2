package tui

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// This file has the answers of the orphans screen. The engine says which ones an orphan allows. For a retained
// table, they are:
//
//	○ reclaim it      its stack manages it again
//	● let it go       it stays in AWS, unchanged
//	○ delete it       deletes it with ALL ITEMS
//	○ later
//
// consequence gives those short texts, and effect the long ones for the confirmation. An orphan has either a record or,
// if its record was dropped, a tombstone. o.Removal is the plan item that would delete an orphan with a record.

var orphanAnswers = []struct {
	to            action.Kind
	sign, section string
}{
	{action.Reclaim, "~", reclaims},
	{action.Abandon, "", letsGo},
	{action.Noop, "", ""},
	{action.Delete, "-", deletes},
	{action.Forget, "", forgets},
	{action.Later, "", ""},
}

func (s *orphansScreen) answersOf(o *plan.CheckedOrphan) (out []*answer) {
	// To do nothing lets a resource go only if the store has dropped its record, and AWS has it. Otherwise that is "later".
	hasNothingToLeave := o.Record != nil || slices.Contains(o.Allowed, action.Forget)
	for _, row := range orphanAnswers {
		if !slices.Contains(o.Allowed, row.to) || (row.to == action.Noop && hasNothingToLeave) {
			continue
		}
		a := &answer{sign: row.sign, section: row.section}
		a.Purpose = describe.PurposeOf(row.to)
		if row.to == action.Delete && onlyDropsRecord(o) {
			a.Purpose = describe.ToForget
			a.sign = ""
			a.section = forgets
			if o.Removal.Action == action.Retain {
				a.Purpose = describe.ToLetGo
				a.section = letsGo
			}
		}
		a.Text = s.effect(o, row.to)
		a.consequence = s.consequence(o, row.to)
		a.Option = recovery.Option{Choice: row.to, Physical: o.Name()}
		a.needsOwnKey = row.to == action.Delete && o.DeleteConsent() > plan.BulkTick
		if a.needsOwnKey && o.DeleteConsent() >= plan.OwnName {
			a.typed = nameToConfirm(o.Names, o.ID, o.Name())
		}
		out = append(out, a)
	}
	slices.SortStableFunc(out, func(a, b *answer) int { return cmp.Compare(a.Purpose, b.Purpose) })
	return out
}

// onlyDropsRecord reports whether the removal of an orphan deletes nothing in AWS, because its resource does not exist
// or a policy retains it.
func onlyDropsRecord(o *plan.CheckedOrphan) bool {
	return o.Tombstone == nil && !slices.Contains(o.Removal.Needs, plan.ApprovalDelete)
}

func (s *orphansScreen) effect(o *plan.CheckedOrphan, to action.Kind) describe.Text {
	t := describe.Resolution(to)
	switch option, offered := o.Option(to, &o.Seen); {
	case to == action.Delete && o.Tombstone == nil:
		t.Full = cost(o.Removal)
		if o.Removal.Action == action.Retain {
			t.Row = describe.Resolution(action.Abandon).Row
		} else if onlyDropsRecord(o) {
			t.Row = describe.Resolution(action.Forget).Row
		}
	case to == action.Delete:
		t.Full = "Deletes " + o.Name()
		if data := s.app.Types.Data(o.Type); o.Removal.Asks(plan.ApprovalDataLoss) {
			t.Full += " with " + strings.ToUpper(words.All(data))
		}
		t.Full += ". This cannot be undone."
		if copied(o) {
			t.Full = "This resource may belong to somebody else. " + t.Full
		}
	case to == action.Abandon && o.Tombstone != nil:
		t = describe.Resolution(action.Noop)
	case to == action.Abandon && len(o.LetGo) > 1:
		t.Full += " The same goes for " + some(namesStayingWith(o)) + "."
	case to == action.Later && o.Kind == recovery.OrphanUnnamed:
		t.Full += " To use it again, add it to the template."
	case offered:
		t.Full = option.Follows
	}
	return t
}

// namesStayingWith returns the names of the other orphans that are let go together with a leftover.
func namesStayingWith(o *plan.CheckedOrphan) []string {
	return o.Names.OfEach(lists.Map(o.LetGo[1:], itemID))
}

var orphanConsequences = map[action.Kind]string{
	action.Reclaim: "its stack manages it again",
	action.Forget:  "takes it off this list, and deletes nothing",
	action.Noop:    "it stays in AWS, unchanged",
}

// consequence is the short form of effect.
func (s *orphansScreen) consequence(o *plan.CheckedOrphan, to action.Kind) string {
	switch option, offered := o.Option(to, &o.Seen); {
	case offered:
		return describe.Consequence(o.Seen.Finding, option)
	case to == action.Abandon && o.Tombstone != nil:
		return orphanConsequences[action.Noop]
	case to == action.Abandon:
		return describe.LetGoEffect(namesStayingWith(o))
	case to != action.Delete:
		return orphanConsequences[to]
	case slices.Contains(o.Removal.Needs, plan.ApprovalDataLoss):
		return describe.Deletion(cmp.Or(s.app.Types.Data(o.Type), "its data"))
	case o.Removal.Marks.IsEmpty:
		return "deletes it, if it is still empty"
	case slices.Contains(o.Removal.Needs, plan.ApprovalDelete):
		return describe.Deletion("")
	case o.Removal.Action == action.Retain:
		return describe.LetGoEffect(nil)
	}
	return orphanConsequences[action.Forget]
}

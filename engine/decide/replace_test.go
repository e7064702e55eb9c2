package decide

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/diff"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

func replacements() map[string]decision {
	reshaped := desired("Shape", "square")
	renamed := desired("Name", "orders-2")
	generated := func(s *Subject) { s.Generated, s.Name, s.newName = true, "orders", "orders-2" }
	replace := []plan.Approval{plan.ApprovalReplace}
	first := fakes.Class("Test::First", resource.Assigned, resource.TagList, "Id", func(s *resource.Schema) { s.DeleteFirst = true })
	maybe := fakes.Class("Test::Maybe", resource.Assigned, resource.TagList, "Id", func(s *resource.Schema) { s.Params[2].Mode = resource.MaybeMutable })
	refused := func(s *Subject) { s.run = &RunState{RefusedInPlace: []value.Path{"Size"}} }
	half := func(s *Subject) { s.Record.Incomplete = "NotStabilized" }
	inPlace := []plan.Approval{plan.ApprovalReplace, plan.ApprovalDeleteFirst}
	retyped := func(s *Subject) { s.oldProvider, s.Provider = s.Provider, fakes.Provider{Type: upsert} }
	return map[string]decision{
		"a new name is created first": {of: recorded(named, renamed), action: action.Replace, needs: replace, says: words.Immutable.With("name"),
			check: together(order(plan.CreateFirst, words.DeletedAfter), calls("create", "delete"))},
		"a generated name is generated again": {of: recorded(named, reshaped, generated), action: action.Replace, needs: replace,
			check: together(order(plan.CreateFirst, words.DeletedAfter), func(t *testing.T, it plan.Item) {
				if it.Name != "orders-2" || it.Physical != "orders-2" || it.Desired.Text("Name") != "orders-2" {
					t.Errorf("name %q at %q, desired %v", it.Name, it.Physical, it.Desired)
				}
			})},
		"S22: keeping the name needs delete-first approval": {of: recorded(named, reshaped), action: action.Replace,
			needs: []plan.Approval{plan.ApprovalReplace, plan.ApprovalDeleteFirst}, check: together(order(plan.DeleteFirst, words.DeletedForName), calls("delete", "create"))},
		"S22: a type can require delete-first": {of: recorded(first, reshaped), action: action.Replace, needs: inPlace,
			check: together(order(plan.DeleteFirst, words.DeletedFirst), calls("delete", "create"))},
		"delete-first with Retain blocks": {of: recorded(first, reshaped, policies("", record.PolicyRetain)),
			action: action.Blocked, reason: verdict.Unsupported, says: words.KeptAndFirst.With()},
		"a conditionally mutable field may replace": {of: recorded(maybe, desired("Size", 4)), action: action.Update, needs: change,
			check: together(noReplacement, func(t *testing.T, it plan.Item) {
				if d := cmp.Diff([]value.Path{"Size"}, it.MaybeReplace); d != "" || it.WhyMayReplace().Code != words.MaybeRefused {
					t.Errorf("%+v %s", it.WhyMayReplace(), d)
				}
			})},
		"a field that the service refused to update replaces": {of: recorded(maybe, desired("Size", 4), refused),
			action: action.Replace, needs: replace, check: order(plan.CreateFirst, words.DeletedAfter)},
		"a half-created object is finished": {of: recorded(named, half, desired("Size", 4)), action: action.Update, needs: change,
			says: words.HalfMade.With("NotStabilized"), check: noReplacement},
		"recreating a half-created object needs every approval": {of: recorded(withData, half, func(s *Subject) { s.remake = true }),
			action: action.Replace,
			needs:  append(slices.Clone(inPlace), plan.ApprovalDataLoss), says: words.HalfMade.With("NotStabilized"), check: loses("log events")},
		"a type with an assigned ID is created first": {of: recorded(assigned, reshaped),
			action: action.Replace, needs: replace, check: order(plan.CreateFirst, words.DeletedAfter)},
		"Retain keeps the old one beside the new": {of: recorded(named, renamed, policies("", record.PolicyRetain)),
			action: action.Replace, needs: replace, check: together(order(plan.CreateFirst, words.OldOneKept), loses(""))},
		"the record's Retain counts where the template dropped it": {of: recorded(named, renamed, policies("", record.PolicyRetain),
			func(s *Subject) { s.Policies.UpdateReplace = "" }),
			action: action.Replace, needs: replace, check: order(plan.CreateFirst, words.OldOneKept)},
		"Retain with an unchanged name blocks": {of: recorded(named, reshaped, policies("", record.PolicyRetain)),
			action: action.Blocked, reason: verdict.Unsupported, says: words.OldOneMustStay.With()},
		"an unsupported snapshot blocks": {of: recorded(named, renamed, policies("", record.PolicySnapshot)),
			action: action.Blocked, reason: verdict.Unsupported, says: words.WantsSnapshot.With("Test::Named")},
		"S25: data loss needs its own approval": {of: recorded(withData, renamed),
			action: action.Replace, needs: []plan.Approval{plan.ApprovalReplace, plan.ApprovalDataLoss}, check: loses("log events")},
		"S25: delete-first needs data-loss approval too": {of: recorded(withData, reshaped),
			action: action.Replace, needs: []plan.Approval{plan.ApprovalReplace, plan.ApprovalDeleteFirst, plan.ApprovalDataLoss},
			check: together(order(plan.DeleteFirst, words.DeletedForName), loses("log events"))},
		"S25: data that is kept is not lost": {of: recorded(withData, renamed, policies("", record.PolicyRetain)),
			action: action.Replace, needs: replace, check: loses("")},
		"S19: a presumed object needs its own approval": {of: recorded(named, renamed, presumed),
			action: action.Replace, needs: []plan.Approval{plan.ApprovalReplace, plan.ApprovalPresumed}},
		"S19: a retained presumed object needs that approval too": {of: recorded(named, renamed, presumed, policies("", record.PolicyRetain)),
			action: action.Replace, needs: []plan.Approval{plan.ApprovalReplace, plan.ApprovalPresumed}},
		"a new type replaces": {of: recorded(named, retyped), action: action.Replace, needs: replace, says: words.Immutable.With("type"),
			check: order(plan.CreateFirst, words.DeletedAfter)},
		"S25: the data of the old type counts": {of: recorded(withData, retyped),
			action: action.Replace, needs: []plan.Approval{plan.ApprovalReplace, plan.ApprovalDataLoss}, check: loses("log events")},
		"a new type skips the comparison": {of: recorded(named, retyped, there(read("Shape", "cubic"))),
			action: action.Replace, needs: replace},
		"a new type waits for the old type's delay": {of: recorded(named, retyped, gone, recently), action: action.Wait, needs: change},
		"S23: returning to an undeleted old version points to rollback": {of: recorded(named, desired("Name", "before"), func(s *Subject) {
			old := *s.Record
			old.Gen, old.Status, old.Physical, old.Identity = 1, record.Retired, "before", resource.Identity{UniqueID: "U0"}
			s.retired, s.next.Obs = []record.Record{old}, fakes.Observation()
			s.next.Obs.Key, s.next.Obs.Identity = resource.Key{"Name": "before"}, old.Identity
			s.Record.Intent = &record.Intent{RunID: "e-new"}
		}), action: action.Blocked, reason: verdict.ClaimedTwice, says: words.OldResourceStillExists.With("before", "reclaim rollback e-new")},
		"a stranger's object at the old version's name blocks": {of: recorded(named, desired("Name", "before"), func(s *Subject) {
			old := *s.Record
			old.Gen, old.Status, old.Physical, old.Identity = 1, record.Retired, "before", resource.Identity{UniqueID: "U0"}
			s.retired, s.next.Obs = []record.Record{old}, fakes.Observation()
			s.next.Obs.Key, s.next.Obs.Identity = resource.Key{"Name": "before"}, resource.Identity{UniqueID: "U9"}
		}), action: action.Blocked, reason: verdict.Foreign, says: words.LetGoBefore.With("before")},
		"another object at the key is not replaced": {of: recorded(named, renamed, there(identity("U9"))),
			action: action.Blocked, reason: verdict.Foreign},
		"a take-over does not also replace": {of: recorded(named, renamed, there(identity("U9")), adopt("")),
			action: action.Adopt, needs: []plan.Approval{plan.ApprovalAdopt}, says: words.ReplacedNext.With()},
	}
}

func TestPossibleReplacementsInATypeThatContainsItself(t *testing.T) {
	fields := []resource.Field{{Name: "Not", Type: resource.TObject}, {Name: "Kind", Mode: resource.MaybeMutable}}
	fields[0].Fields = fields
	got := maybeReplacing(&resource.Schema{Params: fields}, []diff.Field{{Path: "Not.Kind", Verdict: diff.Differs}})
	if !slices.Equal(got, []value.Path{"Not.Kind"}) {
		t.Errorf("got %v", got)
	}
}

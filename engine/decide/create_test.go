package decide

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

func unrecorded() map[string]decision {
	ours := there()
	two := func(s *Subject) {
		s.Look.Ours = []resource.Candidate{{Observation: *fakes.Observation()}, {Observation: *fakes.Observation()}}
	}
	oneOfThem := func(s *Subject) { s.Look.Ours = []resource.Candidate{{Observation: *fakes.Observation()}} }
	return map[string]decision{
		"a missing resource is created": {of: wanted(named), action: action.Create, needs: change, check: calls("create")},
		"a type with an assigned ID is created": {of: wanted(assigned), action: action.Create, needs: change, says: words.AssignedID.With(),
			check: calls("create")},
		"an unknown name does not block the create": {of: wanted(named, func(s *Subject) {
			s.Desired = s.Desired.With("Name", value.Wait("Other.Name"))
		}), action: action.Create, needs: change},
		"S5: an object with our tags is reclaimed with approval": {of: wanted(named, ours), action: action.Reclaim, needs: []plan.Approval{plan.ApprovalReclaim}},
		"a reclaim lists the differences": {of: wanted(named, ours, desired("Size", 4)), action: action.Reclaim, needs: []plan.Approval{plan.ApprovalReclaim},
			says: words.ChangesSettings.With("1 property"), check: calls("Update (size and label)")},
		"an object that needs replacing is reclaimed first": {of: wanted(named, ours, desired("Shape", "square")), action: action.Reclaim,
			needs: []plan.Approval{plan.ApprovalReclaim}, says: words.ReplacedNext.With("shape"), check: func(t *testing.T, it plan.Item) {
				if d := cmp.Diff([]value.Path{"Shape"}, it.Cause); d != "" || it.Order != "" {
					t.Errorf("cause and order %q: %s", it.Order, d)
				}
			}},
		"an object with an assigned ID is found by its tags": {of: wanted(assigned, oneOfThem), action: action.Reclaim, needs: []plan.Approval{plan.ApprovalReclaim}},
		"several tagged objects block": {of: wanted(assigned, two),
			action: action.Blocked, reason: verdict.Uncertain, says: words.SeveralTagged.With()},
		"a stranger's object blocks": {of: wanted(named, there(owner())), action: action.Blocked, reason: verdict.Foreign,
			says: words.TakeOverWith.With("--take-over Orders=orders")},
		"S4: another store's tags are shown, and block": {of: wanted(named,
			there(owner(resource.TagStore, "store-9", resource.TagStack, "x@y", resource.TagResource, "Theirs"))),
			action: action.Blocked, reason: verdict.Foreign, says: words.OwnerStore.With("store-9", "Theirs", "x@y")},
		"S4: an ancestor's tags without a recorded ID block": {of: wanted(named, there(owner(resource.TagStore, fakes.Ancestor,
			resource.TagStack, stack.String(), resource.TagResource, "Orders"))),
			action: action.Blocked, reason: verdict.Foreign, says: words.OwnerStore.With("store-0")},
		"our tags for another resource block": {of: wanted(named, there(owner(resource.TagStore, fakes.Store,
			resource.TagStack, stack.String(), resource.TagResource, "Else"))),
			action: action.Blocked, reason: verdict.Foreign, says: words.OwnerThisStore.With("Else")},
		"another tool's marks are shown": {of: wanted(named, there(owner("aws:cloudformation:stack-name", "old"))),
			action: action.Blocked, reason: verdict.Foreign, says: words.OwnerTags.With("aws:cloudformation:stack-name=old")},
		"unreadable tags block": {of: wanted(named, there(func(o *resource.Observation) { o.Owner = nil })), action: action.Blocked,
			reason: verdict.Foreign, says: words.OwnerUnreadable.With()},
		"a stranger's object is taken over on request": {of: wanted(named, there(owner()), adopt("")),
			action: action.Adopt, needs: []plan.Approval{plan.ApprovalAdopt}, says: words.TakenOver.With()},
		"a take-over can name the ID":      {of: wanted(named, there(owner()), adopt("orders")), action: action.Adopt, needs: []plan.Approval{plan.ApprovalAdopt}},
		"a take-over of another ID blocks": {of: wanted(named, there(owner()), adopt("other")), action: action.Blocked, reason: verdict.Foreign},
		"a take-over of a missing ID creates nothing": {of: wanted(named, adopt("ordres")), action: action.Blocked, reason: verdict.ReadFailed,
			says: words.NothingToTakeOver.With("ordres")},
		"a take-over without an ID creates a missing object": {of: wanted(named, adopt("")), action: action.Create, needs: change},
		"S3: an object of another record is not taken": {of: wanted(named, ours, func(s *Subject) {
			s.claimant = &record.Record{Stack: stack, ID: "Else", Gen: 4}
		}), action: action.Blocked, reason: verdict.ClaimedTwice, says: words.InStack.With("orders", "Else", "orders")},
		"S38: an object whose dependency is missing blocks": {of: wanted(named, ours, func(s *Subject) { s.absentDeps = []string{"Api"} }),
			action: action.Blocked, reason: verdict.DependencyAbsent, says: words.ParentMissing.With("Api")},
		"S38: a missing dependency blocks a take-over": {of: wanted(named, there(owner()), adopt(""),
			func(s *Subject) { s.absentDeps = []string{"Api"} }),
			action: action.Blocked, reason: verdict.DependencyAbsent},
		"S38: a missing dependency does not block a create": {of: wanted(named, func(s *Subject) { s.absentDeps = []string{"Api"} }),
			action: action.Create, needs: change},
		"a denied read blocks": {of: wanted(named, failing(resource.AccessDenied)),
			action: action.Blocked, reason: verdict.Denied, says: words.ReadDenied.With()},
		"an invalid answer blocks":  {of: wanted(named, failing(resource.ReadInvalid)), action: action.Blocked, reason: verdict.InvalidRead},
		"a throttled read blocks":   {of: wanted(named, failing(resource.Throttled)), action: action.Blocked, reason: verdict.ReadFailed},
		"expired credentials block": {of: wanted(named, failing(resource.Expired)), action: action.Blocked, reason: verdict.ReadFailed},
		"an invalid value blocks":   {of: wanted(named, there(read("Shape", "cubic"))), action: action.Blocked, reason: verdict.InvalidRead},
	}
}

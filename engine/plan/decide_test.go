package plan

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/action"
	"reclaim/engine/diff"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/verdict"
	"reclaim/engine/words"
)

type decision struct {
	of     Subject
	action action.Kind
	reason verdict.Kind
	needs  []Grant
	says   words.Fact // one of Why, with at least these arguments
	check  func(*testing.T, Item)
}

var (
	change  = []Grant{GrantChange}
	nothing []Grant
)

func explains(why words.Facts, want words.Fact) bool {
	return want.IsZero() || slices.ContainsFunc(why, func(f words.Fact) bool {
		return f.Code == want.Code && !slices.ContainsFunc(want.Args, func(arg string) bool { return !slices.Contains(f.Args, arg) })
	})
}

func calls(want ...string) func(*testing.T, Item) {
	return func(t *testing.T, it Item) {
		if d := cmp.Diff(want, it.Calls); d != "" {
			t.Errorf("calls (-want +got):\n%s", d)
		}
	}
}

// noReplacement checks S28.
func noReplacement(t *testing.T, it Item) {
	if it.Action == action.Replace || len(it.Cause) > 0 || it.Order != "" || slices.Contains(it.Needs, GrantReplace) {
		t.Errorf("a replacement: %+v", it)
	}
}

func order(o Order, fate words.Code) func(*testing.T, Item) {
	return func(t *testing.T, it Item) {
		if it.Order != o || it.OldFate != fate.With(it.Old).String() || it.Gen != 3 || len(it.Cause) == 0 {
			t.Errorf("order %q, generation %d, cause %v, old one: %q; want %q, 3, one, %q", it.Order, it.Gen, it.Cause, it.OldFate, o, fate)
		}
	}
}

func loses(data string) func(*testing.T, Item) {
	return func(t *testing.T, it Item) {
		if it.Loss != data {
			t.Errorf("loss %q, want %q", it.Loss, data)
		}
	}
}

func together(checks ...func(*testing.T, Item)) func(*testing.T, Item) {
	return func(t *testing.T, it Item) {
		for _, c := range checks {
			c(t, it)
		}
	}
}

// decisions are grouped by what is known of the resource.
func decisions() map[string]map[string]decision {
	return map[string]map[string]decision{
		"nothing is recorded":             fresh(),
		"an object is recorded":           existing(),
		"replacement":                     replacements(),
		"a create is unfinished":          unfinished(),
		"removal":                         removals(),
		"removal of an unfinished create": unfinishedRemovals(),
		"rollback":                        undos(),
	}
}

func fresh() map[string]decision {
	ours := there()
	two := func(s *Subject) {
		s.Look.Ours = []resource.Candidate{{Observation: *observation()}, {Observation: *observation()}}
	}
	oneOfThem := func(s *Subject) { s.Look.Ours = []resource.Candidate{{Observation: *observation()}} }
	return map[string]decision{
		"a missing resource is created": {of: wanted(named), action: action.Create, needs: change, check: calls("create")},
		"what the service names is made too": {of: wanted(assigned), action: action.Create, needs: change, says: words.AssignedID.With(),
			check: calls("create")},
		"a name that is not known yet is no reason to wait with the plan": {of: wanted(named, func(s *Subject) {
			s.Desired = s.Desired.With("Name", value.Wait("Other.Name"))
		}), action: action.Create, needs: change},
		"S5: what carries our tags is kept, once that is approved": {of: wanted(named, ours), action: action.Reclaim, needs: []Grant{GrantReclaim}},
		"and what differs on it is named": {of: wanted(named, ours, desired("Size", 4)), action: action.Reclaim, needs: []Grant{GrantReclaim},
			says: words.ChangesSettings.With("1 setting"), check: calls("Update (size and label)")},
		"what would have to be replaced is kept first": {of: wanted(named, ours, desired("Shape", "square")), action: action.Reclaim,
			needs: []Grant{GrantReclaim}, says: words.ReplacedNext.With("shape"), check: func(t *testing.T, it Item) {
				if d := cmp.Diff([]value.Path{"Shape"}, it.Cause); d != "" || it.Order != "" {
					t.Errorf("cause and order %q: %s", it.Order, d)
				}
			}},
		"an Assigned one is found by its tags": {of: wanted(assigned, oneOfThem), action: action.Reclaim, needs: []Grant{GrantReclaim}},
		"several of them are for the operator": {of: wanted(assigned, two), action: action.Blocked, reason: verdict.Uncertain, says: words.SeveralTagged.With()},
		"a stranger's is left alone": {of: wanted(named, there(owner())), action: action.Blocked, reason: verdict.Foreign,
			says: words.TakeOverWith.With("--take-over Orders=orders")},
		"S4: another store's tags are shown, and block": {of: wanted(named, there(owner(resource.TagStore, "store-9", resource.TagStack, "x@y", resource.TagResource, "Theirs"))),
			action: action.Blocked, reason: verdict.Foreign, says: words.OwnerStore.With("store-9", "Theirs", "x@y")},
		"S4: an ancestor's tags are not ours where no ID is recorded": {of: wanted(named, there(owner(resource.TagStore, ancestor,
			resource.TagStack, stack.String(), resource.TagResource, "Orders"))), action: action.Blocked, reason: verdict.Foreign, says: words.OwnerStore.With("store-0")},
		"our tags for another resource are not for this one": {of: wanted(named, there(owner(resource.TagStore, store,
			resource.TagStack, stack.String(), resource.TagResource, "Else"))), action: action.Blocked, reason: verdict.Foreign, says: words.OwnerStore.With("Else")},
		"another tool's marks are shown": {of: wanted(named, there(owner("aws:cloudformation:stack-name", "old"))), action: action.Blocked, reason: verdict.Foreign,
			says: words.OwnerTags.With("aws:cloudformation:stack-name=old")},
		"an owner that could not be read is not us": {of: wanted(named, there(func(o *resource.Observation) { o.Owner = nil })), action: action.Blocked,
			reason: verdict.Foreign, says: words.OwnerUnreadable.With()},
		"a stranger's is taken over where that was asked": {of: wanted(named, there(owner()), adopt("")), action: action.Adopt, needs: []Grant{GrantAdopt},
			says: words.TakenOver.With()},
		"by its ID":                         {of: wanted(named, there(owner()), adopt("orders")), action: action.Adopt, needs: []Grant{GrantAdopt}},
		"under another ID it was not asked": {of: wanted(named, there(owner()), adopt("other")), action: action.Blocked, reason: verdict.Foreign},
		"nothing is made where an object was named to be taken over": {of: wanted(named, adopt("ordres")), action: action.Blocked, reason: verdict.ReadFailed,
			says: words.NothingToTakeOver.With("ordres")},
		"to take over whatever is there may be nothing": {of: wanted(named, adopt("")), action: action.Create, needs: change},
		"S3: an object of another record is not taken": {of: wanted(named, ours, func(s *Subject) {
			s.Claimant = &record.Record{Stack: stack, ID: "Else", Gen: 4}
		}), action: action.Blocked, reason: verdict.ClaimedTwice, says: words.InStack.With("orders", "Else", "orders")},
		"S38: found, while what it depends on is not there": {of: wanted(named, ours, func(s *Subject) { s.AbsentDeps = []string{"Api"} }),
			action: action.Blocked, reason: verdict.DependencyAbsent, says: words.ParentMissing.With("Api")},
		"S38: nor is it taken over then": {of: wanted(named, there(owner()), adopt(""), func(s *Subject) { s.AbsentDeps = []string{"Api"} }),
			action: action.Blocked, reason: verdict.DependencyAbsent},
		"S38: what is not there waits for nothing but its turn": {of: wanted(named, func(s *Subject) { s.AbsentDeps = []string{"Api"} }),
			action: action.Create, needs: change},
		"a denied look is no absence":              {of: wanted(named, failing(resource.AccessDenied)), action: action.Blocked, reason: verdict.Denied, says: words.ReadDenied.With()},
		"nor is an answer nobody understands":      {of: wanted(named, failing(resource.ReadInvalid)), action: action.Blocked, reason: verdict.InvalidRead},
		"nor is a look that failed":                {of: wanted(named, failing(resource.Throttled)), action: action.Blocked, reason: verdict.ReadFailed},
		"nor is one with expired credentials":      {of: wanted(named, failing(resource.Expired)), action: action.Blocked, reason: verdict.ReadFailed},
		"a value that cannot be right is no drift": {of: wanted(named, there(read("Shape", "cubic"))), action: action.Blocked, reason: verdict.InvalidRead},
	}
}

func existing() map[string]decision {
	return map[string]decision{
		"as config says": {of: recorded(named), action: action.Noop, needs: nothing, says: words.AsTemplateSays.With(), check: calls()},
		"what differs is written": {of: recorded(named, desired("Size", 4), desired("Note", "x")), action: action.Update, needs: change, says: words.ChangesSettings.With("2 settings"),
			check: calls("PutNote", "Update (size and label)")},
		"S31: what config no longer sets is written too": {of: recorded(named, undesired("Size")), action: action.Update, needs: change, says: words.ChangesSettings.With("1 setting"),
			check: calls("Update (size and label)")},
		"S28: an immutable field that was not returned is no evidence": {of: recorded(named, desired("Shape", "square"), there(unread("Shape", resource.GapNotReturned))),
			action: action.Noop, needs: nothing, check: noReplacement},
		"S28: nor one that is simply absent": {of: recorded(named, desired("Shape", "square"), there(func(o *resource.Observation) { o.Params = o.Params.Without("Shape") })),
			action: action.Noop, needs: nothing, check: noReplacement},
		"S28: nor one that could not be read": {of: recorded(named, desired("Shape", "square"), there(unread("Shape", resource.GapDenied))),
			action: action.Noop, needs: nothing, says: words.SettingsBlocked.With("1 setting"), check: noReplacement},
		"S28: nor an invalid one": {of: recorded(named, there(read("Shape", "cubic"))), action: action.Blocked, reason: verdict.InvalidRead, check: noReplacement},
		"S28: nor one that is not decodable": {of: recorded(named, desired("Shape", "square"), there(unread("Shape", resource.GapUndecodable))),
			action: action.Blocked, reason: verdict.InvalidRead, check: noReplacement},
		"S28: an unknown one makes replacement possible": {of: recorded(named, func(s *Subject) {
			s.Desired = s.Desired.With("Shape", value.Wait("Api.Shape"))
		}), action: action.Update, needs: change, check: together(noReplacement, func(t *testing.T, it Item) {
			if d := cmp.Diff([]value.Path{"Shape"}, it.MaybeReplace); d != "" {
				t.Errorf("(-want +got):\n%s", d)
			}
		})},
		"S29: what is never returned is no drift": {of: recorded(named, desired("Seed", "a"), rec(func(r *record.Record) {
			r.Params = r.Params.With("Seed", value.Of("a"))
		})), action: action.Noop, needs: nothing},
		"S29: a changed write-only field that cannot be changed replaces nothing": {of: recorded(named, desired("Seed", "b"), rec(func(r *record.Record) {
			r.Params = r.Params.With("Seed", value.Of("a"))
		})), action: action.Noop, needs: nothing, check: noReplacement},
		"S29: a field that is not returned is written where config moved": {of: recorded(named, desired("Size", 4), there(unread("Size", resource.GapNotReturned))),
			action: action.Update, needs: change, says: words.ChangesSettings.With("1 setting"), check: calls("Update (size and label)")},
		"S29: and not where it did not": {of: recorded(named, there(unread("Size", resource.GapNotReturned))), action: action.Noop, needs: nothing},
		"S30: a call in which a blocked field travels is not made": {of: recorded(named, desired("Size", 4), desired("Label", "x"), desired("Note", "y"),
			there(unread("Size", resource.GapDenied))), action: action.Update, needs: change, check: calls("PutNote")},
		"S30: where nothing is left to send, that is not as config says": {of: recorded(named, desired("Label", "x"), there(unread("Size", resource.GapDenied))),
			action: action.Blocked, reason: verdict.Denied, says: words.PartUnreadable.With("Label")},
		"S30: a blocked field alone changes nothing": {of: recorded(named, there(unread("Size", resource.GapDenied))), action: action.Noop, needs: nothing,
			says: words.SettingsBlocked.With("1 setting")},
		"an unfinished update is brought to an end": {of: recorded(named, status(record.Updating)), action: action.Update, needs: change,
			says: words.FinishesOnly.With()},
		"a policy that changed is a change of the record": {of: recorded(named, func(s *Subject) { s.Policies.Deletion = record.PolicyRetain }), action: action.Update,
			needs: change, says: words.NotedOnly.With("DeletionPolicy"), check: calls()},
		"so is the policy of replacements": {of: recorded(named, func(s *Subject) { s.Policies.UpdateReplace = record.PolicyRetain }), action: action.Update, needs: change,
			says: words.NotedOnly.With("UpdateReplacePolicy")},
		"so is what it depends on": {of: recorded(named, func(s *Subject) { s.Refs = []record.Ref{{ID: "Api", Gen: 1}} }), action: action.Update, needs: change,
			says: words.NotedOnly.With("DependsOn")},
		"S12: absent inside the window is not visible yet": {of: recorded(named, gone, recently), action: action.Wait, needs: change, says: words.CheckedAgainAt.With("15:00:29 UTC")},
		"S12: absent outside of it is gone, and made again": {of: recorded(named, gone), action: action.Create, needs: change, says: words.DeletedOutside.With(),
			check: func(t *testing.T, it Item) {
				if it.Gen != 3 || it.Rev != 7 {
					t.Errorf("generation %d of revision %d, want the next, 3, of 7", it.Gen, it.Rev)
				}
			}},
		"S12: at the end of the window it has passed": {of: recorded(named, gone, rec(func(r *record.Record) { r.TouchedAt = now.Add(-window) })),
			action: action.Create, needs: change},
		"a failed look is no absence either": {of: recorded(named, failing(resource.Busy)), action: action.Blocked, reason: verdict.ReadFailed},
		"a denied one is not":                {of: recorded(named, failing(resource.AccessDenied)), action: action.Blocked, reason: verdict.Denied},
		"S20: another object at the key is not ours": {of: recorded(named, there(identity("U9"))), action: action.Blocked, reason: verdict.Foreign,
			says: words.AnotherOneNow.With("ID U1", "ID U9")},
		"S20: told by its creation time": {of: recorded(named, there(func(o *resource.Observation) { o.Identity = resource.Identity{CreatedAt: now} }), rec(func(r *record.Record) {
			r.Identity = resource.Identity{CreatedAt: now.Add(-time.Minute)}
		})), action: action.Blocked, reason: verdict.Foreign, says: words.AnotherOneNow.With("creation time 2026-03-01T14:59:00Z")},
		"another object is taken over where that was asked": {of: recorded(named, there(identity("U9")), adopt("orders")), action: action.Adopt,
			needs: []Grant{GrantAdopt}, says: words.TakenOver.With()},
		"S4: another store's tags on our object": {of: recorded(named, there(owner(resource.TagStore, "store-9"))), action: action.Blocked, reason: verdict.Foreign,
			says: words.Retagged.With("store-9")},
		"S4: an ancestor's tags with the recorded ID are ours": {of: recorded(named, there(owner(resource.TagStore, ancestor))), action: action.Noop, needs: nothing},
		"S4: an ancestor's tags and our nonce are ours": {of: recorded(named, there(identity(""), owner(resource.TagStore, ancestor, resource.TagNonce, nonce))),
			action: action.Noop, needs: nothing},
		"S4: an ancestor's tags alone are not": {of: recorded(named, there(identity(""), owner(resource.TagStore, ancestor)), rec(func(r *record.Record) { r.Nonce = "" })),
			action: action.Blocked, reason: verdict.Foreign, says: words.Retagged.With("store-0")},
		"without an ID, another nonce is another object": {of: recorded(named, there(identity(""), owner(resource.TagNonce, "other"))), action: action.Blocked,
			reason: verdict.Foreign, says: words.TagGone.With()},
		"without an ID, our nonce is enough": {of: recorded(named, there(identity(""))), action: action.Noop, needs: nothing},
		"a deletion that was sent may be about to happen": {of: recorded(named, status(record.Deleting), recently), action: action.Wait, needs: change,
			says: words.BeingDeleted.With()},
		"one that did not happen is taken back":        {of: recorded(named, status(record.Deleting)), action: action.Update, needs: change, says: words.FinishesOnly.With()},
		"one that happened leaves it to be made again": {of: recorded(named, status(record.Deleting), gone), action: action.Create, needs: change},
		"S23: a retired one whose replacement was given up is made current": {of: recorded(named, status(record.Retired), func(s *Subject) { s.LastGen = 3 }),
			action: action.Update, needs: change, says: words.FinishesOnly.With()},
		"a record that says no place is not judged": {of: recorded(named, func(s *Subject) { s.Look = Look{Unplaced: true} }), action: action.Blocked,
			reason: verdict.ReadFailed, says: words.IDMissing.With()},
		"what cannot be written is unsupported": {of: recorded(named, desired("Size", 4), func(s *Subject) {
			s.Provider = ProviderFns{schema: named, sync: func(resource.Change) ([]resource.Call, error) {
				return nil, &resource.Error{Kind: resource.Rejected, Op: "Update"}
			}}
		}), action: action.Blocked, reason: verdict.Unsupported, says: words.CannotDo.With("Update: rejected")},
		"S19: what somebody else changed on what is only presumed ours may be his": {of: recorded(named, presumed, there(read("Size", 4))), action: action.Update,
			needs: []Grant{GrantChange, GrantPresumed}, says: words.ProbablyYoursChanged.With("Size")},
		"S19: so it is where an unfinished write explains it but in part": {of: recorded(named, presumed, desired("Label", "x"), there(read("Size", 4), read("Label", "his")),
			rec(func(r *record.Record) {
				r.Params = r.Params.With("Label", value.Of("x"))
				r.Pending = r.Params.With("Size", value.Of(4))
			})), action: action.Update, needs: []Grant{GrantChange, GrantPresumed}, says: words.ProbablyYoursChanged.With("Label")},
		"S19: config's own change of it is an update like any": {of: recorded(named, presumed, desired("Size", 4)), action: action.Update, needs: change},
		"what waits for others is an update": {of: recorded(named, func(s *Subject) { s.Desired = s.Desired.With("Note", value.Wait("Api.Arn")) }), action: action.Update,
			needs: change, says: words.KnownLater.With("1 setting")},
	}
}

func replacements() map[string]decision {
	reshaped := desired("Shape", "square")
	renamed := desired("Name", "orders-2")
	generated := func(s *Subject) { s.Generated, s.Name, s.NewName = true, "orders", "orders-2" }
	replace := []Grant{GrantReplace}
	first := class("Test::First", resource.Assigned, resource.TagList, "Id", func(s *resource.Schema) { s.DeleteFirst = true })
	maybe := class("Test::Maybe", resource.Assigned, resource.TagList, "Id", func(s *resource.Schema) { s.Params[2].Mode = resource.MaybeMutable })
	refused := func(s *Subject) { s.Fixed = []value.Path{"Size"} }
	half := func(s *Subject) { s.Record.Incomplete = "it did not stabilise" }
	inPlace := []Grant{GrantReplace, GrantDeleteFirst}
	retyped := func(s *Subject) { s.oldProvider, s.Provider = s.Provider, ProviderFns{schema: upsert} }
	return map[string]decision{
		"a new name is made first": {of: recorded(named, renamed), action: action.Replace, needs: replace, says: words.Immutable.With("name"),
			check: together(order(CreateFirst, words.DeletedAfter), calls("create", "delete"))},
		"a generated name makes way for a new one": {of: recorded(named, reshaped, generated), action: action.Replace, needs: replace,
			check: together(order(CreateFirst, words.DeletedAfter), func(t *testing.T, it Item) {
				if it.Name != "orders-2" || it.Physical != "orders-2" || it.Desired.Text("Name") != "orders-2" {
					t.Errorf("name %q at %q, desired %v", it.Name, it.Physical, it.Desired)
				}
			})},
		"S22: a name that must stay is given up first, approved on its own": {of: recorded(named, reshaped), action: action.Replace,
			needs: []Grant{GrantReplace, GrantDeleteFirst}, check: together(order(DeleteFirst, words.DeletedForName), calls("delete", "create"))},
		"S22: a service may want the old one gone first": {of: recorded(first, reshaped), action: action.Replace, needs: inPlace,
			check: together(order(DeleteFirst, words.DeletedFirst), calls("delete", "create"))},
		"which cannot be where it is to be kept": {of: recorded(first, reshaped, policies("", record.PolicyRetain)), action: action.Blocked, reason: verdict.Unsupported,
			says: words.KeptAndFirst.With()},
		"what only the service can say is an update, perhaps a replacement": {of: recorded(maybe, desired("Size", 4)), action: action.Update, needs: change,
			check: together(noReplacement, func(t *testing.T, it Item) {
				if d := cmp.Diff([]value.Path{"Size"}, it.MaybeReplace); d != "" || it.Perhaps().Code != words.MaybeRefused {
					t.Errorf("%+v %s", it.Perhaps(), d)
				}
			})},
		"and a replacement once it has said so": {of: recorded(maybe, desired("Size", 4), refused), action: action.Replace, needs: replace, check: order(CreateFirst, words.DeletedAfter)},
		"what a create left half made is finished": {of: recorded(named, half, desired("Size", 4)), action: action.Update, needs: change,
			says: words.HalfMade.With("it did not stabilise"), check: noReplacement},
		"or made again, with the approvals of that": {of: recorded(holding, half, func(s *Subject) { s.Remake = true }), action: action.Replace,
			needs: append(slices.Clone(inPlace), GrantDataLoss), says: words.HalfMade.With("it did not stabilise"), check: loses("log events")},
		"what the service names is made first": {of: recorded(assigned, reshaped), action: action.Replace, needs: replace, check: order(CreateFirst, words.DeletedAfter)},
		"Retain keeps the old one beside the new": {of: recorded(named, renamed, policies("", record.PolicyRetain)), action: action.Replace, needs: replace,
			check: together(order(CreateFirst, words.OldOneKept), loses(""))},
		"the record's Retain counts where the template dropped it": {of: recorded(named, renamed, policies("", record.PolicyRetain), func(s *Subject) { s.Policies.UpdateReplace = "" }),
			action: action.Replace, needs: replace, check: order(CreateFirst, words.OldOneKept)},
		"Retain under a name that must stay is impossible": {of: recorded(named, reshaped, policies("", record.PolicyRetain)), action: action.Blocked, reason: verdict.Unsupported,
			says: words.OldOneMustStay.With()},
		"a snapshot is refused by name": {of: recorded(named, renamed, policies("", record.PolicySnapshot)), action: action.Blocked, reason: verdict.Unsupported,
			says: words.WantsSnapshot.With("Test::Named")},
		"S25: data has an approval of its own": {of: recorded(holding, renamed), action: action.Replace, needs: []Grant{GrantReplace, GrantDataLoss}, check: loses("log events")},
		"S25: in place too": {of: recorded(holding, reshaped), action: action.Replace, needs: []Grant{GrantReplace, GrantDeleteFirst, GrantDataLoss},
			check: together(order(DeleteFirst, words.DeletedForName), loses("log events"))},
		"S25: data that is kept is not lost":                         {of: recorded(holding, renamed, policies("", record.PolicyRetain)), action: action.Replace, needs: replace, check: loses("")},
		"S19: what is only presumed ours has an approval of its own": {of: recorded(named, renamed, presumed), action: action.Replace, needs: []Grant{GrantReplace, GrantPresumed}},
		"S19: also where the old one is kept": {of: recorded(named, renamed, presumed, policies("", record.PolicyRetain)), action: action.Replace,
			needs: []Grant{GrantReplace, GrantPresumed}},
		"another type is another object":        {of: recorded(named, retyped), action: action.Replace, needs: replace, says: words.Immutable.With("type"), check: order(CreateFirst, words.DeletedAfter)},
		"S25: the data of the old type counts":  {of: recorded(holding, retyped), action: action.Replace, needs: []Grant{GrantReplace, GrantDataLoss}, check: loses("log events")},
		"another type is not compared with":     {of: recorded(named, retyped, there(read("Shape", "cubic"))), action: action.Replace, needs: replace},
		"another type waits for its own window": {of: recorded(named, retyped, gone, recently), action: action.Wait, needs: change},
		"S23: the way back to a generation that was not removed yet is the rollback": {of: recorded(named, desired("Name", "before"), func(s *Subject) {
			old := *s.Record
			old.Gen, old.Status, old.Physical, old.Identity = 1, record.Retired, "before", resource.Identity{UniqueID: "U0"}
			s.Retired, s.Next.Obs = []record.Record{old}, observation()
			s.Next.Obs.Key, s.Next.Obs.Identity = resource.Key{"Name": "before"}, old.Identity
			s.Record.Intent = &record.Intent{Execution: "e-new"}
		}), action: action.Blocked, reason: verdict.ClaimedTwice, says: words.OldOneInTheWay.With("before", "reclaim rollback e-new")},
		"what took the place of one that was replaced is a stranger's": {of: recorded(named, desired("Name", "before"), func(s *Subject) {
			old := *s.Record
			old.Gen, old.Status, old.Physical, old.Identity = 1, record.Retired, "before", resource.Identity{UniqueID: "U0"}
			s.Retired, s.Next.Obs = []record.Record{old}, observation()
			s.Next.Obs.Key, s.Next.Obs.Identity = resource.Key{"Name": "before"}, resource.Identity{UniqueID: "U9"}
		}), action: action.Blocked, reason: verdict.Foreign, says: words.LetGoBefore.With("before")},
		"another object at the key is replaced by nobody": {of: recorded(named, renamed, there(identity("U9"))), action: action.Blocked, reason: verdict.Foreign},
		"a take-over does not also replace": {of: recorded(named, renamed, there(identity("U9")), adopt("")), action: action.Adopt, needs: []Grant{GrantAdopt},
			says: words.ReplacedNext.With()},
	}
}

func unfinished() map[string]decision {
	recovered := time.Date(2026, 3, 1, 14, 0, 0, 0, time.UTC)
	out := map[string]decision{
		"ours is kept": {of: recorded(named, judged(verdict.Ours, observation())), action: action.Reclaim, needs: change, says: words.NotChecked.With()},
		"it is as old as the looks of its verdict": {of: recorded(named, judged(verdict.Ours, observation()), func(s *Subject) {
			s.Finding.Looks = []record.Look{{At: recovered}}
		}), action: action.Reclaim, needs: change, check: func(t *testing.T, it Item) {
			if !it.ReadAt.Equal(recovered) {
				t.Errorf("read at %v", it.ReadAt)
			}
		}},
		"and brought to what config says": {of: recorded(named, judged(verdict.Ours, observation()), desired("Size", 4)), action: action.Reclaim, needs: change,
			says: words.ChangesSettings.With(), check: calls("Update (size and label)")},
		"S16: ours that must be replaced is kept first": {of: recorded(named, judged(verdict.Ours, observation()), desired("Shape", "square")),
			action: action.Reclaim, needs: change, says: words.ReplacedNext.With()},
		"presumed ours is kept": {of: recorded(named, judged(verdict.Presumed, observation())), action: action.Reclaim, needs: change},
		"an adoption goes on":   {of: recorded(named, judged(verdict.Adopting, observation())), action: action.Reclaim, needs: change},
		"a create that made nothing is retried": {of: recorded(named, judged(verdict.NotCreated)), action: action.Create, needs: change, says: words.NotChecked.With(),
			check: func(t *testing.T, it Item) {
				if it.Gen != 2 { // S7, S15: another attempt of the same intent
					t.Errorf("generation %d, want the same, 2", it.Gen)
				}
			}},
		"what can be replayed is sent again": {of: recorded(named, judged(verdict.Replayable)), action: action.Create, needs: change},
		"a deleted object is created again": {of: recorded(named, judged(verdict.Gone)), action: action.Create, needs: change, check: func(t *testing.T, it Item) {
			if it.Gen != 3 {
				t.Errorf("generation %d, want the next, 3", it.Gen)
			}
		}},
		"waits until the object is visible":        {of: recorded(named, judged(verdict.NotVisible)), action: action.Wait, needs: change},
		"a deletion under way is waited for":       {of: recorded(named, judged(verdict.Deleting)), action: action.Wait, needs: change},
		"one that should be over is for a person":  {of: recorded(named, judged(verdict.Deleting), func(s *Subject) { s.Finding.Auto = false }), action: action.Blocked, reason: verdict.Uncertain},
		"S9: an acknowledged Upsert is judged too": {of: recorded(upsert, judged(verdict.Unproven), status(record.Acknowledged)), action: action.Blocked, reason: verdict.Uncertain},
		"an acknowledged Named is not":             {of: recorded(named, status(record.Acknowledged)), action: action.Update, needs: change},
		"without a verdict nothing is done": {of: recorded(named, judged(""), func(s *Subject) { s.Finding = nil }), action: action.Blocked, reason: verdict.ReadFailed,
			says: words.CreateUnchecked.With()},
		"S7: a new name waits for the old create": {of: recorded(named, judged(verdict.NotCreated), desired("Name", "orders-2")), action: action.Blocked,
			reason: verdict.Uncertain, says: words.UncertainRenamed.With("key", "orders")},
		"S7: a new type too": {of: recorded(named, judged(verdict.NotCreated), func(s *Subject) { s.Provider = ProviderFns{schema: holding} }),
			action: action.Blocked, reason: verdict.Uncertain, says: words.UncertainRenamed.With("type")},
		"S7: what is proven ours can move on": {of: recorded(named, judged(verdict.Ours, observation()), func(s *Subject) {
			s.oldProvider, s.Provider = s.Provider, ProviderFns{schema: holding}
		}), action: action.Reclaim, needs: change, says: words.ReplacedNext.With("type")},
	}
	for _, v := range []verdict.Kind{verdict.Unknown, verdict.Changed, verdict.Ambiguous, verdict.OtherAttempt, verdict.HalfMade,
		verdict.Unproven, verdict.Unreadable, verdict.Uncertain, verdict.Foreign} {
		out["for a person to decide: "+string(v)] = decision{of: recorded(named, judged(v)), action: action.Blocked, reason: verdict.Uncertain, says: words.NotChecked.With()}
	}
	return out
}

func removals() map[string]decision {
	del := []Grant{GrantDelete}
	replaced := func(s *Subject) { s.Record.Status, s.LastGen = record.Retired, 3 }
	return map[string]decision{
		"what no template names is deleted": {of: removed(named), action: action.Delete, needs: del, says: words.WillBeDeleted.With(), check: calls("delete")},
		"what is in the way of that goes first": {of: removed(named, func(s *Subject) {
			s.Provider = ProviderFns{schema: named, unmake: func() ([]resource.Call, error) {
				return []resource.Call{{Name: "DetachPolicy", Detail: "arn:a"}}, nil
			}}
		}), action: action.Delete, needs: del, check: calls("DetachPolicy (arn:a)", "delete")},
		"what cannot be unmade is not deleted": {of: removed(named, func(s *Subject) {
			s.Provider = ProviderFns{schema: named, unmake: func() ([]resource.Call, error) {
				return nil, &resource.Error{Kind: resource.Rejected, Op: "Detach"}
			}}
		}), action: action.Blocked, reason: verdict.Unsupported},
		"S25: data has an approval of its own": {of: removed(holding), action: action.Delete, needs: []Grant{GrantDelete, GrantDataLoss}, says: words.WillBeDeleted.With(),
			check: loses("log events")},
		"and says how much it is, where the service has counted": {of: removed(holding, there(func(o *resource.Observation) { o.Holds = "3.2 GB" })), action: action.Delete,
			needs: []Grant{GrantDelete, GrantDataLoss}, check: loses(words.LosesCountedData.With("log events", "3.2 GB").String())},
		"S19: so has what is only presumed ours": {of: removed(named, rec(func(r *record.Record) { r.Origin = record.Presumed })), action: action.Delete,
			needs: []Grant{GrantDelete, GrantPresumed}},
		"Retain keeps it":                                   {of: removed(named, policies(record.PolicyRetain, "")), action: action.Retain, needs: change, says: words.Retained.With("DeletionPolicy"), check: calls()},
		"RetainExceptOnCreate keeps it":                     {of: removed(named, policies(record.PolicyRetainOnCreate, "")), action: action.Retain, needs: change},
		"Retain keeps what is gone":                         {of: removed(named, policies(record.PolicyRetain, ""), failing(resource.AccessDenied)), action: action.Retain, needs: change},
		"a snapshot is refused by name":                     {of: removed(named, policies(record.PolicySnapshot, "")), action: action.Blocked, reason: verdict.Unsupported, says: words.WantsSnapshot.With("Test::Named")},
		"S23: a replaced generation goes by its own policy": {of: removed(named, replaced, policies("", record.PolicyRetain)), action: action.Retain, needs: change},
		"S23: and not by that of deletions":                 {of: removed(named, replaced, policies(record.PolicyRetain, "")), action: action.Delete, needs: del, says: words.OldOneDeleted.With()},
		"S21: gone outside the window is gone":              {of: removed(named, gone), action: action.Delete, needs: change, says: words.GoneAlready.With(), check: calls()},
		"S21: absent inside of it is not":                   {of: removed(named, gone, recently), action: action.Wait, needs: change, says: words.CheckedAgainAt.With("15:00:29 UTC")},
		"S21: nor after a deletion":                         {of: removed(named, status(record.Deleting), gone, recently), action: action.Wait, needs: change},
		"an absent one that was being deleted says so":      {of: removed(named, status(record.Deleting), gone, recently), action: action.Wait, needs: change, says: words.BeingDeleted.With()},
		"S33: the wait includes an unanswered call": {of: removed(named, status(record.Deleting), gone, recently, func(s *Subject) {
			s.Record.InFlight = &record.InFlight{SentAt: s.Now, Deadline: time.Minute}
		}), action: action.Wait, needs: change, says: words.CheckedAgainAt.With("15:01:00 UTC")},
		"a deletion that did not happen is sent again": {of: removed(named, status(record.Deleting)), action: action.Delete, needs: del, check: calls("delete")},
		"S20: another object is left alone": {of: removed(named, there(identity("U9"))), action: action.Delete, needs: change, says: words.LeftAlone.With(),
			check: calls()},
		"S4: so is one with another store's tags": {of: removed(named, there(owner(resource.TagStore, "store-9"))), action: action.Delete, needs: change, says: words.LeftAlone.With(),
			check: calls()},
		"S20: without identity it is deleted as it was left": {of: removed(holding, nameless), action: action.Delete, needs: []Grant{GrantDelete, GrantDataLoss}},
		"S20: and not when it was edited": {of: removed(holding, nameless, func(s *Subject) { s.Look.Obs.Params = s.Look.Obs.Params.With("Size", value.Of(9)) }),
			action: action.Blocked, reason: verdict.Foreign, says: words.EditedSince.With("Size")},
		"S20: an unfinished write counts as left": {of: removed(holding, nameless, func(s *Subject) {
			s.Look.Obs.Params = s.Look.Obs.Params.With("Size", value.Of(9))
			s.Record.Pending = s.Look.Obs.Params
		}), action: action.Delete, needs: []Grant{GrantDelete, GrantDataLoss}},
		"a denied look deletes nothing":               {of: removed(named, failing(resource.AccessDenied)), action: action.Blocked, reason: verdict.Denied},
		"a failed one neither":                        {of: removed(named, failing(resource.Uncertain)), action: action.Blocked, reason: verdict.ReadFailed},
		"a record that says no place deletes nothing": {of: removed(named, func(s *Subject) { s.Look = Look{Unplaced: true} }), action: action.Blocked, reason: verdict.ReadFailed},
	}
}

func unfinishedRemovals() map[string]decision {
	out := map[string]decision{
		"ours is reclaimed, then deleted": {of: removed(named, judged(verdict.Ours, observation())), action: action.Delete, needs: []Grant{GrantDelete}, check: calls("delete")},
		"presumed ours has an approval of its own": {of: removed(named, judged(verdict.Presumed, observation())), action: action.Delete,
			needs: []Grant{GrantDelete, GrantPresumed}},
		"S25: so has its data": {of: removed(holding, judged(verdict.Presumed, observation())), action: action.Delete,
			needs: []Grant{GrantDelete, GrantPresumed, GrantDataLoss}, check: loses("log events")},
		"ours is kept by Retain":                  {of: removed(named, judged(verdict.Ours, observation()), policies(record.PolicyRetain, "")), action: action.Retain, needs: change},
		"a snapshot is refused":                   {of: removed(named, judged(verdict.Ours, observation()), policies(record.PolicySnapshot, "")), action: action.Blocked, reason: verdict.Unsupported},
		"of what was not created the record goes": {of: removed(named, judged(verdict.NotCreated)), action: action.Delete, needs: change, says: words.NothingToDelete.With(), check: calls()},
		"so of what is gone":                      {of: removed(named, judged(verdict.Gone)), action: action.Delete, needs: change, check: calls()},
		"S4: what was being adopted stays":        {of: removed(named, judged(verdict.Adopting, observation())), action: action.Retain, needs: change, says: words.TakeOverDropped.With()},
		"waits until the object is visible":       {of: removed(named, judged(verdict.NotVisible)), action: action.Wait, needs: change},
		"a deletion under way is waited for":      {of: removed(named, judged(verdict.Deleting)), action: action.Wait, needs: change},
	}
	for _, v := range []verdict.Kind{verdict.Unknown, verdict.Changed, verdict.Ambiguous, verdict.OtherAttempt, verdict.HalfMade,
		verdict.Unproven, verdict.Unreadable, verdict.Uncertain, verdict.Foreign, verdict.Replayable} {
		out["for a person to decide: "+string(v)] = decision{of: removed(named, judged(v)), action: action.Blocked, reason: verdict.Uncertain, says: words.NotChecked.With()}
	}
	return out
}

func TestDecisions(t *testing.T) {
	for known, list := range decisions() {
		for why, c := range list {
			t.Run(known+"/"+why, func(t *testing.T) {
				it := Decide(c.of)
				if it.Action != c.action || it.Reason != c.reason || !explains(it.Why, c.says) {
					t.Fatalf("%s %s: %s\nwant %s %s: …%s…", it.Action, it.Reason, it.Detail, c.action, c.reason, c.says)
				}
				if d := cmp.Diff(c.needs, it.Needs); d != "" {
					t.Errorf("needs (-want +got):\n%s", d)
				}
				if c.check != nil {
					c.check(t, it)
				}
			})
		}
	}
}

// Invariants of every decision.
func TestEveryDecisionIsComplete(t *testing.T) {
	for known, list := range decisions() {
		for why, c := range list {
			t.Run(known+"/"+why, func(t *testing.T) {
				it := Decide(c.of)
				if it.Detail == "" || it.Facts == "" || it.ID != "Orders" || it.Gen < 1 {
					t.Errorf("not whole: %+v", it)
				}
				if it.Action == action.Blocked && it.Why.Row() == "" {
					t.Errorf("no short form of %q", it.Detail)
				}
				if _, ok := it.Adoptable(); ok != strings.Contains(it.Detail, approvalLine(GrantAdopt, it.ID, it.Physical)) && it.Reason == verdict.Foreign {
					t.Errorf("adoptable is %v: %s", ok, it.Detail)
				}
				if it.CanRun() != (len(it.Needs) > 0) {
					t.Errorf("%s needs %v: what changes something is approved, what changes nothing is not", it.Action, it.Needs)
				}
				if (it.Action == action.Blocked) != (it.Reason != "") || it.Action == action.Blocked && len(it.Calls) > 0 {
					t.Errorf("%s, reason %q, calls %v", it.Action, it.Reason, it.Calls)
				}
				if it.Loss != "" != slices.Contains(it.Needs, GrantDataLoss) { // S25
					t.Errorf("loss %q, needs %v", it.Loss, it.Needs)
				}
				if it.Order == DeleteFirst != slices.Contains(it.Needs, GrantDeleteFirst) { // S22
					if it.Action != action.Blocked {
						t.Errorf("order %q, needs %v", it.Order, it.Needs)
					}
				}
				if again := Decide(c.of); cmp.Diff(it, again) != "" && !value.OfMap(c.of.Desired).HasUnknown() {
					t.Error("it is decided in another way the second time")
				}
			})
		}
	}
}

func TestEveryActionReasonAndVerdictIsReached(t *testing.T) {
	reached, verdicts := map[string]bool{}, map[string]map[string]bool{"wanted": {}, "removed": {}}
	note := func(it Item) { reached[string(it.Action)], reached[string(it.Reason)] = true, true }
	for _, list := range decisions() {
		for _, c := range list {
			it := Decide(c.of)
			note(it)
			if c.of.Finding != nil {
				verdicts[map[bool]string{true: "wanted", false: "removed"}[c.of.Wanted]][string(c.of.Finding.Verdict)] = true
			}
		}
	}
	items := []Item{{ID: "A", Action: action.Blocked, Reason: verdict.Foreign}, {ID: "B", Action: action.Create, DependsOn: []string{"A"}}}
	blockDependents(items) // the only reason that depends on another resource
	note(items[1])
	for _, a := range constants(t, "action", "Create") {
		if !reached[a] || !slices.Contains(Actions(), action.Kind(a)) {
			t.Errorf("action %q is not reached, or not in Actions", a)
		}
	}
	for _, r := range append(constants(t, "verdict", "Denied", "DependencyBlocked"), "foreign", "uncertain") {
		if !reached[r] {
			t.Errorf("reason %q is not reached", r)
		}
	}
	for _, v := range constants(t, "verdict", "Unknown") {
		if !verdicts["wanted"][v] || !verdicts["removed"][v] {
			t.Errorf("nothing follows from the verdict %q, for a wanted or for a removed resource", v)
		}
	}
}

// S17: facts cover existence, identity and compared fields, but no volatile values.
func TestFactsChangeWithTheirInputs(t *testing.T) {
	base := Decide(recorded(named)).Facts
	for why, c := range map[string]struct {
		of    Subject
		moves bool
	}{
		"a later look":             {recorded(named, func(s *Subject) { s.Look.At = now.Add(time.Hour) }), false},
		"a later service's date":   {recorded(named, there(func(o *resource.Observation) { o.ServedAt = now.Add(time.Hour) })), false},
		"an output":                {recorded(named, there(func(o *resource.Observation) { o.Output = nil })), false},
		"what config does not set": {recorded(named, there(read("Note", "x"))), false},
		"a field that config sets": {recorded(named, there(read("Size", 4))), true},
		"another object":           {recorded(named, there(identity("U9"))), true},
		"another owner":            {recorded(named, there(owner(resource.TagStore, "store-9"))), true},
		"nothing there":            {recorded(named, gone), true},
		"a look that failed":       {recorded(named, failing(resource.Busy)), true},
	} {
		if moved := Decide(c.of).Facts != base; moved != c.moves {
			t.Errorf("%s: the facts moved: %v, want %v", why, moved, c.moves)
		}
	}
}

// S30: withheld fields are named, so they are not recorded as written.
func TestCallsWithABlockedParamAreHeldBack(t *testing.T) {
	change := resource.Change{Write: []string{"Label", "Note", "Shape"}, Desired: params()}
	fields := []diff.Field{{Path: "Size.Deep", Verdict: diff.Blocked}, {Path: "Label", Verdict: diff.Differs}}
	calls, held, err := SyncCalls(ProviderFns{schema: named}, change, fields)
	if err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff([]string{"PutNote", "PutShape"}, callNames(calls)); d != "" {
		t.Errorf("calls (-want +got):\n%s", d)
	}
	if d := cmp.Diff([]string{"Label"}, held); d != "" {
		t.Errorf("held back (-want +got):\n%s", d)
	}
	asked := ProviderFns{schema: named, sync: func(resource.Change) ([]resource.Call, error) { panic("asked though nothing is to be written") }}
	if calls, _, err := SyncCalls(asked, resource.Change{}, fields); err != nil || calls != nil {
		t.Errorf("calls %v, %v for nothing", calls, err)
	}
}

// Setting the clock back does not extend a window.
func TestNothingWasWrittenLaterThanNow(t *testing.T) {
	now := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	s := State{Records: []record.Record{{TouchedAt: now.Add(time.Hour), InFlight: &record.InFlight{SentAt: now.Add(time.Hour)}}, {TouchedAt: now.Add(-time.Hour)}}}
	s.ClampTimes(now)
	if r := s.Records; !r[0].TouchedAt.Equal(now) || !r[0].InFlight.SentAt.Equal(now) || !r[1].TouchedAt.Equal(now.Add(-time.Hour)) {
		t.Errorf("got %v, %v and %v", r[0].TouchedAt, r[0].InFlight.SentAt, r[1].TouchedAt)
	}
}

// S26: after an unfinished write, the members of both are ours.
func TestMembersOfAnUnfinishedWriteAreOursToo(t *testing.T) {
	got := JoinMembers(
		value.Map{"Tags": value.Of([]string{"a", "b"}), "Size": value.Of(1), "Old": value.Of("x"), "Vars": value.Of(map[string]string{"a": "1", "b": "1"})},
		value.Map{"Tags": value.Of([]string{"b", "c"}), "Size": value.Of(2), "New": value.Of("y"), "Vars": value.Of(map[string]string{"b": "2", "c": "2"})})
	want := value.Map{"Tags": value.Of([]string{"a", "b", "c"}), "Size": value.Of(2), "Old": value.Of("x"), "New": value.Of("y"),
		"Vars": value.Of(map[string]string{"a": "1", "b": "2", "c": "2"})}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
}

package decide

import (
	"testing"
	"time"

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

func existing() map[string]decision {
	return map[string]decision{
		"an unchanged resource needs nothing": {of: recorded(named),
			action: action.Noop, needs: nothing, says: words.AsTemplateSays.With(), check: calls()},
		"an empty name that an earlier release recorded is no change": {
			of: recorded(named, undesired("Shape"), there(func(o *resource.Observation) { o.Params = o.Params.Without("Shape") }),
				func(s *Subject) { s.Record.Params = s.Record.Params.With("Shape", value.Of("")) }),
			action: action.Noop, needs: nothing},
		"changed fields are updated": {of: recorded(named, desired("Size", 4), desired("Note", "x")),
			action: action.Update, needs: change, says: words.ChangesSettings.With("2 properties"),
			check: calls("PutNote", "Update (size and label)")},
		"S31: a removed field is updated": {of: recorded(named, undesired("Size")),
			action: action.Update, needs: change, says: words.ChangesSettings.With("1 property"), check: calls("Update (size and label)")},
		"S28: an edit of an unreturned immutable field replaces": {of: recorded(named, desired("Shape", "square"),
			there(unread("Shape", resource.GapNotReturned))),
			action: action.Replace, needs: []plan.Approval{plan.ApprovalReplace, plan.ApprovalDeleteFirst}},
		"S28: an edit of an absent immutable field replaces": {of: recorded(named, desired("Shape", "square"),
			there(func(o *resource.Observation) { o.Params = o.Params.Without("Shape") })),
			action: action.Replace, needs: []plan.Approval{plan.ApprovalReplace, plan.ApprovalDeleteFirst}},
		"S28: an absent immutable field that the template kept is no change": {of: recorded(named,
			there(func(o *resource.Observation) { o.Params = o.Params.Without("Shape") })), action: action.Noop, needs: nothing},
		"S28: a denied immutable field does not replace": {of: recorded(named, desired("Shape", "square"),
			there(unread("Shape", resource.GapDenied))),
			action: action.Blocked, reason: verdict.Denied, check: noReplacement},
		"S28: an invalid immutable field does not replace": {of: recorded(named, there(read("Shape", "cubic"))),
			action: action.Blocked, reason: verdict.InvalidRead, check: noReplacement},
		"S28: an undecodable immutable field does not replace": {of: recorded(named, desired("Shape", "square"),
			there(unread("Shape", resource.GapUndecodable))),
			action: action.Blocked, reason: verdict.InvalidRead, check: noReplacement},
		"S28: an unknown immutable field may replace": {of: recorded(named, func(s *Subject) {
			s.Desired = s.Desired.With("Shape", value.Wait("Api.Shape"))
		}), action: action.Update, needs: change, check: together(noReplacement, func(t *testing.T, it plan.Item) {
			if d := cmp.Diff([]value.Path{"Shape"}, it.MaybeReplace); d != "" {
				t.Errorf("(-want +got):\n%s", d)
			}
		})},
		"S29: a write-only field is not drift": {of: recorded(named, desired("Seed", "a"), rec(func(r *record.Record) {
			r.Params = r.Params.With("Seed", value.Of("a"))
		})), action: action.Noop, needs: nothing},
		"S28: an edit of an immutable write-only field replaces": {of: recorded(named, desired("Seed", "b"), rec(func(r *record.Record) {
			r.Params = r.Params.With("Seed", value.Of("a"))
		})), action: action.Replace, needs: []plan.Approval{plan.ApprovalReplace, plan.ApprovalDeleteFirst}},
		"S29: an unreturned field is updated if the template changed it": {of: recorded(named, desired("Size", 4),
			there(unread("Size", resource.GapNotReturned))),
			action: action.Update, needs: change, says: words.ChangesSettings.With("1 property"), check: calls("Update (size and label)")},
		"S29: an unchanged unreturned field is not updated": {of: recorded(named, there(unread("Size", resource.GapNotReturned))),
			action: action.Noop, needs: nothing},
		"S30: an edit goes past a blocked field of another call": {of: recorded(named, desired("Note", "y"),
			there(unread("Size", resource.GapDenied))), action: action.Update, needs: change, check: calls("PutNote")},
		"S30: an edit that cannot be sent holds back the others": {of: recorded(named, desired("Size", 4), desired("Note", "y"),
			there(unread("Size", resource.GapDenied))), action: action.Blocked, reason: verdict.Denied},
		"S30: an update whose calls are all skipped blocks": {of: recorded(named, desired("Label", "x"), there(unread("Size", resource.GapDenied))),
			action: action.Blocked, reason: verdict.Denied, says: words.PartUnreadable.With("Label")},
		"S30: a blocked field alone changes nothing": {of: recorded(named, there(unread("Size", resource.GapDenied))),
			action: action.Noop, needs: nothing, says: words.SettingsBlocked.With("1 property")},
		"an unfinished update is finished": {of: recorded(named, status(record.Updating)), action: action.Update, needs: change,
			says: words.FinishesOnly.With()},
		"a new DeletionPolicy updates only the record": {of: recorded(named, func(s *Subject) { s.Policies.Deletion = record.PolicyRetain }),
			action: action.Update, needs: change, says: words.NotedOnly.With("DeletionPolicy from none to Retain"), check: calls()},
		"an edit does not hide the end of Retain": {of: recorded(named, desired("Note", "y"),
			func(s *Subject) { s.Record.DeletionPolicy = record.PolicyRetain }), action: action.Update, needs: change,
			says: words.RetainEnds.With("DeletionPolicy from Retain to none")},
		"a new UpdateReplacePolicy updates only the record": {of: recorded(named,
			func(s *Subject) { s.Policies.UpdateReplace = record.PolicyRetain }), action: action.Update, needs: change,
			says: words.NotedOnly.With("UpdateReplacePolicy from none to Retain")},
		"an edit that the object already shows says what was edited": {of: recorded(named, desired("Label", "x"),
			there(func(o *resource.Observation) { o.Params = o.Params.With("Label", value.Of("x")) })),
			action: action.Update, needs: change, says: words.NotedOnly.With("Label from none to x"), check: calls()},
		"a new dependency updates only the record": {of: recorded(named, func(s *Subject) { s.Refs = []record.Ref{{ID: "Api", Gen: 1}} }),
			action: action.Update, needs: change, says: words.NotedOnly.With(words.ItsDependencies.With())},
		"S12: an object missing within the delay is waited for": {of: recorded(named, gone, recently),
			action: action.Wait, needs: change, says: words.CheckedAgainAt.With("15:00:29 UTC")},
		"S12: an object missing after the delay is recreated": {of: recorded(named, gone),
			action: action.Create, needs: change, says: words.DeletedOutside.With(),
			check: func(t *testing.T, it plan.Item) {
				if it.Gen != 3 || it.Rev != 7 {
					t.Errorf("generation %d of revision %d, want the next, 3, of 7", it.Gen, it.Rev)
				}
			}},
		"S12: the delay excludes its last instant": {of: recorded(named, gone, rec(func(r *record.Record) { r.TouchedAt = now.Add(-fakes.Window) })),
			action: action.Create, needs: change},
		"a failed read blocks": {of: recorded(named, failing(resource.Busy)), action: action.Blocked, reason: verdict.ReadFailed},
		"a denied read blocks": {of: recorded(named, failing(resource.AccessDenied)), action: action.Blocked, reason: verdict.Denied},
		"S20: another object at the key is not ours": {of: recorded(named, there(identity("U9"))), action: action.Blocked, reason: verdict.Foreign,
			says: words.AnotherOneNow.With("ID U1", "ID U9")},
		"S20: another creation time means another object": {of: recorded(named,
			there(func(o *resource.Observation) { o.Identity = resource.Identity{CreatedAt: now} }), rec(func(r *record.Record) {
				r.Identity = resource.Identity{CreatedAt: now.Add(-time.Minute)}
			})), action: action.Blocked, reason: verdict.Foreign, says: words.AnotherOneNow.With("creation time 2026-03-01T14:59:00Z")},
		"another object is taken over on request": {of: recorded(named, there(identity("U9")), adopt("orders")), action: action.Adopt,
			needs: []plan.Approval{plan.ApprovalAdopt}, says: words.TakenOver.With()},
		"S4: another store's tags on our object": {of: recorded(named, there(owner(resource.TagStore, "store-9"))),
			action: action.Blocked, reason: verdict.Foreign, says: words.Retagged.With("store-9")},
		"S4: an ancestor's tags with the recorded ID are ours": {of: recorded(named, there(owner(resource.TagStore, fakes.Ancestor))),
			action: action.Noop, needs: nothing},
		"S4: an ancestor's tags and our nonce are ours": {of: recorded(named,
			there(identity(""), owner(resource.TagStore, fakes.Ancestor, resource.TagNonce, fakes.Nonce))),
			action: action.Noop, needs: nothing},
		"S4: an ancestor's tags on an imported object are ours": {of: recorded(named,
			there(identity(""), owner(resource.TagStore, fakes.Ancestor, resource.TagNonce, "")),
			rec(func(r *record.Record) { r.Nonce = "" })),
			action: action.Noop, needs: nothing},
		"S4: an imported object that the ancestor has recreated blocks": {of: recorded(named,
			there(identity(""), owner(resource.TagStore, fakes.Ancestor, resource.TagNonce, "other")),
			rec(func(r *record.Record) { r.Nonce = "" })),
			action: action.Blocked, reason: verdict.Foreign, says: words.Retagged.With("store-0")},
		"S4: an ancestor's tags without the recorded nonce block": {of: recorded(named,
			there(identity(""), owner(resource.TagStore, fakes.Ancestor, resource.TagNonce, ""))),
			action: action.Blocked, reason: verdict.Foreign, says: words.Retagged.With("store-0")},
		"without an ID, another nonce is another object": {of: recorded(named, there(identity(""), owner(resource.TagNonce, "other"))),
			action: action.Blocked, reason: verdict.Foreign, says: words.TagGone.With()},
		"without an ID, our nonce is enough": {of: recorded(named, there(identity(""))), action: action.Noop, needs: nothing},
		"a recent delete is waited for": {of: recorded(named, status(record.Deleting), recently), action: action.Wait, needs: change,
			says: words.BeingDeleted.With()},
		"a delete that never ran is cancelled": {of: recorded(named, status(record.Deleting)),
			action: action.Update, needs: change, says: words.FinishesOnly.With()},
		"a deleted object is recreated": {of: recorded(named, status(record.Deleting), gone), action: action.Create, needs: change},
		"S23: an abandoned replacement restores the old version": {of: recorded(named, status(record.Retired), func(s *Subject) { s.LastGen = 3 }),
			action: action.Update, needs: change, says: words.FinishesOnly.With()},
		"a record without a key blocks": {of: recorded(named, func(s *Subject) { s.Look = Look{Unplaced: true} }), action: action.Blocked,
			reason: verdict.ReadFailed, says: words.IDMissing.With()},
		"an update that the provider refuses blocks": {of: recorded(named, desired("Size", 4), func(s *Subject) {
			s.Provider = fakes.Provider{Type: named, OnSync: func(resource.Change) ([]resource.Call, error) {
				return nil, &resource.Error{Kind: resource.Rejected, Op: "Update"}
			}}
		}), action: action.Blocked, reason: verdict.Unsupported, says: words.CannotDo.With("Update: rejected")},
		"S19: undoing drift on a presumed object needs approval": {of: recorded(named, presumed, there(read("Size", 4))), action: action.Update,
			needs: []plan.Approval{plan.ApprovalChange, plan.ApprovalPresumed}, says: words.ProbablyYoursChanged.With("Size")},
		"S19: drift beyond an unfinished update needs approval": {of: recorded(named, presumed, desired("Label", "x"),
			there(read("Size", 4), read("Label", "theirs")),
			rec(func(r *record.Record) {
				r.Params = r.Params.With("Label", value.Of("x"))
				r.Pending = r.Params.With("Size", value.Of(4))
			})), action: action.Update, needs: []plan.Approval{plan.ApprovalChange, plan.ApprovalPresumed}, says: words.ProbablyYoursChanged.With("Label")},
		"S19: a template change to a presumed object is an ordinary update": {of: recorded(named, presumed, desired("Size", 4)),
			action: action.Update, needs: change},
		"an unknown value is an update": {of: recorded(named, func(s *Subject) { s.Desired = s.Desired.With("Note", value.Wait("Api.Arn")) }),
			action: action.Update, needs: change, says: words.KnownLater.With("1 property")},
	}
}

package decide

import (
	"time"

	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

func removals() map[string]decision {
	del := []plan.Approval{plan.ApprovalDelete}
	replaced := func(s *Subject) { s.Record.Status, s.LastGen = record.Retired, 3 }
	return map[string]decision{
		"a resource removed from the template is deleted": {of: removed(named),
			action: action.Delete, needs: del, says: words.WillBeDeleted.With(), check: calls("delete")},
		"attachments are removed first": {of: removed(named, func(s *Subject) {
			s.Provider = fakes.Provider{Type: named, OnUnmake: func() ([]resource.Call, error) {
				return []resource.Call{{Name: "DetachPolicy", Detail: "arn:a"}}, nil
			}}
		}), action: action.Delete, needs: del, check: calls("DetachPolicy (arn:a)", "delete")},
		"an attachment that cannot be removed blocks": {of: removed(named, func(s *Subject) {
			s.Provider = fakes.Provider{Type: named, OnUnmake: func() ([]resource.Call, error) {
				return nil, &resource.Error{Kind: resource.Rejected, Op: "Detach"}
			}}
		}), action: action.Blocked, reason: verdict.Unsupported},
		"S25: data loss needs its own approval": {of: removed(withData),
			action: action.Delete, needs: []plan.Approval{plan.ApprovalDelete, plan.ApprovalDataLoss}, says: words.WillBeDeleted.With(),
			check: loses("log events")},
		"the loss includes the service's count": {of: removed(withData, there(func(o *resource.Observation) { o.Contents = "3.2 GB" })),
			action: action.Delete,
			needs:  []plan.Approval{plan.ApprovalDelete, plan.ApprovalDataLoss}, check: loses(words.LosesCountedData.With("log events", "3.2 GB").String())},
		"S19: a presumed object needs its own approval": {of: removed(named, rec(func(r *record.Record) { r.Origin = record.Presumed })),
			action: action.Delete, needs: []plan.Approval{plan.ApprovalDelete, plan.ApprovalPresumed}},
		"Retain keeps it": {of: removed(named, policies(record.PolicyRetain, "")),
			action: action.Retain, needs: change, says: words.Retained.With("DeletionPolicy"), check: calls()},
		"RetainExceptOnCreate keeps it": {of: removed(named, policies(record.PolicyRetainOnCreate, "")),
			action: action.Retain, needs: change},
		"Retain needs no read": {of: removed(named, policies(record.PolicyRetain, ""), failing(resource.AccessDenied)),
			action: action.Retain, needs: change},
		"an unsupported snapshot blocks": {of: removed(named, policies(record.PolicySnapshot, "")),
			action: action.Blocked, reason: verdict.Unsupported, says: words.WantsSnapshot.With("Test::Named")},
		"S23: a replaced version follows UpdateReplacePolicy": {of: removed(named, replaced, policies("", record.PolicyRetain)),
			action: action.Retain, needs: change},
		"S23: a replaced version ignores DeletionPolicy": {of: removed(named, replaced, policies(record.PolicyRetain, "")),
			action: action.Delete, needs: del, says: words.OldOneDeleted.With()},
		"S21: an object missing after the delay needs no call": {of: removed(named, gone),
			action: action.Delete, needs: change, says: words.GoneAlready.With(), check: calls()},
		"S21: an object missing within the delay is waited for": {of: removed(named, gone, recently),
			action: action.Wait, needs: []plan.Approval{plan.ApprovalChange, plan.ApprovalDelete}, says: words.CheckedAgainAt.With("15:00:29 UTC")},
		"S21: a recent delete is waited for": {of: removed(named, status(record.Deleting), gone, recently),
			action: action.Wait, needs: change},
		"the wait names the unfinished delete": {of: removed(named, status(record.Deleting), gone, recently),
			action: action.Wait, needs: change, says: words.BeingDeleted.With()},
		"S33: the wait includes an unanswered call": {of: removed(named, status(record.Deleting), gone, recently, func(s *Subject) {
			s.Record.InFlight = &record.InFlight{SentAt: s.Now, Deadline: time.Minute}
		}), action: action.Wait, needs: change, says: words.CheckedAgainAt.With("15:01:00 UTC")},
		"a deletion that did not happen is sent again": {of: removed(named, status(record.Deleting)),
			action: action.Delete, needs: del, check: calls("delete")},
		"S20: another object is left alone": {of: removed(named, there(identity("U9"))),
			action: action.Delete, needs: change, says: words.LeftAlone.With(), check: calls()},
		"S4: an object with another store's tags is left alone": {of: removed(named, there(owner(resource.TagStore, "store-9"))),
			action: action.Retain, needs: change, says: words.LeftAlone.With(), check: calls()},
		"S4: an ancestor's unproven tags keep the record": {of: removed(named,
			there(identity(""), owner(resource.TagStore, fakes.Ancestor, resource.TagNonce, "other"))),
			action: action.Blocked, reason: verdict.Foreign},
		"S20: an unchanged object without an ID is deleted": {of: removed(withData, withoutIdentity),
			action: action.Delete, needs: []plan.Approval{plan.ApprovalDelete, plan.ApprovalDataLoss}},
		"S20: an edited object without an ID blocks": {of: removed(withData, withoutIdentity,
			func(s *Subject) { s.Look.Obs.Params = s.Look.Obs.Params.With("Size", value.Of(9)) }),
			action: action.Blocked, reason: verdict.Foreign, says: words.EditedSince.With("Size")},
		"S20: our unfinished update is not an edit": {of: removed(withData, withoutIdentity, func(s *Subject) {
			s.Look.Obs.Params = s.Look.Obs.Params.With("Size", value.Of(9))
			s.Record.Pending = s.Look.Obs.Params
		}), action: action.Delete, needs: []plan.Approval{plan.ApprovalDelete, plan.ApprovalDataLoss}},
		"a denied read deletes nothing": {of: removed(named, failing(resource.AccessDenied)),
			action: action.Blocked, reason: verdict.Denied},
		"a failed read deletes nothing": {of: removed(named, failing(resource.Uncertain)),
			action: action.Blocked, reason: verdict.ReadFailed},
		"a record without a key deletes nothing": {of: removed(named, func(s *Subject) { s.Look = Look{Unplaced: true} }),
			action: action.Blocked, reason: verdict.ReadFailed},
	}
}

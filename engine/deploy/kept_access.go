package deploy

import (
	"context"
	"errors"
	"slices"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file removes a role's grant only after the code that needs it (S98). For example, the function Worker and its
// policy move from the table Old to the table New:
//  1. The policy's task writes a joint document, which allows both tables. Its record stays "updating".
//  2. Worker switches to New.
//  3. After all creates and updates, the same task runs again, and writes the template's document.
//
// A policy that only narrows skips the first write. The planner chooses these policies; see Marks.KeepsAccessFor.

// keptAccess is what a task remembers of the grants that it has yet to revoke.
type keptAccess struct {
	users    []string // the items that must succeed first; nil unless the task is keeping grants
	tooLarge bool     // IAM has refused the joint document
}

// keepAccess returns the subject and the item of an update that also keeps the old grants, if one of the role's users is
// still to change in this run. Otherwise it returns its arguments.
func (t *task) keepAccess(s *decide.Subject, it *plan.Item) (*decide.Subject, *plan.Item) {
	t.access.users = nil
	if t.isRevoking || t.access.tooLarge {
		return s, it
	}
	users := lists.Filter(t.planned.Marks.KeepsAccessFor, func(id string) bool { return t.deployment.isStillToChange(id) })
	if len(users) == 0 {
		return s, it
	}
	joint, mayWait := s.JointPolicies()
	if !mayWait {
		return s, it
	}
	t.access.users = users
	t.deployment.runAgainLater(t)
	s = s.WithPolicies(joint)
	return s, new(decide.Decide(s))
}

// isStillToChange reports whether the run is asked to change a resource, and has not done so. One that fails, is blocked or
// lacks an approval goes on running its old code.
func (d *deployment) isStillToChange(id string) bool {
	isSelected := d.part.Any(func(it *plan.Item) bool { return it.ID == id })
	return isSelected && !d.hasSucceeded(id)
}

func (t *task) keepsAccess() bool { return len(t.access.users) > 0 }

// updateKeepingAccess is update for any item. If IAM has no room for a joint document, the next round writes the final one.
func (t *task) updateKeepingAccess(ctx context.Context, s *decide.Subject, it *plan.Item) ending {
	s, it = t.keepAccess(s, it)
	if !t.keepsAccess() {
		return t.update(ctx, s, it)
	}
	if it.Action != action.Update || !it.Writes() {
		t.publish(s.Declared(), s.Look.Obs.Output)
		return done
	}
	end := t.update(ctx, s, it)
	refusal, isRefused := errors.AsType[*resource.Error](end.why)
	if !isRefused || refusal.Code != t.provider.Schema().InlinePolicies.TooLarge {
		return end
	}
	t.warn(words.NoRoomForOldAccess.With(words.Some(t.access.users, len(t.access.users))))
	t.access = keptAccess{tooLarge: true}
	return replan
}

// pauseForUsers returns a provisional result that lets the role's users start. finishKeptAccess replaces it.
func (t *task) pauseForUsers() ItemResult {
	t.phase("wait", words.RunWaitsFor.With(t.names.Of(t.access.users[0])).String(), time.Time{})
	return ItemResult{ID: t.planned.ID, Gen: t.planned.Gen, Type: t.planned.Type, Action: t.planned.Action, Result: event.Done}
}

// finishKeptAccess writes the final document if the role's users have changed, and otherwise skips it.
func (t *task) finishKeptAccess(ctx context.Context) ItemResult {
	d := t.deployment
	unchanged := slices.DeleteFunc(t.access.users, d.hasSucceeded)
	t.access.users = nil
	if len(unchanged) > 0 {
		t.warn(words.AccessStayed.With(t.names.Of(unchanged[0])))
		return t.end(ends(event.Skipped, words.RunWaitsFor.With(unchanged[0])))
	}
	return t.revoke(ctx)
}

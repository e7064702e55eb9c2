package repair

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file resolves orphans that have only a tombstone: the entry that the store keeps after dropping a resource's
// record.
//
// For example, the bucket Files was retained when the template dropped it, and the user now wants to delete it.
// CheckTombstones verifies that the bucket is still the stack's, and is empty. Restore then turns the tombstone into a
// record, so that an ordinary plan can delete the bucket.

// nameInTombstone returns the physical ID of a tombstone's resource, or the requested name if the create got no response.
func nameInTombstone(schema *resource.Schema, tombstone *record.Tombstone) string {
	return cmp.Or(schema.Physical(tombstone.Key), words.Join("|", lists.Map(schema.Natural, func(part string) string { return tombstone.Place[part] })...))
}

// TombstoneCheck says how to apply the user's answer to tombstones. Exactly one of Drop and Found is set.
type TombstoneCheck struct {
	Drop        *Forgetting      // for Forget: no tombstone has a resource that is known to be ours
	Found       *recovery.Orphan // for Restore: the tombstone whose resource exists
	Removal     *plan.Item       // with Found: what deleting its resource would do
	nameIsTaken bool             // a resource that is not proven to be ours has the name now
}

// CheckTombstones checks the tombstones of one generation of a resource against AWS, and sets their Seen. It fails if the
// findings do not allow the chosen action.
func (rp *Repair) CheckTombstones(ctx context.Context, tombstones []Orphan, to action.Kind) (c TombstoneCheck, _ error) {
	w, err := rp.Connect(ctx, tombstones[0].Stack)
	if err != nil {
		return c, err
	}
	var gone []record.Tombstone
	var notEmpty words.Messages
	why := words.TombstoneCheckedGone
	for i := range tombstones {
		orphan := &tombstones[i]
		if err := rp.checkOrphan(ctx, w, orphan, &OrphanQuery{}, nil, nil); err != nil {
			return c, err
		}
		if offered := orphan.Resolutions(orphan.Seen); slices.Contains(offered, action.Delete) {
			c.Found = &orphan.Orphan
			c.Removal = rp.removalOfTombstone(c.Found, orphan.Seen)
			notEmpty = orphan.Seen.Refusal
		} else if slices.Contains(offered, action.Forget) {
			gone = append(gone, *orphan.Tombstone)
		}
		if orphan.Seen.State == verdict.OrphanAnother {
			c.nameIsTaken = true
			why = words.TombstoneCheckedUnproven
		}
	}
	// Deleting a resource that is already gone only drops its tombstone. If a resource that the stack does not own now
	// has the name, the delete is refused, because the user would think that this resource was deleted.
	onlyDrops := to == action.Forget || (to == action.Delete && !c.nameIsTaken)
	switch {
	case len(gone) == len(tombstones) && onlyDrops:
		c.Drop = forgettingTombstones(w.ID, gone)
		c.Drop.request.Why = why.With().String()
	case c.Found == nil || to == action.Forget:
		err = refuseAnswer(&tombstones[0], to)
	case to == action.Delete && notEmpty != nil:
		err = workspace.WithExit(deploy.ExitBlocked, notEmpty)
	case to == action.Reclaim && c.Found.StackLeft:
		err = workspace.BlockedBy(words.TombstoneStackLeft.With(c.Found.ID, rp.stackInfo.FinishImportCommand(ctx, w.ID)))
	case to == action.Reclaim && tombstones[0].Superseded:
		err = workspace.BlockedBy(words.TombstoneSuperseded.With(c.Found.ID, nextOf(rp.rollbackCommandFor(&tombstones[0]))))
	}
	return c, err
}

func refuseAnswer(orphan *Orphan, to action.Kind) error {
	return workspace.BlockedBy(words.TombstoneAnswerRefused.With(to, orphan.ID, strings.TrimSuffix(orphan.Seen.Summary, "."), nextOf(orphan.Next)))
}

// rollbackCommandFor returns the rollback command that makes a retained resource current again, if the run that retained it is
// known. It suggests no delete, because the user wants the resource back.
func (rp *Repair) rollbackCommandFor(orphan *Orphan) []string {
	run := orphan.Tombstone.DroppedBy()
	if run == "" {
		return nil
	}
	return []string{rp.Line("rollback", run)}
}

// nextOf formats commands as the ". Next: ..." suffix of a refusal, or returns "" if there are none.
func nextOf(commands []string) string {
	if len(commands) == 0 {
		return ""
	}
	return ". Next: " + strings.Join(commands, ", or: ")
}

// Restore turns a tombstone back into a record, in order to reclaim or delete its resource.
func (rp *Repair) Restore(ctx context.Context, orphan *recovery.Orphan, to action.Kind, ctl prepare.Control) (runner.Result, error) {
	w, err := rp.Connect(ctx, orphan.Stack)
	if err == nil && to == action.Delete {
		err = workspace.CheckNoRunMissing(ctx, w.Store, w.ID)
	}
	if err != nil {
		return runner.Result{}, err
	}
	if to == action.Delete {
		onTrial, err := rp.stackInfo.HalfImported(ctx, orphan.Stack)
		if err != nil {
			return runner.Result{}, err
		}
		if onTrial { // A tombstone does not say whether CloudFormation owns the resource.
			finish := rp.stackInfo.FinishImportCommand(ctx, orphan.Stack)
			return runner.Result{}, workspace.BlockedBy(words.TombstoneOfImported.With(orphan.Stack.Name, orphan.ID, finish))
		}
		_, why, err := rp.whyStays(ctx, orphan, nil)
		if why != nil {
			err = workspace.WithExit(deploy.ExitBlocked, why)
		}
		if err != nil {
			return runner.Result{}, err
		}
	}
	request := deploy.RestoreRequest{Tombstone: *orphan.Tombstone, Who: rp.Who(), ToDelete: to == action.Delete}
	return runner.Execute(ctx, rp.runner, w, ctl, deploy.Restore, request)
}

package cli

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/repair"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file implements "reclaim orphans resolve STACK A,B,C delete". All deletes run as one plan, which needs a record
// of each resource. A retained resource has only a tombstone, so its record is restored first.

// deleteOrphans deletes some generations of a list. It checks and approves every tombstone first, so that all are
// unchanged if one is refused.
func (s *session) deleteOrphans(ctx context.Context, list *repair.OrphanList, generations [][]repair.Orphan) error {
	var refs []record.Ref
	var found []repair.TombstoneCheck
	gone := map[string]*repair.Forgetting{}
	for _, generation := range generations {
		if o := withRecord(generation); o != nil {
			refs = append(refs, o.Record.Ref())
			continue
		}
		check, err := s.app.Repair.CheckTombstones(ctx, generation, action.Delete)
		s.rep.text += s.page().Orphans(generation, 0, nil)
		switch {
		case err != nil:
			return err
		case check.Drop != nil:
			gone[s.nameToType(generation[0].ID)] = check.Drop
		default:
			found = append(found, check)
		}
	}
	isReviewed := s.interactive() && len(refs) == 0
	if err := s.approveTombstoneDeletes(ctx, list.Stack, found); err != nil {
		return err
	}
	for i, name := range lists.SortedKeys(gone) {
		if i > 0 {
			s.nextStep()
		}
		if err := s.dropTombstone(ctx, list, name, gone[name]); err != nil || s.rep.exitCode() != deploy.ExitDone {
			return err
		}
	}
	for _, check := range found {
		// The run is not reported, because "restore" reads like the opposite of a delete.
		r, err := s.app.Repair.Restore(ctx, check.Found, action.Delete, prepare.Control{})
		if err != nil {
			return err
		}
		if r.Exit != deploy.ExitDone || len(r.Items) == 0 {
			s.reportRepair(&r)
			return nil
		}
		refs = append(refs, record.Ref{ID: check.Found.ID, Gen: r.Items[0].Gen})
	}
	if len(refs) == 0 {
		return nil
	}
	if len(found)+len(gone) > 0 {
		s.nextStep()
	}
	c, err := s.app.Repair.PlanOrphanRemoval(ctx, list, refs...)
	if err != nil {
		return err
	}
	_, err = s.applyAlone(ctx, prepare.Alone(c, s.opt.Invocation), isReviewed)
	return err
}

// approveTombstoneDeletes asks one question for the deletes and their loss of data, unless the flags approve all. It adds
// the answer to the flags, so that the plan of the deletes does not ask again.
func (s *session) approveTombstoneDeletes(ctx context.Context, stack record.StackID, found []repair.TombstoneCheck) error {
	if len(found) == 0 {
		return nil
	}
	if err := s.checkUnattended(true, stack.Scope, ""); err != nil {
		return err
	}
	var ids, deletes, losses, data []string // deletes and losses have the IDs that the flags lack
	for _, check := range found {
		it := check.Removal
		ids = append(ids, it.ID)
		if !slices.Contains(s.opt.Deletes, it.ID) && !slices.Contains(s.opt.Deletes, "*") {
			deletes = append(deletes, it.ID)
		}
		if it.Asks(plan.ApprovalDataLoss) && !slices.Contains(s.opt.Losses, it.ID) {
			losses = append(losses, it.ID)
			data = append(data, s.Types.Data(it.Type))
		}
	}
	switch {
	case !s.interactive() && !s.opt.Yes:
		return noTerminal(command.Shell("--yes", "--allow-delete", strings.Join(ids, ",")))
	case len(deletes)+len(losses) == 0:
		return s.pauseBeforeStart(ctx)
	case !s.interactive() && len(deletes) > 0:
		return noTerminal(command.Shell("--allow-delete", strings.Join(deletes, ",")))
	case !s.interactive(), s.opt.Yes && len(deletes) == 0:
		return workspace.Blocked("deleting %s loses %s: add --allow-data-loss %s. Nothing was changed",
			strings.Join(losses, ", "), strings.Join(lists.Unique(data), "; "), command.Quote(strings.Join(losses, ",")))
	}
	question, answer := s.questionToDelete(stack, found)
	if err := s.require(ctx, question, answer, runner.ErrNotApproved); err != nil {
		return err
	}
	s.opt.Deletes = append(s.opt.Deletes, deletes...)
	s.opt.Losses = append(s.opt.Losses, losses...)
	return nil
}

// questionToDelete returns a question and what confirms it: the names of the resources that lose data, or else the
// name of the only resource, or else that of the stack.
func (s *session) questionToDelete(stack record.StackID, found []repair.TombstoneCheck) (question, answer string) {
	var parts, names []string
	for _, check := range found {
		part := check.Found.Label()
		losesData := check.Removal.Asks(plan.ApprovalDataLoss)
		if losesData {
			part += " and lose " + words.All(s.Types.Data(check.Found.Type))
		}
		if losesData || len(found) == 1 {
			names = append(names, s.nameToType(check.Found.ID))
		}
		parts = append(parts, part)
	}
	return "Delete " + strings.Join(parts, ", ") + "? This cannot be undone.", strings.Join(lists.Or(names, []string{stack.Name}), ",")
}

package cli

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/repair"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

var resolveCommand = spec{
	use:   "resolve STACK ID reclaim|delete|forget",
	short: "Reclaim, delete or forget one orphan",
	long: `Checks the orphan in AWS, and then:
  reclaim  makes it part of the stack again, with the DeletionPolicy it had
  delete   deletes it, as destroy would; if the resource is already gone,
           removes only its record or tombstone
  forget   removes its tombstone, if the resource is gone or is somebody else's
Without a terminal it needs --yes, and --allow-delete ID for a delete.`,
	flags:    deleteFlags + "allow-probably-yours allow-unguarded gen file parameters",
	flagHelp: orphanFlagHelp,
	writes:   true,
	run:      (*session).resolveOrphan,
}

var resolutions = []string{"reclaim", "delete", "forget"}

// resolveOrphan has no way of its own to change anything: a delete becomes a plan, and an unfinished create a recovery.
func (s *session) resolveOrphan(ctx context.Context) error {
	to := action.Named(s.arg(2))
	if !slices.Contains(resolutions, string(to)) {
		return oneOf("orphans resolve", s.arg(2), resolutions...)
	}
	if _, err := s.stack(ctx, s.arg(0)); err != nil {
		return err
	}
	list, err := s.findOrphan(ctx, s.arg(0), s.arg(1))
	if err != nil {
		return err
	}
	id := list.Orphans[0].ID
	i := slices.IndexFunc(list.Orphans, func(one repair.Orphan) bool { return one.Tombstone == nil })
	if i < 0 {
		return s.resolveTombstones(ctx, list, to)
	}
	switch orphan := list.Orphans[i]; {
	case to == action.Delete:
		return s.deleteOrphan(ctx, list, record.Ref{ID: id, Gen: orphan.Gen}, false)
	case to == action.Forget:
		return fmt.Errorf("%s has a record, not a tombstone. Delete it, or as a last resort: %s", id,
			s.app.Line("state", "forget", list.Stack.String(), id, "--gen", strconv.Itoa(orphan.Gen)))
	case orphan.Kind == recovery.OrphanUnfinished:
		s.opt.Decide = []string{id + "=reclaim"}
		return s.recover(ctx, list.Stack)
	default:
		return fmt.Errorf("%s is still part of the stack. To keep it, add it to the template", id)
	}
}

// findOrphan returns the record and tombstones of one generation of a resource.
func (s *session) findOrphan(ctx context.Context, stack, name string) (*repair.OrphanList, error) {
	stackID, err := s.stack(ctx, stack)
	if err == nil {
		err = s.app.CheckUnlocked(ctx, stackID)
	}
	if err != nil {
		return nil, err
	}
	list, err := s.findOrphans(ctx, stack)
	if err != nil {
		return nil, err
	}
	id, err := s.resolveOrphanName(list, name)
	if err != nil {
		return nil, err
	}
	other := func(one repair.Orphan) bool {
		otherVersion := s.opt.gen > 0 && one.Gen != s.opt.gen
		return one.ID != id || otherVersion
	}
	list.Orphans = slices.DeleteFunc(list.Orphans, other)
	if len(list.Orphans) == 0 { // it may be the duplicate of a late request, which only AWS can tell
		list.Late = slices.DeleteFunc(list.Late, other)
		err = s.app.Repair.FindDuplicates(ctx, list)
	}
	if len(list.Orphans) == 0 {
		list.Orphans = slices.DeleteFunc(list.Unconfirmed, other)
	}
	switch {
	case err != nil:
		return nil, err
	case len(list.Orphans) == 0:
		return nil, fmt.Errorf("%s is not an orphan of %s. Next: %s", id, list.Stack, s.app.Line("orphans", "--stack", list.Stack.String()))
	case slices.ContainsFunc(list.Orphans, func(one repair.Orphan) bool { return one.Gen != list.Orphans[0].Gen }):
		return nil, fmt.Errorf("%s has several generations. Choose one with --gen", id)
	}
	return list, nil
}

// resolveOrphanName returns the logical ID that a name means, and resolves the flags that approve its delete.
func (s *session) resolveOrphanName(list *repair.OrphanList, name string) (string, error) {
	all := slices.Concat(list.Orphans, list.Late, list.Unconfirmed)
	if len(all) == 0 {
		return name, nil
	}
	s.names = all[0].Names
	isOrphan := func(id string) bool {
		return slices.ContainsFunc(all, func(o repair.Orphan) bool { return o.ID == id })
	}
	id, err := s.names.Resolve(name, isOrphan)
	if err != nil {
		return "", err
	}
	return id, runner.ResolveNames(&s.opt.Invocation, s.names, func(other string, _ plan.Grant) bool { return other == id })
}

// deleteOrphan plans and runs the delete of a record. reviewed is set if the user has just confirmed that delete.
func (s *session) deleteOrphan(ctx context.Context, list *repair.OrphanList, ref record.Ref, reviewed bool) error {
	c, err := s.app.Repair.PlanOrphanRemoval(ctx, list, ref)
	if err != nil {
		return err
	}
	_, err = s.applyAlone(ctx, prepare.Alone(c, s.opt.Invocation), reviewed)
	return err
}

// resolveTombstones applies the user's answer to a resource for which the store has only tombstones.
func (s *session) resolveTombstones(ctx context.Context, list *repair.OrphanList, to action.Kind) error {
	check, err := s.app.Repair.CheckTombstones(ctx, list.Orphans, to)
	s.rep.text = s.page().Orphans(list.Orphans, 0, nil)
	id := s.nameToType(list.Orphans[0].ID)
	approve := func(question string) error { return s.requireYes(ctx, list.Stack.Scope, question, id) }
	switch {
	case err != nil:
		return err
	case check.Drop != nil:
		if err := approve("Remove the tombstone of " + id + "? Nothing changes in AWS."); err != nil {
			return err
		}
		return s.forget(ctx, check.Drop)
	case to == action.Delete:
		return s.deleteFromTombstone(ctx, list, check.Found)
	}
	if err := approve("Reclaim it as " + id + "?"); err != nil {
		return err
	}
	_, err = s.execute(func(ctl prepare.Control) (runner.Result, error) {
		return s.app.Repair.Restore(ctx, check.Found, to, ctl)
	})
	return err
}

// deleteFromTombstone turns a tombstone back into a record and deletes the resource. It gets every approval first, so that
// the tombstone is unchanged if the user declines.
func (s *session) deleteFromTombstone(ctx context.Context, list *repair.OrphanList, tombstone *recovery.Orphan) error {
	if err := s.checkUnattended(true, list.Stack.Scope, ""); err != nil {
		return err
	}
	if err := s.approveTombstoneDelete(ctx, tombstone); err != nil {
		return err
	}
	r, err := s.app.Repair.Restore(ctx, tombstone, action.Delete, prepare.Control{}) // unreported: "restore" reads like the opposite of a delete
	if err != nil {
		return err
	}
	if r.Exit != deploy.ExitDone || len(r.Items) == 0 {
		s.reportRepair(&r)
		return nil
	}
	s.nextStep()
	return s.deleteOrphan(ctx, list, record.Ref{ID: tombstone.ID, Gen: r.Items[0].Gen}, s.interactive())
}

// approveTombstoneDelete asks one question for the delete and its loss of data, unless the flags approve both. It adds the
// answer to the flags, so that the plan of the delete does not ask again.
func (s *session) approveTombstoneDelete(ctx context.Context, tombstone *recovery.Orphan) error {
	id := tombstone.ID
	data := s.Types.Data(tombstone.Type)
	mayDelete := slices.Contains(s.opt.Deletes, id) || slices.Contains(s.opt.Deletes, "*")
	lacksDataApproval := data != "" && !slices.Contains(s.opt.Losses, id)
	switch {
	case !s.interactive() && !s.opt.Yes:
		return noTerminal(command.Shell("--yes", "--allow-delete", id))
	case mayDelete && !lacksDataApproval:
		return s.pauseBeforeStart(ctx)
	case !s.interactive() && !mayDelete:
		return noTerminal(command.Shell("--allow-delete", id))
	case !s.interactive(), s.opt.Yes && mayDelete:
		return workspace.Blocked("deleting %s loses %s: add --allow-data-loss %s. Nothing was changed", id, data, command.Quote(id))
	}
	question := "Delete " + tombstone.Label()
	if data != "" {
		question += " and lose " + words.All(data)
	}
	if err := s.require(ctx, question+"? This cannot be undone.", s.nameToType(id), runner.ErrNotApproved); err != nil {
		return err
	}
	if !mayDelete {
		s.opt.Deletes = append(s.opt.Deletes, id)
	}
	if lacksDataApproval {
		s.opt.Losses = append(s.opt.Losses, id)
	}
	return nil
}

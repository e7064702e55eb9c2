package cli

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/repair"
	"reclaim/engine/app/runner"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

var resolveCommand = spec{
	use:   "resolve STACK ID reclaim|delete|forget",
	short: "Reclaim, delete or forget an orphan",
	long: `Checks the orphan in AWS, and then:
  reclaim  makes it part of the stack again, with the DeletionPolicy it had
  delete   deletes it, as destroy would; if the resource is already gone,
           removes only its record or tombstone
  forget   removes its tombstone, if the resource is gone or is somebody else's
A delete takes several IDs, separated by commas. Without a terminal, the command
needs --yes, and --allow-delete ID for a delete. A resource that may hold data
also needs --allow-data-loss ID, unless it is proven empty.`,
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
	names := lists.Unique(strings.Split(s.arg(1), ","))
	if slices.Contains(names, "") {
		return fmt.Errorf("%q has an empty ID. Separate the IDs with single commas, as in Files,Logs", s.arg(1))
	}
	if len(names) > 1 && to != action.Delete {
		return fmt.Errorf("%s takes one ID. Only delete takes several", to)
	}
	list, named, err := s.findNamedOrphans(ctx, s.arg(0), names)
	if err != nil {
		return err
	}
	if to == action.Delete {
		return s.deleteOrphans(ctx, list, named)
	}
	orphan := withRecord(named[0])
	if orphan == nil {
		return s.resolveTombstones(ctx, list, named[0], to)
	}
	switch id := orphan.ID; {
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

// withRecord returns the orphan of a generation that has a record, or nil if the store has only tombstones.
func withRecord(generation []repair.Orphan) *repair.Orphan {
	return cmp.Or(lists.Where(generation, func(o *repair.Orphan) bool { return o.Tombstone == nil })...)
}

// findNamedOrphans returns a stack's orphans and, for each name, the record and tombstones of one generation. Of several
// names, it skips those that were deleted already, so that a killed command can be repeated.
func (s *session) findNamedOrphans(ctx context.Context, stack string, names []string) (_ *repair.OrphanList, named [][]repair.Orphan, _ error) {
	stackID, err := s.stack(ctx, stack)
	if err == nil {
		err = s.app.CheckUnlocked(ctx, stackID)
	}
	if err != nil {
		return nil, nil, err
	}
	list, err := s.findOrphans(ctx, stack)
	if err != nil {
		return nil, nil, err
	}
	ids, err := s.resolveOrphanNames(list, names)
	if err != nil {
		return nil, nil, err
	}
	if len(names) > 1 {
		ids, err = s.withoutDeleted(ctx, list, ids)
		if err != nil {
			return nil, nil, err
		}
	}
	for _, id := range ids {
		generation, err := s.findGeneration(ctx, *list, id)
		if err != nil {
			return nil, nil, err
		}
		named = append(named, generation)
	}
	return list, named, nil
}

// withoutDeleted drops the IDs of resources that an earlier run has removed, and that are no orphans.
func (s *session) withoutDeleted(ctx context.Context, list *repair.OrphanList, ids []string) ([]string, error) {
	removed, err := s.app.StackInfo.RemovedNames(ctx, list.Stack)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(ids, func(id string) bool {
		hasID := func(o repair.Orphan) bool { return o.ID == id }
		isDeleted := removed.Lookup(id) != nil && !slices.ContainsFunc(slices.Concat(list.Orphans, list.Late), hasID)
		if isDeleted {
			s.note("%s", words.OrphanRemovedAlready.With(id))
		}
		return isDeleted
	}), nil
}

// findGeneration returns the record and tombstones of one generation of a resource. It narrows its own copy of the list.
func (s *session) findGeneration(ctx context.Context, list repair.OrphanList, id string) (_ []repair.Orphan, err error) {
	isMeant := func(one repair.Orphan) bool { return one.ID == id && (s.opt.gen <= 0 || one.Gen == s.opt.gen) }
	list.Orphans = lists.Filter(list.Orphans, isMeant)
	if len(list.Orphans) == 0 { // it may be the duplicate of a late request, which only AWS can tell
		list.Late = lists.Filter(list.Late, isMeant)
		err = s.app.Repair.FindDuplicates(ctx, &list)
	}
	if len(list.Orphans) == 0 {
		list.Orphans = lists.Filter(list.Unconfirmed, isMeant)
	}
	switch {
	case err != nil:
		return nil, err
	case len(list.Orphans) == 0:
		return nil, fmt.Errorf("%s is not an orphan of %s. Next: %s", id, list.Stack, s.app.Line("orphans", "--stack", list.Stack.String()))
	case slices.ContainsFunc(list.Orphans, func(one repair.Orphan) bool { return one.Gen != list.Orphans[0].Gen }):
		return nil, fmt.Errorf("%s has several generations. Choose one with --gen", id)
	}
	return list.Orphans, nil
}

// resolveOrphanNames returns the logical IDs that some names mean, and resolves the flags that approve their deletes.
func (s *session) resolveOrphanNames(list *repair.OrphanList, names []string) (ids []string, _ error) {
	all := slices.Concat(list.Orphans, list.Late, list.Unconfirmed)
	if len(all) == 0 {
		return names, nil
	}
	s.names = all[0].Names
	isOrphan := func(id string) bool {
		return slices.ContainsFunc(all, func(o repair.Orphan) bool { return o.ID == id })
	}
	for _, name := range names {
		id, err := s.names.Resolve(name, isOrphan)
		if err != nil {
			return nil, err
		}
		ids = append(ids, id)
	}
	isNamed := func(id string, _ plan.Approval) bool { return slices.Contains(ids, id) }
	return lists.Unique(ids), runner.ResolveNames(&s.opt.Invocation, s.names, isNamed)
}

// resolveTombstones reclaims or forgets a resource for which the store has only tombstones.
func (s *session) resolveTombstones(ctx context.Context, list *repair.OrphanList, tombstones []repair.Orphan, to action.Kind) error {
	check, err := s.app.Repair.CheckTombstones(ctx, tombstones, to)
	s.rep.text = s.page().Orphans(tombstones, 0, nil)
	id := s.nameToType(tombstones[0].ID)
	switch {
	case err != nil:
		return err
	case check.Drop != nil:
		return s.dropTombstone(ctx, list, id, check.Drop)
	}
	if err := s.requireYes(ctx, list.Stack.Scope, "Reclaim it as "+id+"?", id); err != nil {
		return err
	}
	_, err = s.execute(func(ctl prepare.Control) (runner.Result, error) {
		return s.app.Repair.Restore(ctx, check.Found, to, ctl)
	})
	return err
}

func (s *session) dropTombstone(ctx context.Context, list *repair.OrphanList, name string, drop *repair.Forgetting) error {
	if err := s.requireYes(ctx, list.Stack.Scope, "Remove the tombstone of "+name+"? Nothing changes in AWS.", name); err != nil {
		return err
	}
	return s.forget(ctx, drop)
}

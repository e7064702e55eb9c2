package cli

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"

	"github.com/spf13/cobra"

	"reclaim/engine/command"
	"reclaim/engine/deploy"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/ui/app"
	"reclaim/ui/text"
)

type resolveOptions struct {
	runFlags
	query app.OrphanQuery
	gen   int
}

func (s *session) resolveCommand() *cobra.Command {
	var o resolveOptions
	c := &cobra.Command{
		Use:   "resolve STACK ID reclaim|delete|forget",
		Short: "Reclaim, delete or forget one orphan",
		Long: `Checks the orphan in AWS, and then:
  reclaim  makes it part of the stack again
  delete   deletes it like destroy; if it is gone, only its record or note goes
  forget   drops its note, if the resource is gone or is somebody else's
Without a terminal it needs --yes, and --allow-delete ID for a delete.`,
		Args:              s.checkArgs,
		ValidArgsFunction: s.completeArgs(s.stackNames, s.resourceIDs, fixed("reclaim", "delete", "forget")),
		RunE: s.writes(func(ctx context.Context, args []string) error {
			to := cmp.Or(string(choiceAliases[args[2]]), args[2])
			return s.resolveOrphan(ctx, &o, args[0], args[1], recovery.Resolution(to))
		}),
	}
	f := c.Flags()
	genFlag(f, &o.gen)
	orphanFileFlags(f, &o.query)
	s.addRunFlags(f, &o.runFlags)
	o.deleteFlag(f)
	o.probablyYoursFlag(f)
	return c
}

func (s *session) resolveOrphan(ctx context.Context, o *resolveOptions, stack, id string, to recovery.Resolution) error {
	if to != recovery.ToReclaim && to != recovery.ToDelete && to != recovery.ToForget {
		return fmt.Errorf("orphans resolve: expected reclaim, delete or forget, got %q", to)
	}
	list, err := s.findOrphan(ctx, o, stack, id)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(list.Orphans, func(one text.Orphan) bool { return one.Tombstone == nil })
	if i < 0 {
		return s.resolveNotes(ctx, o, list, to)
	}
	switch orphan := list.Orphans[i]; {
	case to == recovery.ToDelete:
		return s.deleteOrphan(ctx, o, list, record.Ref{ID: id, Gen: orphan.Gen})
	case to == recovery.ToForget:
		return fmt.Errorf("%s has a record, not a note. Delete it, or as a last resort: %s", id,
			s.app.Line("state", "forget", list.Stack.String(), id, "--gen", strconv.Itoa(orphan.Gen)))
	case orphan.Kind == recovery.OrphanUnfinished:
		o.decide = []string{id + "=reclaim"}
		return s.recover(ctx, &recoverOptions{runFlags: o.runFlags}, list.Stack.String())
	default:
		return fmt.Errorf("%s is still part of the stack. To keep it, add it to the template", id)
	}
}

// findOrphan returns the record and notes of one version of a resource.
func (s *session) findOrphan(ctx context.Context, o *resolveOptions, stack, id string) (*app.OrphanList, error) {
	if _, err := s.unlockedStack(ctx, stack); err != nil {
		return nil, err
	}
	o.query.Stack = stack
	list, err := s.app.Orphans(ctx, o.query)
	if err != nil {
		return nil, err
	}
	other := func(one text.Orphan) bool { return one.ID != id || o.gen > 0 && one.Gen != o.gen }
	if list.Orphans = slices.DeleteFunc(list.Orphans, other); len(list.Orphans) == 0 {
		list.Orphans = slices.DeleteFunc(list.Unconfirmed, other)
	}
	switch {
	case len(list.Orphans) == 0:
		return nil, fmt.Errorf("%s is not an orphan of %s. Next: %s", id, list.Stack, s.app.Line("orphans", "--stack", list.Stack.String()))
	case slices.ContainsFunc(list.Orphans, func(one text.Orphan) bool { return one.Gen != list.Orphans[0].Gen }):
		return nil, fmt.Errorf("%s has several versions. Choose one with --gen", id)
	}
	return list, nil
}

func (s *session) deleteOrphan(ctx context.Context, o *resolveOptions, list *app.OrphanList, ref record.Ref) error {
	c, err := s.app.PlanOrphanRemoval(ctx, list, ref)
	if err != nil {
		return err
	}
	return s.apply(ctx, c, &o.runFlags, false)
}

func (s *session) resolveNotes(ctx context.Context, o *resolveOptions, list *app.OrphanList, to recovery.Resolution) error {
	check, err := s.app.CheckNotes(ctx, list.Orphans)
	if err != nil {
		return err
	}
	s.rep.text = s.page().Orphans(check.Notes, 0, nil)
	id := check.Notes[0].ID
	approve := func(question string) error {
		if err := s.checkUnattended(o.yes, list.Stack.Scope, ""); err != nil || o.yes {
			return err
		}
		return s.require(ctx, question, id, errNotApproved)
	}
	switch {
	case check.Droppable && (to == recovery.ToForget || to == recovery.ToDelete && !check.Stranger):
		if err := approve("Drop the note of " + id + "? Nothing changes in AWS."); err != nil {
			return err
		}
		return s.forget(ctx, check.Drop(), o.events)
	case check.Found == nil || to == recovery.ToForget:
		return check.Refuse(to)
	case to == recovery.ToDelete:
		return s.deleteNoted(ctx, o, list, check.Found)
	}
	if err := s.app.CheckKeepable(ctx, check.Found); err != nil {
		return err
	}
	if err := approve("Reclaim it as " + id + "?"); err != nil {
		return err
	}
	_, err = s.restore(ctx, o, check.Found)
	return err
}

func (s *session) restore(ctx context.Context, o *resolveOptions, note *recovery.Orphan) (app.Result, error) {
	return s.execute(o.events, func(ctl app.Control) (app.Result, error) { return s.app.Restore(ctx, note, ctl) })
}

// deleteNoted turns a note back into a record and deletes that. It asks first, so that a no leaves the note as it is.
func (s *session) deleteNoted(ctx context.Context, o *resolveOptions, list *app.OrphanList, note *recovery.Orphan) error {
	if err := s.checkUnattended(true, list.Stack.Scope, ""); err != nil {
		return err
	}
	id, data := note.ID, s.Types.Data(note.Type)
	switch allowed := slices.Contains(o.deletes, id) || slices.Contains(o.deletes, "*"); {
	case !s.interactive() && (!o.yes || !allowed):
		return noTerminal(command.Shell("--yes", "--allow-delete", id))
	case !s.interactive() && data != "" && !slices.Contains(o.losses, id):
		return app.Blocked("deleting %s loses %s: add --allow-data-loss %s. Nothing was changed", id, data, command.Quote(id))
	case !allowed:
		if err := s.require(ctx, "Delete "+id+"? This cannot be undone.", id, errNotApproved); err != nil {
			return err
		}
		o.deletes = append(o.deletes, id)
	}
	r, err := s.restore(ctx, o, note)
	if err != nil || r.Exit != deploy.ExitDone || len(r.Items) == 0 {
		return err
	}
	s.nextStep()
	return s.deleteOrphan(ctx, o, list, record.Ref{ID: id, Gen: r.Items[0].Gen})
}

package cli

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/assembly"
	"reclaim/engine/deploy"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/ui/app"
	"reclaim/ui/lists"
)

var destroyCommand = spec{
	use:   "destroy STACK",
	short: "Delete a stack's resources",
	long: `Deletes the stack's resources, newest first, following each DeletionPolicy. It
needs no template. It reads each resource first, and leaves it alone if it is
not the recorded one. Data is deleted only with --allow-data-loss ID.

"destroy --throwaway NAME@ACCOUNT/REGION" stands for --yes, --scope and
--allow-delete '*'.

A stack that this store never deployed is removed together with its plans. If
its last plan found that another store deployed it, the exit code is 4.` + cdkHelp,
	flags: deleteFlags + "allow-probably-yours only throwaway context ignore-protection full-wait timeout resume take-lock",
	flagHelp: flagHelp{
		"resume":    "take a dead run's lock, then destroy",
		"take-lock": "like --resume, for a `RUN` elsewhere that you know has ended",
	},
	anyArgs: true,
	writes:  true,
	run:     (*session).destroy,
}

func (s *session) destroy(ctx context.Context) error {
	if len(s.args) == 0 && s.opt.throwaway != "" {
		return s.destroyStack(ctx, s.opt.throwaway)
	}
	ids, _ := s.app.StackIDs(ctx) // either path reports a missing store
	name, _, _ := strings.Cut(s.arg(0), "@")
	recorded := slices.ContainsFunc(ids, func(id record.StackID) bool { return id.Name == name })
	if len(s.args) > 1 || len(s.args) == 1 && !recorded { // one recorded stack needs no app
		if cdk, err := s.findCDK(ctx, cdkUse{exclusively: true, namesOnly: true}); err != nil {
			return err
		} else if cdk != nil {
			return s.destroyCDK(ctx, cdk)
		}
	}
	if err := s.checkArgs(s.cmd); err != nil {
		return err
	}
	return s.destroyStack(ctx, s.arg(0))
}

// destroyCDK destroys the recorded ones among an app's stacks, last first.
func (s *session) destroyCDK(ctx context.Context, cdk *cdkApp) error {
	var stacks []assembly.Stack
	for _, stack := range slices.Backward(cdk.stacks) {
		id, recorded, err := s.app.Recorded(ctx, stack)
		if err == nil && recorded {
			stacks, cdk.scopes[stack.Path] = append(stacks, stack), id.Scope
			err = s.app.CheckUnprotected(ctx, id)
		} else if err == nil {
			s.note("%s is not in the store", id)
		}
		if err != nil {
			return err
		}
	}
	if cdk.stacks = stacks; len(stacks) == 0 {
		return fmt.Errorf("there is nothing to destroy in this account and region. Next: %s", s.app.Line("status"))
	}
	return s.eachStack(ctx, cdk, func(ctx context.Context) error {
		return s.destroyStack(ctx, record.StackID{Name: s.opt.cdk.Name, Scope: cdk.scopes[s.opt.cdk.Path]}.String())
	})
}

func (s *session) destroyStack(ctx context.Context, typed string) error {
	id, err := s.stack(ctx, typed)
	if err != nil {
		return err
	}
	if name := s.opt.throwaway; name != "" {
		if name != typed {
			return fmt.Errorf("--throwaway names %s, not %s. Nothing was changed", name, typed)
		}
		_, scope, _ := strings.Cut(name, "@")
		s.app.Scope, s.opt.yes, s.opt.deletes = cmp.Or(s.app.Scope, scope), true, []string{"*"}
	}
	if err := s.resume(ctx, s.app.CheckUnlocked(ctx, id), false); err != nil {
		return err
	}
	if s.checkScope(id.Scope) == nil { // otherwise apply refuses
		if removed, err := s.app.RemoveIfOnlyPlanned(ctx, id); err != nil {
			return err
		} else if removed {
			summary := "Removed " + id.String() + " and its plans. This store never deployed it, so no resource was deleted."
			s.reportResult(&app.Result{Outcome: deploy.Outcome{Items: []deploy.ItemResult{}, Summary: summary}})
			return nil
		}
	}
	c, err := s.app.PlanDestroy(ctx, id)
	if err != nil {
		return err
	}
	return s.apply(ctx, c, false)
}

// throwawayLine is the whole command that destroys what a run has left of a plan. It names each loss of data (S25).
func (s *session) throwawayLine(p plan.Plan, results []deploy.ItemResult) string {
	gone := map[record.Ref]bool{}
	for _, it := range results {
		gone[record.Ref{ID: it.ID, Gen: it.Gen}] = it.Result == event.Done || it.Result == event.Kept
	}
	p.Items = slices.DeleteFunc(slices.Clone(p.Items), func(it plan.Item) bool { return gone[record.Ref{ID: it.ID, Gen: it.Gen}] })
	args := []string{"destroy", "--throwaway", p.Stack.String()}
	if len(s.opt.Only) > 0 {
		left := lists.Map(p.Items, func(it plan.Item) string { return it.ID })
		args = append(args, "--only", cmp.Or(strings.Join(left, ","), s.opt.Only[0])) // an empty list would mean all
	}
	if s.app.IgnoreProtection {
		args = append(args, "--ignore-protection")
	}
	implied := deploy.Grants{}
	implied.GiveAll(&p, plan.GrantDelete)
	return strings.TrimSpace(s.app.Line(args...) + " " + implied.MissingFlags(&p))
}

var rollbackCommand = spec{
	use:   "rollback RUN",
	short: "Delete what one run created",
	long: `Deletes the resources that a run created, newest first. It skips those that were
taken over, are only probably yours, or are still in use. If the run replaced a
resource, the old one becomes current again; this fails if the old one is gone.

It does not undo updates or deletes. For those, deploy the earlier template.

If a rollback is cut off, run it again. "reclaim history STACK" lists the runs.`,
	flags:  deleteFlags + "only",
	writes: true,
	run:    (*session).rollback,
}

func (s *session) rollback(ctx context.Context) error {
	id, err := s.app.FindRun(ctx, s.arg(0))
	if err == nil {
		err = s.resume(ctx, s.app.CheckUnlocked(ctx, id), false)
	}
	if err != nil {
		return err
	}
	c, err := s.app.PlanRollback(ctx, id, s.arg(0))
	if err != nil {
		return err
	}
	if len(c.Plan.Items) == 0 {
		s.opt = options{} // a repeated rollback still names resources that are gone by now
	}
	return s.apply(ctx, c, false)
}

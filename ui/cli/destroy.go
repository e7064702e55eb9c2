package cli

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/app"
	"reclaim/engine/deploy"
	"reclaim/engine/input/assembly"
	"reclaim/engine/model/record"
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
	flags:    deleteFlags + "allow-probably-yours only throwaway context ignore-protection full-wait timeout resume take-lock",
	flagHelp: flagHelp{"resume": "take a dead run's lock, then destroy"},
	anyArgs:  true,
	writes:   true,
	run:      (*session).destroy,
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
	if len(s.opt.context) > 0 && s.opt.cdk == nil {
		s.note("--context has no effect: %s is in the store, so no CDK app was run", id.Name)
	}
	if name := s.opt.throwaway; name != "" {
		if name != typed {
			return fmt.Errorf("--throwaway names %s, not %s. Nothing was changed", name, typed)
		}
		_, scope, _ := strings.Cut(name, "@")
		s.app.Scope, s.app.Throwaway = cmp.Or(s.app.Scope, scope), true
		s.opt.yes, s.opt.deletes = true, []string{"*"}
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

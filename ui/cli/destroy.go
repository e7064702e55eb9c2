package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/app"
	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
)

var destroyCommand = spec{
	use:   "destroy STACK",
	short: "Delete a stack's resources",
	long: `Deletes the stack's resources, newest first, following each DeletionPolicy. It
needs no template. It reads each resource first, and leaves it alone if it is
not the recorded one. Data is deleted only with --allow-data-loss ID.

"destroy --throwaway NAME@ACCOUNT/REGION" stands for --yes, --scope and
--allow-delete '*'. If the stack's first deploy had --throwaway, it also covers
the data of what the stack created. With * in NAME it destroys all such stacks.

After "import --keep-stack" it deletes nothing: it drops the records, and leaves
the stack to CloudFormation.

A stack that this store never deployed is removed together with its plans. If
its last plan found that another store deployed it, the exit code is 4.` + appHelp,
	flags: deleteFlags + "allow-probably-yours all-or-nothing only throwaway context ignore-protection full-wait timeout resume take-lock",
	flagHelp: flagHelp{
		"resume":    "take a dead run's lock, then destroy",
		"throwaway": "destroy `STACK`, or all throwaway stacks that fit a pattern, without asking",
	},
	anyArgs: true,
	writes:  true,
	run:     (*session).destroy,
}

// destroy works out what the command line names: throwaway stacks by a pattern, the stacks of an app, or one stack.
func (s *session) destroy(ctx context.Context) error {
	if len(s.args) == 0 && strings.Contains(s.opt.Throwaway, "*") {
		return s.destroyThrowaways(ctx)
	}
	if len(s.args) == 0 && s.opt.Throwaway != "" {
		return s.destroyStack(ctx, s.opt.Throwaway)
	}
	ids, _ := s.app.StackIDs(ctx) // either path reports a missing store
	name, _, _ := strings.Cut(s.arg(0), "@")
	recorded := slices.ContainsFunc(ids, func(id record.StackID) bool { return id.Name == name })
	namesOneStack := len(s.args) == 1 && recorded // which needs no app
	if len(s.args) > 0 && !namesOneStack {
		sel, err := s.findApp(ctx, appUse{exclusively: true, namesOnly: true})
		if err != nil {
			return err
		}
		if sel != nil && s.opt.Throwaway != "" {
			return errors.New("--throwaway takes no app. Give it a pattern for the names of the stacks, such as 'pr-7-*'")
		}
		if sel != nil {
			return s.destroyApp(ctx, sel)
		}
	}
	if err := s.checkArgs(s.cmd); err != nil {
		return err
	}
	return s.destroyStack(ctx, s.arg(0))
}

// destroyApp destroys the recorded ones among an app's stacks, each after those that need it.
func (s *session) destroyApp(ctx context.Context, sel *selection) error {
	return s.changeApp(ctx, sel, func(todo *app.Selection) (*app.Rollout, error) {
		return s.resuming(ctx, false, func() (*app.Rollout, error) { return s.app.PlanDestroyAll(ctx, todo) })
	})
}

// approveThrowaway sets what --throwaway stands for.
func (s *session) approveThrowaway() {
	_, scope, _ := strings.Cut(s.opt.Throwaway, "@")
	s.app.Scope = cmp.Or(s.app.Scope, scope)
	s.opt.yes = true
}

// destroyThrowaways destroys the stacks that fit a pattern and were declared throwaway.
func (s *session) destroyThrowaways(ctx context.Context) error {
	if len(s.opt.Only) > 0 {
		return errors.New("--only needs one stack, and --throwaway has a pattern")
	}
	s.approveThrowaway()
	selected, err := s.app.SelectThrowaway(ctx, s.opt.Throwaway)
	if err != nil {
		return err
	}
	if len(selected.Members) == 0 {
		s.printf("No throwaway stack that fits %s is left.", s.opt.Throwaway)
		s.rep.result = stacksJSON{Stacks: []replyJSON{}}
		return nil
	}
	sel, err := s.shareFlags(ctx, selected)
	if err != nil {
		return err
	}
	return s.destroyApp(ctx, sel)
}

func (s *session) destroyStack(ctx context.Context, typed string) error {
	id, err := s.stack(ctx, typed)
	if err != nil {
		return err
	}
	if len(s.opt.Context) > 0 {
		s.note("--context has no effect: %s is in the store, so no CDK app was run", id.Name)
	}
	if name := s.opt.Throwaway; name != "" {
		if name != typed {
			return fmt.Errorf("--throwaway names %s, not %s. Nothing was changed", name, typed)
		}
		s.approveThrowaway()
	}
	if err := s.resume(ctx, s.app.CheckUnlocked(ctx, id), false); err != nil {
		return err
	}
	if s.checkScope(id.Scope) == nil { // otherwise apply refuses
		removed, err := removeIfOnlyPlanned(ctx, s.app, id)
		if err != nil {
			return err
		}
		if removed != nil {
			s.reportResult(removed)
			return nil
		}
	}
	c, err := s.app.PlanDestroy(ctx, id)
	if err != nil {
		return err
	}
	return s.apply(ctx, c, false)
}

// removeIfOnlyPlanned returns nil if the stack has more than plans.
func removeIfOnlyPlanned(ctx context.Context, a *app.App, id record.StackID) (*app.Result, error) {
	removed, err := a.RemoveIfOnlyPlanned(ctx, id)
	if !removed || err != nil {
		return nil, err
	}
	summary := "Removed " + id.String() + " and its plans. This store never deployed it, so no resource was deleted."
	return &app.Result{Outcome: deploy.Outcome{Items: []deploy.ItemResult{}, Summary: summary}}, nil
}

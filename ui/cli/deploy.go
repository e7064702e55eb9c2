package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"reclaim/engine/app"
	"reclaim/engine/input/asset"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

var deployCommand = spec{
	use:     "deploy [FILE|STACK]",
	aliases: []string{"apply", "up"},
	short:   "Deploy a template or a saved plan",
	long: `Shows the plan, asks, and applies it. Without a terminal it needs --yes and
--scope. Ctrl-C lets running calls finish; a second Ctrl-C stops at once.

--yes allows creates, updates and safe recovery. Each delete, replacement,
take-over and loss of data needs its own flag. A pipeline adds --allow-revisions
and --all-or-nothing once. Those, and approvals by pattern, can also stand in
reclaim.yaml.

A parameter comes from --parameters, else from $RECLAIM_PARAM_Name, else from
reclaim.yaml. If reclaim.yaml lists none for the stack, an omitted parameter
keeps its last value. NoEcho parameters must be given each time.

STACK is a name in reclaim.yaml. If that lists none, it is a deployed stack.
A stack that was last deployed from another source needs --stack, once.` + appHelp,
	example: `  reclaim deploy orders.yaml
  reclaim deploy orders.yaml --stack orders-prod --parameters Stage=prod Size=2
  reclaim deploy ci.plan --yes --scope 123456789012/eu-west-1
  reclaim deploy orders.yaml --allow-replace Table --allow-data-loss Table
  reclaim deploy --allow-revisions --allow-delete 'Api/*' --all-or-nothing
  reclaim deploy orders.yaml --take-over Logs=/aws/lambda/orders
  reclaim deploy orders.yaml --resume`,
	flags: planFlags + deleteFlags + "allow-replace allow-revisions allow-probably-yours all-or-nothing decide plan strict " +
		"on-failure undo-updates resume take-lock no-wait full-wait timeout",
	flagHelp: flagHelp{"decide": "confirm a resource that the plan found: `ID=reclaim`[:PHYSICAL]"},
	anyArgs:  true,
	writes:   true,
	run:      (*session).deploy,
}

func (s *session) deploy(ctx context.Context) error {
	o := &s.opt
	if err := oneOf("--on-failure", cmp.Or(o.OnFailure, "stop"), "stop", "rollback"); err != nil {
		return err
	}
	if o.NoWait && (o.FullWait || o.RollsBack()) {
		return errors.New("--no-wait cannot be combined with --full-wait or --on-failure rollback")
	}
	if o.UndoUpdates && !o.RollsBack() {
		return errors.New("--undo-updates needs --on-failure rollback")
	}
	if err := s.useUndoSetting(); err != nil {
		return err
	}
	return s.deployNamed(ctx)
}

// deployNamed deploys what the arguments name: an app, a template or a saved plan.
func (s *session) deployNamed(ctx context.Context) error {
	sel, err := s.findApp(ctx, appUse{saved: true})
	switch {
	case err != nil:
		return err
	case sel == nil:
		return s.deployStack(ctx)
	}
	return s.changeApp(ctx, sel, func(todo *app.Selection) (*app.Rollout, error) {
		r, err := s.planAppDeploy(ctx, todo)
		if err != nil {
			return r, err
		}
		return r, s.checkSources(ctx, r)
	})
}

// planAppDeploy is planDeploy for the stacks of an app.
func (s *session) planAppDeploy(ctx context.Context, todo *app.Selection) (*app.Rollout, error) {
	if todo.File != "" {
		if err := s.checkFlagsOfSavedPlan(s.app.Line("status")); err != nil {
			return nil, err
		}
		return withParameters(ctx, s, func() (*app.Rollout, error) { return s.app.ReopenRollout(ctx, todo) })
	}
	for _, m := range todo.Members {
		m.Request.FailIfLocked = true
		m.Request.Only = m.Only
		m.Request.SkipRemoved = true
	}
	return s.resuming(ctx, !s.opt.Strict, func() (*app.Rollout, error) { return s.planRollout(ctx, todo) })
}

func (s *session) deployStack(ctx context.Context) error {
	c, err := s.planDeploy(ctx)
	if err == nil {
		err = s.checkSource(ctx, c.Plan)
	}
	if err == nil && s.opt.SavedPlan != "" {
		err = s.checkNotOvertaken(ctx, c.Plan)
	}
	if err != nil {
		return err
	}
	return s.apply(ctx, c, s.opt.SavedPlan != "" && s.opt.yes)
}

// planDeploy reopens a saved plan, or makes one. If a dead run has the lock and the user agrees, it recovers first and plans again.
func (s *session) planDeploy(ctx context.Context) (*app.Change, error) {
	r, err := s.opt.request(s.args)
	if err != nil {
		return nil, err
	}
	if s.opt.SavedPlan == "" && asset.IsPlanFile(r.Target) {
		s.opt.SavedPlan = r.Target
		r.Target = ""
	}
	r.FailIfLocked = true
	if s.opt.SavedPlan != "" {
		return s.reopen(ctx, r)
	}
	r.Only = s.opt.Only
	r.SkipRemoved = true
	c, err := s.planAsking(ctx, r)
	if err == nil {
		return c, nil
	}
	if err := s.resume(ctx, err, !s.opt.Strict); err != nil {
		return nil, err
	}
	return s.planAsking(ctx, r)
}

func (s *session) reopen(ctx context.Context, r app.PlanRequest) (*app.Change, error) {
	if r.Target != "" {
		return nil, errors.New("deploy takes FILE or --plan, not both: the plan names its template")
	}
	p, err := s.app.LoadPlan(ctx, s.opt.SavedPlan)
	if err != nil {
		return nil, err
	}
	if err := s.checkFlagsOfSavedPlan(s.app.Line("recover", p.Stack.String())); err != nil {
		return nil, err
	}
	if r.Stack != "" && !p.Stack.Matches(r.Stack) {
		return nil, fmt.Errorf("--stack says %s, but the plan is for %s. Nothing was changed", r.Stack, p.Stack)
	}
	return withParameters(ctx, s, func() (*app.Change, error) { return s.app.Reopen(ctx, p, r) })
}

// checkFlagsOfSavedPlan refuses the flags that would need a new plan. next is the command that comes in place of --resume.
func (s *session) checkFlagsOfSavedPlan(next string) error {
	switch {
	case len(s.opt.Moves) > 0:
		return errors.New("--move cannot change a saved plan: give it to plan")
	case s.opt.AsOf != "":
		return errors.New("--as-of cannot change a saved plan: give it to plan")
	case len(s.opt.Reset) > 0:
		return errors.New("--reset-parameter cannot change a saved plan: give it to plan")
	case len(s.opt.Tags) > 0 || s.opt.ConfigEnv != "":
		return errors.New("--tags and --config-env cannot change a saved plan: give them to plan")
	case s.opt.resume || s.opt.takeLock != "":
		return fmt.Errorf("--resume and --take-lock need a template: a saved plan is stale after a recovery. "+
			"Recover first, then plan and review again. Next: %s", next)
	}
	return nil
}

// checkSource stops the deploy of a stack that belongs to another source, unless the user names the stack: by flag, or when asked.
func (s *session) checkSource(ctx context.Context, p *plan.Plan) error {
	refused := s.app.CheckSource(p)
	if refused == nil || s.opt.yes {
		return refused
	}
	return s.require(ctx, words.SourceQuestion.With(p.Stack.Name, p.Template.Displaces).String(), p.Stack.Name, refused)
}

// checkSources is checkSource for all stacks of an app.
func (s *session) checkSources(ctx context.Context, r *app.Rollout) error {
	for _, step := range r.Planned() {
		if err := s.checkSource(ctx, step.Change.Plan); err != nil {
			return err
		}
	}
	return nil
}

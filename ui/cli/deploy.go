package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/ui/app"
)

type deployOptions struct {
	sourceFlags
	runFlags
	plan, onFailure, takeLock string
	resume                    bool
}

func (s *session) deployCommand() *cobra.Command {
	var o deployOptions
	c := &cobra.Command{
		Use:     "deploy [FILE|STACK]",
		Aliases: []string{"apply", "up"},
		Short:   "Deploy a template or a saved plan",
		Long: `Shows the plan, asks, and applies it. Without a terminal it needs --yes and
--scope. Ctrl-C lets running calls finish; a second Ctrl-C stops at once.

--yes allows creates, updates and safe recovery. Each delete, replacement,
take-over and loss of data needs its own flag.

A parameter comes from --parameters, else from $RECLAIM_PARAM_Name, else from
reclaim.yaml. If reclaim.yaml lists none for the stack, an omitted parameter
keeps its last value. NoEcho parameters must be given each time.

If the stack was last deployed from another file, --yes needs --stack too.` + cdkHelp,
		Example: `  reclaim deploy orders.yaml
  reclaim deploy orders.yaml --stack orders-prod --parameters Stage=prod Size=2
  reclaim deploy ci.plan --yes --scope 123456789012/eu-west-1
  reclaim deploy orders.yaml --allow-replace Table --allow-data-loss Table
  reclaim deploy orders.yaml --take-over Logs=/aws/lambda/orders
  reclaim deploy orders.yaml --resume`,
		ValidArgsFunction: s.completeTarget,
		RunE:              s.writes(func(ctx context.Context, args []string) error { return s.deploy(ctx, &o, args) }),
	}
	f := c.Flags()
	o.addForPlan(f)
	s.addTemplateFlags(f, &o.sourceFlags)
	s.addRunFlags(f, &o.runFlags)
	s.waitFlags(f, &o.runFlags)
	f.BoolVar(&o.NoWait, "no-wait", false, "do not wait for slow resources that nothing depends on")
	o.deleteFlag(f)
	o.probablyYoursFlag(f)
	onlyFlag(f, &o.Only)
	f.StringVar(&o.plan, "plan", "", "apply the saved `PLAN`: a file or a fingerprint")
	f.StringSliceVar(&o.replaces, "allow-replace", nil, "allow replacing `ID`; ID=delete-first also allows downtime")
	f.StringArrayVar(&o.decide, "decide", nil, "confirm a resource that the plan found: `ID=reclaim`[:PHYSICAL]")
	f.BoolVar(&o.Strict, "strict", false, "recover nothing automatically")
	f.StringVar(&o.onFailure, "on-failure", "stop", "`ACTION` if a resource fails: stop, or rollback")
	f.BoolVar(&o.resume, "resume", false, "take a dead run's lock, recover what is certain, then deploy")
	f.StringVar(&o.takeLock, "take-lock", "", "like --resume, for a `RUN` elsewhere that you know has ended")
	return c
}

func (s *session) deploy(ctx context.Context, o *deployOptions, args []string) error {
	if o.onFailure != "stop" && o.onFailure != "rollback" {
		return fmt.Errorf("--on-failure %s: expected stop or rollback", o.onFailure)
	}
	if o.plan == "" {
		if r, ok := s.cdkRequest(&o.sourceFlags, args); ok {
			return s.deployCDK(ctx, o, r)
		}
	}
	if o.NoWait && (o.FullWait || o.onFailure == "rollback") {
		return errors.New("--no-wait cannot be combined with --full-wait or --on-failure rollback")
	}
	r, err := o.request(args)
	if err != nil {
		return err
	}
	if o.plan == "" && app.IsPlanFile(r.Target) {
		o.plan, r.Target = r.Target, ""
	}
	return s.deployStack(ctx, o, r)
}

func (s *session) deployStack(ctx context.Context, o *deployOptions, r app.PlanRequest) error {
	o.RollbackOnFailure, o.takeOvers, r.FailIfLocked = o.onFailure == "rollback", r.TakeOver, true
	prepare := s.planOrResume
	if o.plan != "" {
		prepare = s.reopen
	}
	c, err := prepare(ctx, o, r)
	if err != nil {
		return err
	}
	if err := cmp.Or(c.CheckStoreCurrent(ctx), s.checkSameFile(o, c.Plan)); err != nil {
		return err
	}
	return s.apply(ctx, c, &o.runFlags, o.plan != "" && o.yes)
}

func (s *session) reopen(ctx context.Context, o *deployOptions, r app.PlanRequest) (*app.Change, error) {
	switch {
	case r.Target != "":
		return nil, errors.New("deploy takes FILE or --plan, not both: the plan names its template")
	case len(r.Reset) > 0:
		return nil, errors.New("--reset-parameter cannot change a saved plan: give it to plan")
	case o.resume || o.takeLock != "":
		return nil, errors.New("--resume and --take-lock need a template: a saved plan is stale after a recovery")
	}
	p, err := s.app.LoadPlan(ctx, o.plan)
	if err != nil {
		return nil, err
	}
	return s.app.Reopen(ctx, p, r)
}

// checkSameFile stops an unattended deploy if two templates share a stack only because their files have one name.
func (s *session) checkSameFile(o *deployOptions, p *plan.Plan) error {
	if p.Template.Displaces == "" || !o.yes && s.interactive() {
		return nil
	}
	err := words.NameNeeded.With(p.Stack.Name, p.Template.Displaces, p.Template.Path)
	if o.plan != "" {
		return app.Blocked("%w. Plan again with that flag", err)
	}
	return app.Blocked("%w", err)
}

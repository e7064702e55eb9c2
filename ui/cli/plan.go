package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"reclaim/engine/app"
	"reclaim/engine/deploy"
	"reclaim/engine/input/asset"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

var planCommand = spec{
	use:     "plan [FILE|STACK]",
	aliases: []string{"diff", "preview"},
	short:   "Show what a deploy would change, and why",
	long: `Compares a template with the store and AWS. It changes no resource. The plan is
saved in the store, which is created if needed.

STACK is a stack in reclaim.yaml. With only one stack, you can leave it out.

Exits 3 if resources are uncertain, and 4 if a change is blocked.` + cdkHelp,
	example: `  reclaim plan orders.yaml
  reclaim plan orders-prod --parameters file://prod.json
  reclaim plan cdk.out 'Prod/*'
  reclaim plan orders.yaml --out ci.plan --markdown --detailed-exitcode`,
	flags:    planFlags + "parallel all out detailed-exitcode markdown",
	flagHelp: flagHelp{"out": "also write the plan to `FILE`"},
	anyArgs:  true,
	writes:   true,
	run:      (*session).plan,
}

type planJSON struct {
	*plan.Plan
	OnlyOutputs bool     `json:"onlyOutputs,omitempty"`
	Next        []string `json:"next"`
}

// plan plans each stack of a CDK app with the exports that the plans before it will leave.
func (s *session) plan(ctx context.Context) error {
	if s.opt.markdown && s.json {
		return errors.New("use --markdown or --json, not both")
	}
	cdk, err := s.findCDK(ctx, cdkUse{})
	if err != nil {
		return err
	}
	var earlier plan.Earlier
	return s.eachStack(ctx, cdk, func(ctx context.Context) error {
		if out, ext := s.opt.out, filepath.Ext(s.opt.out); out != "" && cdk != nil && len(cdk.stacks) > 1 {
			s.opt.out = strings.TrimSuffix(out, ext) + "." + strings.ReplaceAll(s.opt.cdk.Path, "/", ".") + ext
		}
		err := s.planStack(ctx, earlier)
		if made, ok := s.rep.result.(planJSON); ok {
			earlier = append(earlier, made.Plan)
		}
		return err
	})
}

func (s *session) planStack(ctx context.Context, earlier plan.Earlier) error {
	r, err := s.request()
	if err := cmp.Or(err, checkOverwrite("--out", s.opt.out, asset.IsPlanFile)); err != nil {
		return err
	}
	r.Only, r.Earlier = s.opt.Only, earlier
	c, saveErr := s.planAsking(ctx, r)
	if c == nil {
		return saveErr
	}
	if _, err := s.grants(c.Plan); err != nil {
		return err
	}
	if err := s.writePlan(s.opt.out, c.Plan); err != nil {
		return err
	}
	next := s.app.NextAfterPlan(ctx, c, s.opt.out)
	if c.Plan.Locked { // otherwise not worth it: a read after the plan was saved copies the whole store again
		if lock, err := s.app.Lock(ctx, c.Plan.Stack); err != nil {
			return err
		} else if lock != nil {
			next = s.app.Locked(ctx, lock).Next
		}
	}
	return cmp.Or(s.reportPlan(c, next), saveErr) // reading a plan needs no write access, so it is shown anyway
}

func (s *session) reportPlan(c *app.Change, next []string) error {
	p, err := c.Plan.Select(nil)
	if err != nil {
		return err
	}
	s.rep.stack, s.rep.result = p.Stack.String(), planJSON{p, c.OnlyOutputs, orEmpty(next)}
	pg := s.page()
	pg.OnlyOutputs = c.OnlyOutputs
	if s.opt.markdown {
		s.rep.text += pg.Markdown(p, next, s.app.Line("show", words.Short(p.Fingerprint), "--all"))
	} else if !s.json {
		s.rep.text += pg.Plan(p, next)
	}
	for i := range p.Items {
		if it := &p.Items[i]; it.Action == action.Blocked {
			s.rep.shown(deploy.BlockedExit(it), it.ID, deploy.BlockedReason(it))
		}
	}
	if s.opt.detailedExit && (p.HasChanges() || c.OnlyOutputs) {
		s.rep.codes = append(s.rep.codes, deploy.ExitChanges)
	}
	return nil
}

func (s *session) writePlan(path string, p *plan.Plan) error {
	if path == "" {
		return nil
	}
	b, err := plan.Encode(p)
	if err != nil {
		return err
	}
	if err := app.ReplaceFile(path, b); err != nil {
		return fmt.Errorf("write plan %s: %w", path, err)
	}
	s.note("wrote the plan to %s", path)
	return nil
}

package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"reclaim/engine/action"
	"reclaim/engine/asset"
	"reclaim/engine/deploy"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/ui/app"
	"reclaim/ui/text"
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
	Next []string `json:"next"`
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
	if err != nil {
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
	if lock, err := s.app.Lock(ctx, c.Plan.Stack); err != nil {
		return err
	} else if lock != nil {
		next = s.app.Locked(ctx, lock).Next
	}
	return cmp.Or(s.reportPlan(c.Plan, next), saveErr) // reading a plan needs no write access, so it is shown anyway
}

func (s *session) reportPlan(p *plan.Plan, next []string) error {
	p, err := p.Select(nil)
	if err != nil {
		return err
	}
	s.rep.stack, s.rep.result = p.Stack.String(), planJSON{p, orEmpty(next)}
	if s.opt.markdown {
		s.rep.text += text.Markdown(p, next, s.app.Line("show", words.Short(p.Fingerprint), "--all"))
	} else if !s.json {
		s.rep.text += s.page().Plan(p, next)
	}
	for i := range p.Items {
		if it := &p.Items[i]; it.Action == action.Blocked {
			s.rep.shown(deploy.BlockedExit(it), it.ID, deploy.BlockedReason(it))
		}
	}
	if s.opt.detailedExit && p.HasChanges() {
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

var showCommand = spec{
	use:      "show [FINGERPRINT|FILE]",
	short:    "Show a saved plan, by default the last one",
	flags:    "stack all",
	flagHelp: flagHelp{"stack": "show the last plan of `STACK`"},
	run:      (*session).show,
}

func (s *session) show(ctx context.Context) error {
	p, err := s.findPlan(ctx, s.arg(0), s.opt.stack)
	if err != nil {
		return err
	}
	err = s.reportPlan(p, s.app.NextAfterPlan(ctx, &app.Change{Plan: p}, s.arg(0)))
	for i := range s.rep.problems { // showing a blocked plan is no failure
		s.rep.problems[i].Exit = deploy.ExitDone
	}
	return err
}

func (s *session) findPlan(ctx context.Context, name, stack string) (*plan.Plan, error) {
	if name != "" {
		return s.app.LoadPlan(ctx, name)
	}
	ids, err := s.stackOrAll(ctx, stack)
	if err != nil {
		return nil, err
	}
	p, err := s.app.LastPlan(ctx, ids...)
	if err == nil && p == nil {
		err = fmt.Errorf("there is no plan yet. Next: %s", s.app.Line("plan", "FILE"))
	}
	return p, err
}

var graphCommand = spec{
	use:   "graph [FILE|STACK]",
	short: "Draw resources, dependencies and changes",
	long: `Plans a template, or reads a plan file, and prints it as a diagram. An arrow
points from a resource to one that waits for it.`,
	example: `  reclaim graph orders.yaml --changes
  reclaim graph ci.plan --format dot`,
	flags:   templateFlags + "transform format changes",
	anyArgs: true,
	writes:  true,
	run:     (*session).graph,
}

func (s *session) graph(ctx context.Context) error {
	r, err := s.opt.request(s.args)
	c := &app.Change{}
	switch err = cmp.Or(err, oneOf("--format", s.opt.format, "mermaid", "dot")); {
	case err != nil:
	case asset.IsPlanFile(r.Target):
		c.Plan, err = s.app.LoadPlan(ctx, r.Target)
	default:
		c, err = s.planAsking(ctx, r)
	}
	if err == nil {
		c.Plan, err = c.Plan.Select(nil)
	}
	if err != nil {
		return err
	}
	g := text.GraphOf(c.Plan, s.opt.changes)
	draw := map[string]func() string{"mermaid": g.Mermaid, "dot": g.DOT}[s.opt.format]
	s.rep.stack, s.rep.result, s.rep.text = c.Plan.Stack.String(), g, draw()
	return nil
}

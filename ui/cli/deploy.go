package cli

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"os"
	"slices"

	"github.com/spf13/cobra"

	"reclaim/engine/deploy"
	"reclaim/engine/plan"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

type deployOptions struct {
	source
	consent
	plan      string
	only      []string
	strict    bool
	onFailure string
	events    string
}

func (s *session) deployCommand() *cobra.Command {
	var o deployOptions
	c := &cobra.Command{
		Use:   "deploy FILE|STACK | --plan P",
		Short: "Make the cloud what a template says",
		Long: `Plans, asks (or, without a terminal, wants --yes and --scope), and carries the plan out. Each create is written to the
store before it is sent. The first Ctrl-C finishes what is under way, the second stops now and says what is uncertain.

--yes allows creates, updates and what recovery may do by itself. Deletes, replacements, adoptions and data each
have their own flag: --allow-delete, --allow-replace, --adopt, --allow-data-loss.

A parameter that is left out keeps the value that the last deploy set, unless reclaim.yaml lists parameters for the stack.
A NoEcho one must be given again. If the stack was last deployed from another file, --yes needs --stack too.`,
		Example: `  reclaim deploy orders.yaml
  reclaim deploy orders.yaml --stack orders-prod --parameters Stage=prod Origin=https://shop.example.com
  reclaim deploy --plan ci.plan --yes --scope 123456789012/eu-west-1
  reclaim deploy orders.yaml --yes --scope 123456789012/eu-west-1 --allow-replace OrdersTable --allow-data-loss OrdersTable
  reclaim deploy orders.yaml --adopt OrdersLogs=/aws/lambda/orders`,
		RunE:              s.run(func(ctx context.Context, args []string) error { return s.deploy(ctx, &o, args) }),
		ValidArgsFunction: s.targetArgs,
	}
	f := c.Flags()
	o.flags(f)
	o.scopeFlags(f)
	o.deleteFlags(f)
	f.StringVar(&o.plan, "plan", "", "carry out this plan: a file, or a fingerprint in the store")
	f.StringSliceVar(&o.only, "only", nil, "ID to limit the run to, with what it needs")
	f.StringSliceVar(&o.replaces, "allow-replace", nil, "ID[=delete-first] whose replacement is allowed")
	f.StringArrayVar(&o.adopt, "adopt", nil, "ID[=PHYSICAL]: take over an object that is not ours")
	f.StringArrayVar(&o.decide, "decide", nil, "ID=reclaim[:PHYSICAL]: approve a reclaim that is to be reviewed")
	f.BoolVar(&o.strict, "strict", false, "carry nothing of an earlier crash out by itself")
	f.StringVar(&o.onFailure, "on-failure", "stop", "what to do when a resource fails: stop, or rollback: delete again what this run made, never its data")
	f.StringVar(&o.events, "events", "", "write the event stream to this file as NDJSON")
	return c
}

func (s *session) deploy(ctx context.Context, o *deployOptions, args []string) error {
	if o.onFailure != "stop" && o.onFailure != "rollback" {
		return usage("--on-failure %s: want stop or rollback", o.onFailure)
	}
	adopt, err := idValues("--adopt", o.adopt)
	if err != nil {
		return err
	}
	w, p, err := s.deployment(ctx, o, args, adopt)
	if w != nil {
		defer w.close()
	}
	if err != nil || p == nil {
		return err
	}
	if err := w.refuseOlderCopy(ctx, p); err != nil {
		return err
	}
	if p.Template.Displaces != "" && (o.yes || !s.asks()) {
		err := error(words.NameNeeded.With(p.Stack.Name, p.Template.Displaces, p.Template.Path))
		if o.plan != "" {
			err = fmt.Errorf("%w. Make the plan again with that flag", err)
		}
		return withExit(deploy.ExitBlocked, err)
	}
	r := deploy.Request{Plan: p, Graph: w.graph, Only: o.only, Parallel: o.parallel, Strict: o.strict, Adopt: adopt, Again: s.goesOn(p, nil)}
	if o.onFailure == "rollback" {
		r.OnFailure = &deploy.OnFailure{AllowDataLoss: o.losses, Before: func(ctx context.Context) error { return s.backUp(ctx, w, "rollback") }}
	}
	return s.runPlan(ctx, w, p, &o.consent, runOptions{only: o.only, events: o.events, reviewed: o.plan != "" && o.yes}, r)
}

// deployment opens what a deploy needs and returns its plan: a new one, or the one that is named. The plan is nil when
// the stack is held, which is then the reply.
func (s *session) deployment(ctx context.Context, o *deployOptions, args []string, adopt map[string]string) (*work, *plan.Plan, error) {
	if o.plan != "" {
		return s.planned(ctx, o, args)
	}
	at, err := s.target(ctx, &o.source, args)
	if err != nil {
		return nil, nil, err
	}
	w, err := s.withTemplate(ctx, &at, true)
	if err != nil {
		return nil, nil, err
	}
	if held, err := s.refuseHeld(ctx, w); held || err != nil {
		return w, nil, err
	}
	p, err := s.makePlan(ctx, w, at.options(w, adopt), o.parallel)
	return w, p, err
}

// refuseHeld makes the reply when the stack is held.
func (s *session) refuseHeld(ctx context.Context, w *work) (bool, error) {
	h, err := heldBy(ctx, w.store, w.stack)
	if h == nil || err != nil {
		return false, err
	}
	s.heldReply(w.word, *h)
	return true, nil
}

// planned reads the plan that --plan names and checks that template, parameters, store and place are the ones it was
// made from. What has moved is named; the code is then 4.
func (s *session) planned(ctx context.Context, o *deployOptions, args []string) (*work, *plan.Plan, error) {
	rest, given := splitParameters(args, o.parameters)
	if len(rest) > 0 {
		return nil, nil, usage("deploy takes FILE or --plan, not both: the plan names its template")
	}
	if len(o.reset) > 0 {
		return nil, nil, usage("--reset-parameter cannot change a saved plan: give it to plan")
	}
	params, err := readParameters(given)
	if err != nil {
		return nil, nil, err
	}
	p, err := s.findPlan(ctx, o.plan, "")
	if err != nil {
		return nil, nil, err
	}
	if p.Verb != plan.VerbDeploy {
		return nil, nil, usage("plan %s is one of a %s; run instead: %s", o.plan, p.Verb, s.line(s.verbWords(p)...))
	}
	if err := s.sameTemplate(p); err != nil {
		return nil, nil, err
	}
	n, err := s.namedStack(p.Stack.Name)
	if err != nil {
		return nil, nil, err
	}
	if n != nil && n.template == p.Template.Path { // so that what a plan cannot tell need not be typed again
		all := maps.Clone(n.parameters)
		maps.Copy(all, params)
		params = all
	}
	w, err := s.withTemplate(ctx, &target{file: p.Template.Path, name: p.Stack.Name, params: plannedParameters(p, params), basis: &p.Basis}, false)
	if err != nil {
		return nil, nil, err
	}
	if err := s.matchesWork(p, w); err != nil {
		return w, nil, err
	}
	if held, err := s.refuseHeld(ctx, w); held || err != nil {
		return w, nil, err
	}
	moved, err := plan.Overtaken(ctx, s.planning(w, o.parallel), p)
	for _, m := range moved {
		s.note("%s", m)
	}
	return w, p, err
}

// moved is the error of a plan that is not of what there is now, with the command that makes it again.
func (s *session) moved(p *plan.Plan, format string, args ...any) error {
	return withExit(deploy.ExitBlocked, fmt.Errorf("the plan is stale: "+format+". Next: %s", append(args, s.line(append([]string{"plan"}, s.again(p)...)...))...))
}

// misplaced is the error of a plan that belongs to another place than this call leads to.
func misplaced(format string, args ...any) error {
	return withExit(deploy.ExitBlocked, fmt.Errorf(format, args...))
}

// sameTemplate checks the bytes of the template that a plan names.
func (s *session) sameTemplate(p *plan.Plan) error {
	b, err := os.ReadFile(p.Template.Path)
	if err != nil {
		return s.moved(p, "its template cannot be read: %w", err)
	}
	sum := sha256.Sum256(b)
	if hex.EncodeToString(sum[:]) != p.Template.SHA256 {
		return s.moved(p, "the template %s has changed since", p.Template.Path)
	}
	return nil
}

// plannedParameters are the plan's own parameters, where the plan can tell them, and those that are given again.
func plannedParameters(p *plan.Plan, given map[string]string) map[string]string {
	out := map[string]string{}
	for k, v := range p.Template.Parameters {
		if t, err := parameterText(v); err == nil && !v.HasSensitive() {
			out[k] = t
		}
	}
	for k, v := range given {
		out[k] = v
	}
	return out
}

// matchesWork checks store, place and parameters.
func (s *session) matchesWork(p *plan.Plan, w *work) error {
	if p.StoreID != w.store.ID() {
		return misplaced("the plan was made with another store (ID %s; %s has %s). Next: name that store with --store, or make the plan again with this one",
			p.StoreID, w.store.Dir(), w.store.ID())
	}
	if p.Stack != w.stack {
		return misplaced("the plan is of %s, but calls go to %s. Next: choose with --profile, --region or AWS_ENDPOINT_URL", p.Stack, w.stack.Scope)
	}
	now := w.sealer.SealMap(w.graph.Parameters)
	for _, k := range now.Keys() {
		if value.Equal(now[k], p.Template.Parameters[k]) {
			continue
		}
		if now[k].HasSensitive() {
			return misplaced("parameter %s (NoEcho) is not what the plan was made with, and a plan does not hold it: give it again with --parameters %s=…", k, k)
		}
		return s.moved(p, "parameter %s was %s, is %s", k, p.Template.Parameters[k], now[k])
	}
	return nil
}

// runOptions are what a run needs beside the engine's request.
type runOptions struct {
	only     []string
	events   string
	reviewed bool // the plan was shown when it was made, and nobody is asked about it now
}

// runPlan shows a plan, has it approved, and carries it out.
func (s *session) runPlan(ctx context.Context, w *work, p *plan.Plan, c *consent, o runOptions, r deploy.Request) error {
	part, err := partOf(p, o.only)
	if err != nil {
		return err
	}
	given, err := c.resolve(part)
	if err != nil {
		return err
	}
	s.noteUnused(part, given)
	if !slices.ContainsFunc(part.Items, func(it plan.Item) bool { return it.CanRun() }) {
		if err := s.checkScope(c, p.Stack.Scope); err != nil && c.scope != "" {
			return err
		}
		if moved, err := outputsMoved(ctx, w, p); moved || err != nil {
			return s.keepOutputs(ctx, w, o.events, r, err)
		}
		out := unchanged(part)
		out.Next = s.afterPlan(part, nil, w.word, "")
		s.rep.text += s.page().NotBegun(part)
		s.outcomeReply(w, &out)
		return nil
	}
	s.rep.stack = p.Stack.String()
	shown := *part
	shown.Outputs = nil // the run ends with them
	if o.reviewed {
		s.rep.text = s.page().PlanHead(&shown)
	} else {
		s.rep.text = s.page().Plan(&shown, nil)
	}
	if r.OnFailure != nil {
		s.rep.text += s.page().OnFailure(part, s.dataOf, r.OnFailure.AllowDataLoss)
	}
	s.rep.text += "\n"
	s.warnLifetime(ctx, w, part, r.Parallel)
	g, err := s.approve(ctx, c, part)
	if err != nil {
		s.rep.result = p
		return err
	}
	s.flushText()
	if left := g.missing(part); len(left) > 0 {
		s.note("left out, since it is not approved; to allow it, add %s", flagList(left))
	}
	r.Approvals = g.approvals(part)
	if err := s.backUpPlan(ctx, w, part, r.Approvals); err != nil {
		return err
	}
	s.flushText()
	return s.carryOut(ctx, w, o.events, func(ctx context.Context, env deploy.Env) (deploy.Outcome, error) {
		out, err := deploy.Run(ctx, env, r)
		s.fitNext(&out, &r, part, g)
		return out, err
	})
}

// partOf is the plan's part that --only leaves: the named items and what they need.
func partOf(p *plan.Plan, only []string) (*plan.Plan, error) {
	if len(only) == 0 {
		return p, nil
	}
	in, item := map[string]bool{}, p.Finder()
	var add func(id string) error
	add = func(id string) error {
		if in[id] {
			return nil
		}
		it := item(id, 0)
		if it == nil {
			return notInPlan(p, "--only", id)
		}
		in[id] = true
		for _, d := range it.DependsOn {
			if item(d, 0) != nil {
				if err := add(d); err != nil {
					return err
				}
			}
		}
		return nil
	}
	for _, id := range only {
		if err := add(id); err != nil {
			return nil, err
		}
	}
	part := *p
	part.Items = slices.DeleteFunc(slices.Clone(p.Items), func(it plan.Item) bool { return !in[it.ID] })
	return &part, nil
}

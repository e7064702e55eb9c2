package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/template"
	"reclaim/engine/value"
	"reclaim/ui/text"
	"reclaim/ui/tui/app"
)

// backend answers the full-screen interface with what the commands do.
type backend struct {
	*session
	st     Store
	sealer value.Sealer
}

func (s *session) backend(st Store) (*backend, error) {
	sealer, err := st.Sealer()
	return &backend{s, st, sealer}, err
}

var _ app.Backend = (*backend)(nil)

// StorePath is the store's folder.
func (b *backend) StorePath() string { return b.st.Dir() }

// Now is the local clock.
func (b *backend) Now() time.Time { return b.Clock.Now() }

// Who is the operator's name for decisions.
func (b *backend) Who() string { return who(b.Owner()) }

// Line is a command of this program, with the flags of this call.
func (b *backend) Line(words ...string) string { return b.line(words...) }

// Stacks summarises every stack, from the store alone.
func (b *backend) Stacks(ctx context.Context) ([]app.StackSummary, error) {
	sums, err := b.summaries(ctx, b.st)
	if err != nil {
		return nil, err
	}
	var out []app.StackSummary
	for i := range sums {
		out = append(out, summaryOf(&sums[i]))
	}
	return out, nil
}

func summaryOf(sum *text.Stack) app.StackSummary {
	o := app.StackSummary{Stack: sum.ID, Uncertain: len(sum.Uncertain) + sum.UnderWay, Tombs: sum.Tombs, Bad: sum.Bad, Last: sum.Last, Template: sum.Template, Again: sum.Again, Progress: sum.Progress}
	for _, n := range sum.Counts {
		o.Records += n
	}
	if sum.Hold != nil {
		o.Hold, o.HoldAlive = &sum.Hold.Hold, sum.Hold.Liveness()
	}
	return o
}

// LastPlan returns the newest plan kept for the stack, nil when there is none.
func (b *backend) LastPlan(ctx context.Context, id record.StackID) (*plan.Plan, error) {
	return read(ctx, b.st, func(v record.View) (*plan.Plan, error) { return lastPlanOf(v, id) })
}

// Decide keeps a decision.
func (b *backend) Decide(ctx context.Context, d record.Decision) error {
	return b.st.SaveDecision(ctx, d)
}

// Findings judges the stack's uncertain records; with look it looks at the cloud.
func (b *backend) Findings(ctx context.Context, id record.StackID, look bool) ([]recovery.Finding, error) {
	w, err := b.workOf(ctx, id, look)
	if err != nil {
		return nil, err
	}
	return b.survey(ctx, w, look)
}

// Enter judges a record with the object that an operator named.
func (b *backend) Enter(ctx context.Context, id record.StackID, logical string, gen int, physical string) (recovery.Finding, error) {
	w, err := b.workOf(ctx, id, true)
	if err != nil {
		return recovery.Finding{}, err
	}
	return b.enter(ctx, w, logical, gen, physical)
}

// workOf is the open store and the cloud of a recorded stack; with verify, checked to be the stack's. The store stays
// the interface's own and is not closed with it.
func (b *backend) workOf(ctx context.Context, id record.StackID, verify bool) (*work, error) {
	w := &work{store: b.st, sealer: b.sealer, stack: id, word: id.String(), flags: b.flags()}
	if verify {
		return w, b.reach(ctx, w)
	}
	var err error
	w.cloud, err = b.cloudOf(ctx, id)
	return w, err
}

// Replan makes the plan that is shown again. Without one of a deploy, it plans what was last deployed.
func (b *backend) Replan(ctx context.Context, id record.StackID, verb plan.Verb, shown *plan.Plan) (p *plan.Plan, err error) {
	if verb != plan.VerbDeploy {
		return b.replanRecords(ctx, id, verb, shown)
	}
	if shown == nil || shown.Verb != plan.VerbDeploy {
		if shown, err = b.lastDeploy(ctx, id); err != nil {
			return nil, err
		}
	}
	w, err := b.rebind(ctx, shown, nil)
	if err != nil {
		return nil, err
	}
	set, t := shown.SetParameters(), &shown.Template
	for _, name := range set.Keys() {
		if now := w.graph.Parameters[name]; set[name].HasSensitive() && now.IsSet() && !value.Equal(set[name], b.sealer.Seal(now)) {
			return nil, fmt.Errorf("parameter %s is NoEcho and must be given again. Next: %s", name, b.line(b.goesOn(shown, nil)...))
		}
	}
	return b.makePlan(ctx, w, plan.Options{Adopt: adoptions(shown), Given: t.Given, Listed: t.Listed, Kept: t.Kept, Reset: t.Reset,
		Set: set.Keys(), NamedByFile: t.Displaces != ""}, 0)
}

func (b *backend) replanRecords(ctx context.Context, id record.StackID, verb plan.Verb, shown *plan.Plan) (*plan.Plan, error) {
	w, err := b.workOf(ctx, id, true)
	if err != nil {
		return nil, err
	}
	var p *plan.Plan
	if verb == plan.VerbDestroy {
		p, err = plan.MakeDestroy(ctx, b.planning(w, 0), id)
	} else if shown != nil {
		p, err = plan.MakeRollback(ctx, b.planning(w, 0), id, shown.Of)
	}
	if err != nil || p == nil {
		return nil, err
	}
	return p, plan.Save(ctx, b.st, p)
}

// errNoTemplate says that the store knows no template of the stack.
var errNoTemplate = errors.New("no template of this stack is known yet")

// rebind binds the template that a plan names again, as it is now, with the plan's parameters. basis is the plan's where that is carried
// out, nil where a new one is made.
func (b *backend) rebind(ctx context.Context, p *plan.Plan, basis *record.Basis) (*work, error) {
	t, err := template.ParseFile(p.Template.Path)
	if err != nil {
		return nil, err
	}
	id := p.Stack
	w := &work{store: b.st, sealer: b.sealer, stack: record.StackID{Name: id.Name}, word: id.String(), flags: b.flags()}
	if err := b.place(ctx, w, t.Types()); err != nil {
		return nil, err
	}
	if w.stack != id {
		return nil, fmt.Errorf("%w: stack %s, calls go to %s", errElsewhere, id, w.stack.Scope)
	}
	w.graph, err = plan.Bind(ctx, b.planning(w, 0), t, b.binding(id.Name, id.Scope, plannedParameters(p, nil)), id, basis)
	return w, err
}

// lastDeploy is the plan of a stack's last deploy, or as much of it as the run remembers. Where nothing ran, it is the last plan.
func (b *backend) lastDeploy(ctx context.Context, id record.StackID) (*plan.Plan, error) {
	return read(ctx, b.st, func(v record.View) (*plan.Plan, error) {
		sum, err := b.summarize(v, b.st.Dir(), id)
		if err != nil {
			return nil, err
		}
		if sum.Template == "" {
			if p, err := lastPlanOf(v, id); err != nil || p != nil && p.Verb == plan.VerbDeploy {
				return p, err
			}
			return nil, fmt.Errorf("%w. Next: %s", errNoTemplate, b.line("plan", "FILE", "--stack", id.Name))
		}
		if p, err := keptPlan(v, sum.Made); p != nil || err != nil {
			return p, err
		}
		set, err := plan.LastParameters(v, id)
		return &plan.Plan{Stack: id, Verb: plan.VerbDeploy, Template: plan.TemplateRef{Path: sum.Template, Parameters: set, Kept: set.Keys()},
			Basis: record.Basis{Parameters: set}}, err
	})
}

// adoptions are the objects that a plan was made to take over.
func adoptions(p *plan.Plan) map[string]string {
	out := map[string]string{}
	for i := range p.Items {
		if it := &p.Items[i]; it.Action == plan.Adopt {
			out[it.ID] = it.Physical
		}
	}
	return out
}

// Lifetime says when the credentials run out before the part of a plan that is approved is done.
func (b *backend) Lifetime(ctx context.Context, p *plan.Plan, approvals []deploy.Approval) string {
	w, err := b.workOf(ctx, p.Stack, false)
	if err != nil {
		return "" // the run says it
	}
	part, item := *p, p.Finder()
	part.Items = nil
	for _, a := range approvals {
		if it := item(a.ID, a.Gen); it != nil {
			part.Items = append(part.Items, *it)
		}
	}
	return b.lifetime(ctx, w, &part, plan.DefaultParallel)
}

// Deploy runs a plan. The end of ctx drains it.
func (b *backend) Deploy(ctx context.Context, p *plan.Plan, approvals []deploy.Approval, sink event.Sink) (deploy.Outcome, error) {
	r := deploy.Request{Plan: p, Approvals: approvals, Adopt: adoptions(p), Again: b.goesOn(p, nil)}
	var w *work
	var err error
	if p.Verb != plan.VerbDeploy {
		w, err = b.workOf(ctx, p.Stack, true)
	} else if err = b.sameTemplate(p); err == nil {
		if w, err = b.rebind(ctx, p, &p.Basis); err == nil {
			r.Graph, err = w.graph, cmp.Or(b.matchesWork(p, w), w.refuseOlderCopy(ctx, p))
		}
	}
	if err != nil {
		return deploy.Outcome{}, err
	}
	if err := b.backUpPlan(ctx, w, p, approvals); err != nil {
		return deploy.Outcome{}, err
	}
	return b.runDrained(ctx, w, sink, func(ctx context.Context, env deploy.Env) (deploy.Outcome, error) { return deploy.Run(ctx, env, r) })
}

// Recover carries decisions out. The end of ctx drains it.
func (b *backend) Recover(ctx context.Context, r deploy.RecoverRequest, sink event.Sink) (deploy.Outcome, error) {
	w, err := b.workOf(ctx, r.Stack, true)
	if err != nil {
		return deploy.Outcome{}, err
	}
	if r.Again, err = b.lastAgain(ctx, w); err != nil {
		return deploy.Outcome{}, err
	}
	if err := b.backUpDecisions(ctx, w, r.Decide); err != nil {
		return deploy.Outcome{}, err
	}
	return b.runDrained(ctx, w, sink, func(ctx context.Context, env deploy.Env) (deploy.Outcome, error) { return recoverRun(ctx, env, r) })
}

// runDrained runs with a context that does not end with the screen's: the screen's end drains.
func (b *backend) runDrained(ctx context.Context, w *work, sink event.Sink, run func(context.Context, deploy.Env) (deploy.Outcome, error)) (deploy.Outcome, error) {
	sp := &spool{store: b.st, note: func(string, ...any) {}}
	defer sp.close()
	env := b.engine(w, ctx.Done())
	env.Sink = text.Sinks(sink, sp)
	return run(context.WithoutCancel(ctx), env)
}

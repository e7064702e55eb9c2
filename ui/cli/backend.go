package cli

import (
	"context"

	"reclaim/engine/deploy"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/resource"
	"reclaim/ui/app"
	"reclaim/ui/text"
	"reclaim/ui/tui/screen"
	"reclaim/ui/tui/screen/orphans"
)

// backend adapts the application to the terminal UI.
type backend struct{ *app.App }

func planOf(c *app.Change, err error) (*plan.Plan, error) {
	if err != nil {
		return nil, err
	}
	return c.Plan, nil
}

func outcomeOf(r app.Result, err error) (deploy.Outcome, error) { return r.Outcome, err }
func (b backend) StorePath() string                             { l, _, _ := b.StoreLocation(); return l }
func (b backend) Types() []*resource.Schema                     { return b.App.Types.Schemas(b.App.Types.Names()) }
func (b backend) Decide(context.Context, record.Decision) error { return nil }
func (b backend) Stacks(ctx context.Context) (out []screen.StackSummary, _ error) {
	all, err := b.App.Stacks(ctx)
	for _, s := range all {
		o := screen.StackSummary{Stack: s.ID, Uncertain: len(s.Uncertain) + s.UnderWay, Tombs: s.Tombs, Bad: s.Bad, Last: s.Last, Template: s.Template, Again: s.Again, Progress: s.Progress}
		for _, n := range s.Counts {
			o.Records += n
		}
		if s.Hold != nil {
			o.Hold, o.HoldAlive = &s.Hold.Hold, s.Hold.Liveness()
		}
		out = append(out, o)
	}
	return out, err
}

func (b backend) Counts(ctx context.Context, id record.StackID) (screen.Counts, error) {
	c, err := b.App.Counts(ctx, id)
	return screen.Counts{Blocked: c.Blocked, BlockedIn: "the last plan or run", BlockedAt: c.BlockedAt, Missing: c.Missing, Orphans: c.Orphans}, err
}

func (b backend) History(ctx context.Context, id record.StackID) (screen.History, error) {
	h, err := b.App.History(ctx, id)
	return screen.History{Runs: h.Runs, Hold: h.Lock, Word: h.Name}, err
}

func (b backend) Journal(ctx context.Context, id record.StackID, run string) (screen.Journal, error) {
	j, err := b.App.Journal(ctx, id, run)
	return screen.Journal(j), err
}

func (b backend) Recorded(_ context.Context, run string) ([]event.Envelope, error) {
	return b.Events(run)
}
func (b backend) Rollback(ctx context.Context, id record.StackID, run string) (*plan.Plan, error) {
	return planOf(b.PlanRollback(ctx, id, run))
}
func (b backend) LastPlan(ctx context.Context, id record.StackID) (*plan.Plan, error) {
	return b.App.LastPlan(ctx, id)
}
func (b backend) Enter(ctx context.Context, s record.StackID, id string, gen int, physical string) (recovery.Finding, error) {
	return b.Identify(ctx, &recovery.Finding{Stack: s, ID: id, Gen: gen}, physical)
}
func (b backend) Replan(ctx context.Context, id record.StackID, verb plan.Verb, shown *plan.Plan) (*plan.Plan, error) {
	switch {
	case shown != nil && shown.Verb == verb:
		return planOf(b.App.Replan(ctx, &app.Change{Plan: shown}))
	case verb == plan.VerbDestroy:
		return planOf(b.PlanDestroy(ctx, id))
	}
	return planOf(b.PlanStack(ctx, id))
}

func (b backend) Lifetime(ctx context.Context, p *plan.Plan, a []deploy.Approval) string {
	return b.CredentialsWarning(ctx, &app.Change{Plan: p}, a)
}
func (b backend) Deploy(ctx context.Context, p *plan.Plan, a []deploy.Approval, sink event.Sink) (deploy.Outcome, error) {
	return outcomeOf(b.Apply(context.WithoutCancel(ctx), &app.Change{Plan: p}, app.ApplyRequest{Approvals: a}, app.Control{Sink: sink, Stop: ctx.Done()}))
}
func (b backend) Recover(ctx context.Context, r deploy.RecoverRequest, sink event.Sink) (deploy.Outcome, error) {
	return outcomeOf(b.App.Recover(context.WithoutCancel(ctx), r, app.Control{Sink: sink, Stop: ctx.Done()}))
}
func (b backend) Removal(ctx context.Context, id record.StackID, refs []record.Ref) (*plan.Plan, error) {
	return planOf(b.PlanRemoval(ctx, id, refs...))
}
func (b backend) Orphans(ctx context.Context) ([]text.Orphan, error) {
	l, err := b.App.Orphans(ctx, app.OrphanQuery{})
	if err != nil {
		return nil, err
	}
	return l.Orphans, nil
}

func (b backend) Sight(ctx context.Context, list []recovery.Orphan) ([]text.Orphan, error) {
	var l app.OrphanList
	for _, o := range list {
		l.Orphans = append(l.Orphans, text.Orphan{Orphan: o})
	}
	return l.Orphans, b.CheckOrphans(ctx, &l, nil)
}

func (b backend) Resolve(ctx context.Context, id record.StackID, list []orphans.Resolve, sink event.Sink) (deploy.Outcome, error) {
	var answers []app.Resolution
	for _, r := range list {
		answers = append(answers, app.Resolution(r))
	}
	return outcomeOf(b.ResolveOrphans(context.WithoutCancel(ctx), id, answers, app.Control{Sink: sink, Stop: ctx.Done()}))
}

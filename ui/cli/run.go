package cli

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"reclaim/engine/app"
	"reclaim/engine/deploy"
	"reclaim/engine/model/event"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// A proposal is a change as the flags limit and approve it.
type proposal struct {
	change  *app.Change
	part    *plan.Plan // what --only selects
	grants  plan.Grants
	request app.ApplyRequest // without the approvals
	spent   bool             // all that --only names is removed already
}

// propose applies --only and the approving flags to a change. It asks nothing.
func (s *session) propose(ctx context.Context, c *app.Change) (*proposal, error) {
	if err := c.CheckStoreCurrent(ctx); err != nil {
		return nil, err
	}
	if s.dropSpentSelection(ctx, c.Plan) {
		none := c.Plan.Filter(func(*plan.Item) bool { return false })
		none.Outputs = nil
		return &proposal{change: c, part: none, spent: true}, nil
	}
	part, err := c.Plan.Select(s.opt.Only)
	if err != nil {
		return nil, err
	}
	if s.watching != nil {
		s.names = part.Names()
		return &proposal{change: c, part: part, grants: s.app.WatchGrants(part), request: s.opt.applyRequest()}, s.watching.consider(part)
	}
	s.dropSpentApprovals(ctx, c.Plan)
	grants, err := s.grants(part)
	request := s.opt.applyRequest()
	request.AllowDataLoss = s.opt.losses
	if first := s.opt.firstPlan; first != nil {
		request.AllowDataLoss = first.UnusedLosses(request.AllowDataLoss)
		for _, flag := range grants.WithdrawOutdated(first, part) {
			s.note("%s", words.ApprovalOutdated.With(flag))
		}
	}
	return &proposal{change: c, part: part, grants: grants, request: request}, err
}

// apply shows a plan, has it approved, and runs it. A plan that was already reviewed gets only its heading.
func (s *session) apply(ctx context.Context, c *app.Change, reviewed bool) error {
	p, err := s.propose(ctx, c)
	if err != nil {
		return err
	}
	part := p.part
	s.rep.stack = part.Stack.String()
	if part.HasChanges() {
		s.preview(*part, p.request, reviewed)
		if warning := s.app.CredentialsWarning(ctx, c, p.grants.Approvals(part)); warning != "" {
			s.note("%s", warning)
		}
		err = s.approve(ctx, part, p.grants)
	} else {
		err = s.checkScope(part.Stack.Scope)
		if err == nil && !p.spent {
			s.rep.text += s.page().NotBegun(part)
		}
	}
	if err != nil {
		s.rep.result = c.Plan // a script reads from it what is to approve
		// The next command of a throwaway stack has the scope in the stack's name.
		lacksScope := s.app.DestroysThrowaway() && s.app.Scope == ""
		if s.isRefusal(err) || lacksScope {
			advice := s.app.AdviseOnRefusal(ctx, c, part)
			s.rep.result = planJSON{Plan: c.Plan, Next: orEmpty(advice.Next), Loses: advice.Loses}
			s.reportRefusal(ctx, advice, err, c)
		}
		return err
	}
	_, err = s.execute(func(ctl app.Control) (app.Result, error) { return p.apply(ctx, s.app, ctl) })
	return err
}

// isRefusal reports whether an unattended run was refused for what it would do. A person who says no needs no advice.
func (s *session) isRefusal(err error) bool {
	return s.opt.yes && s.watching == nil && (app.ExitCode(err) == deploy.ExitBlocked || errors.Is(err, errNotApproved))
}

// reportRefusal prints the advice, and has the store remember what was asked for.
func (s *session) reportRefusal(ctx context.Context, advice command.Advice, why error, changes ...*app.Change) {
	s.rep.text += s.page().Advice(advice)
	for _, c := range changes {
		if err := s.app.Refuse(ctx, c, why); err != nil {
			s.note("the refusal is not in the history: %v", err)
		}
	}
}

// apply runs what is approved of a proposal.
func (p *proposal) apply(ctx context.Context, a *app.App, ctl app.Control) (app.Result, error) {
	if p.spent {
		return app.Result{Outcome: deploy.NoChanges(p.part)}, nil
	}
	request := p.request
	request.Approvals = p.grants.Approvals(p.part)
	return a.Apply(ctx, p.change, request, ctl)
}

func (s *session) preview(p plan.Plan, request app.ApplyRequest, reviewed bool) {
	p.Outputs = nil // the run ends with them
	if reviewed {
		s.rep.text += s.page().PlanHead(&p)
	} else {
		s.rep.text += s.previewPage().Plan(&p, command.Advice{})
	}
	if s.opt.RollsBack() {
		s.rep.text += s.page().OnFailure(&p, s.Types.Lookup, request.AllowDataLoss, request.UndoUpdates)
	}
	s.rep.text += "\n"
}

// execute runs a change with progress on stderr and a graceful Ctrl-C. Its result becomes the reply.
func (s *session) execute(run func(app.Control) (app.Result, error)) (app.Result, error) {
	output, err := s.openRunOutput()
	if err != nil {
		return app.Result{}, err
	}
	r, err := run(app.Control{Sink: output.sink(""), Stop: s.interrupt.graceful()})
	s.interrupt.reset()
	if err == nil {
		s.reportResult(&r)
	}
	s.fail(output.close())
	return r, err
}

var exitOfResult = map[event.Result]int{
	event.Uncertain: deploy.ExitUncertain, event.Blocked: deploy.ExitBlocked, event.Stale: deploy.ExitBlocked, event.Failed: deploy.ExitError,
}

// reportResult makes the outcome of a run, and of its rollback, the reply.
func (s *session) reportResult(r *app.Result) {
	for o := &r.Outcome; o != nil; o = o.Rollback {
		s.useSignalCode(o)
		for _, it := range o.Items {
			if code, bad := exitOfResult[it.Result]; bad && it.Reason != "" {
				s.rep.shown(code, it.ID, it.Reason)
			}
		}
	}
	if r.Emergency != "" {
		s.rep.shown(deploy.ExitStore, "", "the store could not be written; the evidence is in "+r.Emergency)
	}
	if r.Backup != "" {
		s.printf("backup %s", r.Backup)
	}
	pg := s.page()
	pg.AfterProgress = s.Terminal.Together && r.Execution != "" // then the progress lines are already there
	s.rep.text += pg.Outcome(&r.Outcome)
	s.rep.result = r
	s.rep.codes = append(slices.Clone(r.Exits), r.Exit)
}

// useSignalCode corrects the exit code of an interrupted run: the engine does not know which signal came.
func (s *session) useSignalCode(o *deploy.Outcome) {
	code := cmp.Or(s.interrupt.Code(), deploy.ExitInterrupted)
	if i := slices.Index(o.Exits, deploy.ExitInterrupted); i >= 0 {
		o.Exits[i] = code
	}
	if o.Exit == deploy.ExitInterrupted {
		o.Exit = code
	}
}

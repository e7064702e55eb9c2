package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"reclaim/engine/app"
	"reclaim/engine/deploy"
	"reclaim/engine/model/event"
	"reclaim/engine/plan"
	"reclaim/engine/watch"
)

// A proposal is a change as the flags limit and approve it.
type proposal struct {
	change  *app.Change
	part    *plan.Plan // what --only selects
	grants  deploy.Grants
	request app.ApplyRequest // without the approvals
	spent   bool             // all that --only names is removed already
}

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
	s.dropSpentApprovals(ctx, c.Plan)
	grants, err := s.grants(part)
	request := s.opt.ApplyRequest
	request.AllowDataLoss = s.opt.losses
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
		s.preview(*part, reviewed)
		if warning := s.app.CredentialsWarning(ctx, c, p.grants.Approvals(part)); warning != "" {
			s.note("%s", warning)
		}
		err = s.approve(ctx, part, p.grants)
	} else if err = s.checkScope(part.Stack.Scope); err == nil && !p.spent {
		s.rep.text += s.page().NotBegun(part)
	}
	if err != nil {
		if s.rep.result = c.Plan; s.app.Throwaway && s.checkScope(part.Stack.Scope) == nil {
			return fmt.Errorf("%w. Next: %s", err, s.app.DestroyCommand(part, s.opt.Only))
		}
		return err
	}
	return s.run(ctx, p)
}

// run runs what is approved of a proposal.
func (s *session) run(ctx context.Context, p *proposal) error {
	if p.spent {
		s.reportResult(&app.Result{Outcome: deploy.NoChanges(p.part)})
		return nil
	}
	request := p.request
	request.Approvals = p.grants.Approvals(p.part)
	_, err := s.execute(func(ctl app.Control) (app.Result, error) { return s.app.Apply(ctx, p.change, request, ctl) })
	return err
}

func (s *session) preview(p plan.Plan, reviewed bool) {
	p.Outputs = nil // the run ends with them
	if reviewed {
		s.rep.text += s.page().PlanHead(&p)
	} else {
		s.rep.text += s.previewPage().Plan(&p, nil)
	}
	if s.opt.RollbackOnFailure {
		s.rep.text += s.page().OnFailure(&p, s.Types.Data, s.opt.losses, s.opt.UndoUpdates)
	}
	s.rep.text += "\n"
}

// execute runs a change with progress on stderr and a graceful Ctrl-C. Its result becomes the reply.
func (s *session) execute(run func(app.Control) (app.Result, error)) (app.Result, error) {
	s.flushText()
	live := s.showProgress()
	defer live.Close()
	var sink event.Sink = live
	if s.opt.events != "" {
		file, err := s.openEvents()
		if err != nil {
			return app.Result{}, fmt.Errorf("open events file: %w", err)
		}
		events := watch.NewWriter(file)
		defer func() { s.fail(errors.Join(events.Close(), file.Close())) }()
		sink = watch.Tee(events, live)
	}
	r, err := run(app.Control{Sink: sink, Stop: s.interrupt.graceful()})
	s.interrupt.reset()
	if err == nil {
		s.reportResult(&r)
	}
	return r, err
}

// openEvents truncates the file for a command's first run, and appends for later ones.
func (s *session) openEvents() (*os.File, error) {
	mode := os.O_APPEND
	if !s.wroteEvents {
		mode, s.wroteEvents = os.O_TRUNC, true
	}
	return os.OpenFile(s.opt.events, os.O_CREATE|os.O_WRONLY|mode, 0o600)
}

var exitOfResult = map[event.Result]int{
	event.Uncertain: deploy.ExitUncertain, event.Blocked: deploy.ExitBlocked, event.Stale: deploy.ExitBlocked, event.Failed: deploy.ExitError,
}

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
	s.rep.result, s.rep.codes = r, append(slices.Clone(r.Exits), r.Exit)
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

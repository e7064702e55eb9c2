package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/ui/app"
	"reclaim/ui/text"
	"reclaim/ui/text/clean"
)

// apply shows a plan, has it approved, and runs it. A plan that was already reviewed gets only its heading.
func (s *session) apply(ctx context.Context, c *app.Change, o *runFlags, reviewed bool) error {
	part, err := app.Select(c.Plan, o.Only)
	if err != nil {
		return err
	}
	grants, err := o.grants(part)
	if err != nil {
		return err
	}
	s.noteUnused(part, grants)
	s.rep.stack = part.Stack.String()
	if app.HasChanges(part) {
		s.rep.text += s.preview(*part, o, reviewed)
		if warning := s.app.CredentialsWarning(ctx, c, grants.Approvals(part)); warning != "" {
			s.note("%s", warning)
		}
		err = s.approve(ctx, o.yes, part, grants)
	} else if err = s.checkScope(part.Stack.Scope); err == nil {
		s.rep.text += s.page().NotBegun(part)
	}
	if err != nil {
		s.rep.result = c.Plan
		return err
	}
	o.Approvals, o.AllowDataLoss = grants.Approvals(part), o.losses
	_, err = s.execute(o.events, func(ctl app.Control) (app.Result, error) { return s.app.Apply(ctx, c, o.ApplyRequest, ctl) })
	return err
}

func (s *session) preview(p plan.Plan, o *runFlags, reviewed bool) (out string) {
	p.Outputs = nil // the run ends with them
	if reviewed {
		out = s.page().PlanHead(&p)
	} else {
		out = s.page().Plan(&p, nil)
	}
	if o.RollbackOnFailure {
		out += s.page().OnFailure(&p, s.Types.Data, o.losses)
	}
	return out + "\n"
}

// execute runs a change with progress on stderr and a graceful Ctrl-C. Its result becomes the reply.
func (s *session) execute(eventsFile string, run func(app.Control) (app.Result, error)) (app.Result, error) {
	s.flushText()
	var sinks []event.Sink
	if eventsFile != "" {
		events, err := s.openEvents(eventsFile)
		if err != nil {
			return app.Result{}, err
		}
		defer events.close(s)
		sinks = append(sinks, events)
	}
	pg := s.page()
	pg.Color = pg.Color && s.Terminal.Err
	live := text.NewLive(s.Stderr, pg)
	r, err := run(app.Control{Sink: text.Sinks(append(sinks, live)...), Stop: s.interrupt.graceful()})
	s.interrupt.reset()
	live.Close()
	if err == nil {
		s.reportResult(&r)
	}
	return r, err
}

type eventLog struct {
	*text.Events
	file *os.File
}

// openEvents truncates the file for a command's first run, and appends for later ones.
func (s *session) openEvents(path string) (*eventLog, error) {
	mode := os.O_TRUNC
	if s.wroteEvents {
		mode = os.O_APPEND
	}
	f, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY|mode, 0o600)
	if err != nil {
		return nil, fmt.Errorf("open events file: %w", err)
	}
	s.wroteEvents = true
	return &eventLog{text.NewEvents(f), f}, nil
}

func (l *eventLog) close(s *session) {
	if err := errors.Join(l.Close(), l.file.Close()); err != nil {
		s.fail(err)
	}
}

var exitOfResult = map[event.Result]int{
	event.Unsure: deploy.ExitUncertain, event.Blocked: deploy.ExitBlocked, event.Stale: deploy.ExitBlocked, event.Failed: deploy.ExitError,
}

func (s *session) reportResult(r *app.Result) {
	for o := &r.Outcome; o != nil; o = o.Rollback {
		s.useSignalCode(o)
		for _, it := range o.Items {
			if code, bad := exitOfResult[it.Result]; bad && it.Reason != "" {
				s.rep.problem(Problem{Exit: code, ID: it.ID, Message: it.Reason, shown: true})
			}
		}
	}
	if r.Emergency != "" {
		s.rep.problem(Problem{Exit: deploy.ExitStore, Message: "the store could not be written; the evidence is in " + r.Emergency, shown: true})
	}
	if r.Backup != "" {
		s.rep.text += "backup " + clean.Clean(r.Backup) + "\n"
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

// nextStep prints the text of a finished step and starts a new reply, so that the last step decides the exit code.
func (s *session) nextStep() {
	s.flushText()
	s.rep = reply{stack: s.rep.stack}
}

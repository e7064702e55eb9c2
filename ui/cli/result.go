package cli

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/event"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text"
	"reclaim/ui/text/describe"
)

// execute runs what has no plan with progress on stderr and a graceful Ctrl-C. Its result becomes the reply.
func (s *session) execute(run func(prepare.Control) (runner.Result, error)) (runner.Result, error) {
	output, err := s.openRunOutput()
	if err != nil {
		return runner.Result{}, err
	}
	r, err := run(prepare.Control{Sink: output.sink(""), Stop: s.interrupt.graceful()})
	s.interrupt.reset()
	if err == nil {
		s.reportRepair(&r)
	}
	s.fail(output.close())
	return r, err
}

var exitOfResult = map[event.Result]int{
	event.Uncertain: deploy.ExitUncertain, event.Blocked: deploy.ExitBlocked, event.Stale: deploy.ExitBlocked, event.Failed: deploy.ExitError,
}

// reportRepair is reportResult for a run that edits the store by itself, such as a recovery. A log names the store's backup.
func (s *session) reportRepair(r *runner.Result) {
	pg := s.page()
	if r.Backup != "" && !pg.Brief {
		s.printf("backup %s", r.Backup)
	}
	s.reportResult(pg, r)
}

// reportResult makes the outcome of a run, and of its rollback, the reply.
func (s *session) reportResult(pg text.Page, r *runner.Result) {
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
	pg.AfterProgress = s.Terminal.Together && r.RunID != "" // then the progress lines are already there
	if s.watching != nil {
		pg.KnownOutputs = s.watching.knows(s.rep.stack, r.Outputs)
	}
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

// printShortfall says in one line how far each stack of an app has got.
func (r *runReport) printShortfall(planSet *prepare.PlanSet) {
	var parts []string
	for _, steps := range lists.GroupBy(planSet.Steps, r.fateOf) {
		paths := lists.Map(steps, func(step *prepare.Step) string { return step.Path })
		parts = append(parts, workspace.ShortList(paths)+" "+r.fateOf(steps[0]))
	}
	r.rep.text += r.page().Shortfall(words.Join(": ", planSet.Selection.Heading(), strings.Join(parts, "; ")))
}

func (r *runReport) fateOf(step *prepare.Step) string {
	run := r.ended[step]
	hasNoFailure := run == nil || run.Result == nil || run.Result.Exit == deploy.ExitBlocked
	switch {
	case step.Change != nil && step.Change.WasDeployed() && hasNoFailure:
		return "deployed already"
	case run == nil, run.Outdated, run.Result == nil && run.Err == nil:
		return "not started"
	case !run.Succeeded():
		return "not finished"
	case run.Result.Exit != deploy.ExitDone && run.Result.RunID == "":
		return "unchanged with work left"
	case run.Result.Exit != deploy.ExitDone && run.Part.Plan.Verb == plan.VerbRollback:
		return describe.RolledBackInPart
	case run.Result.Exit != deploy.ExitDone:
		return "live with work left"
	case run.Result.RunID == "":
		return "unchanged"
	}
	return "done"
}

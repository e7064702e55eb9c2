package cli

import (
	"context"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
)

var driftCommand = spec{
	use:     "drift [STACK]",
	aliases: []string{"refresh"},
	short:   "Find changes made outside Reclaim",
	long: `Compares each resource with what was last deployed. It needs no template and
changes nothing in AWS. Properties that AWS does not return are reported as
unverified, not as drift.

--accept records the current values of properties that the template does not
set. They are reported again only when they change. A change to a property that
the template sets is still reported as drift.

Exits 3 if resources are uncertain, and 4 if one could not be read.` + inferredHelp + deployedAppHelp,
	flags:    "detailed-exitcode all accept parallel context",
	flagHelp: flagHelp{"detailed-exitcode": "exit 2 if there is drift or an unfinished rollout"},
	anyArgs:  true,
	run:      onStackOrApp(1, (*session).drift),
}

type driftJSON struct {
	*plan.Drift
	Next []string `json:"next"`
}

func (s *session) drift(ctx context.Context, id record.StackID) error {
	d, next, err := s.app.Repair.Drift(ctx, id)
	if err != nil {
		return err
	}
	if s.opt.accept {
		d.NoteNotAccepted()
	}
	if s.opt.accept && len(d.SetOutside()) > 0 {
		return s.acceptDrift(ctx, d)
	}
	for _, it := range d.Items {
		message := string(it.State) + ": " + it.Detail
		switch {
		case it.State == verdict.DriftUnfinished:
			s.rep.shown(deploy.ExitUncertain, it.ID, message)
		case it.Unreadable():
			s.rep.shown(deploy.ExitBlocked, it.ID, message)
		}
	}
	if s.opt.detailedExit && (d.Drifted() || d.OwesWork()) {
		s.rep.codes = []int{deploy.ExitChanges}
	}
	s.rep.result = driftJSON{d, orEmpty(next)}
	s.rep.text = s.page().Drift(d, next)
	return nil
}

// acceptedJSON is the drift that was found, and the run that accepted its values from outside the template.
type acceptedJSON struct {
	*plan.Drift
	Accepted deploy.Outcome `json:"accepted"`
}

// acceptDrift shows what it accepts first, so that a log has the values.
func (s *session) acceptDrift(ctx context.Context, d *plan.Drift) error {
	s.rep.text = s.page().Accepting(d)
	r, err := s.execute(func(ctl prepare.Control) (runner.Result, error) { return s.app.Repair.AcceptDrift(ctx, d, ctl) })
	if r.RunID != "" {
		s.rep.result = acceptedJSON{d, r.Outcome}
	}
	return err
}

package stackinfo

import (
	"context"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/runevents"
)

// Past is all that is known of one run.
type Past struct {
	Journal
	Events []event.Envelope
	// Retold is set if this machine has no complete event file for the run. Events are then rebuilt from the journal,
	// which records no reads or waits.
	Retold bool
	Plan   *plan.Plan // nil if the run had none, or the store no longer keeps it
}

// Past returns the journal, events and plan of one run. It reads only the store.
func (si *Reader) Past(ctx context.Context, run record.Run) (Past, error) {
	var written []event.Envelope
	if err := si.eachEvent(run.ID, func(e event.Envelope) { written = append(written, e) }); err != nil {
		return Past{}, err
	}
	return si.Read(ctx, func(v record.View) (past Past, err error) {
		past.Journal, err = journalOf(v, run.Stack, run.ID)
		if err != nil {
			return past, err
		}
		past.Plan, err = plan.LoadUsable(v, run.Plan)
		if err != nil {
			return past, err
		}
		past.Events = written
		past.Retold = !coversRun(written, run)
		if past.Retold {
			past.Events = runevents.Retell(v, run, past.Plan, past.Steps)
		}
		return past, nil
	})
}

// coversRun reports whether a run's events appear complete: there are some, and if the run has ended, the last is
// event.Ended. A full disk can truncate an event file.
func coversRun(events []event.Envelope, run record.Run) bool {
	if len(events) == 0 {
		return false
	}
	_, ends := events[len(events)-1].Event.(event.Ended)
	return ends || run.Ended.IsZero()
}

// Timeline builds a timeline from all of the run's events.
func (p *Past) Timeline() *runevents.Timeline {
	timeline := &runevents.Timeline{}
	for _, e := range p.Events {
		timeline.Add(e)
	}
	return timeline
}

// PlanOfRun returns the plan with a run's fingerprint, or nil if the store no longer keeps it.
func (si *Reader) PlanOfRun(ctx context.Context, fingerprint string) (*plan.Plan, error) {
	return si.Read(ctx, func(v record.View) (*plan.Plan, error) { return plan.Load(v, fingerprint) })
}

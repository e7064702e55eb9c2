package deploy

import (
	"context"

	"reclaim/engine/diff"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// acceptVerb is the verb of a run that accepts drift.
const acceptVerb = "accept"

// Accept records the values that a drift check found set outside the template, so that later checks no longer report them (S29).
// It changes only the store, and returns an error only if the run did not start.
func Accept(ctx context.Context, env Env, d *plan.Drift) (Outcome, error) {
	found := d.SetOutside()
	items := lists.Map(found, func(it plan.DriftItem) event.Item {
		return event.Item{ID: it.ID, Gen: it.Gen, Type: it.Type, Physical: it.Physical, Action: acceptVerb}
	})
	return runStoreChanges(ctx, env, env.newLock(d.Stack, acceptVerb), items, nil, func(ctx context.Context, s *activeRun) ending {
		var changes []change
		for _, it := range found {
			rec := s.records.Generation(record.Ref{ID: it.ID, Gen: it.Gen})
			if rec == nil || rec.Rev != it.Rev {
				return ends(event.Stale, words.RunRecordChanged.With())
			}
			rec.Accepted = nil
			for _, f := range it.Fields { // These include the ones that were accepted before, and are still there.
				rec.Accepted = append(rec.Accepted, f.Marks...)
			}
			paths := lists.Map(plan.Outside(it.Fields), func(f diff.Field) value.Path { return f.Path })
			changes = append(changes, change{rec: rec, step: record.StepPersist(rec.ID), why: words.DriftAccepted.With(plan.JoinPaths(paths)).String()})
		}
		if err := s.journal.commit(ctx, changes...); err != nil {
			return s.writeFailed(err)
		}
		return done
	})
}

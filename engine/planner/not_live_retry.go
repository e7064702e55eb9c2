package planner

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// A release may make an edit that callers do not get, and then fail. The retry no longer has that edit, but its result
// is the one that people read, so the retry takes the warning from the plans of the failed attempts (S89).

// failedAttempts returns the plans of the deploys that have failed or were killed since the last release. It omits a
// plan that the store no longer has.
func (m *maker) failedAttempts(ctx context.Context) (attempts []*plan.Plan, _ error) {
	unreported := unreportedRuns(m.runs)
	failed := lists.Filter(m.runs, func(e record.Execution) bool {
		return e.Verb == record.VerbDeploy && e.HasStoppedShort() && !e.Refused && slices.Contains(unreported, e.ID)
	})
	if len(failed) == 0 {
		return nil, nil
	}
	err := m.env.Store.Read(ctx, func(v record.View) error {
		attempts = nil
		for _, e := range failed {
			p, err := plan.LoadUsable(v, e.Plan)
			if err != nil {
				return err
			}
			if p != nil {
				attempts = append(attempts, p)
			}
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("read the failed deploys of %s: %w", m.stack, err)
	}
	return attempts, nil
}

// unreportedRuns is record.UnreleasedRuns, but goes back past each deploy that was cut off in its clean-up. Such a
// deploy is live, but its retry has the result that people read.
func unreportedRuns(runs []record.Execution) []string {
	ids := record.UnreleasedRuns(runs)
	at := record.TargetBefore(runs, len(runs))
	wasCutOff := at >= 0 && runs[at].IsSuccessfulDeploy() && runs[at].IsCutOff()
	if !wasCutOff {
		return ids
	}
	return slices.Concat(ids, []string{runs[at].ID}, unreportedRuns(runs[:at]))
}

// editsLeftBy returns the items of p for the resources that failed attempts have edited or added without giving a
// snapshot's callers the change.
func (m *maker) editsLeftBy(attempts []*plan.Plan, snapshot *plan.Item, p *plan.Plan) (edits []*plan.Item) {
	for _, attempt := range attempts {
		then := attempt.Item(snapshot.ID, 0)
		if then == nil || then.Physical != snapshot.Physical { // The snapshot is newer than the attempt's edits.
			continue
		}
		made := map[string][]*plan.Item{}
		for _, it := range lists.Where(attempt.Items, (*plan.Item).IsNotLive) {
			if m.isStillInEffect(it) {
				made[it.Type] = append(made[it.Type], it)
			}
		}
		for _, it := range m.editsMissedBy(snapshot, made) {
			edits = append(edits, lists.Where(p.Items, func(now *plan.Item) bool { return now.ID == it.ID && !now.Removal })...)
		}
	}
	return edits
}

// isStillInEffect reports whether an item of an earlier plan was carried out, and has not been undone since.
func (m *maker) isStillInEffect(it *plan.Item) bool {
	recorded := m.state.Peek(it.ID)
	if recorded == nil || recorded.Refused() || !m.inTemplate(it.ID) {
		return false
	}
	params := value.OfMap(recorded.Params)
	wasWritten := func(f diff.Field) bool { return f.Changes() && !value.Equal(params.At(f.Path), f.Recorded) }
	return it.Action == action.Create || slices.ContainsFunc(it.Fields, wasWritten)
}

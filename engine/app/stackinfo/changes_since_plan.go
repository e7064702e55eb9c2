package stackinfo

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
)

// Since is what happened after a plan was made.
type Since struct {
	Edited  bool           // the template file has changed
	Runs    []record.Run   // newest first
	Changed []RecordChange // sorted by ID
}

// RecordChange names a resource whose record changed, and the last run that changed it. Run.Owner started that run.
type RecordChange struct {
	ID  string
	Run *record.Run
}

// ChangedSince returns what happened after a plan was made. It does not call AWS.
func (si *Reader) ChangedSince(ctx context.Context, p *plan.Plan) (Since, error) {
	since := Since{Edited: p.DeploysFiles() && si.CheckTemplateUnchanged(p) != nil}
	return si.Read(ctx, func(v record.View) (Since, error) {
		runs, err := workspace.RunsOf(v, p.Stack)
		lock, lockErr := si.LockOf(v, p.Stack)
		since.Runs = slices.DeleteFunc(runs, func(run record.Run) bool {
			stillRuns := lock != nil && lock.RunID == run.ID
			return run.Began.Before(p.MadeAt) && !run.Ended.After(p.MadeAt) && !stillRuns
		})
		if err := errors.Join(err, lockErr); err != nil || len(since.Runs) == 0 {
			return since, err
		}
		since.Changed, err = changedRecords(v, p, since.Runs)
		return since, err
	})
}

// changedRecords returns the records that runs have changed since p was made. The journal shows which run wrote a record,
// and the record's revision shows whether the plan already saw that write.
func changedRecords(v record.View, p *plan.Plan, runs []record.Run) ([]RecordChange, error) {
	writers := map[string]*record.Run{}
	err := EachStep(v, p.Stack, func(step *record.Step) {
		if i := slices.IndexFunc(runs, func(run record.Run) bool { return run.ID == step.RunID }); i >= 0 && step.ID != "" {
			writers[step.ID] = &runs[i]
		}
	})
	records, _, recordErr := v.Records(p.Stack)
	newest := map[string]record.Record{}
	for _, r := range records {
		newest[r.ID] = r
	}
	var changed []RecordChange
	find := p.Finder()
	for _, id := range slices.Sorted(maps.Keys(writers)) {
		it := cmp.Or(find(id, 0), &plan.Item{})
		plannedGen := it.Gen
		if it.Action == action.Replace {
			plannedGen-- // The item has the replacement's generation.
		}
		if now := newest[id]; now.Rev != it.Rev || now.Gen > plannedGen {
			changed = append(changed, RecordChange{id, writers[id]})
		}
	}
	return changed, errors.Join(err, recordErr)
}

// RunOf returns the newest run of a plan, or nil if the plan was never applied.
func (si *Reader) RunOf(ctx context.Context, p *plan.Plan) (*record.Run, error) {
	h, err := si.History(ctx, p.Stack)
	return RunOf(h.Runs, p), err
}

// IsRunOf reports whether run e applied plan p. It also compares times, because planning again can produce the same
// fingerprint.
func IsRunOf(run *record.Run, p *plan.Plan) bool {
	return run.Plan == p.Fingerprint && !run.Began.Before(p.MadeAt)
}

// RunOf returns the first element of runs that applied p, or nil.
func RunOf(runs []record.Run, p *plan.Plan) *record.Run {
	for i := range runs {
		if run := &runs[i]; IsRunOf(run, p) {
			return run
		}
	}
	return nil
}

package runevents

import (
	"cmp"
	"strings"
	"time"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// CorrectByStore gives a result to each task of a past run that has none, if the store shows one. A task that has
// written nothing becomes a task that has not started. steps are those of the run, and records are the stack's present records.
func (l *Timeline) CorrectByStore(run *record.Execution, steps []record.Step, records []record.Record) {
	lastSteps := map[record.Ref]record.Step{}
	wrote := map[string]bool{}
	for _, s := range lists.Filter(steps, concernsTask) {
		lastSteps[record.Ref{ID: s.ID, Gen: s.Gen}] = s
		wrote[s.ID] = true
	}
	byRef := map[record.Ref]*record.Record{}
	for i := range records {
		byRef[records[i].Ref()] = &records[i]
	}
	for _, t := range l.Tasks {
		last, hasStep := lastSteps[t.Ref()]
		isOpen := t.Result == "" || t.Result == event.Uncertain
		deletesFirst := t.Action == action.Replace && wrote[t.ID] // Those steps are of the old generation.
		switch {
		case hasStep && isOpen:
			t.Started = cmp.Or(t.Started, last.At)
			t.correct(last, byRef[t.Ref()])
		case isOpen && !run.HasStoppedShort():
			t.Result = event.Unchanged
		case !hasStep && !deletesFirst && t.Action != action.Watch:
			t.Started = time.Time{}
		}
	}
}

// correct sets the result that a task's last step and its record show, if any. r is nil if the record is gone.
func (t *Task) correct(last record.Step, r *record.Record) {
	isRemoval := t.Action == action.Delete || t.Action == action.Retain || t.Action == "" // A replaced generation has no action.
	switch {
	case last.IsCall() && strings.HasSuffix(last.Name, ":rejected"):
		t.Result = event.Failed
		t.Reason = last.Detail
	case r == nil && isRemoval:
		t.Result = event.Done
	case r == nil: // A recovery has deleted the object, or let it go.
		t.Result = event.Skipped
		t.Reason = ""
	case isRemoval:
	case r.Refused(), r.Incomplete != "":
		t.Result = event.Failed
		t.Reason = cmp.Or(r.Incomplete, last.Detail)
	case r.FailedUpdate != nil && r.InFlight == nil:
		t.Result = event.Failed
		t.Reason = r.FailedUpdate.Reason
	case !r.Status.Unfinished() && !r.Uncertain():
		t.Result = event.Done
	}
}

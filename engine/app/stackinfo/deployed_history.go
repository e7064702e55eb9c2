package stackinfo

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"reclaim/engine/model/record"
)

// HistoryEntry is what one run did to one generation of a resource.
type HistoryEntry struct {
	Run     string       `json:"run"`
	Verb    string       `json:"verb"`
	Owner   record.Owner `json:"owner"`
	At      time.Time    `json:"at"` // of its last step
	Gen     int          `json:"gen"`
	Create  bool         `json:"create,omitempty"`  // the run sent its create
	Calls   []string     `json:"calls,omitempty"`   // the other changing calls that it sent
	Refused string       `json:"refused,omitempty"` // AWS's response, if AWS rejected the last call
	Dropped bool         `json:"dropped,omitempty"` // the run removed its record
	Note    string       `json:"note,omitempty"`    // the latest detail text among its steps
}

// Histories returns what runs did to each resource of a stack, by logical ID and newest first. It reads only the store.
func (si *Reader) Histories(ctx context.Context, id record.StackID) (map[string][]HistoryEntry, error) {
	return si.Read(ctx, func(v record.View) (map[string][]HistoryEntry, error) {
		runs, runErr := v.Runs(id)
		byID := map[string]*record.Run{}
		for i := range runs {
			byID[runs[i].ID] = &runs[i]
		}
		records, _, recordErr := v.Records(id)
		renames := renamesOf(records)
		histories := map[string][]HistoryEntry{}
		stepErr := EachStep(v, id, func(step *record.Step) {
			if step.ID != "" && !renames.carry(histories, step) {
				histories[step.ID] = withStep(histories[step.ID], step, cmp.Or(byID[step.RunID], &record.Run{}))
			}
		})
		for _, history := range histories {
			slices.Reverse(history)
		}
		return histories, cmp.Or(runErr, recordErr, stepErr)
	})
}

// moveStep identifies a journal step that moves a record away from a logical ID, or to it.
type moveStep struct {
	run string
	id  string
	gen int
}

// renames carries histories from one ID to the next while a journal is read.
type renames struct {
	ahead    map[moveStep]string         // the new ID, by the step that leaves the old one
	underway map[moveStep][]HistoryEntry // histories in transit, by the step at the new ID; two resources can swap IDs
}

// renamesOf finds the moves of recorded resources within their stack.
func renamesOf(records []record.Record) renames {
	all := renames{ahead: map[moveStep]string{}, underway: map[moveStep][]HistoryEntry{}}
	for i := range records {
		to := records[i].Address()
		for _, d := range slices.Backward(records[i].MovedFrom) {
			if d.From.Stack == records[i].Stack.Name && to.Stack == d.From.Stack {
				all.ahead[moveStep{run: d.RunID, id: d.From.ID, gen: d.Gen}] = to.ID
			}
			to = d.From
		}
	}
	return all
}

// carry moves a history if the step is part of a rename. It reports whether the step leaves the old ID, which then has no history.
func (r renames) carry(histories map[string][]HistoryEntry, step *record.Step) (left bool) {
	if step.Name != record.StepMove(step.ID) {
		return false
	}
	at := moveStep{run: step.RunID, id: step.ID, gen: step.Gen}
	if to, ok := r.ahead[at]; ok {
		r.underway[moveStep{run: at.run, id: to, gen: at.gen}] = histories[step.ID]
		delete(r.ahead, at)
		delete(histories, step.ID)
		return true
	}
	if history, ok := r.underway[at]; ok {
		histories[step.ID] = history
		delete(r.underway, at)
	}
	return false
}

// withStep adds a step of a run to a resource's history, which is sorted oldest first.
func withStep(history []HistoryEntry, step *record.Step, run *record.Run) []HistoryEntry {
	// Skip bookkeeping steps, whose effect another entry already shows.
	if step.Name == record.StepRetired(step.ID, step.Gen) || step.Name == record.StepConfirmed(step.ID) {
		return history
	}
	i := slices.IndexFunc(history, func(t HistoryEntry) bool { return t.Run == step.RunID && t.Gen == step.Gen })
	if i < 0 {
		i = len(history)
		history = append(history, HistoryEntry{Run: step.RunID, Verb: run.Verb, Owner: run.Owner, Gen: step.Gen})
	}
	t := &history[i]
	t.At = step.At
	t.Note = cmp.Or(step.Detail, t.Note)
	call, when, isCall := callOf(step)
	switch {
	case isCall && when == record.CallRejected:
		t.Refused = step.Detail
	case isCall:
		t.Refused = ""
		if !slices.Contains(t.Calls, call) {
			t.Calls = append(t.Calls, call)
		}
	case step.Name == record.StepCreating(step.ID, step.Gen):
		t.Create = true
	case step.Name == record.StepDropped(step.ID):
		t.Dropped = true
	}
	return history
}

// callOf parses a step name that record.StepCall built. ok is false for any other step.
func callOf(step *record.Step) (call, when string, ok bool) {
	rest, ok := strings.CutPrefix(step.Name, "call:"+step.ID+":")
	call, when, hasTime := strings.CutLast(rest, ":")
	if !ok || !hasTime {
		return "", "", false
	}
	return call, when, true
}

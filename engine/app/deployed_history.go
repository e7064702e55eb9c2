package app

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"reclaim/engine/model/record"
)

// Touch is what one run did to one version of a resource.
type Touch struct {
	Run     string       `json:"run"`
	Verb    string       `json:"verb"`
	Owner   record.Owner `json:"owner"`
	At      time.Time    `json:"at"` // of its last step
	Gen     int          `json:"gen"`
	Create  bool         `json:"create,omitempty"`  // the run sent its create
	Calls   []string     `json:"calls,omitempty"`   // the other changing calls that it sent
	Refused string       `json:"refused,omitempty"` // AWS's answer, if it refused the last of them
	Dropped bool         `json:"dropped,omitempty"` // the run removed its record
	Note    string       `json:"note,omitempty"`    // of its last step that has one
}

// Histories returns what runs did to each resource of a stack, by logical ID and newest first. It reads only the store.
func (a *App) Histories(ctx context.Context, id record.StackID) (map[string][]Touch, error) {
	return read(ctx, a, func(v record.View) (map[string][]Touch, error) {
		runs, runErr := v.Executions(id)
		byID := map[string]*record.Execution{}
		for i := range runs {
			byID[runs[i].ID] = &runs[i]
		}
		histories := map[string][]Touch{}
		stepErr := eachStep(v, id, func(step *record.Step) {
			if step.ID != "" {
				histories[step.ID] = withStep(histories[step.ID], step, cmp.Or(byID[step.Execution], &record.Execution{}))
			}
		})
		for _, history := range histories {
			slices.Reverse(history)
		}
		return histories, cmp.Or(runErr, stepErr)
	})
}

// withStep adds a step of a run to a resource's history, which has the oldest touch first.
func withStep(history []Touch, step *record.Step, run *record.Execution) []Touch {
	// These only keep the books on what another touch shows.
	if step.Name == record.StepRetired(step.ID, step.Gen) || step.Name == record.StepConfirmed(step.ID) {
		return history
	}
	i := slices.IndexFunc(history, func(t Touch) bool { return t.Run == step.Execution && t.Gen == step.Gen })
	if i < 0 {
		i = len(history)
		history = append(history, Touch{Run: step.Execution, Verb: run.Verb, Owner: run.Owner, Gen: step.Gen})
	}
	t := &history[i]
	t.At = step.At
	t.Note = cmp.Or(step.Detail, t.Note)
	call, when, isCall := callOf(step)
	switch {
	case isCall && when == "rejected":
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

// callOf is the reverse of record.StepCall.
func callOf(step *record.Step) (call, when string, ok bool) {
	rest, ok := strings.CutPrefix(step.Name, "call:"+step.ID+":")
	last := strings.LastIndex(rest, ":")
	if !ok || last < 0 {
		return "", "", false
	}
	return rest[:last], rest[last+1:], true
}

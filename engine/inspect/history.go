package inspect

import (
	"slices"
	"strings"

	"reclaim/engine/input/cfn"
)

// history is a stack's events, oldest first.
type history []cfn.Event

// startsOperation is false for a rollback, which belongs to the operation that it undoes.
func startsOperation(e cfn.Event) bool {
	return e.OfStack && slices.Contains([]string{"CREATE_IN_PROGRESS", "UPDATE_IN_PROGRESS", "DELETE_IN_PROGRESS", "IMPORT_IN_PROGRESS"}, e.Status)
}

func startsRollback(e cfn.Event) bool {
	return e.OfStack && strings.HasSuffix(e.Status, "ROLLBACK_IN_PROGRESS")
}

func ofStack(e cfn.Event) bool { return e.OfStack }

func failed(status string) bool { return strings.HasSuffix(status, "_FAILED") }

// cancelled reports a failure that only says that another resource has failed.
func cancelled(e cfn.Event) bool {
	reason := strings.TrimSuffix(e.Reason, ".")
	return strings.HasPrefix(reason, "Resource ") && strings.HasSuffix(reason, " cancelled") && len(strings.Fields(reason)) == 3
}

// FirstFailure returns the earliest failure of a resource in a stack's last operation. events are the newest first.
func FirstFailure(events []cfn.Event) (first cfn.Event, found bool) {
	for _, e := range events {
		if !e.OfStack && failed(e.Status) && !cancelled(e) {
			first = e
			found = true
		}
		began := slices.Contains([]string{"IMPORT_IN_PROGRESS", "UPDATE_IN_PROGRESS"}, e.Status)
		if e.OfStack && began {
			break
		}
	}
	return first, found
}

// nameWasTaken reports a create that met another object. The event may carry that object's ID.
func nameWasTaken(e cfn.Event) bool {
	return e.Status == "CREATE_FAILED" && strings.Contains(strings.ToLower(e.Reason), "already exist")
}

// isDelete reports whether the events are those of a stack's delete.
func (h history) isDelete() bool { return len(h) > 0 && h[0].Status == "DELETE_IN_PROGRESS" }

// lastIndex returns -1 if no event matches.
func (h history) lastIndex(match func(cfn.Event) bool) int {
	for i, e := range slices.Backward(h) {
		if match(e) {
			return i
		}
	}
	return -1
}

// last returns the zero event if none matches.
func (h history) last(match func(cfn.Event) bool) cfn.Event {
	if i := h.lastIndex(match); i >= 0 {
		return h[i]
	}
	return cfn.Event{}
}

// aroundRollback cuts an operation at its first rollback. A later try that CloudFormation refuses seems to add only events of the stack.
func (h history) aroundRollback() (forward, back history) {
	if i := slices.IndexFunc(h, startsRollback); i >= 0 {
		return h[:i], h[i:]
	}
	return h, nil
}

// of returns the events of one resource.
func (h history) of(id string) (own history) {
	for _, e := range h {
		if !e.OfStack && e.LogicalID == id {
			own = append(own, e)
		}
	}
	return own
}

// newest returns the last event of each resource or object, as key tells them apart, in the order of those events.
func (h history) newest(key func(cfn.Event) string) (out history) {
	seen := map[string]bool{}
	for _, e := range slices.Backward(h) {
		if !e.OfStack && !seen[key(e)] {
			seen[key(e)] = true
			out = append(out, e)
		}
	}
	slices.Reverse(out)
	return out
}

func byResource(e cfn.Event) string { return e.LogicalID }
func byObject(e cfn.Event) string   { return e.Type + " " + e.Physical }

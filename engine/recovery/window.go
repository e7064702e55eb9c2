package recovery

import (
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/support/crash"
)

// A difference between clocks below clockTolerance proves nothing (S12).
const clockTolerance = 5 * time.Minute

// serviceNow returns the time by the service's clock: the Date of the last read, or else our clock with the offset that the preflight measured.
func (q *inquiry) serviceNow() time.Time {
	var last time.Time
	for _, l := range q.Looks {
		if l.At.After(last) {
			last = l.At
		}
	}
	if last.IsZero() {
		return q.Now.Add(q.intent.Offset)
	}
	return last
}

// lastSend returns the time of the last send or acknowledgement by the service's clock. It is zero if nothing can have been executed.
func (q *inquiry) lastSend() time.Time {
	last := q.Record.AckedAt
	if q.answer != nil && q.answer.EndedAt.After(last.Add(q.intent.Offset)) {
		last = q.answer.EndedAt.Add(-q.intent.Offset)
	}
	for _, a := range q.attempts() {
		metEarlierTry := a.Outcome == verdict.Exists && !last.IsZero() // That one may have run only just before.
		if (a.MaybeExecuted() || metEarlierTry) && a.SentAt.After(last) {
			last = a.SentAt
		}
	}
	if last.IsZero() {
		return last
	}
	return last.Add(q.intent.Offset)
}

// windowLeft returns how much longer a missing object may simply not be visible yet. For example, IAM may return
// NoSuchEntity for a role that it created seconds ago. "Not found" means that the object does not exist only once the
// result is zero or less (S12).
func (q *inquiry) windowLeft() time.Duration {
	sent := q.lastSend()
	if sent.IsZero() {
		return 0
	}
	//seed:recovery-window
	return sent.Add(crash.Scale(q.schema.Window)).Sub(q.serviceNow())
}

// arrivalLeft is windowLeft for a request that has reached the service only at the end of its deadline.
func (q *inquiry) arrivalLeft() time.Duration {
	return q.windowLeft() + crash.Scale(q.schema.Deadlines.Call)
}

// deletionWindow returns how much longer reads may still show a replaced generation whose delete was sent.
func (q *inquiry) deletionWindow(r *record.Record) time.Duration {
	if r.Status != record.Deleting {
		return 0
	}
	return r.TouchedAt.Add(q.intent.Offset + crash.Scale(q.schema.Window)).Sub(q.serviceNow())
}

// tagsLag reports whether our create may have created the untagged objects that were found, and their tags may still
// appear.
func (q *inquiry) tagsLag() bool {
	tagged := func(o *object) bool { return !q.schema.Untagged(&o.Observation) }
	noneTagged := len(q.remaining) > 0 && !slices.ContainsFunc(q.remaining, tagged)
	//seed:late-tags
	return q.windowLeft() > 0 && noneTagged && q.intent.MaybeExecuted()
}

package stackinfo

import (
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/crash"
	"reclaim/engine/support/lists"
)

// addWait sets s.CallsEndBy, so that the user knows of the wait before starting a run. It is only a forecast. The run
// measures the silence of the store again when it takes the lock (S46).
func (si *Reader) addWait(s *Status, records []record.Record, runs []record.Run) {
	open := lists.Where(records, func(r *record.Record) bool { return r.InFlight.Unanswered() || r.UnansweredCreate() != nil })
	isRunning := s.Lock != nil && s.Lock.Alive == resource.Yes
	if len(open) == 0 || isRunning {
		return
	}
	next := record.Run{Owner: si.Owner(), Began: si.Now()}
	if s.Lock != nil && !s.Lock.LastWrite.IsZero() {
		next.Silence = max(next.Began.Sub(s.Lock.LastWrite)-record.SilenceMargin, 0)
	}
	await := func(sender string, sent time.Time, deadline time.Duration) {
		isLocal := func(run record.Run) bool { return run.ID == sender && run.Owner.SharesClock(next.Owner) }
		if !slices.ContainsFunc(runs, isLocal) {
			sent = record.SentBy(runs, sender, next)
		}
		if end := sent.Add(deadline); end.After(next.Began) && end.After(s.CallsEndBy) {
			s.CallsEndBy = end
		}
	}
	for _, r := range open {
		call, create := r.InFlight, r.UnansweredCreate()
		schema, isKnown := si.Types.Lookup(r.Type)
		if !isKnown || schema.Local {
			continue
		}
		if call.Unanswered() {
			await(call.RunID, call.SentAt, call.Deadline)
		}
		if create != nil && r.AckedAt.IsZero() {
			await(create.RunID, create.SentAt, crash.Scale(schema.Deadlines.Call))
		}
	}
}

package store

import (
	"context"
	"time"

	"reclaim/engine/model/record"
	"reclaim/store/teamlog"
)

// This file measures record.Lock.Silence, which shortens the wait for a dead run's last call (S46). Any failure gives a
// silence of zero, and so the full wait.

// mostUnlockedEntries is how many plans and decisions are skipped on the way back to the last entry of a run.
const mostUnlockedEntries = 4

// A silence is the time for which no run had written to a stack, when its log ended at a position.
type silence struct {
	length time.Duration
	at     teamlog.Position
}

// measureSilence asks the bucket how old a stack's last entry of a run is. It sends no request unless a run has stopped
// short, because only such a run can have left a call.
func (s *Store) measureSilence(ctx context.Context, stack record.StackID) silence {
	if s.team == nil || s.team.Offline {
		return silence{}
	}
	began := time.Now()
	var newest position
	var mayHaveOpenCall bool
	err := s.live.read(func(v *view) error {
		runs, err := v.Runs(stack)
		if err != nil {
			return err
		}
		mayHaveOpenCall = len(record.OpenRuns(runs)) > 0
		newest, err = v.position(stack)
		return err
	})
	if err != nil || !mayHaveOpenCall {
		return silence{}
	}
	entry, err := s.team.log.Verify(ctx, stack, newest.Position)
	for skipped := 0; err == nil && entry.Run == "" && skipped < mostUnlockedEntries; skipped++ {
		entry, err = s.team.log.Verify(ctx, stack, entry.Follows)
	}
	if err != nil || !entry.IsDated {
		return silence{}
	}
	return silence{length: max(began.Sub(entry.Written)-record.SilenceMargin, 0), at: newest.Position}
}

// confirmedIn returns the length of the silence, or zero if the log has grown since. The run may then be alive.
func (q silence) confirmedIn(t *tx, stack record.StackID) (time.Duration, error) {
	if q.length == 0 {
		return 0, nil
	}
	now, err := t.position(stack)
	if err != nil || now.Position != q.at {
		return 0, err
	}
	return q.length, nil
}

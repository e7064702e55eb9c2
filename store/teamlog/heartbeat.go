package teamlog

import (
	"context"
	"errors"
	"time"

	"reclaim/engine/model/record"
	"reclaim/store/bucket"
)

func heartbeatKey(s record.StackID) string { return "alive/" + name(s) }

// Beat shows that a run is alive, so that a long wait does not look like a crash.
func (l *Log) Beat(ctx context.Context, s record.StackID, run string) error {
	return bucket.Update(ctx, l.Bucket, heartbeatKey(s), func([]byte) ([]byte, error) { return []byte(run), nil })
}

// LastBeat returns the time of a run's last heartbeat on this machine's clock, or zero if there is none.
func (l *Log) LastBeat(ctx context.Context, s record.StackID, run string) (time.Time, error) {
	o, err := l.Bucket.Get(ctx, heartbeatKey(s))
	if errors.Is(err, bucket.ErrNotFound) {
		return time.Time{}, nil
	}
	if err != nil || string(o.Body) != run {
		return time.Time{}, err
	}
	return time.Now().Add(-o.Age), nil
}

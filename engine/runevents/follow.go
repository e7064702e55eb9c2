// Package runevents lets other processes follow a run without slowing it down.
//
// On the run's machine they read its event file. On other machines they read a team store's journal, which has less detail.
// Either way the events are folded into a [Timeline], which is where to start reading.
//
// Nothing here decides anything about a resource, and no failure to write or read events may stop a run.
package runevents

import (
	"context"
	"encoding/json"
	"io"
	"time"

	smithytime "github.com/aws/smithy-go/time"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
)

// Files are the event files beside a store, with one event per line.
type Files interface {
	SpoolWriter(run string) (io.WriteCloser, error)
	// ReadSpool calls line for each complete line from an offset on, and returns the offset of the next.
	ReadSpool(run string, offset int64, line func([]byte)) (int64, error)
}

// Replay visits the events that a run has written so far. Those of old runs are deleted.
func Replay(files Files, run string, visit func(event.Envelope)) error {
	_, err := files.ReadSpool(run, 0, decode(visit))
	return err
}

// HasLeftLock reports whether a run has ended without releasing its lock.
func HasLeftLock(files Files, run string) (bool, error) {
	var lastLine []byte
	_, err := files.ReadSpool(run, 0, func(line []byte) { lastLine = line })
	var last event.Event
	decode(func(e event.Envelope) { last = e.Event })(lastLine)
	ended, hasEnded := last.(event.Ended)
	return hasEnded && !ended.Released, err
}

// decode skips lines that it cannot decode: a newer version may have written them.
func decode(visit func(event.Envelope)) func([]byte) {
	return func(line []byte) {
		var e event.Envelope
		if json.Unmarshal(line, &e) == nil {
			visit(e)
		}
	}
}

// A Source gives each event of one run once.
type Source struct {
	every time.Duration // divides a second
	// poll emits what is new, and reports whether more can come.
	poll func(ctx context.Context, emit func(event.Envelope)) (more bool, err error)
}

// File reads a run's event file.
func File(files Files, run string) Source {
	var offset int64
	return Source{100 * time.Millisecond, func(_ context.Context, emit func(event.Envelope)) (_ bool, err error) {
		offset, err = files.ReadSpool(run, offset, decode(emit))
		return true, err
	}}
}

// Follow sends events to sink until the run ends, and returns its last event. That is nil if the run died first.
// It asks dead about the run's process once a second.
func (s Source) Follow(ctx context.Context, dead func() bool, sink event.Sink) (end *event.Ended, _ error) {
	for waited := time.Duration(0); ; waited += s.every {
		last := waited%time.Second == 0 && dead()
		if last { // it may have finished just before it exited
			ctx = record.Latest(ctx)
		}
		more, err := s.poll(ctx, func(e event.Envelope) {
			sink.Emit(e)
			if ended, ok := e.Event.(event.Ended); ok {
				end = &ended
			}
		})
		if end != nil || err != nil {
			return end, err
		}
		if last || !more {
			return nil, nil
		}
		if err := smithytime.SleepWithContext(ctx, s.every); err != nil {
			return nil, err
		}
	}
}

// DiedError says that a watched run died before it ended.
type DiedError struct {
	RunID  string
	Locked bool // it left its lock
}

func (e *DiedError) Error() string {
	if e.Locked {
		return "the process of " + e.RunID + " is dead, and left its lock"
	}
	return "the process of " + e.RunID + " is dead, and its lock is gone: somebody has recovered it, or its last events were not written"
}

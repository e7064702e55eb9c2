package runevents

import (
	"fmt"
	"io"
	"sync"
	"time"

	"reclaim/engine/model/event"
)

// Writer is an event.Sink that writes NDJSON. It batches writes for flushEvery, since large runs have too many events for a write each. An
// event after a pause is written at once, so that a killed run leaves its last step.
type Writer struct {
	mu      sync.Mutex
	next    []event.Envelope // buffered output
	waiting bool             // a write is scheduled

	writing sync.Mutex // keeps lines in order without blocking Emit
	w       io.Writer
	lines   []byte // reused for each write
	err     error
}

const flushEvery = 100 * time.Millisecond

// NewWriter writes to w.
func NewWriter(w io.Writer) *Writer { return &Writer{w: w} }

// Emit queues an event. A run's first and last events are written at once, so that even an early kill leaves a trace. After a failed write
// nothing more is written. The text of a release's test is left out, because it may have secrets that Reclaim does not know.
func (s *Writer) Emit(e event.Envelope) {
	if phase, isPhase := e.Event.(event.Phase); isPhase && phase.Phase == event.Testing {
		phase.Detail = ""
		e.Event = phase
	}
	s.mu.Lock()
	s.next = append(s.next, e)
	pause := !s.waiting
	s.waiting = true
	s.mu.Unlock()
	if pause {
		time.AfterFunc(flushEvery, s.due)
	}
	_, first := e.Event.(event.Began)
	_, last := e.Event.(event.Ended)
	if pause || first || last {
		s.write()
	}
}

// due writes the queue, and schedules itself again unless the queue was empty.
func (s *Writer) due() {
	s.mu.Lock()
	s.waiting = len(s.next) > 0
	more := s.waiting
	s.mu.Unlock()
	if more {
		s.write()
		time.AfterFunc(flushEvery, s.due)
	}
}

// write flushes the buffer. It keeps the first error for Close.
func (s *Writer) write() {
	s.writing.Lock()
	defer s.writing.Unlock()
	s.mu.Lock()
	next := s.next
	s.next = make([]event.Envelope, 0, len(next)) // The next batch is likely as large.
	s.mu.Unlock()
	if s.err != nil || len(next) == 0 {
		return
	}
	s.lines = s.lines[:0]
	for _, e := range next {
		line, err := e.MarshalJSON()
		if err != nil {
			s.err = fmt.Errorf("write events: %w", err)
			break
		}
		s.lines = append(s.lines, line...)
		s.lines = append(s.lines, '\n')
	}
	if _, err := s.w.Write(s.lines); err != nil && s.err == nil {
		s.err = fmt.Errorf("write events: %w", err)
	}
}

// Close flushes and returns the first write error. It leaves the writer open.
func (s *Writer) Close() error {
	s.write()
	s.writing.Lock()
	defer s.writing.Unlock()
	return s.err
}

// Tee gives each event to every sink that is not nil, in order.
func Tee(sinks ...event.Sink) event.Sink {
	return event.SinkFunc(func(e event.Envelope) {
		for _, s := range sinks {
			if s != nil {
				s.Emit(e)
			}
		}
	})
}

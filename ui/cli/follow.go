package cli

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/event"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/ui/text"
)

// progress is how far the execution that holds a stack is, from the spool of its events; nil when there is none.
func (s *session) progress(dir, execution string) (*text.Progress, error) {
	var failed error
	p := text.ProgressOf(func(yield func(event.Envelope)) { failed = s.spooled(dir, execution, yield) })
	if failed != nil || p.Events == 0 {
		return nil, failed
	}
	return p, nil
}

// spooled calls each for the events that an execution has left so far.
func (s *session) spooled(dir, execution string, each func(event.Envelope)) error {
	return s.Spooled(dir, execution, func(line []byte) {
		var e event.Envelope
		if json.Unmarshal(line, &e) == nil { // what a newer version writes is passed over
			each(e)
		}
	})
}

// aliveEvery is how often a follower looks whether the process that it follows lives.
const aliveEvery = time.Second

// follow prints the events of the execution that holds a stack as lines, from its beginning to its end. It takes no lock
// and reads nothing but the events while the run lives, so that it costs the run nothing.
func (s *session) follow(ctx context.Context, typed string) error {
	if s.json {
		return usage("--follow prints lines for people; for programs: deploy --events FILE, or status --json again and again")
	}
	st, err := s.openStore(false, false)
	if err != nil {
		return err
	}
	defer st.Close()
	hold, err := read(ctx, st, func(v record.View) (*record.Hold, error) {
		id, err := findStack(v, typed, s.where)
		if err != nil {
			return nil, err
		}
		s.rep.stack = id.String()
		return holdIn(v, id)
	})
	switch {
	case err != nil:
		return err
	case hold == nil:
		s.rep.text = s.rep.stack + " is not held: nothing runs.\n"
		return nil
	}
	live := text.NewLive(flushed{s.out}, s.page())
	defer live.Close()
	o, err := s.watch(ctx, st, *hold, live)
	if died, ok := errors.AsType[*text.DiedError](err); ok {
		s.rep.text = fmt.Sprintf("%s. Next: %s\n", died, strings.Join(o.Next, "; "))
		return nil
	}
	if err == nil {
		s.rep.text = fmt.Sprintf("%s: %s (exit %d)\n", o.Execution, o.Summary, o.Exit)
	}
	return err
}

// flushed is stdout for lines that are read as they come.
type flushed struct{ out *stdout }

func (f flushed) Write(p []byte) (int, error) {
	n, err := f.out.Write(p)
	if err == nil {
		err = f.out.Flush()
	}
	return n, err
}

// errOver ends a watch: the execution is over, or its process is.
var errOver = errors.New("over")

// watch gives sink the events of the execution that holds a stack, from its beginning, until its last event, and returns
// the outcome that this tells. Where its process dies without one it returns *text.DiedError, and an outcome that names the
// commands to go on with. The end of ctx ends it with ctx's error.
func (s *session) watch(ctx context.Context, st Store, h record.Hold, sink event.Sink) (deploy.Outcome, error) {
	o := deploy.Outcome{Execution: h.Execution}
	running, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	go s.untilDead(running, h, stop)
	ended, lines := false, 0
	take := func(line []byte) {
		lines++
		var e event.Envelope
		if ended || json.Unmarshal(line, &e) != nil { // what a newer version writes is passed over
			return
		}
		sink.Emit(e)
		if end, over := e.Event.(event.Ended); over {
			ended = true
			o.Summary, o.Exit, o.Exits, o.Next = end.Summary, end.Exit, end.Exits, end.Next
			stop(errOver)
		}
	}
	err := s.Follow(running, st.Dir(), h.Execution, take)
	if !errors.Is(context.Cause(running), errOver) {
		return o, err
	}
	skip, n := lines, 0 // what it wrote last, just before it was seen to be dead
	if err := s.Spooled(st.Dir(), h.Execution, func(line []byte) {
		if n++; n > skip {
			take(line)
		}
	}); err != nil {
		return o, err
	}
	if ended {
		return o, nil
	}
	return s.afterDeath(ctx, st, h, o)
}

// afterDeath says what a dead process left, and how to go on.
func (s *session) afterDeath(ctx context.Context, st Store, h record.Hold, o deploy.Outcome) (deploy.Outcome, error) {
	died := &text.DiedError{Execution: h.Execution}
	err := st.Read(ctx, func(v record.View) error {
		now, err := holdIn(v, h.Stack)
		word := stackArg(v, h.Stack)
		if died.Held = now != nil && now.Execution == h.Execution; died.Held {
			o.Exit, o.Exits, o.Next = deploy.ExitHeld, []int{deploy.ExitHeld}, s.afterHeld(word, s.holdOf(*now))
		} else {
			o.Next = []string{s.line("status", word)}
		}
		return err
	})
	if err != nil {
		return o, err
	}
	return o, died
}

// untilDead ends a watch when the process that holds the stack is dead for certain.
func (s *session) untilDead(ctx context.Context, h record.Hold, stop context.CancelCauseFunc) {
	tick := time.NewTicker(aliveEvery)
	defer tick.Stop()
	for {
		if s.Alive(h.Owner) == resource.No {
			stop(errOver)
			return
		}
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
}

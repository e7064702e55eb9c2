package explore_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"time"

	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/resource"
)

// process is one process of ours. It dies, stalls, or finds its disk full where the schedule says so. A dead process changes
// nothing any more and sees nothing any more; what the engine still runs through has no effect.
type process struct {
	x         *run
	name      string
	execution string // whose hold it has, or had
	dead      bool
	full      bool              // the disk is: the store takes nothing more
	stalled   chan struct{}     // closed when it wakes
	paused    chan struct{}     // it stalls: whoever waits for it goes on
	over      chan struct{}     // closed when it has ended
	woken     bool              // it has woken and done nothing yet
	astray    int               // answers of Verify that are still to lead elsewhere
	lookedAt  map[string]int    // by place: the last change that its last look can have shown
	unseen    map[string]string // by type: what became of its last look, where that showed nothing
	misled    bool              // one of its reads went wrong
	fate      string            // of its last changing call
	lastCall  string            // its last changing call
	sawFailed int               // reads in a row that showed a failed object since its last changing call
	unacked   string            // nonce of a create that was answered well and has to be recorded next
	plan      *plan.Plan        // that it carries out; nil: none
	text      stack             // that it was made from
	planned   int               // the last change before that was made
	decided   []decided         // what it carries out of an operator's decisions
}

// place is where a look is at: one key of a type, or, without one, all objects of the type.
func place(typ string, key resource.Key) string {
	if len(key) == 0 {
		return typ
	}
	return fmt.Sprint(typ, key)
}

// lastLook is the last change that a look of the process can have shown of an object.
func (p *process) lastLook(typ string, key resource.Key) int {
	return max(p.lookedAt[typ], p.lookedAt[place(typ, key)])
}

var errDead = errors.New("the process is dead")

// step is where something may happen to the process around what it does: f. It reports errDead once the process is dead.
func (p *process) step(where string, f func() error) error {
	if p.dead {
		return errDead
	}
	p.x.mayWake(p, where)
	if p.full {
		return fmt.Errorf("%w: no space left on device", record.ErrWrite)
	}
	options := []string{"dies after it", "is refused by a full disk"}
	if p.x.asleep == nil {
		options = append(options, "stalls after it")
	}
	what := p.x.fault(p.name+": "+where, options...)
	if what == "is refused by a full disk" {
		if p.full = true; p.unacked != "" && !p.x.acked(p.unacked) {
			p.x.owed[p.unacked] = p
		}
		return fmt.Errorf("%w: no space left on device", record.ErrWrite)
	}
	err := f()
	p.x.known, p.woken = nil, false
	return p.end(what, err)
}

// end lets the process die or stall after what it did.
func (p *process) end(what string, err error) error {
	switch what {
	case "dies after it":
		p.dead = true
		return errDead
	case "stalls after it":
		p.stall()
	}
	return err
}

// stall hands over to whoever is to go on meanwhile, and waits until it is woken.
func (p *process) stall() {
	p.stalled = make(chan struct{})
	p.x.asleep = p
	p.x.note("%s stalls", p.name)
	p.paused <- struct{}{}
	<-p.stalled
	p.woken = true
	p.x.note("%s wakes", p.name)
}

// Now and Sleep make the process a deploy.Clock.
func (p *process) Now() time.Time { return p.x.clock.now }

func (p *process) Sleep(ctx context.Context, d time.Duration) error {
	if p.dead {
		return errDead
	}
	p.x.clock.pass(max(d, tick))
	return ctx.Err()
}

// processStore is the real store as one process has it.
type processStore struct {
	record.Store
	p *process
}

func (s processStore) Read(ctx context.Context, f func(record.View) error) error {
	if s.p.dead {
		return errDead
	}
	return s.Store.Read(ctx, f)
}

func (s processStore) Write(ctx context.Context, f record.Fence, fn func(record.Tx) error) error {
	return s.p.step("a commit", func() error {
		err := s.Store.Write(ctx, f, fn)
		if err == nil {
			maps.DeleteFunc(s.p.x.sent, func(_ string, last sent) bool { return last.by == s.p })
		}
		if err == nil && f.Execution != s.p.x.holder {
			s.p.x.broken("S33: execution %s committed, and %s holds the stack", f.Execution, s.p.x.holder)
		}
		return err
	})
}

func (s processStore) Acquire(ctx context.Context, h record.Hold) (record.Hold, error) {
	return s.held(h, "the commit of its hold", func() (record.Hold, error) { return s.Store.Acquire(ctx, h) })
}

func (s processStore) Take(ctx context.Context, from string, h record.Hold) (record.Hold, error) {
	return s.held(h, "the commit of the hold that it takes", func() (record.Hold, error) { return s.Store.Take(ctx, from, h) })
}

func (s processStore) held(h record.Hold, where string, f func() (record.Hold, error)) (out record.Hold, err error) {
	err = s.p.step(where, func() (err error) {
		if out, err = f(); err != nil {
			return err
		}
		x := s.p.x
		if out.Epoch <= x.epoch {
			x.broken("S33: epoch %d was given after %d", out.Epoch, x.epoch)
		}
		x.epoch, x.holder, s.p.execution = out.Epoch, h.Execution, h.Execution
		return nil
	})
	return out, err
}

func (s processStore) Release(ctx context.Context, f record.Fence, e record.Execution) error {
	return s.p.step("the commit that releases its hold", func() error {
		err := s.Store.Release(ctx, f, e)
		if err == nil {
			s.p.x.holder = ""
		}
		return err
	})
}

func (s processStore) AddEvidence(ctx context.Context, e record.Evidence) error {
	return s.p.step("the commit of evidence", func() error { return s.Store.AddEvidence(ctx, e) })
}

func (s processStore) Emergency(e []record.Evidence) (string, error) {
	if s.p.dead {
		return "", errDead
	}
	return s.Store.Emergency(e)
}

// processCloud is the cloud as one process reaches it.
type processCloud struct{ p *process }

func (c processCloud) Machine() string { return "machine" }

func (c processCloud) Verify(context.Context) (resource.Scope, error) {
	switch {
	case c.p.dead:
		return resource.Scope{}, c.p.x.failure(resource.Uncertain, "Verify", errDead)
	case c.p.astray > 0:
		c.p.astray--
		return elsewhere, nil
	}
	return scope, nil
}

func (c processCloud) Provider(typ string) (resource.Provider, bool) {
	schema, ok := schemas[typ]
	if !ok {
		return nil, false
	}
	b := provider{c.p, schema}
	switch typ {
	case typeAssigned, typeNatural, typeChild:
		return finder{b}, true
	case typeKey:
		return listing{remembering{b}}, true
	case typeToken, typeQueue, typeGroup:
		return remembering{b}, true
	}
	return b, true
}

//go:build long

package explore_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
)

// process is one run of the program. Once it is dead, its goroutine continues without any effect.
type process struct {
	x            *run
	name         string
	runID        string // the run ID of its lock
	dead         bool
	full         bool              // the disk is full
	stalled      chan struct{}     // closed when it wakes
	paused       chan struct{}     // receives when it stalls
	over         chan struct{}     // closed when it has ended
	woken        bool              // it has woken and done nothing yet
	wrongAccount int               // how many more Verify calls return another account
	readAt       map[string]int    // by key: the newest change that its last read could show
	unseen       map[string]string // by type: the fault of its last read
	readFailed   bool              // one of its reads went wrong
	fate         string            // of its last changing call
	lastCall     string            // its last changing call
	sawFailed    int               // reads in a row that showed a failed object since its last changing call
	unacked      string            // nonce of an acknowledged create that it must record next
	plan         *plan.Plan        // nil in a recovery
	text         stack             // the plan's template
	planned      int               // the newest change before the plan
	decided      []decided         // the user's decisions
}

// place names what a read covers: one key, or the whole type.
func place(typ string, key resource.Key) string {
	if len(key) == 0 {
		return typ
	}
	return fmt.Sprint(typ, key)
}

// searchFor names what the search for one nonce covers.
func searchFor(nonce string) string { return "nonce " + nonce }

// lastRead returns the newest change that the process's reads of an object could show.
func (p *process) lastRead(typ string, key resource.Key) int {
	return max(p.readAt[typ], p.readAt[place(typ, key)])
}

var errDead = errors.New("the process is dead")

// step runs the commit f and lets the schedule inject a fault.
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
	if p.unacked != "" && p.x.acked(p.unacked) { // a later run may delete that record
		p.unacked = ""
	}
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

// stall blocks until the process is woken. Others run meanwhile.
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

// processStore wraps the real store with one process's faults.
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
		if err == nil && f.RunID != s.p.x.holder {
			s.p.x.broken("S33: execution %s committed, and %s holds the stack", f.RunID, s.p.x.holder)
		}
		return err
	})
}

func (s processStore) Acquire(ctx context.Context, h record.Lock) (record.Lock, error) {
	return s.held(h, "the commit of its lock", func() (record.Lock, error) { return s.Store.Acquire(ctx, h) })
}

func (s processStore) Take(ctx context.Context, from string, h record.Lock) (record.Lock, error) {
	return s.held(h, "the commit of the lock that it takes", func() (record.Lock, error) { return s.Store.Take(ctx, from, h) })
}

func (s processStore) held(h record.Lock, where string, f func() (record.Lock, error)) (out record.Lock, err error) {
	err = s.p.step(where, func() (err error) {
		if out, err = f(); err != nil {
			return err
		}
		x := s.p.x
		if out.Epoch <= x.epoch {
			x.broken("S33: epoch %d was given after %d", out.Epoch, x.epoch)
		}
		x.epoch, x.holder, s.p.runID = out.Epoch, h.RunID, h.RunID
		return nil
	})
	return out, err
}

func (s processStore) Release(ctx context.Context, f record.Fence, run record.Run) error {
	return s.p.step("the commit that releases its lock", func() error {
		err := s.Store.Release(ctx, f, run)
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
	case c.p.wrongAccount > 0:
		c.p.wrongAccount--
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
		return tokenFinder{tokenProvider{b}}, true
	case typeToken, typeQueue, typeGroup:
		return tokenProvider{b}, true
	}
	return b, true
}

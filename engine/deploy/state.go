package deploy

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
)

// shared is the state that all tasks of a run share.
type shared struct {
	env        Env
	stack      record.StackID
	stores     []string // our store ID and its ancestors
	resumeArgs []string // arguments of the command to suggest next; may be nil
	lock       record.Lock
	journal    *journal
	out        *emitter
	halt       *halt
	known      *plan.Known
	nests      *plan.Nests
	atStart    *plan.State
	hosts      map[string]record.Owner // of earlier runs; see loadHosts
	slots      chan struct{}           // one slot for each of --parallel

	leftOut  atomic.Int64 // see record.Execution
	siblings siblings
	turns    sync.Map // shared object → *sync.Mutex
	used     sync.Map // record.Ref → when this run last changed something that depends on it
}

// begin reads the stack's state under the lock.
func begin(ctx context.Context, env Env, lock record.Lock, parallel int) (*shared, error) {
	state, err := plan.ReadState(ctx, env.Store, lock.Stack)
	if err != nil {
		return nil, err
	}
	if len(state.Bad) > 0 {
		return nil, fmt.Errorf("%w: %s: %s. Nothing was changed; see: %s",
			plan.ErrBadRecords, state.Bad[0].Key, state.Bad[0].Reason, env.Flags.Line("state", "check"))
	}
	s := newShared(env, lock, state, parallel)
	return s, s.loadHosts(ctx)
}

func newShared(env Env, lock record.Lock, state plan.State, parallel int) *shared {
	out := &emitter{execution: lock.Execution, clock: env.Clock, sink: env.Sink}
	h := &halt{onDrain: func(why string) { out.emit(event.Draining{Why: why}) }}
	j := newJournal(env.Store, env.Clock, h)
	j.fence = lock.Fence()
	state.ClampTimes(env.Clock.Now().UTC())
	j.load(state.Records, state.Tombs)
	s := &shared{env: env, stack: lock.Stack, stores: state.Stores, lock: lock, journal: j, out: out, halt: h, known: plan.NewKnown(),
		atStart: &state, slots: make(chan struct{}, cmp.Or(parallel, plan.DefaultParallel))}
	if env.Cloud != nil { // a run that changes only the store has none
		s.nests = plan.NewNests(env.Cloud.Provider, &state)
	}
	return s
}

// abort unlocks a run that could not start, and returns why.
func abort(ctx context.Context, env Env, lock record.Lock, why error) error {
	e := lock.Begun()
	e.Ended, e.Result, e.Exit = env.Clock.Now().UTC(), why.Error(), ExitError
	return errors.Join(why, env.Store.Release(context.WithoutCancel(ctx), lock.Fence(), e))
}

// NewExecution returns a new run ID.
func NewExecution() string { return "e-" + random(4) }

func random(n int) string {
	b := make([]byte, n)
	rand.Read(b)
	return hex.EncodeToString(b)
}

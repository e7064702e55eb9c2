// Package signin coordinates the sign-ins of one command. A command opens a connection to AWS for each Region and for
// the team store, but an MFA code or a refresh token works only once, and there is only one terminal to ask on.
//
// The command owns a [Coordinator] and gives it a [Terminal]. Connections find the Coordinator in their context.
package signin

import (
	"context"
	"sync"
	"sync/atomic"
	"time"
)

// A Coordinator has what the connections of one command share. It is safe for concurrent use.
type Coordinator struct {
	shared     sync.Map
	round      atomic.Uint64
	tokenTurn  turn
	promptTurn turn

	mu       sync.Mutex
	terminal Terminal        // nil if there is nobody to ask
	prompts  context.Context // ends when the current prompts are withdrawn
	withdraw context.CancelFunc
	isClosed bool
}

// New returns a Coordinator without a terminal.
func New() *Coordinator {
	c := &Coordinator{tokenTurn: make(turn, 1), promptTurn: make(turn, 1)}
	c.prompts, c.withdraw = context.WithCancel(context.Background())
	return c
}

type coordinatorKey struct{}

// With returns a context whose connections sign in through c.
func With(ctx context.Context, c *Coordinator) context.Context {
	return context.WithValue(ctx, coordinatorKey{}, c)
}

// From returns the Coordinator of ctx, or a new Coordinator if ctx has none.
func From(ctx context.Context) *Coordinator {
	if c, ok := ctx.Value(coordinatorKey{}).(*Coordinator); ok && c != nil {
		return c
	}
	return New()
}

type sharedKey[T any] struct{ name string }

// Shared returns the command's only T with this name. The T starts as a zero value, and stays in memory.
func Shared[T any](c *Coordinator, name string) *T {
	stored, _ := c.shared.LoadOrStore(sharedKey[T]{name}, new(T))
	return stored.(*T)
}

// LockTokens waits until no other connection uses a token file. Read the file only afterwards, because the previous
// holder may have spent its refresh token.
func (c *Coordinator) LockTokens(ctx context.Context) (unlock func(), err error) {
	return c.tokenTurn.take(ctx)
}

// AllowRetry lets a sign-in that has just failed start again at once. Call it when the user may have asked for new
// work, such as by pressing a key.
func (c *Coordinator) AllowRetry() { c.round.Add(1) }

// Round counts the calls of AllowRetry. A failure from an earlier round does not delay a sign-in.
func (c *Coordinator) Round() uint64 { return c.round.Load() }

// closeWait is how long Close waits for a token's renewal.
const closeWait = 3 * time.Second

// Close withdraws all prompts, including later ones, and waits until the terminal is restored. Close also waits briefly
// for a token's renewal, because exiting would lose the new refresh token.
func (c *Coordinator) Close() {
	c.mu.Lock()
	c.isClosed = true
	c.withdraw()
	c.mu.Unlock()
	c.promptTurn.await(context.Background())
	ctx, cancel := context.WithTimeout(context.Background(), closeWait)
	defer cancel()
	c.tokenTurn.await(ctx)
}

// A turn is a mutex whose wait can be cancelled.
type turn chan struct{}

func (t turn) take(ctx context.Context) (release func(), err error) {
	select {
	case t <- struct{}{}:
		return func() { <-t }, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// await waits until the turn is free or ctx has ended.
func (t turn) await(ctx context.Context) {
	release, err := t.take(ctx)
	if err == nil {
		release()
	}
}

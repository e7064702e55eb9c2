package bucket

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	smithytime "github.com/aws/smithy-go/time"
)

// ErrUnreachable means that the bucket gave no definite answer in time.
var ErrUnreachable = errors.New("the store cannot be reached")

const (
	maxRequests  = 64 // at a time
	firstBackoff = 20 * time.Millisecond
	maxBackoff   = time.Second
)

// Retrying is a Bucket that repeats a request until it has a definite answer.
//
// Once a request has run out of time, later ones fail at once for as long again. Otherwise every queued write would wait in turn.
type Retrying struct {
	next    Bucket
	timeout time.Duration
	slots   chan struct{}

	mu      sync.Mutex
	pending int       // how many requests wait for an answer
	signIns int       // how many sign-ins are in progress
	paused  time.Time // when the first of those sign-ins began
	heard   time.Time // when the current silence began
	failure error     // why the last attempt failed
	gaveUp  time.Time // when a request last ran out of time
}

// Retry wraps b. Each request is repeated for at most timeout.
func Retry(b Bucket, timeout time.Duration) *Retrying {
	return &Retrying{next: b, timeout: timeout, slots: make(chan struct{}, maxRequests)}
}

// Create implements Bucket. Writing the bytes that are already there counts as success.
func (r *Retrying) Create(ctx context.Context, key string, body []byte) error {
	return r.write(ctx, key, body, func(ctx context.Context) error { return r.next.Create(ctx, key, body) })
}

// Swap implements Bucket.
func (r *Retrying) Swap(ctx context.Context, key, tag string, body []byte) error {
	return r.write(ctx, key, body, func(ctx context.Context) error { return r.next.Swap(ctx, key, tag, body) })
}

// Get implements Bucket.
func (r *Retrying) Get(ctx context.Context, key string) (o Object, err error) {
	err = r.do(ctx, func(ctx context.Context) (err error) { o, err = r.next.Get(ctx, key); return err })
	return o, err
}

// List implements Bucket.
func (r *Retrying) List(ctx context.Context, folder string) (names []string, err error) {
	err = r.do(ctx, func(ctx context.Context) (err error) { names, err = r.next.List(ctx, folder); return err })
	return names, err
}

// write reads a taken key back: the other writer may be an earlier attempt of ours whose answer was lost.
func (r *Retrying) write(ctx context.Context, key string, body []byte, put func(context.Context) error) error {
	if err := r.do(ctx, put); !errors.Is(err, ErrTaken) {
		return err
	}
	there, err := r.Get(ctx, key)
	if err == nil && !bytes.Equal(there.Body, body) {
		return ErrTaken
	}
	return err
}

func (r *Retrying) do(ctx context.Context, request func(context.Context) error) error {
	select {
	case r.slots <- struct{}{}:
		defer func() { <-r.slots }()
	case <-ctx.Done():
		return ctx.Err()
	}
	defer r.track()()
	ctx = context.WithValue(ctx, progressKey{}, progress{r})
	deadline := time.Now().Add(r.timeout)
	for backoff := firstBackoff; ; backoff = min(2*backoff, maxBackoff) {
		if err := r.down(); err != nil {
			return err
		}
		err := request(ctx)
		if err != nil && ctx.Err() != nil {
			return ctx.Err()
		}
		late := backoff > firstBackoff && time.Now().After(deadline) // a suspended process still gets one retry
		r.note(err, late)
		switch {
		case definite(err):
			return err
		case late:
			return unreachable(err)
		}
		if err := smithytime.SleepWithContext(ctx, backoff); err != nil {
			return err
		}
	}
}

func (r *Retrying) note(err error, late bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case definite(err):
		r.heard = time.Now()
		r.failure = nil
	case late:
		r.gaveUp = time.Now()
		r.failure = err
	default:
		r.failure = err
	}
}

// down returns an error while the bucket counts as unreachable.
func (r *Retrying) down() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if time.Since(r.gaveUp) < r.timeout {
		return unreachable(r.failure)
	}
	return nil
}

func unreachable(cause error) error {
	if cause == nil {
		return fmt.Errorf("%w: no response", ErrUnreachable)
	}
	return fmt.Errorf("%w: %v", ErrUnreachable, cause) //nolint:errorlint // a request that timed out is not the caller's cancellation
}

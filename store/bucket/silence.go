package bucket

import (
	"cmp"
	"context"
	"io"
	"time"
)

// UntilSilent runs f, and cancels it with ErrUnreachable once requests have waited for limit without a sign from the server.
// Local work and a download that makes progress may take any time.
func (r *Retrying) UntilSilent(ctx context.Context, limit time.Duration, f func(context.Context) error) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	go func() { cancel(r.awaitSilence(ctx, limit)) }()
	if err := f(ctx); err != nil {
		return cmp.Or(context.Cause(ctx), err)
	}
	return nil
}

func (r *Retrying) awaitSilence(ctx context.Context, limit time.Duration) error {
	var failure error
	for silent := time.Duration(0); silent < limit; silent, failure = r.silence() {
		select {
		case <-time.After(limit - silent):
		case <-ctx.Done():
			return nil
		}
	}
	return unreachable(failure)
}

// silence returns how long the pending requests have heard nothing, and the last failure.
func (r *Retrying) silence() (time.Duration, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.pending == 0 {
		return 0, nil
	}
	return time.Since(r.heard), r.failure
}

// track counts a request as pending until done is called.
func (r *Retrying) track() (done func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.pending++; r.pending == 1 {
		r.heard = time.Now()
	}
	return func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.pending--
	}
}

type progressKey struct{}

// progress takes each write as a sign from the server.
type progress struct{ of *Retrying }

func (p progress) Write(b []byte) (int, error) {
	p.of.note(nil, false)
	return len(b), nil
}

// ReadBody reads the response to a request with this context, and reports its progress to UntilSilent.
func ReadBody(ctx context.Context, body io.Reader) ([]byte, error) {
	if p, ok := ctx.Value(progressKey{}).(progress); ok {
		body = io.TeeReader(body, p)
	}
	return io.ReadAll(body)
}

package bucket

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"sync"
)

// ErrUnsafe means that the server does not order writers, so two runs could lock one stack.
var ErrUnsafe = errors.New("the server does not enforce conditional writes")

const (
	probes      = "probes/"
	raceRounds  = 5
	raceWriters = 16
)

// Verify races writers for one key and expects one winner. Some servers check the condition without a lock, which only a race shows.
// It leaves a few small objects below probes/.
func Verify(ctx context.Context, b Bucket) error {
	for range raceRounds {
		key := probes + rand.Text()
		first, err := race(ctx, b, key, func(body []byte) error { return b.Create(ctx, key, body) })
		if err != nil {
			return fmt.Errorf("test If-None-Match: %w", err)
		}
		if _, err := race(ctx, b, key, func(body []byte) error { return b.Swap(ctx, key, first.Tag, body) }); err != nil {
			return fmt.Errorf("test If-Match: %w", err)
		}
	}
	return nil
}

func race(ctx context.Context, b Bucket, key string, write func(body []byte) error) (Object, error) {
	var bodies [raceWriters]string
	var results [raceWriters]error
	var wg sync.WaitGroup
	for i := range bodies {
		bodies[i] = rand.Text()
		wg.Go(func() { results[i] = write([]byte(bodies[i])) })
	}
	wg.Wait()
	var winners []string
	for i, err := range results {
		if err == nil {
			winners = append(winners, bodies[i])
		} else if !errors.Is(err, ErrTaken) {
			return Object{}, err
		}
	}
	if len(winners) != 1 {
		return Object{}, fmt.Errorf("%w: %d of %d writers won the same key. Use AWS S3 or MinIO", ErrUnsafe, len(winners), raceWriters)
	}
	o, err := b.Get(ctx, key)
	if err == nil && string(o.Body) != winners[0] {
		err = fmt.Errorf("%w: it kept a write that it had refused. Use AWS S3 or MinIO", ErrUnsafe)
	}
	return o, err
}

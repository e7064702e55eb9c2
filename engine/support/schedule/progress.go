package schedule

import (
	"context"
	"sync/atomic"
)

// Progress counts the work of the latest Run or Each under a context. It is safe for concurrent use.
type Progress struct {
	latest atomic.Pointer[counter]
	doing  atomic.Value // a string
}

type counter struct {
	done  atomic.Int64
	total int
}

type progressKey struct{}

// Watch returns a context whose work p counts.
func (p *Progress) Watch(ctx context.Context) context.Context {
	return context.WithValue(ctx, progressKey{}, p)
}

// Count returns zeros until work has begun.
func (p *Progress) Count() (done, total int) {
	if c := p.latest.Load(); c != nil {
		return int(c.done.Load()), c.total
	}
	return 0, 0
}

// Doing returns what Describe has called the work, or "".
func (p *Progress) Doing() string {
	doing, _ := p.doing.Load().(string)
	return doing
}

// Describe names the work under a context for whoever watches it. Its count ends with the name.
func Describe(ctx context.Context, doing string) (end func()) {
	p, watched := ctx.Value(progressKey{}).(*Progress)
	if !watched {
		return func() {}
	}
	p.doing.Store(doing)
	return func() {
		p.doing.Store("")
		p.latest.Store(nil)
	}
}

func begin(ctx context.Context, total int) *counter {
	c := &counter{total: total}
	if p, ok := ctx.Value(progressKey{}).(*Progress); ok {
		p.latest.Store(c)
	}
	return c
}

package schedule

import (
	"context"
	"sync/atomic"
)

// Progress counts the work of the latest Run or Each under a context. It is safe for concurrent use.
type Progress struct{ latest atomic.Pointer[counter] }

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

func begin(ctx context.Context, total int) *counter {
	c := &counter{total: total}
	if p, ok := ctx.Value(progressKey{}).(*Progress); ok {
		p.latest.Store(c)
	}
	return c
}

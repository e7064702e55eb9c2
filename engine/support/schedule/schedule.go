// Package schedule runs work in dependency order, as early as possible.
//
// [Run] starts a [Node] once all its predecessors have ended, whether they succeeded or not. The caller handles failures.
package schedule

import (
	"context"
	"sync"
	"sync/atomic"

	"reclaim/engine/support/pace"
)

// DefaultParallel is the default of --parallel. More pieces of work than calls that may be under way would only wait.
const DefaultParallel = pace.DefaultParallel

// Node is one piece of work. After names nodes that must have ended before; names that do not exist are ignored.
type Node struct {
	Name  string
	After []string
}

// Run calls work for every node, at most parallel at once, and waits for all. Ready nodes start in list order. Nodes in a cycle, which
// only damaged state has, run last and one at a time.
func Run(ctx context.Context, nodes []Node, parallel int, work func(ctx context.Context, name string)) {
	d := newDispenser(nodes)
	count := begin(ctx, len(nodes))
	var workers sync.WaitGroup
	for range min(max(parallel, 1), len(nodes)) { // reuse workers, since each new goroutine would have to grow its stack
		workers.Go(func() {
			for i, ok := d.take(); ok; i, ok = d.take() {
				work(ctx, nodes[i].Name)
				d.end(i)
				count.done.Add(1)
			}
		})
	}
	workers.Wait()
}

// Each calls work for 0 to n-1, at most parallel at once, and returns when all have ended.
func Each(ctx context.Context, n, parallel int, work func(i int)) {
	count := begin(ctx, n)
	var next atomic.Int64
	var workers sync.WaitGroup
	for range min(max(parallel, 1), n) {
		workers.Go(func() {
			for i := int(next.Add(1)); i <= n; i = int(next.Add(1)) {
				work(i - 1)
				count.done.Add(1)
			}
		})
	}
	workers.Wait()
}

// Package schedule runs work in dependency order, as early as possible.
//
// [Run] starts a [Node] once all its predecessors have ended, whether they succeeded or not. The caller handles failures.
package schedule

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
)

// DefaultParallel is the default of --parallel.
const DefaultParallel = 16

// Node is one piece of work. After names nodes that must have ended before; names that do not exist are ignored.
type Node struct {
	Name  string
	After []string
}

// Run calls work for every node, at most parallel at once, and waits for all. Ready nodes start in list order. Nodes in a cycle, which
// only damaged state has, run last and one at a time.
func Run(ctx context.Context, nodes []Node, parallel int, work func(ctx context.Context, name string)) {
	if parallel < 1 {
		parallel = 1
	}
	index := make(map[string]int, len(nodes))
	for i, n := range nodes {
		index[n.Name] = i
	}
	waits := make([]int, len(nodes))
	next := make([][]int, len(nodes))
	var ready Queue
	for i, n := range nodes {
		for _, a := range n.After {
			if j, ok := index[a]; ok && j != i {
				waits[i]++
				next[j] = append(next[j], i)
			}
		}
		if waits[i] == 0 {
			ready.Push(i)
		}
	}

	start, ended := make(chan int, parallel), make(chan int, parallel)
	var workers sync.WaitGroup
	for range min(parallel, len(nodes)) { // reuse workers, since each new goroutine would have to grow its stack
		workers.Go(func() {
			for i := range start {
				work(ctx, nodes[i].Name)
				ended <- i
			}
		})
	}
	count := begin(ctx, len(nodes))
	for left, active := len(nodes), 0; left > 0; {
		for active < parallel && ready.Len() > 0 {
			start <- ready.Pop()
			active++
		}
		if active == 0 {
			first := slices.IndexFunc(waits, func(w int) bool { return w > 0 })
			waits[first] = 0
			ready.Push(first)
			continue
		}
		i := <-ended
		active--
		left--
		count.done.Add(1)
		for _, j := range next[i] {
			if waits[j] == 0 {
				continue // was started to break a cycle
			}
			if waits[j]--; waits[j] == 0 {
				ready.Push(j)
			}
		}
	}
	close(start)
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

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
	var ready queue
	for i, n := range nodes {
		for _, a := range n.After {
			if j, ok := index[a]; ok && j != i {
				waits[i]++
				next[j] = append(next[j], i)
			}
		}
		if waits[i] == 0 {
			ready.push(i)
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
		for active < parallel && ready.len() > 0 {
			start <- ready.pop()
			active++
		}
		if active == 0 {
			ready.push(slices.IndexFunc(waits, func(w int) bool { return w > 0 }))
			waits[ready.heap[0]] = 0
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
				ready.push(j)
			}
		}
	}
	close(start)
	workers.Wait()
}

// queue is a min-heap of node positions, so that earlier nodes start first.
type queue struct{ heap []int }

func (q *queue) len() int { return len(q.heap) }

func (q *queue) push(v int) {
	q.heap = append(q.heap, v)
	for i := len(q.heap) - 1; i > 0; {
		parent := (i - 1) / 2
		if q.heap[parent] <= q.heap[i] {
			break
		}
		q.heap[parent], q.heap[i] = q.heap[i], q.heap[parent]
		i = parent
	}
}

func (q *queue) pop() int {
	top := q.heap[0]
	last := len(q.heap) - 1
	q.heap[0] = q.heap[last]
	q.heap = q.heap[:last]
	for i := 0; ; {
		small := i
		for c := 2*i + 1; c <= 2*i+2 && c < last; c++ {
			if q.heap[c] < q.heap[small] {
				small = c
			}
		}
		if small == i {
			return top
		}
		q.heap[i], q.heap[small] = q.heap[small], q.heap[i]
		i = small
	}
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

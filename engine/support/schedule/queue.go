package schedule

import (
	"container/heap"
	"sort"
)

// Queue gives back the positions of ready nodes, smallest first, so that work keeps the order of its list where it can.
type Queue struct{ heap positions }

// Len is the number of waiting positions.
func (q *Queue) Len() int { return q.heap.Len() }

// Push adds a position.
func (q *Queue) Push(position int) { heap.Push(&q.heap, position) }

// Pop removes and returns the smallest position.
func (q *Queue) Pop() int { return heap.Pop(&q.heap).(int) }

type positions struct{ sort.IntSlice }

func (p *positions) Push(x any) { p.IntSlice = append(p.IntSlice, x.(int)) }

func (p *positions) Pop() any {
	last := p.IntSlice[p.Len()-1]
	p.IntSlice = p.IntSlice[:p.Len()-1]
	return last
}

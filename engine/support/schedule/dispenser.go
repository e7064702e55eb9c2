package schedule

import "sync"

// dispenser hands a graph's nodes to workers. Each worker takes its next node itself, so work that never waits stays on one goroutine.
type dispenser struct {
	mu        sync.Mutex
	changed   sync.Cond // a node is ready, or none is left
	graph     *graph
	unstarted int
	running   int
}

func newDispenser(nodes []Node) *dispenser {
	d := &dispenser{graph: newGraph(nodes), unstarted: len(nodes)}
	d.changed.L = &d.mu
	return d
}

// take waits for a ready node and returns its position. ok is false once all nodes have started.
func (d *dispenser) take() (position int, ok bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	ready := &d.graph.ready
	for d.unstarted > 0 && ready.Len() == 0 {
		if d.running == 0 {
			d.graph.breakCycle()
		} else {
			d.changed.Wait()
		}
	}
	if d.unstarted == 0 {
		return 0, false
	}
	position = ready.Pop()
	d.unstarted--
	d.running++
	if d.unstarted == 0 {
		d.changed.Broadcast()
	} else if ready.Len() > 0 {
		d.changed.Signal() // That worker wakes the next in turn.
	}
	return position, true
}

// end notes that a node has ended. Its worker must call take next, which wakes the others if there is work for them.
func (d *dispenser) end(position int) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.graph.end(position)
	d.running--
}

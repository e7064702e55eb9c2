package template

import "maps"

// awaitedStacks returns the nested stacks that a resource waits for, directly or through other resources.
// Each comes with the reference or DependsOn by which the wait begins.
func (b *binder) awaitedStacks(d *declared, memo map[string]map[string]*node) map[string]*node {
	if stacks, known := memo[d.id]; known {
		return stacks
	}
	memo[d.id] = nil // ends a cycle, which the graph reports
	e := &evaluation{bound: b.bound, problems: &Problems{}, needs: b.explicit(d)}
	if !d.badProps {
		e.properties(&Resource{declared: d})
	}
	stacks := map[string]*node{}
	for id, at := range e.needs {
		needed := b.Template.byID[id]
		if needed.typ == stackType && !needed.badProps {
			stacks[id] = at
		}
		for further := range b.awaitedStacks(needed, memo) {
			stacks[further] = at
		}
	}
	memo[d.id] = stacks
	return stacks
}

// exportsBefore returns the exports that exist before a nested stack starts, by name: those of the stacks that it or a parent waits for.
// It imports them straight from their resources, so one run can create both.
func (b *binder) exportsBefore(awaited map[string]*node) map[string]OutputDef {
	exports := map[string]OutputDef{}
	maps.Copy(exports, b.exports)
	e := &evaluation{bound: b.bound, problems: &Problems{}}
	for id := range awaited {
		sibling := b.children[id]
		if sibling == nil {
			continue
		}
		for _, o := range sibling.Outputs {
			if o.export == nil || o.optional {
				continue
			}
			if name := e.in(o.bound).exportName(o.export); name != "" {
				exports[name] = o
			}
		}
	}
	return exports
}

// nestedOutput evaluates an output of another nested stack for the reference n.
func (e *evaluation) nestedOutput(n *node, o OutputDef) result {
	r := e.in(o.bound).eval(o.value)
	return result{v: r.value(), at: n, isID: r.isID}
}

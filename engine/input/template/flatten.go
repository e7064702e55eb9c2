package template

import (
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// This file merges nested stacks into their parent's graph, because Reclaim deploys them as one stack. For example, the
// nested stack Network has a Vpc, and a Subnet in that VPC. The parent's Api has "DependsOn: Network":
//
//	before   Api → Network
//	after    Api → Network/Subnet → Network/Vpc
//
// As in CloudFormation, a nested stack starts after all that it depends on, and its dependents wait for all of it.

// flatten replaces each nested stack of a graph by its resources.
func (b *binder) flatten(g *Graph) {
	if b.parent == nil && !slices.ContainsFunc(g.Resources, func(r *Resource) bool { return r.Type == stackType }) {
		return
	}
	var all []*Resource
	last := map[string][]string{} // by logical ID: the resources that finish it
	for _, r := range g.Resources {
		var after []string
		for _, id := range r.DependsOn {
			after = append(after, last[id]...)
		}
		switch child := b.children[r.ID]; {
		case r.Type != stackType:
			last[r.ID] = []string{b.prefix + r.ID}
			r.DependsOn = union(after, r.reads())
			r.ID = b.prefix + r.ID
			all = append(all, r)
		case child == nil || len(child.Resources) == 0:
			last[r.ID] = after
		default:
			last[r.ID] = child.embed(r, after)
			all = append(all, child.Resources...)
		}
		if r.Type == stackType && b.children[r.ID] != nil {
			b.lift(g, r)
		}
	}
	g.Resources = all
	g.byID = make(map[string]*Resource, len(all))
	for _, r := range all {
		g.byID[r.ID] = r
	}
}

// reads returns the resources whose values r uses, through any parameters and outputs.
func (r *Resource) reads() (ids []string) {
	e := &evaluation{bound: r.bound, problems: &Problems{}, attributes: func(id, _ string) (value.Value, bool) {
		ids = append(ids, id)
		return value.Value{}, false
	}}
	e.properties(r)
	return ids
}

// embed makes the first resources of the nested stack g wait for the IDs in after. It returns the last resources: those
// on which no other resource of g depends. It also passes the stack's position and Retain policy on to its resources.
func (g *Graph) embed(stack *Resource, after []string) []string {
	last := maps.Clone(g.byID)
	for _, r := range g.Resources {
		for _, id := range r.DependsOn {
			delete(last, id)
		}
		if !slices.ContainsFunc(r.DependsOn, func(id string) bool { return g.byID[id] != nil }) {
			r.DependsOn = union(r.DependsOn, after)
		}
		r.Line = stack.Line
		r.Col = stack.Col
		if strings.HasPrefix(stack.DeletionPolicy, "Retain") && r.DeletionPolicy != "Retain" {
			r.DeletionPolicy = stack.DeletionPolicy
		}
	}
	return keys(last)
}

// lift adds the notices and exports of a nested stack to its parent's graph.
func (b *binder) lift(g *Graph, stack *Resource) {
	child := b.children[stack.ID]
	e := b.evaluation()
	for _, n := range child.Notices {
		n.Line = stack.Line
		n.Col = stack.Col
		if n.ID != "" {
			n.ID = stack.ID + "/" + n.ID
		}
		g.Notices = append(g.Notices, n)
	}
	for _, o := range child.Outputs {
		if o.export == nil || o.optional {
			continue
		}
		o.Name = stack.ID + "/" + o.Name
		o.Line = stack.Line
		o.Col = stack.Col
		name := e.in(o.bound).exportName(o.export)
		for _, other := range g.Outputs {
			exports := other.export != nil && !other.optional
			if name != "" && exports && e.in(other.bound).exportName(other.export) == name {
				e.in(o.bound).fail(o.export, words.HintRenameOne, words.ExportTwice.With(other.Name, o.Name))
			}
		}
		g.Outputs = append(g.Outputs, o)
	}
}

func union(a, b []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
}

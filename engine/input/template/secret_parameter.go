package template

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// implySecrets marks the parameters that lack NoEcho, but are used only in sensitive properties such as a password (S32).
// One that is used elsewhere too stays plain: it is stored there anyway, and may well be a stage's name.
func (b *binder) implySecrets(g *Graph) {
	hidden := map[*node]bool{}
	for _, d := range b.Template.resources {
		if schema := b.schemas[d.typ]; schema != nil && d.props != nil {
			markSensitive(&resource.Field{Fields: schema.Params}, d.props, hidden)
		}
	}
	for _, child := range b.children {
		for _, name := range child.ImpliedSecrets {
			if arg := child.bound.args[name]; arg != nil {
				arg.walk(func(n *node) { hidden[n] = true })
			}
		}
	}
	if len(hidden) == 0 {
		return
	}
	for _, p := range b.Template.parameters {
		uses := func(n *node) bool { return n.op == opRef && n.text == p.Name && !n.cond }
		showsIt := func(n *node) bool { return uses(n) && !hidden[n] }
		if p.NoEcho || p.fromSSM() || !slices.ContainsFunc(b.refs, uses) || slices.ContainsFunc(b.refs, showsIt) {
			continue
		}
		g.ImpliedSecrets = append(g.ImpliedSecrets, p.Name)
		if v := g.Parameters[p.Name]; v.Kind() == value.String && v.Reveal() != "" {
			g.Parameters[p.Name] = v.AsSensitive()
		}
	}
}

// markSensitive adds the nodes that lie in a sensitive part of a field, in every branch.
func markSensitive(f *resource.Field, n *node, hidden map[*node]bool) {
	if f == nil {
		return
	}
	if f.Sensitive {
		n.walk(func(n *node) { hidden[n] = true })
		return
	}
	for _, item := range n.items {
		switch {
		case n.op == opIf:
			markSensitive(f, item, hidden)
		case n.op == opObject && f.Type != resource.TMap:
			markSensitive(f.Lookup(item.key), item, hidden)
		case n.op == opObject || n.op == opList:
			markSensitive(f.Elem, item, hidden)
		}
	}
}

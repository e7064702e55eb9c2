package template

import "reclaim/engine/model/value"

// VisitTexts calls visit for each key and literal of the expanded templates, and for the pseudo parameters, the stack's
// tags and the locations of its assets. It omits the values of parameters and lookups.
func (g *Graph) VisitTexts(visit func(text string)) {
	g.bound.visitTexts(visit)
	for _, a := range g.Assets {
		visit(a.Store)
		visit(a.Key)
	}
}

func (b *bound) visitTexts(visit func(string)) {
	visit(b.base)
	b.walk(func(n *node) { n.visitTexts(visit) })
	for _, values := range []map[string]value.Value{b.pseudo, b.tags} {
		for name, v := range values {
			text, _ := v.Str()
			visit(name)
			visit(text)
		}
	}
	for _, child := range b.children {
		child.bound.visitTexts(visit)
	}
}

func (n *node) visitTexts(visit func(string)) {
	if !n.secret {
		visit(n.key)
		visit(n.text)
		visit(n.attr)
	}
}

// VisitTexts is Graph.VisitTexts for stored templates. They have no pseudo parameters.
func (s *Source) VisitTexts(visit func(text string)) {
	visitFile := func(text string) {
		root := (&parser{}).read([]byte(text))
		root.walk(func(n *node) { n.visitTexts(visit) })
	}
	for _, f := range s.Templates {
		visitFile(f.Text)
	}
	for _, text := range s.Includes {
		visitFile(text)
	}
	for key, text := range s.Tags {
		visit(key)
		visit(text)
	}
	for _, u := range s.Uploads {
		visit(u.Store)
		visit(u.Key)
	}
}

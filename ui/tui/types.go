package tui

import (
	"context"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// typesScreen lists what templates can contain. It loads only the schema under the cursor.
type typesScreen struct {
	view
	total int
}

func (m *model) openTypes() {
	s := &typesScreen{view: m.newView(record.StackID{})}
	m.open(s)
	s.load("reading", func(context.Context) ([]string, error) { return m.app.Types.Generic(), nil }, func(others []string) {
		native := m.app.Types.Native()
		row := func(name string) widget.Row { return widget.Row{Key: name, Name: name, Text: describe.Noun(name)} }
		s.total = len(native) + len(others)
		s.list.Set(append(group(theme.Strong, "BUILT IN", len(native), "", lists.Map(native, row)),
			group(theme.Strong, "THROUGH CLOUD CONTROL", len(others), "", lists.Map(others, row))...))
	})
}

func (s *typesScreen) crumb() string { return "types" }

func (s *typesScreen) frame() widget.Frame {
	f := widget.Frame{Title: "Types"}
	f.Facts = []widget.Span{plain("what templates can contain")}
	f.Status = dim(words.Count(s.total, "type"))
	schema, ok := s.app.Types.Lookup(s.list.Current().Key)
	if !ok {
		return f
	}
	var fixed []string
	for _, p := range schema.Params {
		if p.Mode == resource.Immutable {
			fixed = append(fixed, p.Name)
		}
	}
	d := &f.Detail
	s.command = s.app.Line("types", schema.Type)
	d.Title = schema.Type
	d.Lead.Say(theme.Plain, schema.Doc)
	d.Body.Labelled("if killed", "Reclaim checks what exists first; "+describe.SecondCreate(schema.Identity))
	if len(fixed) > 0 {
		d.Body.Labelled("replaced", "when you change "+some(fixed))
	}
	if schema.DataBearing {
		d.Body.Labelled("its data", schema.Data)
	}
	if schema.Window > 0 {
		d.Body.Labelled("appears", "within "+words.Span(schema.Window))
	}
	return f
}

func (s *typesScreen) copies() []clip { return []clip{{"type", s.list.Current().Key}} }

func (s *typesScreen) keys() widget.Keys {
	schema, ok := s.app.Types.Lookup(s.list.Current().Key)
	open := func() {
		s.openPrinted(schema.Type, func(p text.Page) string { return p.Type(schema) + p.Actions(s.app.Types.Actions(schema.Type)) })
	}
	return widget.Keys{
		widget.Key{Names: "enter", Word: "properties", Help: "properties and permissions", Do: open}.OffIf(!ok, "No type is selected."),
		{Names: "t", Off: "These are the types."},
	}
}

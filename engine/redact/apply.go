package redact

import (
	"reflect"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
)

// Apply returns a copy of some data that is fit for public text. The data is masked before a page formats it, because a
// finished row may show only a part of a value.
//
// Apply follows all exported fields, so that a value which is added to a plan or a result cannot be forgotten. It hides
// every value.Value, and masks every message and the strings in textFields. The data must have no cycle.
func Apply[T any](m *Mask, data T) T {
	public, _ := ApplyCounting(m, data)
	return public
}

// ApplyCounting is Apply, and also returns how many different strings it has hidden.
func ApplyCounting[T any](m *Mask, data T) (public T, hidden int) {
	if m == nil {
		return data, 0
	}
	learn(m, data) // A message may come before the value that it quotes.
	c := copier{mask: m, hidden: map[string]bool{}}
	c.visit(reflect.ValueOf(&data).Elem(), false)
	return data, len(c.hidden)
}

// learn registers the plans and the hidden values in some data.
func learn[T any](m *Mask, data T) {
	c := copier{mask: m, isLearning: true}
	c.visit(reflect.ValueOf(&data).Elem(), false)
}

// textFields names the fields whose strings are sentences or physical IDs. Other strings, such as logical IDs and
// types, must stay intact, because pages look things up by them.
var textFields = []string{
	"Answer", "Args", "Calls", "Detail", "Errors", "Incomplete", "Log", "Loss", "Message", "Note", "Notes", "OldFate",
	"Physical", "ReadError", "Reason", "Refusals", "Refused", "Result", "RuledOutWhy", "Summary", "Text",
}

// copier replaces data with a masked copy. It is passed by value, so that a setting applies only below where it is made.
type copier struct {
	mask           *Mask
	isLearning     bool
	onlyParameters bool // see hider
	hidden         map[string]bool
}

// visit masks an addressable value in place, after copying whatever it shares with the original.
func (c copier) visit(v reflect.Value, isText bool) {
	if v.IsZero() || c.visitKnown(v.Addr().Interface()) {
		return
	}
	switch v.Kind() {
	case reflect.String:
		if isText && v.Type() == reflect.TypeFor[string]() {
			v.SetString(c.text(v.String()))
		}
	case reflect.Struct:
		c.visitFields(v)
	case reflect.Pointer:
		if hasExportedFields(v.Type().Elem()) {
			v.Set(c.copyOf(v.Elem(), isText).Addr())
		}
	case reflect.Interface:
		v.Set(c.copyOf(v.Elem(), isText))
	case reflect.Slice:
		v.Set(reflect.AppendSlice(reflect.MakeSlice(v.Type(), 0, v.Len()), v))
		for i := range v.Len() {
			c.visit(v.Index(i), isText)
		}
	case reflect.Map:
		entries := reflect.MakeMapWithSize(v.Type(), v.Len())
		for key, entry := range v.Seq2() {
			entries.SetMapIndex(key, c.copyOf(entry, isText))
		}
		v.Set(entries)
	}
}

func hasExportedFields(t reflect.Type) bool {
	return t.Kind() == reflect.Struct && slices.ContainsFunc(reflect.VisibleFields(t), reflect.StructField.IsExported)
}

func (c copier) copyOf(v reflect.Value, isText bool) reflect.Value {
	duplicate := reflect.New(v.Type()).Elem()
	duplicate.Set(v)
	c.visit(duplicate, isText)
	return duplicate
}

// visitFields masks a struct. Its values are the sides of one property, which its Path names if it has one.
func (c copier) visitFields(v reflect.Value) {
	var path value.Path
	var sides []*value.Value
	for i := range v.NumField() {
		field := v.Field(i)
		if !field.CanSet() || field.IsZero() {
			continue
		}
		switch member := field.Addr().Interface().(type) {
		case *value.Value:
			sides = append(sides, member)
			continue
		case *value.Path:
			path = *member
		}
		c.visit(field, slices.Contains(textFields, v.Type().Field(i).Name))
	}
	h := c.hider()
	h.numbered = len(sides) > 1
	for _, side := range sides {
		*side = h.value(placeOf(path), *side)
	}
	if len(sides) > 0 {
		h.itemKeys(path)
	}
	c.note(h)
}

// visitKnown masks the types that need more than their fields visited, and reports whether data points to such a type.
func (c copier) visitKnown(data any) bool {
	h := c.hider()
	switch data := data.(type) {
	case *plan.TemplateRef, *plan.Disclosure: // These are inputs of the mask, and so is the rest of a Basis.
	case *record.Basis:
		data.Git = data.Git.WithoutTexts()
	case *plan.Overwrite:
		data.Git = data.Git.WithoutTexts()
	case *plan.Plan:
		if c.isLearning {
			c.mask.addPlan(data)
		}
		c.onlyParameters = data.Disclosure == nil
		data.UnreadEdits = withoutStrings(data.UnreadEdits)
		c.visitFields(reflect.ValueOf(data).Elem())
	case *plan.Item:
		data.Name = c.text(data.Name)
		data.Old = c.text(data.Old)
		c.visitFields(reflect.ValueOf(data).Elem())
	case *plan.DriftItem:
		c.mask.addFields(data.Type, data.Fields)
		c.visitFields(reflect.ValueOf(data).Elem())
	case *plan.Gap:
		data.Was = h.text(nil, data.Was)
		if len(h.hidden) > 0 { // A diff would take the placeholder for any other hidden value.
			data.Was = ""
		}
	case *diff.Field:
		c.visitField(data)
	case *exposure.Change:
		*data = h.access(*data)
		data.Path = c.path(data.Path)
	case *command.Advice:
		*data = c.mask.Advice(*data)
	case *value.Path:
		*data = c.path(*data)
	case *value.Value:
		*data = h.value(nil, *data)
	case *value.Map:
		*data = h.object(nil, *data).Fields()
	default:
		return false
	}
	c.note(h)
	return true
}

func (c copier) visitField(f *diff.Field) {
	h := c.hider()
	h.numbered = true
	*f = h.field(*f)
	f.Path = c.path(f.Path)
	f.Reason = c.text(f.Reason)
	isFilledIn := f.Folded && !f.IsAccepted()
	isListed := !f.Folded && f.Verdict != diff.Match
	switch {
	case c.isLearning && isFilledIn:
		c.mask.suspect(shortestFilledIn, h.masked())
	case c.isLearning, isListed:
		c.note(h)
	}
}

func (c copier) hider() *hider { return &hider{mask: c.mask, onlyParameters: c.onlyParameters} }

// note registers or counts the strings that a hider has hidden.
func (c copier) note(h *hider) {
	if c.isLearning {
		c.mask.Suspect(h.masked()...)
		return
	}
	for _, text := range h.hidden {
		c.hidden[text] = true
	}
}

func (c copier) text(text string) string {
	if c.isLearning {
		return text
	}
	return c.mask.Text(text)
}

func (c copier) path(path value.Path) value.Path {
	if c.isLearning {
		return path
	}
	return c.mask.path(path)
}

package text

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/resource"
)

// Types lists types. ofAll is the total number if the list is only a sample, and otherwise 0.
func (pg Page) Types(list []*resource.Schema, ofAll int) string {
	w := pg.open()
	rows := [][]string{{"TYPE", "IDENTITY", "PROPERTIES", "TAGS", "DELAY", "DATA"}}
	for _, s := range list {
		rows = append(rows, []string{s.Type, string(s.Identity), fmt.Sprint(len(s.Params)), pg.or(tagStyle(s)),
			s.Window.String(), pg.or(s.Data)})
	}
	w.table(0, rows)
	w.line()
	if more := ofAll - len(list); more > 0 {
		w.line(Plural(more, "more type is", "more types are") + " supported through AWS Cloud Control.")
		w.line("types WORD finds those with WORD in their name: types bucket")
	}
	w.line("types TYPE shows the properties of one. types --waits shows the waits.")
	return w.String()
}

// Actions lists the IAM actions that the calls of a type need; "" for none.
func (pg Page) Actions(by map[string][]string) string {
	if len(by) == 0 {
		return ""
	}
	w := pg.open()
	w.line()
	w.line("IAM actions")
	for _, call := range []string{"create", "read", "list", "update", "delete"} {
		if len(by[call]) > 0 {
			w.labelled(2, 12, call, strings.Join(by[call], ", "), plain)
		}
	}
	return w.String()
}

// OtherTypes names types that a search found too; "" for none.
func (pg Page) OtherTypes(names []string) string {
	if len(names) == 0 {
		return ""
	}
	w := pg.open()
	w.line()
	w.line("also found")
	for _, n := range names {
		w.line("  " + n)
	}
	return w.String()
}

// Type shows everything the engine knows of one type.
func (pg Page) Type(s *resource.Schema) string {
	w := pg.open()
	w.line(w.paint(bold, s.Type))
	w.para(0, plain, s.Doc)
	row := func(label, text string) { w.labelled(2, 12, label, text, plain) }
	row("identity", string(s.Identity)+": "+secondCreate(s.Identity))
	row("key", strings.Join(s.Key, " + ")+", unique per "+string(s.Space))
	row("Ref", pg.or(s.Ref))
	if s.Name != nil {
		row("name", fmt.Sprintf("%s is generated when it is not set, at most %d bytes", s.Name.Param, s.Name.Max))
	}
	row("tags", orNone(tagStyle(s)))
	row("delay", "a new one can take "+s.Window.String()+" to show")
	if s.DataBearing {
		row("data", s.Data+": deleted only with --allow-data-loss")
	}
	row("timeouts", fmt.Sprintf("call %s, ready %s, delete %s", s.Deadlines.Call, s.Deadlines.Settle, s.Deadlines.Delete))
	w.line()
	w.line("properties")
	for i := range s.Params {
		w.typeField(2, &s.Params[i], nil)
	}
	w.line()
	w.line("outputs (GetAtt)")
	for _, o := range s.Outputs {
		w.labelled(2, 26, o.Name, o.Doc, plain)
	}
	if len(s.Outputs) == 0 {
		w.line("  none")
	}
	if len(s.Unsupported) > 0 {
		w.line()
		w.line("not supported")
		for _, name := range slices.Sorted(maps.Keys(s.Unsupported)) {
			w.labelled(2, 26, name, s.Unsupported[name], plain)
		}
	}
	return w.String()
}

// typeField shows a field and its members. in has its ancestors, so that a recursive type is shown once.
func (w *page) typeField(indent int, f *resource.Field, in []*resource.Field) {
	nested := f.Nested()
	words := fieldWords(f, len(in) == 0)
	for _, up := range in {
		if len(nested) > 0 && &up.Nested()[0] == &nested[0] {
			words, nested = append(words, "with the fields of "+up.Name), nil
		}
	}
	w.labelled(indent, max(28-indent, 8), f.Name, strings.Join(words, ", "), plain)
	if f.Doc != "" {
		w.para(indent+4, faint, f.Doc)
	}
	for i := range nested {
		w.typeField(indent+2, &nested[i], append(slices.Clip(in), f))
	}
}

// fieldWords describes a field: its type, what may be done with it, and its limits.
func fieldWords(f *resource.Field, top bool) []string {
	words := []string{typeWord(f)}
	if top {
		words = append(words, string(f.Mode))
	}
	for _, flag := range []struct {
		on   bool
		word string
	}{
		{f.Required, "required"}, {f.Sensitive, "sensitive"}, {f.WriteOnly, "write-only"}, {f.Stays, "stays once it is set"}, {f.Set, "order does not count"},
		{f.Shared, "shared with others"}, {f.LocalPath, "local path"}, {f.ItemKey != "", "items by " + f.ItemKey},
		{f.Equal != resource.Exact, "compared as " + string(f.Equal)},
	} {
		if flag.on {
			words = append(words, flag.word)
		}
	}
	if text, ok := f.Default.Str(); ok && text == "" {
		words = append(words, "empty by default")
	} else if f.Default.IsSet() {
		words = append(words, "default "+f.Default.String())
	}
	return append(words, limits(f)...)
}

func tagStyle(s *resource.Schema) string {
	if s.Tags == resource.NonceOnly {
		return "in its ID"
	}
	return string(s.Tags)
}

func typeWord(f *resource.Field) string {
	if f.Elem != nil {
		return string(f.Type) + " of " + typeWord(f.Elem)
	}
	return string(f.Type)
}

func limits(f *resource.Field) []string {
	var words []string
	if len(f.Enum) > 0 {
		words = append(words, "one of "+strings.Join(f.Enum, " "))
	}
	if len(f.Ints) > 0 {
		words = append(words, "one of "+strings.Trim(fmt.Sprint(f.Ints), "[]"))
	}
	what := ""
	if f.Type != resource.TInt {
		what = "length "
	}
	switch {
	case f.Min != nil && f.Max != nil:
		words = append(words, fmt.Sprintf("%s%d to %d", what, *f.Min, *f.Max))
	case f.Min != nil:
		words = append(words, fmt.Sprintf("%sat least %d", what, *f.Min))
	case f.Max != nil:
		words = append(words, fmt.Sprintf("%sat most %d", what, *f.Max))
	}
	if f.Pattern != "" {
		words = append(words, "matches "+f.Pattern)
	}
	return words
}

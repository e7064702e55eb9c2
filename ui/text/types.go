package text

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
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
	w.blank()
	if more := ofAll - len(list); more > 0 {
		w.linef("%s supported through AWS Cloud Control.", words.Plural(more, "more type is", "more types are"))
		w.linef("types WORD finds those with WORD in their name: types bucket")
	}
	w.linef("types TYPE shows a type's properties. types --waits shows the waits.")
	return w.String()
}

// Actions lists the IAM actions that the calls of a type need; "" for none.
func (pg Page) Actions(by map[string][]string) string {
	w := pg.open()
	for _, call := range []string{"create", "read", "list", "update", "delete"} {
		w.labelledLines(2, 12).add(call, strings.Join(by[call], ", "))
	}
	return labelled("\nIAM actions\n", w.String())
}

// OtherTypes names types that a search found too; "" for none.
func (pg Page) OtherTypes(names []string) string {
	w := pg.open()
	w.labelledLines(2, 0).lines(plain, "", names)
	return labelled("\nalso found\n", w.String())
}

// Type shows everything the engine knows of one type.
func (pg Page) Type(s *resource.Schema) string {
	w := pg.open()
	w.line(bold, s.Type)
	w.para(0, plain, s.Doc)
	f := w.labelledLines(2, 12)
	f.addf("identity", "%s: %s", s.Identity, describe.SecondCreate(s.Identity))
	f.addf("key", "%s, unique per %s", strings.Join(s.Key, " + "), s.Space)
	f.add("Ref", pg.or(s.Ref))
	if s.Name != nil {
		f.addf("name", "%s is generated when it is not set, at most %d bytes", s.Name.Param, s.Name.Max)
	}
	f.add("tags", cmp.Or(tagStyle(s), "none"))
	f.addf("delay", "a new resource can take %s to become visible", s.Window)
	if s.DataBearing {
		data := s.Data + ": deleted only with --allow-data-loss"
		if s.Revision {
			data += ", unless a newer one supersedes it"
		}
		f.add("data", data)
	}
	f.addf("timeouts", "call %s, ready %s, delete %s", s.Deadlines.Call, s.Deadlines.Settle, s.Deadlines.Delete)
	w.section(plain, "properties")
	w.typeFields(s.Params, nil)
	w.section(plain, "outputs (GetAtt)")
	if len(s.Attributes()) == 0 {
		w.para(2, plain, "none")
	}
	for _, o := range s.Attributes() {
		w.labelledLines(2, 26).add(o.Name, cmp.Or(o.Doc, " ")) // listed even without a text
	}
	if len(s.Unsupported) > 0 {
		w.section(plain, "not supported")
	}
	for _, name := range slices.Sorted(maps.Keys(s.Unsupported)) {
		w.labelledLines(2, 26).add(name, pg.or(s.Unsupported[name]))
	}
	return w.String()
}

// typeFields shows fields and their members. It shows a recursive type once.
func (w *page) typeFields(fields, ancestors []resource.Field) {
	indent := 2 + 2*len(ancestors)
	for _, f := range fields {
		traits := fieldTraits(&f, len(ancestors) == 0)
		nested := f.Nested()
		for _, up := range ancestors {
			if len(nested) > 0 && &up.Nested()[0] == &nested[0] {
				traits += ", with the fields of " + up.Name
				nested = nil
			}
		}
		w.labelledLines(indent, max(28-indent, 8)).add(f.Name, traits)
		w.para(indent+4, faint, f.Doc)
		w.typeFields(nested, append(ancestors, f))
	}
}

// fieldTraits describes a field: its type, what may be done with it, and its limits.
func fieldTraits(f *resource.Field, top bool) string {
	traits := []string{typeWord(f)}
	if top {
		traits = append(traits, string(f.Mode))
	}
	for _, flag := range []struct {
		set  bool
		text string
	}{
		{f.Required, "required"},
		{f.Sensitive, "sensitive"},
		{f.WriteOnly, "write-only"},
		{f.Stays, "stays once it is set"},
		{f.ReadInAnyOrder() && f.IgnoresReordering(), "order does not matter"},
		{f.Shared, "shared with others"},
		{f.LocalPath, "local path"},
		{f.ItemKey != "", "items by " + f.ItemKey},
		{f.Equal != resource.Exact, "compared as " + string(f.Equal)},
	} {
		if flag.set {
			traits = append(traits, flag.text)
		}
	}
	limits := bounds(f.Min, f.Max)
	if f.Type != resource.TInt {
		limits = labelled("length ", limits)
	}
	traits = append(traits,
		defaultOf(f),
		labelled("one of ", strings.Join(f.Enum, " ")),
		labelled("one of ", strings.Trim(fmt.Sprint(f.Ints), "[]")),
		limits,
		labelled("matches ", f.Pattern))
	return words.Join(", ", traits...)
}

func defaultOf(f *resource.Field) string {
	text, scalar := f.Default.Str()
	switch {
	case scalar && text == "":
		return "empty by default"
	case f.Default.IsSet():
		return "default " + f.Default.String()
	}
	return ""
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

func bounds(least, most *int64) string {
	switch {
	case least != nil && most != nil:
		return fmt.Sprint(*least, " to ", *most)
	case least != nil:
		return fmt.Sprint("at least ", *least)
	case most != nil:
		return fmt.Sprint("at most ", *most)
	}
	return ""
}

// Waits is the table of what a deploy waits for.
func (pg Page) Waits(list []*resource.Schema, waitOf func(typ string) resource.Wait) string {
	rows := [][]string{{"TYPE", "UNTIL", "DEADLINE", "DELETE", "FLAG"}}
	for _, s := range list {
		wait := waitOf(s.Type)
		var flag string
		switch {
		case wait.Skippable:
			flag = "no-wait"
		case wait.Full != "":
			flag = "full-wait"
		}
		rows = append(rows, []string{s.Type, wait.Until, words.Span(s.Deadlines.Settle), words.Span(s.Deadlines.Delete), pg.or(flag)})
	}
	w := pg.open()
	w.table(0, rows)
	w.section(plain, "Other types are waited for until AWS reports them as done.")
	f := w.labelledLines(0, 13)
	f.add("--no-wait", "skips the marked waits where nothing needs the resource ready")
	f.add("--full-wait", "also waits for DNS to be in sync and every change to be visible")
	f.add("--timeout", "sets a type's deadlines: --timeout AWS::ECS::Service=20m")
	return w.String()
}

// Wait says what a deploy waits for with one type.
func (pg Page) Wait(wait resource.Wait) string {
	text := "A deploy waits until it is " + wait.Until + "."
	if wait.Skippable {
		text += " --no-wait may skip that."
	}
	if wait.Full != "" {
		text += " --full-wait waits until it is " + wait.Full + "."
	}
	return pg.Wrap("\n" + text + "\n")
}

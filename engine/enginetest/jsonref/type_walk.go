package jsonref

import (
	"cmp"
	"encoding/json"
	"path"
	"reflect"
	"slices"
	"strings"
	"time"

	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// The words of the column "Type".
const (
	listOf   = "list of "
	mapOf    = "map of "
	orNull   = " or null"
	optional = ", optional"

	anyType     = "any"
	valueType   = "[value](#values)"
	messageType = "[message code](#message-codes)"
)

// plainTypes have no section, although Go gives them a name or fields.
var plainTypes = map[reflect.Type]string{
	reflect.TypeFor[time.Time]():       "time",
	reflect.TypeFor[time.Duration]():   "nanoseconds",
	reflect.TypeFor[[]byte]():          "string",
	reflect.TypeFor[json.RawMessage](): anyType,
	reflect.TypeFor[plan.Marks]():      anyType, // Its members are no public interface.
	reflect.TypeFor[value.Value]():     valueType,
	reflect.TypeFor[words.Code]():      messageType,
}

// Root is an object that the program prints by itself or as a member of type any, so that no other type leads to it.
type Root struct {
	Name   string // on the page
	Sample any
}

// Constants lists the constants of a string type. A type that has some is a set of codes.
type Constants func(pkgPath, typeName string) []string

// Follow returns the page with the objects and codes that the roots lead to, in the order in which they are first mentioned.
// Objects are matched by the members that lead to them, so renaming a Go type changes nothing.
func (p *Page) Follow(roots []Root, constants Constants) *Page {
	f := &follower{old: p, page: &Page{head: p.head}, constants: constants, names: map[reflect.Type]string{}}
	for _, root := range roots {
		f.object(reflect.TypeOf(root.Sample), root.Name)
	}
	for i := 0; i < len(f.structs); i++ { // describing an object may add others
		f.page.objects = append(f.page.objects, f.describe(f.structs[i]))
	}
	return f.page
}

type follower struct {
	old, page *Page
	constants Constants
	names     map[reflect.Type]string
	structs   []reflect.Type
}

func (f *follower) describe(t reflect.Type) *section {
	old := cmp.Or(find(f.old.objects, f.names[t]), &section{})
	unclaimed := slices.Clone(old.rows) // several rows can be named "…", and each must be used once
	s := &section{name: f.names[t], intro: old.intro}
	for _, field := range membersOf(t) {
		name, options, _ := strings.Cut(field.Tag.Get("json"), ",")
		if name == "" && field.Anonymous {
			name = embedded
		} else if name == "-" || !field.IsExported() {
			continue
		}
		r := row{name: cmp.Or(name, field.Name)}
		if i := slices.IndexFunc(unclaimed, func(o row) bool { return o.name == r.name }); i >= 0 {
			r = unclaimed[i]
			unclaimed = slices.Delete(unclaimed, i, i+1)
		}
		r.typ = f.typeOf(field.Type, linked(r.typ)) + presence(field, options)
		if name == embedded {
			r.meaning = cmp.Or(r.meaning, "All its members.")
		}
		s.rows = append(s.rows, r)
	}
	return s
}

// membersOf returns the fields of a struct. plan.RollbackDetails only groups fields in Go, so its fields take its place.
func membersOf(t reflect.Type) (fields []reflect.StructField) {
	for field := range t.Fields() {
		if field.Anonymous && field.Type == reflect.TypeFor[plan.RollbackDetails]() {
			fields = append(fields, membersOf(field.Type)...)
		} else {
			fields = append(fields, field)
		}
	}
	return fields
}

// presence says whether a member can be absent or null.
func presence(field reflect.StructField, options string) string {
	switch {
	case strings.Contains(options, "omit"):
		return optional
	case field.Type.Kind() == reflect.Pointer && !field.Anonymous:
		return orNull
	}
	return ""
}

// typeOf spells a type. oldName is what the page called its object or codes so far.
func (f *follower) typeOf(t reflect.Type, oldName string) string {
	if plain, ok := plainTypes[t]; ok {
		return plain
	}
	switch t.Kind() {
	case reflect.Pointer:
		return f.typeOf(t.Elem(), oldName)
	case reflect.Slice, reflect.Array:
		return listOf + f.typeOf(t.Elem(), oldName)
	case reflect.Map:
		return mapOf + f.typeOf(t.Elem(), oldName)
	case reflect.Struct:
		return f.object(t, oldName)
	case reflect.String:
		return f.text(t, oldName)
	case reflect.Interface:
		return anyType
	case reflect.Bool:
		return "boolean"
	default:
		return "number"
	}
}

func (f *follower) object(t reflect.Type, name string) string {
	if f.names[t] == "" {
		f.names[t] = cmp.Or(name, draftName(t))
		f.structs = append(f.structs, t)
	}
	return link(f.names[t])
}

func (f *follower) text(t reflect.Type, name string) string {
	if f.names[t] != "" {
		return link(f.names[t])
	}
	if t.PkgPath() == "" {
		return "string"
	}
	values := slices.DeleteFunc(f.constants(t.PkgPath(), t.Name()), func(v string) bool { return v == "" })
	if len(values) == 0 {
		return "string"
	}
	f.names[t] = cmp.Or(name, draftName(t))
	old := cmp.Or(find(f.old.codes, f.names[t]), &section{})
	s := &section{name: f.names[t], intro: old.intro}
	// Values keep their places, so that moving a constant changes nothing. New ones go last.
	s.rows = slices.DeleteFunc(slices.Clone(old.rows), func(r row) bool { return !slices.Contains(values, r.name) })
	for _, v := range values {
		if !s.has(v) {
			s.rows = append(s.rows, row{name: v})
		}
	}
	f.page.codes = append(f.page.codes, s)
	return link(s.name)
}

func (s *section) has(name string) bool {
	return slices.ContainsFunc(s.rows, func(r row) bool { return r.name == name })
}

// draftName names a new section until somebody chooses a name for users.
func draftName(t reflect.Type) string { return path.Base(t.PkgPath()) + " " + t.Name() }

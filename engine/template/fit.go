package template

import (
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

// properties evaluates a resource's properties and fits them to its schema.
func (e *evaluation) properties(r *Resource) value.Map {
	m, before := value.Map{}, len(*e.problems)
	given := map[string]bool{}
	var members []*node
	if r.declared.props != nil {
		members = r.declared.props.items
	}
	for _, n := range members {
		res := e.resolved(e.eval(n))
		given[n.key] = res.v.IsSet()
		if r.Schema == nil {
			continue
		}
		res.key = n.key
		f := e.param(r.Schema, n)
		if f == nil || !res.v.IsSet() || nativeToken(r, n) {
			continue
		}
		m[n.key] = e.fit(f, res)
		e.placeSecrets(r.Schema, n, m[n.key])
		if n.key == r.Schema.TagParam {
			e.ownTags(r.Schema, n, m[n.key])
		}
	}
	if r.Schema != nil {
		e.required(r.declared.at(), r.Schema.Params, given)
		e.addStackTags(r, m)
	}
	if r.Schema != nil && r.Schema.Check != nil && len(*e.problems) == before {
		for _, p := range r.Schema.Check(m) {
			at := r.declared.at()
			if i := slices.IndexFunc(members, func(n *node) bool { return n.key == p.Param }); i >= 0 {
				at = members[i]
			}
			if p.Warning {
				e.warnings = append(e.warnings, Notice{Fact: words.LikelyMistake.With(r.ID, p.Text, p.Hint), ID: r.ID, Line: int(at.keyLine), Col: int(at.keyCol)})
				continue
			}
			e.fail(at, p.Hint, words.PropertiesDisagree.With(p.Text))
		}
	}
	e.problems.about(r.Type, before)
	return m
}

// at is where a missing property is reported.
func (d *declared) at() *node {
	if d.props != nil {
		return d.props
	}
	return d.node
}

// param returns the field of a top-level property; nil when the type has none or it is refused.
func (e *evaluation) param(s *resource.Schema, n *node) *resource.Field {
	if f := s.Param(n.key); f != nil {
		return f
	}
	if resource.IsCustom(s.Type) && s.Param(resource.ServiceToken) != nil {
		return &resource.Field{Name: n.key, Type: resource.TAny}
	}
	at := n.atKey()
	if reason, ok := s.Unsupported[n.key]; ok {
		e.fail(at, words.HintRemove, words.UnsupportedProperty.With(n.key, s.Type, reason))
		return nil
	}
	hint := didYouMean(n.key, slices.Concat(fieldNames(s.Params), slices.Collect(maps.Keys(s.Unsupported))))
	if hint == "" && s.HasOutput(n.key) {
		hint = words.HintReadOnly
	}
	e.fail(at, hint, words.UnknownProperty.With(s.Type, quote(n.key)))
	return nil
}

func fieldNames(fields []resource.Field) []string {
	out := make([]string, len(fields))
	for i := range fields {
		out[i] = fields[i].Name
	}
	return out
}

// required reports missing required fields. An unknown value counts as given.
func (e *evaluation) required(at *node, fields []resource.Field, given map[string]bool) {
	for i := range fields {
		if fields[i].Required && !given[fields[i].Name] {
			e.fail(at, "Add "+fields[i].Name, words.MissingProperty.With(fields[i].Name))
		}
	}
}

// ownTags refuses ownership tags, which would be mistaken for evidence (S4).
func (e *evaluation) ownTags(s *resource.Schema, n *node, v value.Value) {
	names := v.Fields().Keys()
	for _, item := range v.Items() {
		names = append(names, item.Fields().Text("Key"))
	}
	for _, name := range names {
		if resource.IsMark(name) {
			e.fail(n, words.HintOtherName, words.ReservedTag.With(quote(name), s.Type))
		}
	}
}

// fit checks a value against its field and returns it in the field's type: "30" for an integer becomes 30. Only what is
// known is checked.
func (e *evaluation) fit(f *resource.Field, r result) value.Value {
	for _, branch := range r.either {
		if branch.v.IsSet() {
			e.fit(f, branch)
		}
	}
	v := r.v
	if v.Kind() == value.String && v.HasReference() { // only the service sees the secret
		return v
	}
	if v.Kind() != value.Unknown && v.Kind() != value.Hash {
		v = e.fitKnown(f, r)
	}
	if f.Sensitive {
		v = v.AsSensitive()
	}
	return v
}

func (e *evaluation) fitKnown(f *resource.Field, r result) value.Value {
	r = loosen(f, r)
	var v value.Value
	switch f.Type {
	case resource.TString:
		v = e.fitString(f, r)
	case resource.TInt:
		v = e.fitInt(f, r)
	case resource.TNumber:
		v = e.fitNumber(f, r)
	case resource.TAny:
		v = r.value()
	case resource.TBool:
		v = e.fitBool(f, r)
	case resource.TList:
		v = e.fitList(f, r)
	case resource.TObject, resource.TMap:
		v = e.fitObject(f, r)
	default:
		v = e.fitJSON(f, r)
	}
	if r.v.Sensitive() {
		v = v.AsSensitive()
	}
	return v
}

// wrong reports a value that does not fit, and returns a placeholder.
func (e *evaluation) wrong(f *resource.Field, r result, hint, want string) value.Value {
	name := f.Name
	if name == "" {
		name = "the value"
	}
	return e.bad(r.at, hint, words.WrongValue.With(name, want, show(r.v))).v
}

func (e *evaluation) fitString(f *resource.Field, r result) value.Value {
	if !scalarKind(r.v) {
		return e.wrong(f, r, "", "a string")
	}
	text := r.v.Reveal()
	switch {
	case len(f.Enum) > 0 && !f.Loose && !slices.Contains(f.Enum, text):
		hint := ""
		if !r.v.Sensitive() {
			hint = didYouMean(text, f.Enum)
		}
		return e.wrong(f, r, hint, "one of "+strings.Join(f.Enum, ", "))
	case f.Loose && misspelled(f.Enum, text) != "":
		return e.wrong(f, r, "Write "+misspelled(f.Enum, text), "upper and lower case as the service writes it")
	case !f.Matches(text):
		return e.wrong(f, r, "", "text that matches "+f.Pattern)
	case f.LocalPath && text == "":
		return e.wrong(f, r, "", "a path")
	case !e.within(f, r, int64(utf8.RuneCountInString(text)), "characters"):
		return value.Wait()
	}
	if f.LocalPath {
		if !filepath.IsAbs(text) {
			text = filepath.Join(e.base, text)
		}
		text = filepath.Clean(text)
	}
	return value.Of(text)
}

// within checks a number, length or count against the field's bounds.
func (e *evaluation) within(f *resource.Field, r result, n int64, unit string) bool {
	if unit != "" {
		unit = " " + unit
	}
	switch {
	case f.Min != nil && n < *f.Min:
		e.wrong(f, r, "", "at least "+strconv.FormatInt(*f.Min, 10)+unit)
		return false
	case f.Max != nil && n > *f.Max:
		e.wrong(f, r, "", "at most "+strconv.FormatInt(*f.Max, 10)+unit)
		return false
	}
	return true
}

func (e *evaluation) fitInt(f *resource.Field, r result) value.Value {
	n, ok := r.v.Int()
	if !ok || !number.MatchString(r.v.Reveal()) {
		return e.wrong(f, r, "", "a whole number")
	}
	if len(f.Ints) > 0 && !slices.Contains(f.Ints, n) {
		allowed := make([]string, len(f.Ints))
		for i, a := range f.Ints {
			allowed[i] = strconv.FormatInt(a, 10)
		}
		return e.wrong(f, r, "", "one of "+strings.Join(allowed, ", "))
	}
	if !e.within(f, r, n, "") {
		return value.Wait()
	}
	return value.Of(n)
}

// fitNumber keeps a number as written. The service decides its precision.
func (e *evaluation) fitNumber(f *resource.Field, r result) value.Value {
	text := r.v.Reveal()
	if (r.v.Kind() != value.Number && r.v.Kind() != value.String) || !number.MatchString(text) {
		return e.wrong(f, r, "", "a number")
	}
	return value.Num(text)
}

func (e *evaluation) fitBool(f *resource.Field, r result) value.Value {
	text := r.v.Reveal()
	if (r.v.Kind() != value.Bool && r.v.Kind() != value.String) || text != "true" && text != "false" {
		return e.wrong(f, r, "", "true or false")
	}
	return value.Of(text == "true")
}

func (e *evaluation) fitList(f *resource.Field, r result) value.Value {
	if r.v.Kind() != value.List {
		return e.wrong(f, r, words.HintList, "a list")
	}
	parts := r.parts()
	if !e.within(f, r, int64(len(parts)), "items") {
		return value.Wait()
	}
	out := make([]value.Value, len(parts))
	for i, part := range parts {
		out[i] = part.value()
		if f.Elem != nil {
			out[i] = e.fit(f.Elem, part)
		}
	}
	if f.ItemKey != "" {
		e.distinct(f, parts, out)
	}
	return value.ListOf(out...)
}

// distinct refuses items with the same identity.
func (e *evaluation) distinct(f *resource.Field, parts []result, items []value.Value) {
	seen := make(map[string]bool, len(items))
	for i, item := range items {
		id := item.Get(f.ItemKey)
		if !scalarKind(id) {
			continue
		}
		if seen[id.Reveal()] {
			e.fail(parts[i].at, words.HintKeepOne, words.ItemsAlike.With(f.Name, f.ItemKey, show(id)))
		}
		seen[id.Reveal()] = true
	}
}

func (e *evaluation) fitObject(f *resource.Field, r result) value.Value {
	if r.v.Kind() != value.Object {
		hint := words.HintMap
		if len(f.Fields) > 0 { // list the members, for a user who wrote Code: ./dist
			hint += " with some of " + strings.Join(fieldNames(f.Fields), ", ")
		}
		return e.wrong(f, r, hint, "a map")
	}
	parts := r.parts()
	if !e.within(f, r, int64(len(parts)), "members") {
		return value.Wait()
	}
	out := make(value.Map, len(parts))
	given := make(map[string]bool, len(parts))
	for _, part := range parts {
		given[part.key] = true
		member := f.Elem
		if f.Type == resource.TObject && len(f.Fields) > 0 {
			if member = f.Lookup(part.key); member == nil {
				e.fail(part.at.atKey(), didYouMean(part.key, fieldNames(f.Fields)), words.UnknownProperty.With(f.Name, quote(part.key)))
				continue
			}
		}
		out[part.key] = part.value()
		if member != nil {
			out[part.key] = e.fit(member, part)
		}
	}
	e.required(r.at, f.Fields, given)
	return value.OfMap(out)
}

// fitJSON takes a document as it is, or as a string of JSON, and returns it as data.
func (e *evaluation) fitJSON(f *resource.Field, r result) value.Value {
	doc := r.value()
	if doc.Kind() == value.String {
		parsed, err := value.ParseJSON([]byte(doc.Reveal()))
		if err != nil {
			return e.wrong(f, r, "", "a JSON document, or one as a string")
		}
		doc = parsed
	}
	if doc.Kind() != value.Object && doc.Kind() != value.List || f.Equal == resource.IAMPolicy && doc.Kind() != value.Object {
		return e.wrong(f, r, "", "a JSON document, or one as a string")
	}
	if mark := marked(doc); mark != "" {
		return e.bad(r.at, words.HintRenameKey, words.MarkAsKey.With(quote(mark))).v
	}
	if f.Equal == resource.IAMPolicy {
		e.distinctSids(f, r, doc)
		for _, problem := range policyProblems(doc) {
			e.fail(r.at, words.HintPolicy, problem)
		}
	}
	return doc
}

// marked returns the key of an object that would be read back as a sensitive or unknown value.
func marked(doc value.Value) (mark string) {
	doc.Walk("", func(_ value.Path, v value.Value) bool {
		if len(v.Fields()) == 1 && (v.Get("$sensitive").IsSet() || v.Get("$unknown").IsSet()) {
			mark = v.Fields().Keys()[0]
		}
		return true
	})
	return mark
}

package cli

import (
	"context"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

var typesCommand = spec{
	use:       "types [WORD]",
	short:     "List resource types, search them, or describe one",
	flags:     "waits",
	completes: "TYPE",
	run:       (*session).types,
}

func (s *session) types(context.Context) error {
	switch {
	case s.opt.waits:
		return s.listWaits(s.arg(0))
	case len(s.args) == 0:
		s.listTypes(s.Types.Names(), s.Types.Native())
		return nil
	}
	one, others := s.Types.Find(s.arg(0))
	if sc, ok := s.Types.Lookup(one); ok {
		j := s.typeToJSON(sc)
		j.Others = others
		pg := s.page()
		s.rep.result = j
		s.rep.text = pg.Type(sc) + pg.Wait(s.Types.Wait(one)) + pg.Actions(j.Actions) + pg.OtherTypes(others)
		return nil
	}
	if len(others) == 0 {
		return s.Types.NotFound(s.arg(0))
	}
	s.listTypes(others, others)
	return nil
}

// listTypes prints all types with --json, and only the shown ones without.
func (s *session) listTypes(all, shown []string) {
	if s.json {
		s.rep.result = lists.Map(s.Types.Schemas(all), s.typeToJSON)
	} else {
		s.rep.text = s.page().Types(s.Types.Schemas(shown), len(all))
	}
}

// waitJSON is a row of `types --waits --json`.
type waitJSON struct {
	Type string `json:"type"`
	resource.Wait
	Deadline       string `json:"deadline"` // a Go duration
	DeleteDeadline string `json:"deleteDeadline"`
}

// listWaits shows the slow types, or those that a word finds.
func (s *session) listWaits(word string) error {
	names := s.Types.Slow()
	if word != "" {
		one, others := s.Types.Find(word)
		names = append([]string{one}, others...)
	}
	var rows []waitJSON
	list := s.Types.Schemas(names)
	for _, sc := range list {
		rows = append(rows, waitJSON{sc.Type, s.Types.Wait(sc.Type), sc.Deadlines.Settle.String(), sc.Deadlines.Delete.String()})
	}
	if len(rows) == 0 {
		return s.Types.NotFound(word)
	}
	s.rep.result = rows
	s.rep.text = s.page().Waits(list, s.Types.Wait)
	return nil
}

// typeJSON is a schema in `types --json`.
type typeJSON struct {
	Type        string              `json:"type"`
	Doc         string              `json:"doc"`
	Local       bool                `json:"local"`
	Identity    resource.Class      `json:"identity"`
	Key         []string            `json:"key"`
	Space       resource.NameSpace  `json:"space"`
	Ref         string              `json:"ref"`
	Tags        resource.TagStyle   `json:"tags"`
	Window      string              `json:"window"` // a Go duration: "30s"
	Data        string              `json:"data,omitempty"`
	Properties  []fieldJSON         `json:"properties"`
	Outputs     []outputJSON        `json:"outputs"`
	Unsupported map[string]string   `json:"unsupported"`
	Actions     map[string][]string `json:"actions,omitempty"` // IAM actions by operation
	Others      []string            `json:"others,omitempty"`  // other matches of the search
}

type outputJSON struct {
	Name string `json:"name"`
	Doc  string `json:"doc,omitempty"`
}

type fieldJSON struct {
	Name      string               `json:"name,omitempty"`
	Doc       string               `json:"doc,omitempty"`
	Type      resource.ValueType   `json:"type"`
	Mode      resource.Mode        `json:"mode,omitempty"`
	Required  bool                 `json:"required,omitempty"`
	Default   *value.Value         `json:"default,omitempty"`
	Sensitive bool                 `json:"sensitive,omitempty"`
	WriteOnly bool                 `json:"writeOnly,omitempty"`
	Stays     bool                 `json:"stays,omitempty"`
	Equal     resource.Equivalence `json:"comparedAs,omitempty"`
	Enum      []string             `json:"enum,omitempty"`
	Ints      []int64              `json:"integers,omitempty"`
	Min       *int64               `json:"min,omitempty"`
	Max       *int64               `json:"max,omitempty"`
	Pattern   string               `json:"pattern,omitempty"`
	Set       bool                 `json:"set,omitempty"`
	ItemKey   string               `json:"itemKey,omitempty"`
	Shared    bool                 `json:"shared,omitempty"`
	Items     *fieldJSON           `json:"items,omitempty"`
	Fields    []fieldJSON          `json:"fields,omitempty"`
	Like      string               `json:"like,omitempty"` // for a recursive field: the enclosing field that it repeats
}

func (s *session) typeToJSON(sc *resource.Schema) typeJSON {
	t := typeJSON{
		Type:        sc.Type,
		Doc:         sc.Doc,
		Local:       sc.Local,
		Identity:    sc.Identity,
		Key:         sc.Key,
		Space:       sc.Space,
		Ref:         sc.Ref,
		Tags:        sc.Tags,
		Window:      sc.Window.String(),
		Data:        sc.Data,
		Properties:  fieldsOf(sc.Params, nil),
		Actions:     s.Types.Actions(sc.Type),
		Outputs:     lists.Map(sc.Attributes(), func(o resource.Output) outputJSON { return outputJSON{o.Name, o.Doc} }),
		Unsupported: map[string]string{},
	}
	maps.Copy(t.Unsupported, sc.Unsupported)
	return t
}

// ancestors are the enclosing fields, outermost first.
type ancestors []*resource.Field

// fields returns a field's children, or the path of the ancestor that it repeats.
func (in ancestors) fields(f *resource.Field) (list []fieldJSON, like string) {
	var path []string
	for _, up := range in {
		if up.Name != "" {
			path = append(path, up.Name)
		}
		if len(f.Fields) > 0 && len(up.Fields) > 0 && &up.Fields[0] == &f.Fields[0] {
			return nil, strings.Join(path, ".")
		}
	}
	return fieldsOf(f.Fields, append(slices.Clip(in), f)), ""
}

func fieldsOf(list []resource.Field, in ancestors) []fieldJSON {
	var out []fieldJSON
	for i := range list {
		out = append(out, fieldOf(&list[i], in))
	}
	return out
}

func fieldOf(f *resource.Field, in ancestors) fieldJSON {
	j := fieldJSON{Name: f.Name, Doc: f.Doc, Type: f.Type, Mode: f.Mode, Required: f.Required, Sensitive: f.Sensitive,
		WriteOnly: f.WriteOnly, Stays: f.Stays, Equal: f.Equal, Enum: f.Enum, Ints: f.Ints, Min: f.Min, Max: f.Max,
		Pattern: f.Pattern, Set: f.ReadInAnyOrder(), ItemKey: f.ItemKey, Shared: f.Shared}
	j.Fields, j.Like = in.fields(f)
	if f.Default.IsSet() {
		j.Default = &f.Default
	}
	if f.Elem != nil && !slices.Contains(in, f.Elem) {
		j.Items = new(fieldOf(f.Elem, append(slices.Clip(in), f)))
	}
	return j
}

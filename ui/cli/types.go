package cli

import (
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"reclaim/engine/resource"
	"reclaim/engine/value"
)

func (s *session) typesCommand() *cobra.Command {
	var waits bool
	c := &cobra.Command{
		Use:               "types [WORD]",
		Short:             "List resource types, search them, or describe one",
		Args:              s.checkArgs,
		ValidArgsFunction: s.completeType,
		RunE: s.reads(func(ctx context.Context, args []string) error {
			if waits {
				return s.listWaits(arg(args, 0))
			}
			return s.types(ctx, args)
		}),
	}
	c.Flags().BoolVar(&waits, "waits", false, "show what a deploy waits for, and how long")
	return c
}

func (s *session) types(_ context.Context, args []string) error {
	if len(args) == 0 {
		return s.listTypes(s.Types.Names(), s.Types.Native())
	}
	one, others := s.Types.Find(args[0])
	sc, ok := s.Types.Lookup(one)
	if !ok && len(others) == 0 {
		return s.Types.NotFound(args[0])
	}
	if !ok {
		return s.listTypes(others, others)
	}
	j := typeOf(sc)
	j.Others, j.Actions = others, s.Types.Actions(one)
	s.rep.result, s.rep.text = j, s.page().Type(sc)+s.page().Wait(s.Types.Wait(one))+s.page().Actions(j.Actions)+s.page().OtherTypes(others)
	return nil
}

// listTypes prints all types with --json, and only the shown ones without.
func (s *session) listTypes(all, shown []string) error {
	if !s.json {
		s.rep.text = s.page().Types(s.Types.Schemas(shown), len(all))
		return nil
	}
	list := []typeJSON{}
	for _, sc := range s.Types.Schemas(all) {
		j := typeOf(sc)
		j.Actions = s.Types.Actions(sc.Type)
		list = append(list, j)
	}
	s.rep.result = list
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

func typeOf(sc *resource.Schema) typeJSON {
	t := typeJSON{Type: sc.Type, Doc: sc.Doc, Local: sc.Local, Identity: sc.Identity, Key: sc.Key, Space: sc.Space, Ref: sc.Ref,
		Tags: sc.Tags, Window: sc.Window.String(), Data: sc.Data, Properties: fieldsOf(sc.Params, nil), Outputs: []outputJSON{},
		Unsupported: sc.Unsupported}
	for _, o := range sc.Outputs {
		t.Outputs = append(t.Outputs, outputJSON{o.Name, o.Doc})
	}
	if t.Unsupported == nil {
		t.Unsupported = map[string]string{}
	}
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
		Pattern: f.Pattern, Set: f.Set, ItemKey: f.ItemKey, Shared: f.Shared}
	j.Fields, j.Like = in.fields(f)
	if f.Default.IsSet() {
		j.Default = &f.Default
	}
	if f.Elem != nil && !slices.Contains(in, f.Elem) {
		e := fieldOf(f.Elem, append(slices.Clip(in), f))
		j.Items = &e
	}
	return j
}

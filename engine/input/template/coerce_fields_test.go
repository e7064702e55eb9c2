package template

import (
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/words"
)

// withRegistryType adds Test::Loose. As in the registry, its list items have no names.
func withRegistryType(in *Binding) {
	text := func(name string) resource.Field {
		return resource.Field{Name: name, Type: resource.TString, Required: true}
	}
	list := func(name string, members ...resource.Field) resource.Field {
		return resource.Field{Name: name, Type: resource.TList, Loose: true, Elem: &resource.Field{Type: resource.TObject, Fields: members}}
	}
	s := &resource.Schema{Type: "Test::Loose", Params: []resource.Field{list("Tags", text("Key"), text("Value")), list("Keys", text("KeyType"))}}
	in.Schemas = func(string) (*resource.Schema, bool) { return s, true }
}

func TestOneMistakeInAnObjectIsOneProblem(t *testing.T) {
	resource := func(props string) string { return "Resources: {R: {Type: Test::Loose, Properties: {" + props + "}}}" }
	for props, want := range map[string]struct {
		message words.Message
		hint    string
	}{
		"Keys: [{Keytype: a}]":       {words.UnknownProperty.With("Keys", `"Keytype"`), "KeyType"},
		"Tags: [{Key: a, Valeu: b}]": {words.UnknownProperty.With("Tags", `"Valeu"`), "Value"},
		"Tags: [{team: shop}]":       {words.UnknownProperty.With("Tags", `"team"`), "Key, Value"},
		"Tags: {team: shop}":         {words.WrongValue.With("Tags", "a list", "a map"), "Key, Value"},
		"Tags: [{Key: a}]":           {words.MissingProperty.With("Value"), "Value"},
	} {
		if ps := problems(t, resource(props), withRegistryType); len(ps) != 1 || !says(ps, want.message) || !strings.Contains(ps[0].Hint, want.hint) {
			t.Errorf("%s: %v", props, ps)
		}
	}
	bind(t, resource("Tags: {Key: a, Value: b}"), withRegistryType) // one item counts as a list
}

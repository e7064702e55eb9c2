package template

import (
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// withARNs gives every type an Arn and properties that want one. Its Ref gives what the type's name says.
func withARNs(in *Binding) {
	in.Schemas = func(typ string) (*resource.Schema, bool) {
		return &resource.Schema{Type: typ, Ref: typ, Name: &resource.NameRule{Param: "Name"}, Outputs: []resource.Output{{Name: "Arn"}},
			Params: []resource.Field{{Name: "Role", Type: resource.TString, Pattern: `arn:(aws)?:.+`},
				{Name: "Either", Type: resource.TString, Pattern: `^arn:.+|[a-z]+`, Loose: true}}}, true
	}
}

func usesRef(gives, property string) string {
	return "Resources: {A: {Type: " + gives + "}, B: {Type: Id, Properties: {" + property + ": !Ref A}}}"
}

func TestARefInPlaceOfAnARN(t *testing.T) {
	check := func(err error, gives string) {
		t.Helper()
		if !says(err, words.RefIsNoARN.With("Role", "A", gives)) || !says(err, words.HintGetAtt.With("A", "Arn")) {
			t.Errorf("%s: %v", gives, err)
		}
	}
	for _, gives := range []string{"Name", "QueueUrl"} {
		check(problems(t, usesRef(gives, "Role"), withARNs), gives)
	}
	bind(t, usesRef("Name", "Either"), withARNs)
	bind(t, usesRef("Arn", "Role"), withARNs)

	g := bind(t, usesRef("Id", "Role"), withARNs) // only the value tells
	is := func(text string) AttributeFunc {
		return func(_, _ string) (value.Value, bool) { return value.Of(text), true }
	}
	resolve(t, g, "B", is("arn:aws:a"))
	_, err := g.Resource("B").Resolve(is("a"))
	check(err, "Id")
}

func TestAForgottenSub(t *testing.T) {
	for text, hint := range map[string]string{"'0${Mode}'": words.HintSub, "!Sub '0${!Mode}'": "", "nine": ""} {
		if ps := problems(t, "Resources: {F: {Type: Std::FS::File, Properties: {Path: a, Mode: "+text+"}}}"); ps[0].Hint != hint {
			t.Errorf("%s: %v", text, ps)
		}
	}
}

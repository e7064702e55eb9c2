package registry

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

const jobs = `{"typeName":"Own::Jobs::Queue","additionalProperties":false,"required":["Name"],
 "properties":{
  "Name":{"type":"string","minLength":1,"maxLength":80},
  "Arn":{"type":"string"},
  "Secret":{"$ref":"#/definitions/Login"},
  "Rules":{"type":"array","insertionOrder":false,"items":{"$ref":"#/definitions/Rule"}},
  "Limit":{"type":["integer","string"],"default":3},
  "Labels":{"type":"object","patternProperties":{".*":{"type":"string"}}}},
 "definitions":{
  "Login":{"type":"object","properties":{"User":{"type":"string"},"Password":{"type":"string"}}},
  "Rule":{"type":"object","properties":{"Id":{"type":"string"},"Kind":{"enum":["all","some"]},"Below":{"type":"array",
   "items":{"$ref":"#/definitions/Rule"}}}}},
 "primaryIdentifier":["/properties/Name"],"readOnlyProperties":["/properties/Arn","/properties/Rules/*/Id"],
 "writeOnlyProperties":["/properties/Secret/Password"],"createOnlyProperties":["/properties/Name"],
 "tagging":{"taggable":true,"tagProperty":"/properties/Labels","tagUpdatable":false},"replacementStrategy":"delete_then_create",
 "handlers":{"create":{"permissions":["jobs:Make"],"timeoutInMinutes":30},"list":{"permissions":["jobs:List"],
  "handlerSchema":{"required":["Name"]}}}}`

func TestASchemaIsReadWhole(t *testing.T) {
	got, err := Parse([]byte(jobs))
	if err != nil {
		t.Fatal(err)
	}
	root := got.Root
	got.Root = Property{}
	want := &Type{Name: "Own::Jobs::Queue", Identifier: []string{"Name"}, ReadOnly: []string{"Arn", "Rules/*/Id"},
		WriteOnly:  []string{"Secret/Password"},
		CreateOnly: []string{"Name"}, DeleteFirst: true, Tags: Tagging{Property: "Labels", OnCreate: true},
		Handlers: map[string]Handler{"create": {Permissions: []string{"jobs:Make"}, Minutes: 30},
			"list": {Permissions: []string{"jobs:List"}, Parents: []string{"Name"}}}}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
	if p := root.Field("Name"); p.Kind != String || *p.Min != 1 || *p.Max != 80 {
		t.Errorf("Name is %+v", p)
	}
	if p := root.Field("Limit"); p.Kind != Integer|String || string(p.Default) != "3" {
		t.Errorf("Limit is %+v", p)
	}
	if p := root.Field("Labels"); p.Kind != Object || p.Field("*").Kind != String {
		t.Errorf("Labels is %+v", p)
	}
	rule := root.Field("Rules", "*")
	if !root.Field("Rules").Unordered || rule.Field("Below", "*") != rule {
		t.Error("a rule does not contain rules")
	}
	if d := cmp.Diff([]string{"all", "some"}, rule.Field("Kind").Enum); d != "" {
		t.Errorf("a rule's kind (-want +got):\n%s", d)
	}
	if root.Field("Rules", "*", "Nothing", "there") != nil {
		t.Error("a field was found that is not there")
	}
}

func TestWhatIsNoSchemaIsRefused(t *testing.T) {
	for _, text := range []string{"", "[]", "{}", `{"typeName":"A::B::C"}`} {
		if _, err := Parse([]byte(text)); err == nil {
			t.Errorf("%q was taken for a schema", text)
		}
	}
}

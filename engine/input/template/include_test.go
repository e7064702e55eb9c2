package template

import (
	"os"
	"path/filepath"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

const includePart = `{Name: AWS::Include, Parameters: {Location: "s3://b/part"}}`

func including(part string) func(*Binding) {
	return func(b *Binding) {
		b.Answers = map[resource.Lookup]resource.Answer{{Kind: resource.LookupObject, Name: "s3://b/part"}: {Value: value.Of(part)}}
	}
}

func TestAnIncludeWorksWhereverCloudFormationTakesIt(t *testing.T) {
	const body = "{Type: Test::Any, Properties: {Doc: {V: included}}}"
	const looksUp = "Resources: {R: {Type: Test::Any, Properties: {Doc: {V: !FindInMap [M, a, b]}}}}"
	for place, c := range map[string]struct{ template, part string }{
		"the Transform section": {"Transform: " + includePart, "Resources: {R: " + body + "}"},
		"the top level":         {"Fn::Transform: " + includePart, "Resources: {R: " + body + "}"},
		"a resource's body":     {"Resources: {R: {Fn::Transform: " + includePart + "}}\nOutputs: {O: {Value: !Ref R}}", body},
		"over the same key":     {"Resources: {R: {Type: Test::Any}, Fn::Transform: " + includePart + "}", "R: " + body},
		"the mappings":          {"Mappings: {Fn::Transform: " + includePart + "}\n" + looksUp, "M: {a: {b: included}}"},
		"an output's body":      {"Resources: {R: " + body + "}\nOutputs: {O: {Fn::Transform: " + includePart + "}}", "Value: x"},
	} {
		t.Run(place, func(t *testing.T) {
			if g := bind(t, c.template); len(g.Lookups) != 1 {
				t.Errorf("before the file is read, the lookups are %v", g.Lookups)
			}
			g := bind(t, c.template, including(c.part))
			if got := resolve(t, g, "R", nil)["Doc"].Get("V"); got.Reveal() != "included" {
				t.Errorf("the value is %v", got)
			}
		})
	}
}

func TestAnIncludeCannotDeclareParameters(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "part"), []byte("Parameters: {P: {Type: String}}"), 0o600); err != nil {
		t.Fatal(err)
	}
	ps := problems(t, "Transform: {Name: AWS::Include, Parameters: {Location: part}}\nResources: {R: {Type: Test::Any}}",
		func(b *Binding) { b.Base = dir })
	if !says(ps, words.IncludedParameters.With()) || ps[0].File != "part" {
		t.Errorf("%v, want the refusal in the included file", ps)
	}
}

package project

import (
	"slices"
	"strings"
	"testing"

	"reclaim/engine/input/template"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

var serviceSchema = &resource.Schema{Type: "Test::Web::Service", Params: []resource.Field{
	{Name: "Count", Type: resource.TInt},
	{Name: "Policy", Type: resource.TJSON},
	{Name: "Variables", Type: resource.TMap, Elem: &resource.Field{Type: resource.TString}},
	{Name: "Limits", Type: resource.TObject, Fields: []resource.Field{{Name: "Memory", Type: resource.TInt}}},
	{Name: "Labels", Type: resource.TList, ItemKey: "Key", Elem: &resource.Field{Type: resource.TObject,
		Fields: []resource.Field{{Name: "Key", Type: resource.TString}, {Name: "Value", Type: resource.TString}}}},
}}

func services(t *testing.T) *template.Graph {
	t.Helper()
	parsed, err := template.Parse("web.yaml", []byte(`Resources:
  Frontend: {Type: Test::Web::Service, Metadata: {"aws:cdk:path": Prod/Api/Service/Resource}}
  Worker: {Type: Test::Web::Service, Metadata: {"aws:cdk:path": Prod/ApiJobs/Resource}}
  Plain: {Type: Test::Web::Service}
`))
	if err != nil {
		t.Fatal(err)
	}
	g, err := parsed.Bind(template.Binding{Stack: "web", Schemas: func(string) (*resource.Schema, bool) { return serviceSchema, true }})
	if err != nil {
		t.Fatal(err)
	}
	return g
}

func ignoresOf(t *testing.T, text string) Ignores {
	t.Helper()
	f, err := configuredStacks(t, text)
	if err != nil {
		t.Fatal(err)
	}
	return f.Ignores("web")
}

func TestIgnoreSelectsByLogicalIDConstructOrType(t *testing.T) {
	ignores := ignoresOf(t, `
ignore:
  Test::Web::Service: Policy
  Prod/Api: [Count, NotOfThisType]
stacks:
  web: {template: web.yaml, ignore: {Worker: [Limits.Memory]}}
  other: {template: web.yaml, ignore: {Plain: [Count]}}
`)
	want := map[string][]value.Path{"Frontend": {"Policy", "Count"}, "Worker": {"Policy", "Limits.Memory"}, "Plain": {"Policy"}}
	for _, r := range services(t).Resources {
		var got []value.Path
		for _, m := range ignores.For(r.ID, r.Construct(), r.Schema) {
			got = append(got, m.Path)
		}
		if !slices.Equal(got, want[r.ID]) {
			t.Errorf("%s ignores %v, want %v", r.ID, got, want[r.ID])
		}
	}
}

func TestAnIgnoredPathMustFitItsResource(t *testing.T) {
	g := services(t)
	for path, want := range map[string]string{
		"Count":                  "",
		"Limits.Memory":          "",
		"Variables.LEVEL":        "",
		`Variables["a.b"]`:       "",
		"Labels[Key=team].Value": "",
		"Cuont":                  "has no property Cuont. Did you mean Count?",
		"Limits.Disk":            "has no property Limits.Disk. It has Memory",
		"Labels[0]":              "Write Labels[Key=NAME]",
		"Policy.Statement":       "Write Policy",
	} {
		_, err := ignoresOf(t, "ignore:\n  Worker: "+path+"\n").Check(g)
		switch {
		case want == "" && err != nil:
			t.Errorf("%s: %v", path, err)
		case want == "":
		case err == nil:
			t.Errorf("%s was accepted", path)
		case !strings.Contains(err.Error(), FileName+":2:11: ") || !strings.Contains(err.Error(), want):
			t.Errorf("%s: got %q, want its place and %q", path, err, want)
		}
	}
}

func TestAnIgnoreThatSelectsNothingIsNoted(t *testing.T) {
	g := services(t)
	for text, want := range map[string]string{
		"ignore: {Wroker: [Count, Policy]}":                       "Did you mean Worker?",
		"ignore: {Prod/Apy: Count}":                               "Did you mean Prod/Api?",
		"stacks: {web: {template: x, ignore: {Database: Count}}}": `no resource, type or construct "Database"`,
		"ignore: {Database: Count}":                               "", // it may be in another stack
	} {
		warnings, err := ignoresOf(t, text).Check(g)
		got := words.Messages(warnings).String()
		if err != nil || len(warnings) != min(len(want), 1) || !strings.Contains(got, want) {
			t.Errorf("%s: got %q, %v; want %q", text, got, err, want)
		}
	}
}

package template

import (
	"path/filepath"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

func TestGraphDescribesTheStack(t *testing.T) {
	g := bind(t, `
Conditions: {Never: !Equals [a, b]}
Resources:
  Last: {Type: Test::Any, DependsOn: [Gone, First], Properties: {Text: !Sub "${Mid.Arn}"}}
  Gone: {Type: Test::Any, Condition: Never, DeletionPolicy: Retain}
  Mid:
    Type: Test::Any
    DeletionPolicy: RetainExceptOnCreate
    UpdateReplacePolicy: Retain
    Properties: {Text: !If [Never, !Ref Gone, !Ref First]}
  First: {Type: Test::Any, Metadata: {Any: !Thing [null, {Ref: x}]}}
Outputs:
  Arn: {Value: !GetAtt Last.Arn, Description: of the last}
  None: {Value: !Ref Gone, Condition: Never}
`)
	type row struct {
		ID, DeletionPolicy, UpdateReplacePolicy string
		DependsOn                               []string
		Line, Col                               int
	}
	var got []row
	for _, r := range g.Resources {
		got = append(got, row{r.ID, r.DeletionPolicy, r.UpdateReplacePolicy, r.DependsOn, r.Line, r.Col})
	}
	want := []row{
		{"First", "", "", nil, 11, 3},
		{"Mid", "RetainExceptOnCreate", "Retain", []string{"First"}, 6, 3},
		{"Last", "", "", []string{"First", "Mid"}, 4, 3},
	}
	if d := cmp.Diff(want, got); d != "" {
		t.Error(d)
	}
	if g.Resource("Gone") != nil || g.Resource("Mid") == nil {
		t.Error("Resource must return Mid and not Gone")
	}
	if len(g.Outputs) != 1 || g.Outputs[0].Name != "Arn" || g.Outputs[0].Description != "of the last" {
		t.Errorf("outputs: %+v", g.Outputs)
	}
	out, err := g.ResolveOutputs(func(id, attr string) (value.Value, bool) { return value.Of(id + "/" + attr), true })
	if d := cmp.Diff([]ResolvedOutput{{Name: "Arn", Description: "of the last", Value: value.Of("Last/Arn")}}, out); d != "" || err != nil {
		t.Error(err, d)
	}
	if g.Path != "t.yaml" || g.Stack != "orders" || g.Scope != cloud || g.Base != "/base" || len(g.SHA256) != 64 {
		t.Errorf("header: %q %q %v %q %q", g.Path, g.Stack, g.Scope, g.Base, g.SHA256)
	}
}

func TestAnUnknownConditionCountsAsExistingAndChecksBothBranches(t *testing.T) {
	const src = "Conditions: {C: !Equals [!Ref AWS::Region, x]}\nResources:\n  A: {Type: Test::Any, Condition: C}\n" +
		"  L: {Type: AWS::Logs::LogGroup, Properties: {RetentionInDays: !If [C, %s, !Ref AWS::NoValue], " +
		"Tags: [!If [C, {Key: a, Value: !Ref A}, !Ref AWS::NoValue]]}}\n"
	noRegion := func(b *Binding) { b.Scope.Region = "" }
	g := bind(t, format(src, "14"), noRegion)
	if g.Resource("A") == nil || !cmp.Equal(g.Resource("L").DependsOn, []string{"A"}) {
		t.Errorf("A left out, or no dependency: %v", g.Resource("L").DependsOn)
	}
	got := resolve(t, g, "L", nil)["RetentionInDays"]
	if d := cmp.Diff([]string{"AWS::Region"}, got.Waits()); d != "" {
		t.Error(d)
	}
	if ps := problems(t, format(src, "15"), noRegion); !says(ps, words.WrongValue.With("RetentionInDays", "*1, 7, 14*", 15)) {
		t.Error(ps)
	}
}

func TestTypesAreSortedAndUnique(t *testing.T) {
	tpl, err := Parse("t", []byte("Resources: {A: {Type: B::B::B}, B: {Type: A::A::A}, C: {Type: B::B::B}}"))
	if d := cmp.Diff([]string{"A::A::A", "B::B::B"}, tpl.Types()); d != "" || err != nil {
		t.Error(err, d)
	}
}

func TestBaseDefaultsToTheTemplatesFolder(t *testing.T) {
	dir := t.TempDir()
	tpl, err := Parse(filepath.Join(dir, "t.yaml"), []byte("Resources: {F: {Type: Std::FS::File, Properties: {Path: a/b}}}"))
	if err != nil {
		t.Fatal(err)
	}
	in := binding()
	in.Base = ""
	g, err := tpl.Bind(in)
	if err != nil {
		t.Fatal(err)
	}
	if got := resolve(t, g, "F", nil).Text("Path"); got != filepath.Join(dir, "a", "b") {
		t.Error(got)
	}
}

func TestTheExampleStacksBind(t *testing.T) {
	for file, want := range map[string][]string{
		"site.yaml":     {"Style", "Page", "Robots", "Bundle", "Checksums"},
		"checkout.yaml": {"CheckoutRole", "CheckoutApi", "CheckoutLogs", "Settings"},
	} {
		tpl, err := ParseFile(filepath.Join("..", "..", "..", "testdata", "stacks", file))
		if err != nil {
			t.Fatal(err)
		}
		g, err := tpl.Bind(binding())
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, r := range g.Resources {
			got = append(got, r.ID)
			if _, err := r.Resolve(nil); err != nil {
				t.Error(err)
			}
		}
		if d := cmp.Diff(want, got); d != "" {
			t.Error(file, d)
		}
	}
}

func TestResolveRunsInParallel(t *testing.T) {
	g := bind(t, head+"!Sub '${Key}${A.Arn}'\n")
	var wg sync.WaitGroup
	for range 8 {
		wg.Go(func() {
			for _, r := range g.Resources {
				if _, err := r.Resolve(nil); err != nil {
					t.Error(err)
				}
			}
		})
	}
	wg.Wait()
}

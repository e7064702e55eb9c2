package template

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

const extended = "Transform: AWS::LanguageExtensions\nParameters:\n  Names: {Type: CommaDelimitedList, Default: 'a-1,b'}\n" +
	"  Attr: {Type: String, Default: Arn}\n  Keep: {Type: String, Default: Retain}\n"

func TestLanguageExtensions(t *testing.T) {
	known := func(id, attr string) (value.Value, bool) { return value.Of(id + ">" + attr), true }
	tests := map[string]struct {
		expr string
		want any
	}{
		"Length of a list parameter":           {`{"Fn::Length": !Ref Names}`, 2},
		"ToJsonString keeps the order of keys": {`{"Fn::ToJsonString": {b: 1, a: [x, !GetAtt A.Arn], c: "<"}}`, `{"b":1,"a":["x","A>Arn"],"c":"<"}`},
		"GetAtt with a parameter as attribute": {`{"Fn::GetAtt": [A, !Ref Attr]}`, "A>Arn"},
		"Ref with a function that is known":    {`{Ref: !Select [0, [A]]}`, "A>"},
		"a loop among the members of a property": {`{z: 1, "Fn::ForEach::L": [N, !Ref Names, {"k&{N}": {v: !Ref N, t: "${N}", s: !Sub "<${N}>"}}]}`,
			map[string]any{"z": 1, "ka1": map[string]any{"v": "a-1", "t": "${N}", "s": "<a-1>"},
				"kb": map[string]any{"v": "b", "t": "${N}", "s": "<b>"}}},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			g := bind(t, extended+"Resources:\n  A: {Type: Test::Any}\n"+
				"  R: {Type: Test::Any, DeletionPolicy: !Ref Keep, Properties: {Doc: {V: "+tt.expr+"}}}\n")
			if d := cmp.Diff(plain(value.Of(tt.want)), plain(resolve(t, g, "R", known)["Doc"].Get("V"))); d != "" {
				t.Error(d)
			}
			if g.Resource("R").DeletionPolicy != "Retain" {
				t.Error("the computed DeletionPolicy is not Retain")
			}
		})
	}
}

func TestLoopsMakeConditionsResourcesAndOutputs(t *testing.T) {
	src := extended + `Conditions:
  Fn::ForEach::C: [N, !Ref Names, {"Is&{N}": !Equals [!Ref N, b]}]
Resources:
  Fn::ForEach::Outer:
    - N
    - !Ref Names
    - Fn::ForEach::Inner:
        - M
        - [X, Y]
        - "R&{N}${M}":
            Type: Test::Any
            Condition: "Is&{N}"
            Properties: {Text: !Sub "${N}/${M}"}
Outputs:
  Fn::ForEach::O: [M, [X, Y], {"O${M}": {Value: !GetAtt ["Rb${M}", Arn]}}]
`
	tpl, err := Parse("t.yaml", []byte(src))
	if err != nil || !slices.Equal(tpl.Types(), []string{"Test::Any"}) {
		t.Fatalf("types %v, error %v", tpl.Types(), err)
	}
	g := bind(t, src)
	var got []string
	for _, r := range g.Resources {
		got = append(got, r.ID+"="+resolve(t, g, r.ID, nil)["Text"].Reveal())
	}
	for _, o := range g.Outputs {
		got = append(got, o.Name)
	}
	if d := cmp.Diff([]string{"RbX=b/X", "RbY=b/Y", "OX", "OY"}, got); d != "" {
		t.Error(d)
	}
	ps := problems(t, extended+"Resources:\n  Fn::ForEach::L: [N, [a-1, a1], {'R&{N}': {Type: Test::Any}}]\n")
	if len(ps) != 1 || !says(ps, words.LoopKeyTwice.With("*", `"Ra1"`, "*")) {
		t.Error(ps)
	}
}

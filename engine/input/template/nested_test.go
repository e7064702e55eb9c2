package template

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/input/asset"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

type fileSet map[string]string

// bindFiles binds main.yaml. Every type takes anything as V and Code, and has an Arn, a Size and tags.
func bindFiles(t *testing.T, all fileSet, change func(*Binding)) (*Graph, error) {
	t.Helper()
	dir := t.TempDir()
	for name, text := range all {
		path := filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(text), 0o644)); err != nil {
			t.Fatal(err)
		}
	}
	in := Binding{Stack: "shop", StackID: "arn:stack/shop/1", Base: dir, Scope: resource.Scope{Partition: "aws", Account: "1", Region: "r"},
		Schemas: func(typ string) (*resource.Schema, bool) {
			return &resource.Schema{Type: typ, Local: typ == "File", Tags: resource.TagMap, TagParam: "Tags",
				Outputs: []resource.Output{{Name: "Arn"}, {Name: "Size"}},
				Params:  []resource.Field{{Name: "V", Type: resource.TAny}, {Name: "Code", Type: resource.TAny}, {Name: "Tags", Type: resource.TAny}},
			}, true
		}}
	if change != nil {
		change(&in)
	}
	parsed, err := ParseFile(filepath.Join(dir, "main.yaml"))
	if parsed == nil {
		t.Fatal(err)
	}
	return parsed.Bind(in)
}

func graphOf(t *testing.T, all fileSet, change func(*Binding)) *Graph {
	t.Helper()
	g, err := bindFiles(t, all, change)
	if err != nil {
		t.Fatal(err)
	}
	return g
}

func wantProblem(t *testing.T, err error, code words.Code) {
	t.Helper()
	ps, _ := errors.AsType[Problems](err)
	if !slices.ContainsFunc(ps, func(p Problem) bool { return p.Code == code }) {
		t.Errorf("want %s, got: %v", code, err)
	}
}

func echo(id, attr string) (value.Value, bool) { return value.Of(id + ">" + attr), true }

func nests(properties string) string {
	return "Resources:\n  A: {Type: T}\n  Kid: {Type: AWS::CloudFormation::Stack, Properties: {" + properties + "}}\n"
}

func TestNestedStacksBecomePartOfTheirParent(t *testing.T) {
	g := graphOf(t, fileSet{"main.yaml": `
Parameters: {Password: {Type: String, NoEcho: true, Default: swordfish}}
Resources:
  User: {Type: T, Properties: {V: !GetAtt Kid.Outputs.First}}
  Kid:
    Type: AWS::CloudFormation::Stack
    DeletionPolicy: Retain
    Properties:
      TemplateURL: parts/kid.yaml
      Tags: [{Key: tier, Value: 2}]
      Parameters: {Key: !GetAtt A.Arn, List: "a,b", Secret: !Ref Password, Size: !Ref "AWS::NoValue"}
  A: {Type: T}
`, "parts/kid.yaml": `
Parameters: {Key: {Type: String}, List: {Type: CommaDelimitedList}, Secret: {Type: String}, Size: {Type: Number, Default: 3}}
Conditions: {NoKey: !Equals [!Ref Key, ""]}
Resources:
  OwnKey: {Type: T, Condition: NoKey}
  A: {Type: T, Properties: {V: !Ref Secret, Tags: {team: mine}}}
  Deep:
    Type: AWS::CloudFormation::Stack
    DependsOn: A
    Properties: {TemplateURL: deep.yaml, Parameters: {P: !Join [" ", [!Ref Key, !Ref Size, !Select [1, !Ref List]]]}}
Outputs: {First: {Value: !Ref A, Export: {Name: !Ref "AWS::StackName"}}, Private: {Value: x}}
`, "parts/deep.yaml": "Parameters: {P: {Type: String}}\nResources: {A: {Type: T, Properties: {V: !Ref P}}}",
	}, func(b *Binding) { b.Tags = map[string]string{"team": "shop", "env": "prod"} })
	var got []string
	for _, r := range g.Resources {
		got = append(got, strings.Join([]string{r.ID, strings.Join(r.DependsOn, ","), r.DeletionPolicy,
			resolve(t, g, r.ID, echo)["V"].Reveal()}, "|"))
	}
	want := []string{"A|||", "Kid/A|A|Retain|swordfish", "Kid/Deep/A|A,Kid/A|Retain|A>Arn 3 b", "User|Kid/A,Kid/Deep/A||Kid/A>"}
	if d := cmp.Diff(want, got); d != "" {
		t.Error(d)
	}
	kid := resolve(t, g, "Kid/A", echo)
	if !kid["V"].Sensitive() || !value.Equal(kid["Tags"], value.Of(map[string]string{"team": "mine", "env": "prod", "tier": "2"})) {
		t.Errorf("Kid/A has %v", kid)
	}
	if out, err := g.ResolveOutputs(echo); err != nil || len(out) != 1 || out[0].Export != "shop-Kid" || out[0].Value.Reveal() != "Kid/A>" {
		t.Errorf("outputs %v, %v", out, err)
	}
}

func TestMistakesInNestedStacks(t *testing.T) {
	const kid = `Parameters: {P: {Type: Number}}
Conditions: {One: !Equals [!Ref P, 1]}
Resources: {A: {Type: T, Condition: One}}
Outputs: {P: {Value: !Ref P}}`
	for code, main := range map[words.Code]string{
		words.MissingProperty:   nests(""),
		words.UnknownKey:        nests("TemplateUrl: kid.yaml"),
		words.NestedUnreadable:  nests("TemplateURL: gone.yaml"),
		words.NestedURL:         nests("TemplateURL: 'https://example.com/kid.yaml'"),
		words.NestedTooDeep:     nests("TemplateURL: main.yaml"),
		words.NoValue:           nests("TemplateURL: kid.yaml"),
		words.BadValue:          nests("TemplateURL: kid.yaml, Parameters: {P: x}"),
		words.UnknownParameter:  nests("TemplateURL: kid.yaml, Parameters: {P: 1, Q: 1}"),
		words.NestedLate:        nests("TemplateURL: kid.yaml, Parameters: {P: !GetAtt A.Size}"),
		words.ResourcesInCircle: nests("TemplateURL: kid.yaml, Parameters: {P: !GetAtt Kid.Outputs.P}"),
		words.NestedNoOutput:    nests("TemplateURL: kid.yaml, Parameters: {P: 1}") + "Outputs: {O: {Value: !GetAtt Kid.Outputs.Q}}",
	} {
		_, err := bindFiles(t, fileSet{"main.yaml": main, "kid.yaml": kid}, nil)
		wantProblem(t, err, code)
	}
}

// S52
func TestANestedTemplateInS3IsReadAndHashed(t *testing.T) {
	q := resource.Lookup{Kind: resource.LookupObject, Name: "s3://my.bucket/a/kid.yaml"}
	answer := func(text string) func(*Binding) {
		return func(b *Binding) { b.Answers = map[resource.Lookup]resource.Answer{q: {Value: value.Of(text)}} }
	}
	for _, at := range []string{"s3://my.bucket", "https://s3.amazonaws.com/my.bucket", "https://my.bucket.s3.eu-west-1.amazonaws.com"} {
		main := fileSet{"main.yaml": nests("TemplateURL: '" + at + "/a/kid.yaml'")}
		if g := graphOf(t, main, nil); !slices.Equal(g.Lookups, []resource.Lookup{q}) || len(g.Unread) != 1 {
			t.Errorf("%s: lookups %v, unread %v", at, g.Lookups, g.Unread)
		}
		one, two := graphOf(t, main, answer("Resources: {B: {Type: T}}")), graphOf(t, main, answer("Resources: {C: {Type: T}}"))
		if one.Resource("Kid/B") == nil || len(one.Answers)+len(one.Unread) > 0 || one.Sources == two.Sources {
			t.Errorf("%s: %+v", at, one)
		}
		_, err := bindFiles(t, main, answer(nests("TemplateURL: main.yaml")+"  F: {Type: File}"))
		wantProblem(t, err, words.NestedURL)
		wantProblem(t, err, words.UnsupportedType)
	}
}

func TestANestedTemplateOfAnAssemblyIsReadOfflineAndNotUploaded(t *testing.T) {
	g := graphOf(t, fileSet{"main.yaml": nests(`TemplateURL: !Join ["", ["https://s3.", !Ref "AWS::Region", "/b/ab12.json"]]`), "kid.json": "{}"},
		func(b *Binding) {
			b.Scope, b.MayBeEmpty = resource.Scope{}, true
			b.Assets = []asset.Asset{{Key: "ab12.json", Path: filepath.Join(b.Base, "kid.json")}, {Key: "cd34.zip"}}
		})
	if len(g.Unread) > 0 || len(g.Assets) != 1 {
		t.Errorf("unread %v, assets %v", g.Unread, g.Assets)
	}
}

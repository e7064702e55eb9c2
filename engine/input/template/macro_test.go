package template

import (
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

const samApp = `Transform: AWS::Serverless-2016-10-31
Parameters: {Password: {Type: String, NoEcho: true, Default: swordfish}}
Resources:
  Plain: {Type: T, Properties: {V: !GetAtt FnRole.Arn}}
  Fn:
    Type: AWS::Serverless::Function
    Properties: {CodeUri: src, Tags: {"Fn::Transform": {Name: "AWS::Include", Parameters: {Location: tags.yaml}}}}
`

var samFiles = fileSet{"main.yaml": samApp, "src/index.js": "1", "tags.yaml": "live: yes"}

func TestSAMIsCheckedOfflineAsFarAsPossible(t *testing.T) {
	if g := graphOf(t, samFiles, nil); len(g.Resources) != 1 || len(g.Unread) != 1 || g.Notices[0].Code != words.MacroNotChecked {
		t.Errorf("%+v", g)
	}
	for code, main := range map[words.Code]string{
		words.CodeUnreadable:         samApp,
		words.UnknownProperty:        samApp + "  B: {Type: T, Properties: {W: 1}}",
		words.ApplicationBadLocation: samApp + "  B: {Type: AWS::Serverless::Application, Properties: {Location: {ApplicationId: a, SemanticVersion: 1.0.0}}}",
		words.SAMWithoutTransform:    "Resources: {R: {Type: AWS::Serverless::Api}}",
	} {
		_, err := bindFiles(t, fileSet{"main.yaml": main}, nil)
		wantProblem(t, err, code)
	}
}

// S32
func TestAnExpansionGetsRealValuesAndKeepsSecrets(t *testing.T) {
	var sent Expansion
	g := graphOf(t, samFiles, func(b *Binding) {
		b.Expand = func(x Expansion) ([]byte, error) {
			sent = x
			return []byte(`{"Resources": {"FnRole": {"Type": "T", "Properties": {"V": {"Fn::Sub": "a:swordfish@${AWS::Region}"}}}}}`), nil
		}
	})
	for _, want := range []string{`{"Fn::GetAtt":["FnRole","Arn"]}`, `"Tags":{"live":true}`, "s3://reclaim-assets-1-r/" + g.Assets[0].Key} {
		if !strings.Contains(string(sent.Body), want) {
			t.Errorf("no %s in %s", want, sent.Body)
		}
	}
	if sent.Parameters["Password"].Reveal() != "swordfish" || !sent.Repeatable || len(g.Unread) > 0 {
		t.Errorf("sent %+v, unread %v", sent, g.Unread)
	}
	if r := g.Resource("FnRole"); r.Line != 5 || !resolve(t, g, r.ID, nil)["V"].Sensitive() {
		t.Errorf("line %d, %v", r.Line, resolve(t, g, r.ID, nil))
	}
}

func TestAMacroThatWasNotRunIsRefused(t *testing.T) {
	for _, main := range []string{
		"Transform: [Count]\nResources: {A: {Type: T, Count: 3}}",
		"Resources: {A: {Type: T, Properties: {V: !Transform {Name: Upper}}}}",
	} {
		_, err := bindFiles(t, fileSet{"main.yaml": main}, func(b *Binding) {
			b.Expand = func(x Expansion) ([]byte, error) {
				if x.Repeatable {
					t.Error("a user's macro is marked as repeatable")
				}
				return x.Body, nil
			}
		})
		wantProblem(t, err, words.MacroLeftOver)
	}
}

func TestANestedSAMApplicationTakesValuesOfResources(t *testing.T) {
	const head = "Transform: AWS::Serverless-2016-10-31\n"
	all := fileSet{"main.yaml": head + nests("TemplateURL: kid.yaml, Parameters: {P: !Ref A}"),
		"kid.yaml": head + "Parameters: {P: {Type: CommaDelimitedList}}\nResources: {B: {Type: T, Properties: {V: !Ref P}}}"}
	expand := func(resolved string) func(*Binding) {
		return func(b *Binding) {
			b.Expand = func(x Expansion) ([]byte, error) {
				r := strings.NewReplacer(`"Transform"`, `"Description"`, `{"Ref":"`+resolved+`"}`, `"`+x.Parameters.Text(resolved)+`"`)
				return []byte(r.Replace(string(x.Body))), nil
			}
		}
	}
	if v := resolve(t, graphOf(t, all, expand("None")), "Kid/B", echo)["V"]; len(v.Items()) != 1 || v.Items()[0].Reveal() != "A>" {
		t.Errorf("got %v", v)
	}
	_, err := bindFiles(t, all, expand("P"))
	wantProblem(t, err, words.NestedLate)
}

func TestLocalCodeIsNamedByItsContent(t *testing.T) {
	with := func(code string) *Graph {
		return graphOf(t, fileSet{"main.yaml": "Resources: {F: {Type: AWS::Lambda::Function, Properties: {Code: src}}}", "src/a.js": code}, nil)
	}
	one, same, other := with("1"), with("1"), with("2")
	key := resolve(t, one, "F", nil)["Code"].Fields().Text("S3Key")
	if key != same.Assets[0].Key || key == other.Assets[0].Key || one.Sources == other.Sources {
		t.Errorf("key %s, then %v and %v", key, same.Assets, other.Assets)
	}
}

func TestSAMWaitsForIncludesFromS3(t *testing.T) {
	const include = `{"Fn::Transform": {Name: "AWS::Include", Parameters: {Location: "s3://b/k"}}}`
	all := fileSet{"main.yaml": `Transform: AWS::Serverless-2016-10-31
Resources:
  A: {Type: T, Properties: ` + include + `}
  B: {Type: T, Properties: {V: ` + include + `}}
  Api: {Type: AWS::Serverless::HttpApi, Properties: {DefinitionUri: "s3://b/k"}}
  Fn: {Type: AWS::Serverless::Function, Properties: {}}`}
	var sent string
	answers := map[resource.Lookup]resource.Answer{}
	online := func(b *Binding) {
		b.Answers, b.Expand = answers, func(x Expansion) ([]byte, error) {
			sent += string(x.Body)
			return []byte("Resources: {A: {Type: T}}"), nil
		}
	}
	answers[graphOf(t, all, online).Lookups[0]] = resource.Answer{Value: value.Of("V: 1")}
	if g := graphOf(t, all, online); strings.Count(sent, `{"V":1}`) != 3 || strings.Count(sent, "CodeUri") != 1 || g.Assets[0].Path != g.Base {
		t.Errorf("sent %s", sent)
	}
}

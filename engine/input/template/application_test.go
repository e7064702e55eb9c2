package template

import (
	"slices"
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

const rotationARN = "arn:aws:serverlessrepo:us-east-1:111122223333:applications/Rotation"

var rotationLookup = resource.Lookup{Kind: resource.LookupApplication, Name: rotationARN + "@1.2.0"}

func withApplication(location string) fileSet {
	return fileSet{"main.yaml": strings.ReplaceAll(`Transform: AWS::Serverless-2016-10-31
Parameters: {Version: {Type: String, Default: 1.2.0}, Hidden: {Type: String, NoEcho: true, Default: 7.7.7}}
Mappings: {Apps: {aws: {id: "ARN"}}}
Conditions: {New: !Equals [a, a]}
Resources:
  Plain: {Type: T}
  App: {Type: AWS::Serverless::Application, Properties: {Location: {`+location+`}}}`, "ARN", rotationARN)}
}

// publishing makes a binding turn applications into nested stacks as SAM does, and find the template if it is not "".
func publishing(template string) func(*Binding) {
	likeSAM := strings.NewReplacer(`"Transform"`, `"Description"`, samPrefix+"Application", stackType, "Location", "TemplateURL")
	return func(b *Binding) {
		b.Scope = cloud
		b.Expand = func(x Expansion) ([]byte, error) { return []byte(likeSAM.Replace(string(x.Body))), nil }
		if template != "" {
			b.Answers = map[resource.Lookup]resource.Answer{rotationLookup: {Value: value.Of(template)}}
		}
	}
}

func TestAnApplicationIsANestedTemplateThatThePlanKeeps(t *testing.T) {
	files := withApplication(`ApplicationId: !FindInMap [Apps, !Ref "AWS::Partition", id], SemanticVersion: !Ref Version`)
	offline := graphOf(t, files, func(b *Binding) { b.Scope = resource.Scope{} })
	wantProblem(t, offline.CheckNoApplications(), words.ApplicationImport)

	if g := graphOf(t, files, publishing("")); !slices.Equal(g.Lookups, []resource.Lookup{rotationLookup}) {
		t.Errorf("the lookups are %v", g.Lookups)
	}
	g := graphOf(t, files, publishing("Resources: {B: {Type: T}}"))
	if g.Resource("App/B") == nil || len(g.Answers) != 1 || len(g.Unread) > 0 {
		t.Errorf("resources %v, answers %v, unread %v", g.Resources, g.Answers, g.Unread)
	}
}

// S52
func TestAnApplicationCannotTouchLocalFiles(t *testing.T) {
	files := withApplication(`ApplicationId: "ARN", SemanticVersion: 1.2.0`)
	_, err := bindFiles(t, files, publishing(nests("TemplateURL: main.yaml")+"  F: {Type: File}"))
	wantProblem(t, err, words.NestedURL)
	wantProblem(t, err, words.UnsupportedType)
}

func TestABadApplicationLocationIsRefusedBeforeTheExpansion(t *testing.T) {
	for _, location := range []string{
		`ApplicationId: "ARN"`,
		`SemanticVersion: 1.2.0`,
		`ApplicationId: "ARN*", SemanticVersion: 1.2.0`,
		`ApplicationId: "ARN", SemanticVersion: 1.2`,
		`ApplicationId: "ARN", SemanticVersion: [1.2.0]`,
		`ApplicationId: "ARN", SemanticVersion: null`,
		`ApplicationId: "ARN", SemanticVersion: !Ref Hidden`,
		`ApplicationId: "ARN", SemanticVersion: !Ref Plain`,
		`ApplicationId: "ARN", SemanticVersion: !Ref Nothing`,
		`ApplicationId: "ARN", SemanticVersion: !Sub "1.2.0${Nothing}"`,
		`ApplicationId: "ARN", SemanticVersion: !GetAtt Plain.V`,
		`ApplicationId: "ARN", SemanticVersion: !If [New, 1.2.0, 1.1.0]`,
	} {
		_, err := bindFiles(t, withApplication(location), publishing(""))
		if err == nil || !strings.Contains(err.Error(), "App.Properties.Location") || strings.Contains(err.Error(), "7.7.7") {
			t.Errorf("%s: %v", location, err)
		}
	}
}

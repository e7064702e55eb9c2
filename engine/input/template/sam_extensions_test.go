package template

import (
	"regexp"
	"strings"
	"testing"

	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

const (
	extensionsFirst = "Transform: [AWS::LanguageExtensions, AWS::Serverless-2016-10-31]\n"
	extensionsLast  = "Transform: [AWS::Serverless-2016-10-31, AWS::LanguageExtensions]\n"
	extendedKid     = `Parameters:
  P: {Type: String}
  Stage: {Type: String, Default: prod}
  Password: {Type: String, NoEcho: true, Default: swordfish}
Conditions: {Missing: !Equals [!Ref P, ""]}
Resources:
  Fn::ForEach::Colours:
    - Colour
    - [Red, Blue]
    - Api${Colour}:
        Type: AWS::Serverless::Api
        DeletionPolicy: !If [Missing, Delete, Retain]
        Properties:
          V: !If [Missing, none, !Sub "${Stage}-${Colour}-${P}"]
          Code: {Fn::ToJsonString: {id: !Ref P, password: !Ref Password}}`
)

// fakeSAM turns each API into a T, and appends the request to sent. Like SAM, it copies a parameter into a CodeUri.
func fakeSAM(sent *[]Expansion) func(*Binding) {
	return func(b *Binding) {
		withTables(b)
		b.Expand = func(x Expansion) ([]byte, error) {
			*sent = append(*sent, x)
			body := regexp.MustCompile(`"Transform":\[.*?\],`).ReplaceAllString(string(x.Body), "")
			r := strings.NewReplacer(samPrefix+"Api", "T", `"CodeUri":{"Ref":"P"}`, `"V":"`+x.Parameters.Text("P")+`"`)
			return []byte(r.Replace(body)), nil
		}
	}
}

func TestExtensionsRunLocallyIfSAMTakesAValueOfAResource(t *testing.T) {
	for transform, seenBySAM := range map[string]string{
		extensionsFirst: `"V":{"Fn::Sub":"prod-Red-${P}"}`,
		extensionsLast:  `"V":{"Fn::If":`,
	} {
		var sent []Expansion
		g := graphOf(t, passes("orders", "!Ref A", transform+extendedKid), fakeSAM(&sent))
		body := string(sent[0].Body)
		if !strings.Contains(body, seenBySAM) || regexp.MustCompile("Extensions|ForEach|ToJsonString").MatchString(body) {
			t.Errorf("sent %s", body)
		}
		got := resolve(t, g, "Kid/ApiBlue", echo)
		wantJSON := value.Of(`{"id":"A>","password":"swordfish"}`).AsSensitive()
		if got.Text("V") != "prod-Blue-A>" || !got["Code"].Equal(wantJSON) || g.Resource("Kid/ApiRed").DeletionPolicy != "Retain" {
			t.Errorf("the properties are %v", got)
		}
	}
}

func TestNoConditionEvaluatesAPlaceholder(t *testing.T) {
	var sent []Expansion
	_, err := bindFiles(t, passes("orders", "!GetAtt A.Size", extensionsFirst+extendedKid), fakeSAM(&sent))
	wantProblem(t, err, words.NestedLate)
	if len(sent) > 0 {
		t.Errorf("sent %s", sent[0].Body)
	}
}

const copiesParameter = extensionsFirst + `Parameters: {P: {Type: String}}
Resources: {Api: {Type: AWS::Serverless::Api, Properties: {CodeUri: !Ref P}}}`

func TestCloudFormationRunsTheExtensionsIfAllValuesAreKnown(t *testing.T) {
	var sent []Expansion
	graphOf(t, passes("orders", "plain", copiesParameter), fakeSAM(&sent))
	if !strings.Contains(string(sent[0].Body), extensionsMacro) {
		t.Errorf("sent %s", sent[0].Body)
	}
}

func TestSAMGetsAStatedNameThatItNeeds(t *testing.T) {
	g := graphOf(t, passes("orders", "!Ref Orders", copiesParameter), fakeSAM(new([]Expansion)))
	if got := resolve(t, g, "Kid/Api", nil).Text("V"); got != "orders" {
		t.Errorf("SAM copied %q", got)
	}
}

func TestAnExpansionWithAlwaysDeployIsNotRepeatable(t *testing.T) {
	for setting, want := range map[string]bool{"true": false, "false": true} {
		var sent []Expansion
		main := extensionsFirst + "Globals: {Api: {AlwaysDeploy: " + setting + "}}\nResources: {A: {Type: T}}"
		graphOf(t, fileSet{"main.yaml": main}, fakeSAM(&sent))
		if sent[0].Repeatable != want {
			t.Errorf("with AlwaysDeploy: %s, Repeatable is %v", setting, !want)
		}
	}
}

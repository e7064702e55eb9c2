package template

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

func TestLanguage(t *testing.T) {
	answers := map[resource.Lookup]resource.Answer{
		{Kind: resource.LookupParameter, Name: "/size:3"}:                           {Value: value.Of("large")},
		{Kind: resource.LookupZones}:                                                {Value: value.Of([]string{"eu-west-1a", "eu-west-1b"})},
		{Kind: resource.LookupExport, Name: "net-orders"}:                           {Value: value.Of("vpc-1"), From: "net"},
		{Kind: resource.LookupOutput, Name: "net", Output: "Vpc"}:                   {Value: value.Of("vpc-2")},
		{Kind: resource.LookupOutput, Name: "net", Output: "Vpc", Region: "us-x-1"}: {Value: value.Of("vpc-3")},
	}
	tests := map[string]struct {
		expr string
		want any
	}{
		"GetAZs gives the zones":                        {`!GetAZs ""`, []string{"eu-west-1a", "eu-west-1b"}},
		"GetAZs of the stack's own region":              {`!Select [1, !GetAZs {Ref: "AWS::Region"}]`, "eu-west-1b"},
		"ImportValue gives an export":                   {`!ImportValue {"Fn::Sub": "net-${Name}"}`, "vpc-1"},
		"an output of another stack":                    {`!GetStackOutput {StackName: net, OutputName: Vpc}`, "vpc-2"},
		"an output in another region":                   {`!GetStackOutput {StackName: net, OutputName: Vpc, Region: us-x-1}`, "vpc-3"},
		"a reference to an SSM parameter":               {`!Sub "${Name}-{{resolve:ssm:/size:3}}"`, "orders-large"},
		"a reference to a secret stays text":            {`["{{resolve:secretsmanager:db}}"]`, []string{"{{resolve:secretsmanager:db}}"}},
		"the stack's ID":                                {`!Select [2, !Split ["/", !Ref "AWS::StackId"]]`, "0a1b-2c"},
		"no notification ARNs":                          {`!Ref AWS::NotificationARNs`, []string{}},
		"Cidr counts from the start of the block":       {`!Cidr [10.0.0.0/16, 3, 8]`, []string{"10.0.0.0/24", "10.0.1.0/24", "10.0.2.0/24"}},
		"Cidr makes blocks of 256 by itself":            {`!Cidr [10.1.2.3/16, "1"]`, []string{"10.1.0.0/24"}},
		"Cidr of IPv6":                                  {`!Cidr ["2001:db8::/56", 2, 64]`, []string{"2001:db8::/64", "2001:db8:0:1::/64"}},
		"FindInMap may have a default":                  {`!FindInMap [Zones, eu-west-1, Short, {DefaultValue: IE}]`, "IE"},
		"a default is not taken where there is a value": {`!FindInMap [Zones, eu-west-1, Long, {DefaultValue: IE}]`, "Ireland"},
		"names in Sub may have spaces around them":      {`!Sub "${ Name }"`, "orders"},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			got := evaluate(t, tt.expr, nil, func(b *Binding) {
				b.Answers, b.StackID = answers, "arn:aws:cloudformation:eu-west-1:1:stack/orders/0a1b-2c"
			})
			if d := cmp.Diff(plain(value.Of(tt.want)), plain(got)); d != "" {
				t.Error(d)
			}
		})
	}
}

const extended = "Transform: AWS::LanguageExtensions\nParameters:\n  Names: {Type: CommaDelimitedList, Default: 'a-1,b'}\n  Attr: {Type: String, Default: Arn}\n  Keep: {Type: String, Default: Retain}\n"

func TestLanguageExtensions(t *testing.T) {
	facts := func(id, attr string) (value.Value, bool) { return value.Of(id + ">" + attr), true }
	tests := map[string]struct {
		expr string
		want any
	}{
		"Length of a list parameter":           {`{"Fn::Length": !Ref Names}`, 2},
		"ToJsonString keeps the order of keys": {`{"Fn::ToJsonString": {b: 1, a: [x, !GetAtt A.Arn], c: "<"}}`, `{"b":1,"a":["x","A>Arn"],"c":"<"}`},
		"GetAtt with a parameter as attribute": {`{"Fn::GetAtt": [A, !Ref Attr]}`, "A>Arn"},
		"Ref with a function that is known":    {`{Ref: !Select [0, [A]]}`, "A>"},
		"a loop among the members of a property": {`{z: 1, "Fn::ForEach::L": [N, !Ref Names, {"k&{N}": {v: !Ref N, t: "${N}", s: !Sub "<${N}>"}}]}`,
			map[string]any{"z": 1, "ka1": map[string]any{"v": "a-1", "t": "${N}", "s": "<a-1>"}, "kb": map[string]any{"v": "b", "t": "${N}", "s": "<b>"}}},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			g := bind(t, extended+"Resources:\n  A: {Type: Test::Any}\n  R: {Type: Test::Any, DeletionPolicy: !Ref Keep, Properties: {Doc: {V: "+tt.expr+"}}}\n")
			if d := cmp.Diff(plain(value.Of(tt.want)), plain(resolve(t, g, "R", facts)["Doc"].Get("V"))); d != "" {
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
	if len(ps) != 1 || !strings.Contains(ps[0].Text, `makes "Ra1" twice`) {
		t.Error(ps)
	}
}

func TestWhatIsNotAnsweredIsListedAndUnknown(t *testing.T) {
	src := `Parameters:
  Vpc: {Type: 'AWS::SSM::Parameter::Value<AWS::EC2::VPC::Id>', Default: /net/vpc, AllowedValues: [/net/vpc]}
  Subnets: {Type: 'AWS::SSM::Parameter::Value<List<String>>', Default: /net/subnets}
  Unused: {Type: 'AWS::SSM::Parameter::Value<String>', Default: /none}
Conditions: {One: !Equals [!Ref Vpc, vpc-1]}
Resources:
  A: {Type: Test::Any, Condition: One, Properties: {Text: !Join ["+", !Ref Subnets]}}
  B: {Type: Test::Any, Properties: {Text: !ImportValue {"Fn::If": [One, x, y]}}}
`
	vpc, subnets := resource.Lookup{Kind: resource.LookupParameter, Name: "/net/vpc"}, resource.Lookup{Kind: resource.LookupParameter, Name: "/net/subnets"}
	g := bind(t, src)
	if d := cmp.Diff([]resource.Lookup{subnets, vpc}, g.Lookups); d != "" {
		t.Error(d)
	}
	with := func(b *Binding) {
		b.Answers = map[resource.Lookup]resource.Answer{vpc: {Value: value.Of("vpc-1"), Version: "3"}, subnets: {Value: value.Of("s-1,s-2")}}
	}
	g = bind(t, src, with)
	if got := resolve(t, g, "A", nil)["Text"].Reveal(); got != "s-1+s-2" {
		t.Errorf("the list is %q", got)
	}
	if d := cmp.Diff([]resource.Lookup{{Kind: resource.LookupExport, Name: "x"}}, g.Lookups); d != "" || len(g.Answers) != 2 {
		t.Errorf("the answers lead to another question: %s\nused %v", d, g.Answers)
	}
	if g.Parameters["Vpc"].Reveal() != "/net/vpc" {
		t.Error("the parameter is not what was given")
	}
	ps := problems(t, src, func(b *Binding) { with(b); b.Answers[vpc] = resource.Answer{} })
	if len(ps) != 1 || ps[0].Where != "Parameters.Vpc" {
		t.Errorf("a parameter that does not exist: %v", ps)
	}
}

func TestRulesHoldOrSayWhatIsNotChecked(t *testing.T) {
	src := `Parameters:
  Stage: {Type: String, Default: dev}
  Version: {Type: 'AWS::SSM::Parameter::Value<String>', Default: /bootstrap}
Rules:
  Small:
    RuleCondition: !Equals [!Ref Stage, dev]
    Assertions: [{Assert: !Not [{"Fn::Contains": [[a, b], !Ref Stage]}]}]
  Prod:
    RuleCondition: !Equals [!Ref Stage, prod]
    Assertions: [{Assert: {"Fn::EachMemberIn": [[a], [b]]}, AssertDescription: never}]
  Bootstrap:
    Assertions: [{Assert: !Not [{"Fn::Contains": [["1", "2"], !Ref Version]}]}]
  Zone:
    Assertions: [{Assert: {"Fn::EachMemberEquals": [{"Fn::ValueOfAll": [x, y]}, z]}}]
` + anyResource
	version := resource.Lookup{Kind: resource.LookupParameter, Name: "/bootstrap"}
	for name, tt := range map[string]struct {
		answer string
		want   []string
	}{
		"answered": {"5", []string{"Zone"}},
		"missing":  {"", []string{"Bootstrap", "Zone"}},
	} {
		a := resource.Answer{}
		if tt.answer != "" {
			a.Value = value.Of(tt.answer)
		}
		g := bind(t, src, func(b *Binding) { b.Answers = map[resource.Lookup]resource.Answer{version: a} })
		var got []string
		for _, n := range g.Notices {
			if n.Code == words.RuleNotChecked {
				got = append(got, n.Args[0])
			}
		}
		if d := cmp.Diff(tt.want, got); d != "" {
			t.Errorf("%s: %s", name, d)
		}
	}
	ps := problems(t, src, func(b *Binding) { b.Parameters = map[string]string{"Stage": "prod"} })
	if len(ps) != 1 || !strings.Contains(ps[0].Text, `the rule Prod is not met: "never"`) {
		t.Error(ps)
	}
}

func TestIncludePutsTheMembersOfAFileInItsPlace(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "api.yaml"), []byte("title: !Ref Name\nbad: !Ref Nope\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	in := func(b *Binding) { b.Base = dir }
	include := func(at string) string {
		return head + `{kept: 1, "Fn::Transform": {Name: AWS::Include, Parameters: {Location: ` + at + "}}}\n"
	}
	ps := problems(t, include("api.yaml"), in)
	if len(ps) != 1 || ps[0].File != "api.yaml" || ps[0].Line != 2 {
		t.Fatalf("a problem in the file is shown elsewhere: %v", ps)
	}
	at := resource.Lookup{Kind: resource.LookupObject, Name: "s3://b/k"}
	if g := bind(t, include("s3://b/k")); !slices.Equal(g.Lookups, []resource.Lookup{at}) {
		t.Errorf("asked is %v", g.Lookups)
	}
	g := bind(t, include("s3://b/k"), func(b *Binding) {
		b.Answers = map[resource.Lookup]resource.Answer{at: {Value: value.Of("title: !Ref Name\n")}}
	})
	if d := cmp.Diff(plain(value.Of(map[string]any{"kept": 1, "title": "orders"})), plain(resolve(t, g, "R", nil)["Doc"].Get("V"))); d != "" {
		t.Error(d)
	}
}

func TestWhatIsNotCarriedOutIsNamed(t *testing.T) {
	g := bind(t, `Resources:
  Meta: {Type: AWS::CDK::Metadata, Properties: {Analytics: x}}
  Handle: {Type: AWS::CloudFormation::WaitConditionHandle}
  A:
    Type: Test::Any
    Description: a group
    Version: "1.0"
    DependsOn: Handle
    DeletionPolicy: Snapshot
    CreationPolicy: {ResourceSignal: {Count: 1}}
    UpdatePolicy: {AutoScalingRollingUpdate: {MinInstancesInService: 1}, UseOnlineResharding: yes}
Outputs:
  O: {Value: !GetAtt A.Arn, Export: {Name: !Sub "${AWS::StackName}-arn"}}
`)
	if len(g.Resources) != 1 || !g.Resources[0].KeptInPlace() || len(g.Resources[0].DependsOn) != 0 {
		t.Fatalf("resources: %+v", g.Resources)
	}
	var got []words.Code
	for _, n := range g.Notices {
		got = append(got, n.Code)
	}
	if d := cmp.Diff([]words.Code{words.SignalsNotAwaited, words.InstancesNotReplaced}, got); d != "" {
		t.Error(d)
	}
	out, err := g.ResolveOutputs(nil)
	if err != nil || out[0].Export != g.Stack+"-arn" {
		t.Errorf("the export is %q, %v", out[0].Export, err)
	}
}

func TestOfAKeyThatStandsTwiceTheLastCounts(t *testing.T) {
	for name, src := range map[string]string{
		"t.yaml": "Resources:\n  R: {Type: Test::Any, Properties: {Text: a, Text: b, Text: c}}\n",
		"t.json": `{"Resources": {"R": {"Type": "Gone"}, "R": {"Type": "Test::Any", "Properties": {"Text": "a", "Text": "c"}}}}`,
	} {
		tpl, err := Parse(name, []byte(src))
		if err != nil {
			t.Fatal(err)
		}
		g, err := tpl.Bind(binding())
		if err != nil {
			t.Fatal(err)
		}
		if got := resolve(t, g, "R", nil)["Text"].Reveal(); got != "c" || len(g.Notices) != 2 || g.Notices[0].Code != words.KeyTwice {
			t.Errorf("%s: %q, notices %v", name, got, g.Notices)
		}
	}
}

package template

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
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
		"GetAZs gives the zones":                   {`!GetAZs ""`, []string{"eu-west-1a", "eu-west-1b"}},
		"GetAZs of the stack's own region":         {`!Select [1, !GetAZs {Ref: "AWS::Region"}]`, "eu-west-1b"},
		"ImportValue gives an export":              {`!ImportValue {"Fn::Sub": "net-${Name}"}`, "vpc-1"},
		"an output of another stack":               {`!GetStackOutput {StackName: net, OutputName: Vpc}`, "vpc-2"},
		"an output in another region":              {`!GetStackOutput {StackName: net, OutputName: Vpc, Region: us-x-1}`, "vpc-3"},
		"a reference to an SSM parameter":          {`!Sub "${Name}-{{resolve:ssm:/size:3}}"`, "orders-large"},
		"a reference to a secret stays text":       {`["{{resolve:secretsmanager:db}}"]`, []string{"{{resolve:secretsmanager:db}}"}},
		"the stack's ID":                           {`!Select [2, !Split ["/", !Ref "AWS::StackId"]]`, "0a1b-2c"},
		"no notification ARNs":                     {`!Ref AWS::NotificationARNs`, []string{}},
		"Cidr counts from the start of the block":  {`!Cidr [10.0.0.0/16, 3, 8]`, []string{"10.0.0.0/24", "10.0.1.0/24", "10.0.2.0/24"}},
		"Cidr defaults to blocks of 256":           {`!Cidr [10.1.2.3/16, "1"]`, []string{"10.1.0.0/24"}},
		"Cidr of IPv6":                             {`!Cidr ["2001:db8::/56", 2, 64]`, []string{"2001:db8::/64", "2001:db8:0:1::/64"}},
		"FindInMap may have a default":             {`!FindInMap [Zones, eu-west-1, Short, {DefaultValue: IE}]`, "IE"},
		"a value wins over the default":            {`!FindInMap [Zones, eu-west-1, Long, {DefaultValue: IE}]`, "Ireland"},
		"names in Sub may have spaces around them": {`!Sub "${ Name }"`, "orders"},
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

func TestUnansweredLookupsAreListedAndUnknown(t *testing.T) {
	src := `Parameters:
  Vpc: {Type: 'AWS::SSM::Parameter::Value<AWS::EC2::VPC::Id>', Default: /net/vpc, AllowedValues: [/net/vpc]}
  Subnets: {Type: 'AWS::SSM::Parameter::Value<List<String>>', Default: /net/subnets}
  Unused: {Type: 'AWS::SSM::Parameter::Value<String>', Default: /none}
Conditions: {One: !Equals [!Ref Vpc, vpc-1]}
Resources:
  A: {Type: Test::Any, Condition: One, Properties: {Text: !Join ["+", !Ref Subnets]}}
  B: {Type: Test::Any, Properties: {Text: !ImportValue {"Fn::If": [One, x, y]}}}
`
	vpc := resource.Lookup{Kind: resource.LookupParameter, Name: "/net/vpc"}
	subnets := resource.Lookup{Kind: resource.LookupParameter, Name: "/net/subnets"}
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
		t.Errorf("lookups after the first answers: %s\nused %v", d, g.Answers)
	}
	if g.Parameters["Vpc"].Reveal() != "/net/vpc" {
		t.Error("the parameter is not what was given")
	}
	ps := problems(t, src, func(b *Binding) { with(b); b.Answers[vpc] = resource.Answer{} })
	if len(ps) != 1 || ps[0].Where != "Parameters.Vpc" {
		t.Errorf("a parameter that does not exist: %v", ps)
	}
}

func TestRulesAreCheckedOrReportedAsUnchecked(t *testing.T) {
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
	if len(ps) != 1 || !says(ps, words.RuleBroken.With("Prod", `"never"`)) {
		t.Error(ps)
	}
}

func TestIncludeInsertsAFilesMembers(t *testing.T) {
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
		t.Errorf("lookups are %v", g.Lookups)
	}
	g := bind(t, include("s3://b/k"), func(b *Binding) {
		b.Answers = map[resource.Lookup]resource.Answer{at: {Value: value.Of("title: !Ref Name\n")}}
	})
	if d := cmp.Diff(plain(value.Of(map[string]any{"kept": 1, "title": "orders"})), plain(resolve(t, g, "R", nil)["Doc"].Get("V"))); d != "" {
		t.Error(d)
	}
}

func TestAttributesOfCloudFormationAreAccepted(t *testing.T) {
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
	out, err := g.ResolveOutputs(nil)
	if err != nil || out[0].Export != g.Stack+"-arn" {
		t.Errorf("the export is %q, %v", out[0].Export, err)
	}
}

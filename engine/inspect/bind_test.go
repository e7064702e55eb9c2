package inspect

import (
	"os"
	"testing"

	"reclaim/engine/input/cfn"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers"
)

func bound(t *testing.T, described *cfn.Stack) *Inspection {
	t.Helper()
	in := &Inspection{env: Env{Schemas: providers.Lookup}, stacks: []*stack{{Stack: described}}}
	in.Scope = resource.Scope{Partition: "aws", Account: "123456789012", Region: "eu-west-1"}
	in.bindAll()
	if err := in.top().unbound; err != nil {
		t.Fatal(err)
	}
	return in
}

func TestACDKStackIsBoundWithoutItsAssembly(t *testing.T) {
	source, err := os.ReadFile("../../testdata/library/out/first/Library.template.json")
	if err != nil {
		t.Fatal(err)
	}
	in := bound(t, &cfn.Stack{Name: "Library", Template: source,
		Parameters: map[string]string{"BootstrapVersion": "/cdk-bootstrap/hnb659fds/version"}, Resolved: map[string]string{"BootstrapVersion": "30"}})
	if name := in.names.Of("Lend7E861951"); name != "Lend" {
		t.Errorf("the function is called %s", name)
	}
}

func TestAParameterFromSSMKeepsItsValueOfTheLastDeploy(t *testing.T) {
	in := bound(t, &cfn.Stack{Name: "shop", Parameters: map[string]string{"Name": "/names/logs"}, Resolved: map[string]string{"Name": "/then"},
		Template: []byte(`{"Parameters": {"Name": {"Type": "AWS::SSM::Parameter::Value<String>"}},
			"Resources": {"Logs": {"Type": "AWS::Logs::LogGroup", "Properties": {"LogGroupName": {"Ref": "Name"}}}}}`)})
	params := in.top().graph.Resource("Logs").Sketch(func(string, string) (value.Value, bool) { return value.Value{}, false })
	if name := params.Text("LogGroupName"); name != "/then" {
		t.Errorf("got %v", params)
	}
}

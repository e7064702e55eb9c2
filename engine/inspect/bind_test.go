package inspect_test

import (
	"context"
	"os"
	"testing"

	"reclaim/engine/input/cfn"
	"reclaim/engine/inspect"
	"reclaim/engine/support/lists"
)

// withSSMParameters describes the simulated cloud's stack with another template, and with the ResolvedValue of its SSM
// parameters, which the simulated cloud does not report.
type withSSMParameters struct {
	cfn.Reader
	template             []byte
	parameters, resolved map[string]string
}

func (r withSSMParameters) Find(ctx context.Context, name string) (*cfn.Stack, error) {
	stack, err := r.Reader.Find(ctx, name)
	if stack != nil {
		stack.Parameters = r.parameters
		stack.Resolved = r.resolved
	}
	return stack, err
}

func (r withSSMParameters) Template(context.Context, string) ([]byte, error) { return r.template, nil }

// inspectAs inspects the stack shop, whose template must bind without a problem.
func (w *world) inspectAs(stacks withSSMParameters) *inspect.Findings {
	w.Helper()
	env := w.env()
	stacks.Reader = env.Stacks
	env.Stacks = stacks
	in, err := inspect.Diagnose(w.Context(), env, "shop")
	w.must(err)
	found, err := in.Check(w.Context())
	w.must(err)
	w.equal("notes", lists.Map(found.Notes, func(note inspect.Remark) string { return note.Text }))
	return found
}

func TestACDKStackIsBoundWithoutItsAssembly(t *testing.T) {
	inWorld(t, func(w *world) {
		source, err := os.ReadFile("../../testdata/library/out/first/Library.template.json")
		w.must(err)
		w.build(resources(group("Lend7E861951"), group("LendServiceRoleB4095CAA")))
		found := w.inspectAs(withSSMParameters{
			template:   source,
			parameters: map[string]string{"BootstrapVersion": "/cdk-bootstrap/hnb659fds/version"},
			resolved:   map[string]string{"BootstrapVersion": "30"},
		})
		names := []string{w.resource(found, "Lend7E861951").Name, w.resource(found, "LendServiceRoleB4095CAA").Name}
		w.equal("names", names, "Lend", "Lend/ServiceRole")
	})
}

func TestAParameterFromSSMKeepsItsValueOfTheLastDeploy(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(group("Logs")))
		w.do("PutParameter", "Name", "/days", "Type", "String", "Value", "30")
		found := w.inspectAs(withSSMParameters{
			template: []byte(`{"Parameters": {"Days": {"Type": "AWS::SSM::Parameter::Value<String>"}}, "Resources": {"Logs":
				{"Type": "AWS::Logs::LogGroup", "Properties": {"LogGroupName": "/Logs", "RetentionInDays": {"Ref": "Days"}}}}}`),
			parameters: map[string]string{"Days": "/days"},
			resolved:   map[string]string{"Days": "14"},
		})
		w.equal("Logs", fields(w.resource(found, "Logs")), "RetentionInDays 14 - 7")
	})
}

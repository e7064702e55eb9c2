//go:build crash

package crashtest

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"reclaim/providers/awssim"
	"reclaim/providers/awssim/models"
)

// layeredApp has the templates of an app whose function reads its layer from SSM. %[1]s names the release.
var layeredApp = map[string]string{
	"base.yaml": `Resources:
  Layer: {Type: AWS::Lambda::LayerVersion, Properties: {LayerName: rules, Content: {S3Bucket: code, S3Key: %[1]s.zip}}}
  Link: {Type: AWS::SSM::Parameter, Properties: {Name: /layer, Type: String, Value: !Ref Layer}}
`,
	"api.yaml": `Parameters:
  Arn: {Type: AWS::SSM::Parameter::Value<String>, Default: /layer}
Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Action: sts:AssumeRole, Principal: {Service: lambda.amazonaws.com}}]}
  Fn:
    Type: AWS::Lambda::Function
    Properties: {Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: index.main, Code: {ZipFile: %[1]s}, Layers: [!Ref Arn]}
  Version%[1]s: {Type: AWS::Lambda::Version, Properties: {FunctionName: !Ref Fn}}
  Live: {Type: AWS::Lambda::Alias, Properties: {Name: live, FunctionName: !Ref Fn, FunctionVersion: !GetAtt Version%[1]s.Version}}
`,
	"jobs.yaml": "Resources: {Topic%[1]s: {Type: AWS::SNS::Topic}}",
}

// S24, S62
func TestTheRollbackOfAReleaseIsKilledAtEveryPoint(t *testing.T) {
	t.Parallel()
	w := newSimWorld(t)
	approving := func(args ...string) []string {
		return append(args, "--yes", "--scope", w.cloud.scope(), "--parallel", "1", "--allow-revisions", "--allow-delete", "*")
	}
	w.writeLayeredApp("Good")
	w.exits(0, approving("deploy", "base", stack)...)
	good := w.servedWithLayer()
	w.writeLayeredApp("Bad")
	w.exits(0, approving("deploy", "base", stack, "jobs")...)
	bad := w.servedWithLayer()
	w.writeLayeredApp("Good")

	rollback := approving("rollback", w.lastDeploy(), "--release")
	w.killAtPoints("", rollback, func(point string) {
		t.Log("killed at", point)
		if served := w.servedWithLayer(); served != good && served != bad {
			t.Fatalf("the alias serves %s, which is neither release", served)
		}
		w.exits(0, append(rollback, "--resume")...)
		if served := w.servedWithLayer(); served != good {
			t.Fatalf("the alias serves %s, want %s", served, good)
		}
		for typ, want := range map[string]int{"AWS::Lambda::LayerVersion": 1, "AWS::Lambda::Version": 1, "AWS::SNS::Topic": 0} {
			if got := len(w.living(typ)); got != want {
				t.Fatalf("the cloud has %d of %s, want %d", got, typ, want)
			}
		}
		w.exits(0, "plan", "base", stack, "--detailed-exitcode")
	})
}

func (w *simWorld) writeLayeredApp(release string) {
	w.t.Helper()
	project := "stacks: {base: {template: base.yaml}, orders: {template: api.yaml}, jobs: {template: jobs.yaml}}"
	must(w.t, os.WriteFile(w.path("stack/reclaim.yaml"), []byte(project), 0o600))
	for name, text := range layeredApp {
		must(w.t, os.WriteFile(w.path("stack/"+name), fmt.Appendf(nil, text, release), 0o600))
	}
}

// servedWithLayer describes the code that the alias serves, and the content of its layer. That layer must exist.
func (w *simWorld) servedWithLayer() string {
	w.t.Helper()
	state := w.sim.State()
	served := state.ServedBy(w.living("AWS::Lambda::Alias")[0]).Frozen
	layers := w.living("AWS::Lambda::LayerVersion")
	i := slices.IndexFunc(layers, func(layer *awssim.Resource) bool { return strings.Contains(fmt.Sprint(served), layer.ID) })
	if i < 0 {
		w.t.Fatalf("the alias serves %v, whose layer was deleted", served)
	}
	return fmt.Sprint(served["codeSha256"], " with ", models.Text(layers[i].Model, "Content.S3Key"))
}

//go:build crash

package crashtest

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"reclaim/providers/awssim"
	"reclaim/providers/awssim/models"
)

// layeredApp has the templates of an app whose function reads its layer from SSM, and has a grant for each release.
// %[1]s names the release.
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
      Policies: [{PolicyName: own, PolicyDocument: {Statement: [{Effect: Allow, Action: s3:GetObject, Resource: "arn:aws:s3:::code/%[1]s.zip"}]}}]
  Fn:
    Type: AWS::Lambda::Function
    Properties: {Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: index.main, Code: {ZipFile: %[1]s}, Layers: [!Ref Arn]}
  Version%[1]s: {Type: AWS::Lambda::Version, Properties: {FunctionName: !Ref Fn}}
  Live: {Type: AWS::Lambda::Alias, Properties: {Name: live, FunctionName: !Ref Fn, FunctionVersion: !GetAtt Version%[1]s.Version}}
`,
	"jobs.yaml": "Resources: {Topic%[1]s: {Type: AWS::SNS::Topic}}",
}

// S24, S62, S98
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
		if policies := w.policiesOfLayeredApp(); strings.Contains(policies, "Bad.zip") {
			t.Fatalf("the role still allows %s", policies)
		}
		for typ, want := range map[string]int{"AWS::Lambda::LayerVersion": 1, "AWS::Lambda::Version": 1, "AWS::SNS::Topic": 0} {
			if got := len(w.living(typ)); got != want {
				t.Fatalf("the cloud has %d of %s, want %d", got, typ, want)
			}
		}
		w.exits(0, "plan", "base", stack, "--detailed-exitcode")
	})
}

// samLikeAPI is a REST API whose one route calls a function. %[1]s is the route's path, %[2]d the function's timeout, and
// %[3]s has further properties of the API.
const samLikeAPI = `Resources:
  Role%[1]s:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Action: sts:AssumeRole, Principal: {Service: lambda.amazonaws.com}}]}
  Fn:
    Type: AWS::Lambda::Function
    Properties: {Role: !GetAtt Role%[1]s.Arn, Runtime: python3.13, Handler: index.main, Code: {ZipFile: pass}, Timeout: %[2]d}
  Api:
    Type: AWS::ApiGateway::RestApi
    Properties: {Name: shop, %[3]sBody: {swagger: "2.0", info: {title: shop}, paths: {/%[1]s: {get: {x-amazon-apigateway-integration: {type: mock}}}}}}
  Invoke:
    Type: AWS::Lambda::Permission
    Properties: {FunctionName: !Ref Fn, Action: lambda:InvokeFunction, Principal: apigateway.amazonaws.com,
      SourceArn: !Sub "arn:aws:execute-api:${AWS::Region}:${AWS::AccountId}:${Api}/*/GET/%[1]s"}
  Deployment%[1]s: {Type: AWS::ApiGateway::Deployment, Properties: {RestApiId: !Ref Api}}
  Prod: {Type: AWS::ApiGateway::Stage, Properties: {RestApiId: !Ref Api, StageName: prod, DeploymentId: !Ref Deployment%[1]s}}
`

// The release has changed a path, renamed a role, and added a property that AWS keeps when it is removed. Only the delete of
// the new role needs more than --yes (S24, S91). The release is then held, even for a hotfix (S97).
func TestARollbackOfARouteIsKilledAtEveryPoint(t *testing.T) {
	t.Parallel()
	w := newSimWorld(t)
	withYes := func(args ...string) []string {
		return append(args, "--yes", "--scope", w.cloud.scope(), "--parallel", "1")
	}
	release := func(path string, timeout int, added string) {
		must(t, os.WriteFile(w.path("stack/reclaim.yaml"), []byte("stacks: {orders: {template: api.yaml}}"), 0o600))
		must(t, os.WriteFile(w.path("stack/api.yaml"), fmt.Appendf(nil, samLikeAPI, path, timeout, added), 0o600))
		w.exits(0, withYes("deploy", stack, "--allow-delete", "*", "--allow-replace", "*", "--move", "none")...)
	}
	release("old", 30, "")
	release("new", 5, "ApiKeySourceType: AUTHORIZER, ")

	rollback := withYes("rollback", w.lastDeploy(), "--allow-delete", "AWS::IAM::Role")
	w.killAtPoints("", rollback, func(point string) {
		t.Log("killed at", point)
		if served, permitted := w.servedPath(); !slices.Contains(permitted, served) {
			t.Fatalf("the stage serves %s, but the function permits %v", served, permitted)
		}
		w.exits(0, append(rollback, "--resume")...)
		w.wantOldAPI()
	})

	w.exits(0, append(rollback, "--resume")...) // The last point may not have been reached.
	bad, err := os.ReadFile(w.path("stack/api.yaml"))
	must(t, err)
	must(t, os.WriteFile(w.path("stack/api.yaml"), append(bad, "  Hotfix: {Type: AWS::SNS::Topic}\n"...), 0o600))
	w.exits(4, withYes("deploy", stack, "--only", "Hotfix")...)
	w.exits(4, withYes("deploy", stack)...)
	w.wantOldAPI()
}

// wantOldAPI checks that samLikeAPI has nothing of its second release.
func (w *simWorld) wantOldAPI() {
	w.t.Helper()
	if served, permitted := w.servedPath(); served != "/old" || !slices.Equal(permitted, []string{"/old"}) {
		w.t.Fatalf("the stage serves %s, and the function permits %v", served, permitted)
	}
	if deployments := len(w.living("AWS::ApiGateway::Deployment")); deployments != 1 {
		w.t.Fatalf("the API has %d deployments", deployments)
	}
	if source := models.Text(w.living("AWS::ApiGateway::RestApi")[0].Model, "ApiKeySourceType"); source != "HEADER" {
		w.t.Fatalf("the API's keys come from %s", source)
	}
}

// servedPath returns the path that the stage of samLikeAPI serves, and the paths that may call the function.
func (w *simWorld) servedPath() (served string, permitted []string) {
	state := w.sim.State()
	path := regexp.MustCompile(`/(old|new)\b`)
	for _, function := range state.Functions {
		for _, statement := range function.Policy {
			permitted = append(permitted, path.FindString(statement.SourceARN))
		}
	}
	return path.FindString(fmt.Sprint(state.ServedBy(w.living("AWS::ApiGateway::Stage")[0]).Frozen)), permitted
}

func (w *simWorld) writeLayeredApp(release string) {
	w.t.Helper()
	project := "stacks: {base: {template: base.yaml}, orders: {template: api.yaml}, jobs: {template: jobs.yaml}}"
	must(w.t, os.WriteFile(w.path("stack/reclaim.yaml"), []byte(project), 0o600))
	for name, text := range layeredApp {
		must(w.t, os.WriteFile(w.path("stack/"+name), fmt.Appendf(nil, text, release), 0o600))
	}
}

// servedWithLayer describes the code that the alias serves, and the content of its layer. That layer must exist, and
// the role must have the grant of its release.
func (w *simWorld) servedWithLayer() string {
	w.t.Helper()
	state := w.sim.State()
	served := state.ServedBy(w.living("AWS::Lambda::Alias")[0]).Frozen
	layers := w.living("AWS::Lambda::LayerVersion")
	i := slices.IndexFunc(layers, func(layer *awssim.Resource) bool { return strings.Contains(fmt.Sprint(served), layer.ID) })
	if i < 0 {
		w.t.Fatalf("the alias serves %v, whose layer was deleted", served)
	}
	content := models.Text(layers[i].Model, "Content.S3Key")
	if policies := w.policiesOfLayeredApp(); !strings.Contains(policies, content) {
		w.t.Fatalf("the alias serves %s, but the role allows %s", content, policies)
	}
	return fmt.Sprint(served["codeSha256"], " with ", content)
}

func (w *simWorld) policiesOfLayeredApp() string {
	ours := slices.DeleteFunc(w.sim.State().Roles, func(role *awssim.Role) bool { return role.Name == stranger })
	return fmt.Sprint(ours[0].Inline)
}

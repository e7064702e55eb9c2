//go:build crash

package crashtest

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"reclaim/providers/awssim"
)

func (w *simWorld) createStack(name, template string) {
	w.t.Helper()
	w.do("CreateStack", map[string]any{"StackName": name, "TemplateBody": template,
		"Capabilities": []string{"CAPABILITY_NAMED_IAM", "CAPABILITY_AUTO_EXPAND"},
		"Parameters":   []any{map[string]any{"ParameterKey": "Stage", "ParameterValue": "prod"}}})
}

// newShop has a CloudFormation stack with a table, a bucket and a function.
func newShop(t *testing.T) *simWorld {
	t.Parallel()
	w := newSimWorld(t)
	template, err := os.ReadFile("../../../testdata/import/shop.json")
	must(t, err)
	w.createStack(stack, string(template))
	return w
}

func (w *simWorld) importArgs(more ...string) []string {
	return slices.Concat([]string{"import", "--from-cloudformation", stack}, w.consent(), more)
}

// alive returns the resources in the cloud, and the number of CloudFormation's stacks.
func (w *simWorld) alive() (all []object, stacks int) {
	all = w.cloud.objects(w.t)
	for _, r := range w.sim.State().Resources {
		switch {
		case !r.GoneAt.IsZero(), strings.HasPrefix(r.ID, "reclaim-"):
		case r.Type == "AWS::CloudFormation::Stack":
			stacks++
		default:
			all = append(all, object{r.Type, r.ID, fmt.Sprint(r.CreatedAt.UnixNano())})
		}
	}
	return all, stacks
}

func (w *simWorld) wantTakenOver(before []object, planFlags ...string) {
	w.t.Helper()
	if now, stacks := w.alive(); stacks > 0 || !slices.Equal(before, now) {
		w.t.Fatalf("%d stacks are left, and of %v: %v", stacks, before, now)
	}
	w.exits(0, append([]string{"plan", stack + ".json", "--detailed-exitcode"}, planFlags...)...)
}

// S50
func TestImportThenUpdateAndDestroy(t *testing.T) {
	w := newShop(t)
	before, _ := w.alive()
	if w.exits(0, w.importArgs("--dry-run")...); slices.ContainsFunc(w.sim.Log(), func(r awssim.Request) bool { return r.Changing }) {
		t.Error("a dry run changed something")
	}
	if w.exits(0, w.importArgs("--keep-stack")...); len(w.sent("CreateChangeSet")) > 0 {
		t.Error("the stack was not kept")
	}
	w.exits(0, w.importArgs()...)
	w.wantTakenOver(before)
	w.exits(0, "drift", stack)
	w.exits(0, "output", stack, "Table")
	w.exits(0, "state", "check")

	file := w.path("stack/" + stack + ".json")
	text, err := os.ReadFile(file)
	must(t, err)
	must(t, os.WriteFile(file, []byte(strings.Replace(string(text), "return 1", "return 2", 1)), 0o644))
	if w.exits(0, append([]string{"deploy", file}, w.consent()...)...); len(w.sent("UpdateFunctionCode")) != 1 {
		t.Error("the new code was not deployed")
	}
	w.exits(0, append([]string{"destroy", stack, "--allow-delete", "*", "--allow-data-loss", "Table,Bucket"}, w.consent()...)...)
	if left, _ := w.alive(); len(left) > 0 {
		t.Errorf("left: %v", left)
	}
}

// Without Retain the simulated CloudFormation does delete, so the other tests can fail.
func TestImportIsNeededToKeepResources(t *testing.T) {
	w := newShop(t)
	w.do("DeleteStack", map[string]any{"StackName": stack})
	if s := w.sim.State(); len(s.Functions) > 0 || len(s.Roles) > 1 {
		t.Error("the stack's resources are still there")
	}
}

// S50
func TestImportKilledAtEveryPoint(t *testing.T) {
	t.Parallel()
	for _, of := range []string{"@-", "@Function"} {
		t.Run(of, func(t *testing.T) {
			w := newShop(t)
			before, _ := w.alive()
			w.killAtPoints(of, w.importArgs(), func(point string) {
				if _, stacks := w.alive(); stacks == 0 && len(w.records()) != 5 {
					t.Fatalf("%s: nobody tracks the resources", point)
				}
				if lock := w.lock(); lock != nil && !strings.Contains(w.exits(0, w.recoverArgs(lock)...).text, "--from-cloudformation") {
					t.Errorf("%s: recover does not lead back to the import", point)
				}
				w.exits(0, w.importArgs()...)
				w.wantTakenOver(before)
			})
		})
	}
}

// S50
func TestImportRefuses(t *testing.T) {
	function := func(w *simWorld) map[string]any {
		return map[string]any{"FunctionName": w.sim.State().Functions[0].Name, "Handler": "index.other"}
	}
	for code, spoil := range map[string]func(*simWorld){
		"import.export-used": func(w *simWorld) {
			w.createStack("user", `{"Outputs": {"A": {"Value": {"Fn::ImportValue": "shop-table"}}}}`)
		},
		"import.differs": func(w *simWorld) {
			must(w.t, os.WriteFile(w.path("stack/reclaim.yaml"), []byte("drift: undo"), 0o644))
			w.do("UpdateFunctionConfiguration", function(w))
		},
		"import.not-found":   func(w *simWorld) { w.do("DeleteFunction", function(w)) },
		"import.file-exists": func(w *simWorld) { must(w.t, os.WriteFile(w.path("stack/"+stack+".json"), []byte("mine"), 0o644)) },
	} {
		t.Run(code, func(t *testing.T) {
			w := newShop(t)
			spoil(w)
			a := w.reclaim(nil, w.importArgs("--out", ".")...)
			changed := slices.ContainsFunc(w.sim.Log(), func(r awssim.Request) bool { return r.Changing })
			if a.Exit == 0 || !strings.Contains(string(a.Problems), code) || changed || len(w.records()) > 0 {
				t.Fatalf("changed: %v\n%s", changed, a.text)
			}
			if code == "import.differs" {
				w.exits(0, w.importArgs("--allow-drift", "Function")...)
				w.exits(2, "plan", stack+".json", "--detailed-exitcode")
			}
		})
	}
}

// S50
func TestImportDeletesNoStackThatLacksRetain(t *testing.T) {
	t.Run("the update does nothing", func(t *testing.T) {
		w := newShop(t)
		w.sim.AddFault(awssim.Fault{Operation: "ExecuteChangeSet", Kind: awssim.Refused, Status: 200})
		if w.exits(4, w.importArgs()...); len(w.sent("DeleteStack")) > 0 {
			t.Error("the stack was deleted")
		}
	})
	t.Run("the update would do more", func(t *testing.T) {
		w := newSimWorld(t)
		w.do("PutParameter", map[string]any{"Name": "prod", "Type": "String", "Value": "1"})
		w.createStack(stack, `{"Parameters": {"Stage": {"Type": "AWS::SSM::Parameter::Value<String>"}},
			"Resources": {"Logs": {"Type": "AWS::Logs::LogGroup", "Properties": {"LogGroupName": {"Ref": "Stage"}}}}}`)
		w.exits(0, w.importArgs("--keep-stack")...)
		w.do("PutParameter", map[string]any{"Name": "prod", "Value": "2", "Overwrite": true})
		if w.exits(4, w.importArgs()...); len(w.sent("ExecuteChangeSet"))+len(w.sent("DeleteStack")) > 0 || len(w.sent("DeleteChangeSet")) != 1 {
			t.Error("the change set was not dropped")
		}
	})
}

func TestImportOfALargeStackWithNestedAndCustomResources(t *testing.T) {
	t.Parallel()
	w := newSimWorld(t)
	w.do("CreateBucket", map[string]any{"Bucket": "templates", "Body": "<C><LocationConstraint>" + region + "</LocationConstraint></C>"})
	w.do("PutObject", map[string]any{"Bucket": "templates", "Key": "child", "Body": `{"Resources": {
		"Logs": {"Type": "AWS::Logs::LogGroup", "Properties": {"LogGroupName": {"Ref": "AWS::StackName"}}},
		"Queue": {"Type": "AWS::SQS::Queue"}, "Topic": {"Type": "AWS::SNS::Topic"},
		"Vpc": {"Type": "AWS::EC2::VPC", "Properties": {"CidrBlock": "10.0.0.0/16"}}}}`})
	const thing = `{"Type": "Custom::Thing", "Properties": {"ServiceToken": "arn:aws:sns:eu-west-1:123456789012:t", "A": "a", "B": "b", "C": %s}}`
	many := ""
	for i := range 101 {
		many += fmt.Sprintf(`"More%d": `+thing+",", i, `"`+strings.Repeat("x", 320)+`"`)
	}
	w.createStack(stack, `{"Parameters": {"Stage": {"Type": "String", "NoEcho": true}}, "Resources": {`+many+`
		"Thing": `+fmt.Sprintf(thing, `{"Ref": "Stage"}`)+`, "Meta": {"Type": "AWS::CDK::Metadata"},
		"User": {"Type": "AWS::Logs::LogGroup", "Properties": {"LogGroupName": {"Fn::Sub": "${Thing.A}${Thing.B}"}}},
		"Child": {"Type": "AWS::CloudFormation::Stack", "Properties": {"TemplateURL": "https://s3.amazonaws.com/templates/child"}}},
		"Outputs": {"A": {"Value": {"Fn::GetAtt": ["Thing", "A"]}}}}`)
	before, _ := w.alive()
	w.exits(1, w.importArgs()...)
	w.exits(1, w.importArgs("--parameters", "Stage=prod")...)
	w.exits(4, w.importArgs("--parameters", "Stage=prod", "--attribute", "Thing.B=wrong")...)
	w.exits(0, w.importArgs("--parameters", "Stage=prod", "--attribute", "Thing.B=b")...)
	w.wantTakenOver(before, "--parameters", "Stage=prod")
	records, err := json.Marshal(w.records())
	must(t, err)
	if len(w.records()) != 107 || len(w.sent("Publish")) > 0 || strings.Contains(string(records), `"prod"`) {
		t.Errorf("%d records, %d requests to handlers, or a secret in a record", len(w.records()), len(w.sent("Publish")))
	}
	if w.sent("CreateChangeSet")[0].Params["TemplateURL"] == nil {
		t.Error("the template was not large enough to go through S3")
	}
}

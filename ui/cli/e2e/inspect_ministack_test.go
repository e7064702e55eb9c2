package e2e

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/inspect"
	"reclaim/engine/words"
)

// moodyHandler fails the requests that a resource's FailOn names, and never answers those that its HangOn names.
const moodyHandler = `
import json, urllib.request
def handler(event, context):
    kind, wishes = event["RequestType"], event["ResourceProperties"]
    print("got", kind, "for", event["LogicalResourceId"])
    if kind in wishes.get("HangOn", ""):
        return
    answer = {key: event[key] for key in ("StackId", "RequestId", "LogicalResourceId")}
    answer.update(Status="FAILED" if kind in wishes.get("FailOn", "") else "SUCCESS", Reason="no " + kind + " today", PhysicalResourceId="moody")
    urllib.request.urlopen(urllib.request.Request(event["ResponseURL"], json.dumps(answer).encode(), method="PUT"))
`

// cfnStack is one stack in ministack's CloudFormation.
type cfnStack struct {
	*world
	name, url string
}

func onMinistack(t *testing.T, url, name string) cfnStack {
	t.Cleanup(worldTurns.take())
	w := &world{t: t, dir: t.TempDir()}
	builtProgram(t) // It must be on PATH before the environment is copied.
	w.env = append(cleanEnv(w.dir), "AWS_ENDPOINT_URL="+url, "AWS_ACCESS_KEY_ID=test", "AWS_SECRET_ACCESS_KEY=test",
		"AWS_REGION=us-east-1", "AWS_DEFAULT_REGION=us-east-1", "AWS_EC2_METADATA_DISABLED=true")
	return cfnStack{world: w, name: name, url: url}
}

// template has the handler, and the resource Moody with the given properties unless they are "".
func (s cfnStack) template(moody string) string {
	code, _ := json.Marshal(moodyHandler)
	more := ""
	if moody != "" {
		more = fmt.Sprintf(`, "Moody": {"Type": "Custom::Moody", "DependsOn": "Logs",
			"Properties": {"ServiceToken": {"Fn::GetAtt": ["Handler", "Arn"]}, %s}}`, moody)
	}
	return fmt.Sprintf(`{"Resources": {
		"Handler": {"Type": "AWS::Lambda::Function", "Properties": {"Runtime": "python3.12", "Handler": "index.handler", "Timeout": 60,
			"Role": "arn:aws:iam::000000000000:role/handler", "Code": {"ZipFile": %s}}},
		"Logs": {"Type": "AWS::Logs::LogGroup", "DeletionPolicy": "Retain", "Properties": {"LogGroupName": "/stuck/%s"}}%s}}`, code, s.name, more)
}

// shell runs a command line of the aws CLI as it was printed, against ministack.
func (s cfnStack) shell(line string) {
	s.t.Helper()
	if r := s.startAs("sh", "-c", line+" --endpoint-url "+s.url).result(); r.code != 0 {
		s.t.Fatalf("%s: exit %d\n%s", line, r.code, r.stderr)
	}
}

func (s cfnStack) send(operation, template, flags string) {
	s.t.Helper()
	s.file("template.json", template)
	s.shell("aws cloudformation " + operation + " --stack-name " + s.name + " --template-body file://template.json " + flags)
}

type inspection struct {
	inspect.Diagnosis
	Findings inspect.Findings
}

// until inspects a stack until it is as wanted.
func (s cfnStack) until(stack string, wanted func(inspection) bool) (in inspection) {
	s.t.Helper()
	for deadline := time.Now().Add(patience); ; time.Sleep(300 * time.Millisecond) {
		in = inspection{}
		s.exits(0, "inspect", stack, "--json").decode(s.t, &in)
		if wanted(in) {
			return in
		}
		if time.Now().After(deadline) {
			s.t.Fatalf("the stack stays as it is: %+v", in)
		}
	}
}

func (s cfnStack) reaches(stack, status string) inspection {
	s.t.Helper()
	in := s.until(stack, func(in inspection) bool { return !strings.HasSuffix(in.Status, "_IN_PROGRESS") })
	if in.Status != status {
		s.t.Fatalf("the stack is %s, want %s: %+v", in.Status, status, in.Causes)
	}
	return in
}

func (s cfnStack) blames(in inspection, kind inspect.CauseKind, reason string) {
	s.t.Helper()
	if !slices.ContainsFunc(in.Causes, func(c inspect.Cause) bool {
		return c.Kind == kind && c.ID == "Moody" && strings.Contains(c.Reason, reason)
	}) {
		s.t.Fatalf("no cause is %s of Moody with %q: %+v", kind, reason, in.Causes)
	}
}

// follows runs a step's command, which the text must have too, and waits for the status.
func (s cfnStack) follows(in inspection, step int, status string) inspection {
	s.t.Helper()
	command := in.Steps[step].Command
	if printed := s.exits(0, "inspect", s.name).stdout; !strings.Contains(printed, "  "+command+"\n") {
		s.t.Fatalf("the text lacks %q:\n%s", command, printed)
	}
	s.shell(command)
	return s.reaches(in.ID, status)
}

func TestInspectGetsStacksOutOfTroubleOnMinistack(t *testing.T) {
	t.Parallel()
	testtool.Need(t, "aws")
	url := testtool.Ministack(t)
	for name, story := range map[string]func(cfnStack){
		"update-rollback-failed": func(s cfnStack) {
			s.send("create-stack", s.template(`"FailOn": "Update", "Version": 1`), "")
			s.reaches(s.name, "CREATE_COMPLETE")
			s.send("update-stack", s.template(`"FailOn": "Update", "Version": 2`), "")
			in := s.reaches(s.name, "UPDATE_ROLLBACK_FAILED")
			s.blames(in, inspect.Failed, "no Update today")
			s.blames(in, inspect.RollbackFailed, "no Update today")
			in = s.follows(in, 0, "UPDATE_ROLLBACK_FAILED") // nothing was repaired
			s.follows(in, 1, "UPDATE_ROLLBACK_COMPLETE")
		},
		"delete-failed": func(s cfnStack) {
			s.send("create-stack", s.template(`"FailOn": "Delete"`), "")
			s.reaches(s.name, "CREATE_COMPLETE")
			s.shell("aws cloudformation delete-stack --stack-name " + s.name)
			in := s.reaches(s.name, "DELETE_FAILED")
			s.blames(in, inspect.DeleteFailed, "no Delete today")
			s.follows(in, 1, "DELETE_COMPLETE")
		},
		"rollback-complete": func(s cfnStack) {
			s.send("create-stack", s.template(`"FailOn": "Create"`), "")
			in := s.reaches(s.name, "ROLLBACK_COMPLETE")
			s.blames(in, inspect.Failed, "no Create today")
			if left := in.Findings.Forgotten; len(left) != 1 || left[0].Physical != "/stuck/"+s.name || !left[0].Collides {
				s.t.Fatalf("want the log group as a leftover that collides: %+v", in.Findings)
			}
			s.follows(in, 0, "DELETE_COMPLETE")
			if printed := s.exits(0, "inspect", "--orphans", s.name).stdout; !strings.Contains(printed, "/stuck/"+s.name) {
				s.t.Errorf("the orphans lack the log group:\n%s", printed)
			}
		},
		"create-failed": func(s cfnStack) {
			s.send("create-stack", s.template(`"FailOn": "Create"`), "--disable-rollback")
			in := s.reaches(s.name, "CREATE_FAILED")
			s.blames(in, inspect.Failed, "no Create today")
			s.follows(s.follows(in, 0, "ROLLBACK_COMPLETE"), 0, "DELETE_COMPLETE")
		},
		"cleanup-failed": func(s cfnStack) {
			s.send("create-stack", s.template(`"FailOn": "Delete"`), "")
			s.reaches(s.name, "CREATE_COMPLETE")
			s.send("update-stack", s.template(""), "")
			in := s.reaches(s.name, "UPDATE_COMPLETE")
			s.blames(in, inspect.CleanupFailed, "no Delete today")
			if left := in.Findings.Forgotten; len(left) != 1 || left[0].ID != "Moody" || len(in.Steps) > 0 {
				s.t.Errorf("want Moody forgotten, and no command: %+v", in)
			}
		},
		"hanging-handler": func(s cfnStack) {
			s.send("create-stack", s.template(`"HangOn": "Create"`), "")
			in := s.until(s.name, func(in inspection) bool {
				return slices.ContainsFunc(in.Findings.Resources, func(r inspect.Resource) bool { return slices.Contains(r.Log, "got Create for Moody") })
			})
			s.blames(in, inspect.Waiting, "")
			if len(in.Steps) != 1 || in.Steps[0].Code != words.InspectByHand || in.Steps[0].Command != "" {
				s.t.Errorf("want advice without a command: %+v", in.Steps)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			story(onMinistack(t, url, name))
		})
	}
}

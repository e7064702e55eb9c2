package awssim

import (
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// importing is a cloud with a role, its inline policy, a function and a queue, which no stack has.
type importing struct {
	*testing.T
	cloud *Server
	at    string
	ahead atomic.Int64 // of the cloud's clock
}

const (
	retainedRole  = `"Role": {"Type": "AWS::IAM::Role", "DeletionPolicy": "Retain"}`
	retainedQueue = `"Jobs": {"Type": "AWS::SQS::Queue", "DeletionPolicy": "Retain"}`
	rights        = `{"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "sqs:SendMessage", "Resource": "*"}]}`
	jobsURL       = "https://sqs.eu-west-1.amazonaws.com/123456789012/jobs"
)

func newImporting(t *testing.T) *importing {
	w := &importing{T: t}
	start := time.Now()
	w.cloud, w.at = newCloud(t, Config{Now: func() time.Time { return start.Add(time.Duration(w.ahead.Load())) }})
	trust := `{"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "lambda.amazonaws.com"}}]}`
	w.do("iam", "CreateRole", map[string]any{"RoleName": "worker", "AssumeRolePolicyDocument": trust})
	w.do("iam", "PutRolePolicy", map[string]any{"RoleName": "worker", "PolicyName": "rights", "PolicyDocument": rights})
	w.do("sqs", "CreateQueue", map[string]any{"QueueName": "jobs"})
	w.do("lambda", "CreateFunction", map[string]any{"FunctionName": "handler", "Role": "arn:aws:iam::123456789012:role/worker",
		"Runtime": "python3.13", "Handler": "index.run", "Code": map[string]any{"ZipFile": zipped("")}})
	return w
}

// do acts a minute later, when all that went before has ended.
func (w *importing) do(service, op string, params map[string]any) {
	w.Helper()
	w.ahead.Add(int64(time.Minute))
	if err := w.cloud.Do(Action{Service: service, Op: op, Params: params}); err != nil {
		w.Fatal(err)
	}
}

// expect sends a request to CloudFormation, and looks for texts in its answer.
func (w *importing) expect(action, form string, shows ...string) string {
	w.Helper()
	status, answer := say(w.T, w.at, step{service: "cloudformation", ask: action, body: form})
	for _, text := range shows {
		if !strings.Contains(answer, text) {
			w.Fatalf("%s lacks %q: %s", action, text, answer)
		}
	}
	if len(shows) == 0 && status != http.StatusOK {
		w.Fatalf("%s: %s", action, answer)
	}
	return answer
}

func changeSetForm(stack, kind, resources, sections string) string {
	return "StackName=" + stack + "&ChangeSetName=step&Capabilities.member.1=CAPABILITY_NAMED_IAM&ChangeSetType=" + kind +
		"&TemplateBody=" + url.QueryEscape(`{"Resources": {`+resources+`}`+sections+`}`)
}

func toImport(n int, id, typ, key, text string) string {
	return fmt.Sprintf("&%[1]s.LogicalResourceId=%[2]s&%[1]s.ResourceType=%[3]s&%[1]s.ResourceIdentifier.entry.1.key=%[4]s"+
		"&%[1]s.ResourceIdentifier.entry.1.value=%[5]s", fmt.Sprint("ResourcesToImport.member.", n), id, typ, key, url.QueryEscape(text))
}

var (
	roleToImport  = toImport(1, "Role", "AWS::IAM::Role", "RoleName", "worker")
	importOfBoth  = changeSetForm("shop", "IMPORT", retainedRole+","+retainedQueue, "") + roleToImport + toImport(2, "Jobs", queueType, "QueueUrl", jobsURL)
	changeSetsARN = regexp.MustCompile(`<Id>(.*)</Id>`)
)

// propose creates a change set and waits for it. It returns the form that names it.
func (w *importing) propose(form string, shows ...string) string {
	w.Helper()
	set := "ChangeSetName=" + changeSetsARN.FindStringSubmatch(w.expect("CreateChangeSet", form))[1]
	w.expect("DescribeChangeSet", set, "CREATE_IN_PROGRESS")
	w.expect("DescribeChangeSet", set, shows...)
	return set
}

// finish executes a change set of the stack shop, and expects it to end in a status.
func (w *importing) finish(set, status string) {
	w.Helper()
	w.expect("ExecuteChangeSet", set)
	w.expect("DescribeStacks", "StackName=shop", "_IN_PROGRESS<")
	w.ahead.Add(int64(stackWork))
	w.cloud.State() // starts the handlers
	w.cloud.AwaitHandlers()
	w.expect("DescribeStacks", "StackName=shop", ">"+status+"<")
}

func (w *importing) update(added, sections string) string {
	return changeSetForm("shop", "UPDATE", retainedRole+","+retainedQueue+added, sections)
}

func inlinePolicy(name, policy string) string {
	return `, "Policy": {"Type": "AWS::IAM::Policy", "DeletionPolicy": "` + policy + `",
		"Properties": {"PolicyName": "` + name + `", "Roles": [{"Ref": "Role"}], "PolicyDocument": ` + rights + `}}`
}

func TestAnImportIsRefused(t *testing.T) {
	w := newImporting(t)
	role := func(members string) string {
		return changeSetForm("shop", "IMPORT", `"Role": {"Type": "AWS::IAM::Role"`+members+`}`, "") + roleToImport
	}
	plain := changeSetForm("shop", "IMPORT", retainedRole, "")
	var tooMany strings.Builder
	for n := range maxImports + 1 {
		tooMany.WriteString(toImport(n+1, fmt.Sprint("R", n), queueType, "QueueUrl", "q"))
	}
	for form, shows := range map[string]string{
		plain:                    "at least one",
		plain + tooMany.String(): "less than or equal to 200",
		plain + toImport(1, "Role", "AWS::IAM::Role", "Arn", "worker"):      "Expected [RoleName]",
		plain + roleToImport + "&Tags.member.1.Key=a&Tags.member.1.Value=b": "[Tags]",
		plain + roleToImport + "&IncludeNestedStacks=true":                  "IncludeNestedStacks",
		plain + roleToImport + "&Parameters.member.1.ParameterKey=Size":     "[Size]",
		changeSetForm("shop", "IMPORT", retainedRole, `, "Parameters": {"V": {"Type": "AWS::SSM::Parameter::Value<String>", "Default": "/none"}}`) +
			roleToImport: "unable to fetch",
		role(""): "DeletionPolicy",
		role(`, "DeletionPolicy": "Retain", "DependsOn": "Policy"`):                                        "unresolved",
		role(`, "DeletionPolicy": "Retain", "Properties": {"RoleName": "other"}`):                          "does not match",
		changeSetForm("shop", "IMPORT", retainedRole, `, "Outputs": {"O": {"Value": "v"}}`) + roleToImport: "[Outputs]",
		changeSetForm("shop", "IMPORT", retainedRole+","+retainedQueue, "") + roleToImport:                 "[Jobs] is missing",
		changeSetForm("shop", "IMPORT", retainedRole+inlinePolicy("rights", "Retain"), "") + roleToImport +
			toImport(2, "Policy", "AWS::IAM::Policy", "Id", "rights"): "not supported for Import",
	} {
		w.expect("CreateChangeSet", form, "ValidationError", shows)
		w.expect("DescribeStacks", "StackName=shop", "does not exist")
	}
	set := w.propose(plain+toImport(1, "Role", "AWS::IAM::Role", "RoleName", "nobody"), "FAILED", "was not found")
	w.expect("ExecuteChangeSet", set, "InvalidChangeSetStatus")
	w.expect("DeleteChangeSet", set)
	w.finish(w.propose(plain+roleToImport), "IMPORT_COMPLETE")
	w.propose(changeSetForm("other", "IMPORT", retainedRole, "")+roleToImport, "FAILED", "worker already exists in stack")
	queue := toImport(1, "Jobs", queueType, "QueueUrl", jobsURL)
	w.expect("CreateChangeSet", changeSetForm("shop", "IMPORT", retainedQueue, "")+queue, "modified resources [Role]")
	w.finish(w.propose(changeSetForm("shop", "IMPORT", retainedRole+","+retainedQueue, "")+queue), "IMPORT_COMPLETE")
}

func TestAnImportedStackIsCompletedByUpdates(t *testing.T) {
	w := newImporting(t)
	set := w.propose(importOfBoth, "<Action>Import<", "<PhysicalResourceId>worker<")
	w.expect("DescribeStacks", "StackName=shop", "REVIEW_IN_PROGRESS")
	w.expect("ListChangeSets", "StackName=shop", ">step<")
	w.finish(set, "IMPORT_COMPLETE")
	w.expect("DescribeChangeSet", set, "EXECUTE_COMPLETE")
	w.expect("ExecuteChangeSet", set, "InvalidChangeSetStatus")
	w.expect("ListStackResources", "StackName=shop", ">worker<", jobsURL)

	const outputs = `, "Outputs": {"O": {"Value": {"Fn::GetAtt": ["Role", "Arn"]}, "Export": {"Name": "worker"}}}`
	whole := w.update(inlinePolicy("rights", "Retain"), outputs) + "&Tags.member.1.Key=team&Tags.member.1.Value=web"
	w.finish(w.propose(whole, "<Action>Add<", "<Attribute>Tags<"), "UPDATE_ROLLBACK_COMPLETE")
	w.expect("DescribeStackEvents", "StackName=shop", "CREATE_FAILED", "The policy rights already exists on the role worker")
	if role := w.cloud.State().Roles[0]; role.Inline["rights"] == "" || role.Tags["team"] != "" {
		t.Errorf("after the rollback: %+v", role)
	}
	w.do("iam", "DeleteRolePolicy", map[string]any{"RoleName": "worker", "PolicyName": "rights"})
	w.finish(w.propose(whole), "UPDATE_COMPLETE")
	w.expect("ListExports", "", "role/worker")
	w.expect("DescribeStacks", "StackName=shop", ">team<")
	if role := w.cloud.State().Roles[0]; role.Inline["rights"] == "" || role.Tags["team"] != "web" || role.Tags["aws:cloudformation:stack-name"] != "shop" {
		t.Errorf("after the update: %+v", role)
	}

	unretained := strings.ReplaceAll(whole, "Retain", "Delete")
	w.expect("DescribeStacks", "StackName=shop", ">web<")
	say(t, w.at, step{service: "iam", ask: "TagRole", body: "RoleName=worker&Tags.member.1.Key=team&Tags.member.1.Value=data"})
	w.finish(w.propose(unretained, "<Attribute>DeletionPolicy<"), "UPDATE_COMPLETE")
	if team := w.cloud.State().Roles[0].Tags["team"]; team != "data" {
		t.Errorf("an update with the same stack tags has set the role's to %q", team)
	}
	w.propose(unretained, "contain changes")
	w.expect("DeleteStack", "StackName=shop")
	w.ahead.Add(int64(stackWork))
	if left := w.cloud.State(); len(left.Roles)+len(left.Resources) > 0 {
		t.Errorf("the stack's delete left %+v", left)
	}
}

func TestARollbackDeletesOnlyWhatIsNotRetained(t *testing.T) {
	for policy, stays := range map[string]bool{"Retain": true, "Delete": false, "RetainExceptOnCreate": false} {
		w := newImporting(t)
		var requests []string
		w.cloud.HandleCustomResources(func(r *CustomRequest) {
			requests = append(requests, r.RequestType)
			r.Answer(nil)
		})
		w.finish(w.propose(importOfBoth), "IMPORT_COMPLETE")
		added := inlinePolicy("more", policy) + `,
			"Senders": {"Type": "AWS::SQS::QueuePolicy", "DeletionPolicy": "` + policy + `",
				"Properties": {"Queues": [{"Ref": "Jobs"}], "PolicyDocument": ` + rights + `}},
			"Seed": {"Type": "Custom::Seed", "DeletionPolicy": "` + policy + `", "Properties": {"ServiceToken": "handler"}}`
		w.cloud.AddFault(Fault{Operation: "ExecuteChangeSet", Kind: HalfMade, Message: "no luck"})
		w.finish(w.propose(w.update(added, "")), "UPDATE_ROLLBACK_COMPLETE")
		w.cloud.AwaitHandlers()
		w.expect("DescribeStackEvents", "StackName=shop", "no luck")
		w.propose(w.update("", ""), "contain changes")
		state := w.cloud.State()
		queue := find(state.Resources, func(r *Resource) bool { return r.Type == queueType })
		got := []bool{state.Roles[0].Inline["more"] != "", queue.Parts["Policy"] != "", slices.Equal(requests, []string{"Create"})}
		if slices.Contains(got, !stays) {
			t.Errorf("%s: the inline policy, the queue's policy and the custom resource stay: %v; requests: %v", policy, got, requests)
		}
	}
}

func TestAnUpdateWaitsForACustomResourcesAnswer(t *testing.T) {
	w := newImporting(t)
	w.finish(w.propose(importOfBoth), "IMPORT_COMPLETE")
	form := w.update(`, "Seed": {"Type": "Custom::Seed", "Properties": {"ServiceToken": "handler"}}`,
		`, "Outputs": {"O": {"Value": {"Fn::GetAtt": ["Seed", "Rows"]}}}`)
	w.cloud.HandleCustomResources(func(r *CustomRequest) { r.Answer(map[string]any{"Status": "FAILED", "Reason": "seeded twice"}) })
	w.finish(w.propose(form), "UPDATE_ROLLBACK_COMPLETE")
	w.expect("DescribeStackEvents", "StackName=shop", "seeded twice")
	var waiting *CustomRequest
	w.cloud.HandleCustomResources(func(r *CustomRequest) { waiting = r })
	w.finish(w.propose(form), "UPDATE_IN_PROGRESS")
	waiting.Answer(map[string]any{"Data": map[string]any{"Rows": "seven"}})
	w.expect("DescribeStacks", "StackName=shop", ">UPDATE_COMPLETE<", ">seven<")
}

func TestAStackWhoseFirstImportFailsCanOnlyBeDeleted(t *testing.T) {
	w := newImporting(t)
	w.cloud.AddFault(Fault{Operation: "ExecuteChangeSet", Kind: HalfMade})
	w.finish(w.propose(importOfBoth), "ROLLBACK_COMPLETE")
	w.expect("CreateChangeSet", importOfBoth, "can not be updated")
	w.expect("DeleteStack", "StackName=shop")
	w.finish(w.propose(importOfBoth), "IMPORT_COMPLETE")
}

func TestDescribeTypeTellsWhatHasHandlers(t *testing.T) {
	w := newImporting(t)
	w.expect("DescribeType", "TypeName=AWS::SQS::Queue", "FULLY_MUTABLE")
	w.expect("DescribeType", "TypeName=AWS::Lambda::Permission", "IMMUTABLE")
	w.expect("DescribeType", "TypeName=AWS::IAM::Policy", "NON_PROVISIONABLE")
}

package scenarios

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"reclaim/providers/awssim"
)

const (
	databaseType = "AWS::RDS::DBInstance"
	pipeType     = "AWS::Pipes::Pipe"
	secretType   = "AWS::SecretsManager::Secret"
)

// The tagging API reaches the database, refuses the pipe, and has no ARN for the API. The pipe's filter is write-only.
const (
	retainedDatabase = `{Type: AWS::RDS::DBInstance, DeletionPolicy: Retain, Properties: {Engine: postgres,
    DBInstanceClass: db.t4g.small, AllocatedStorage: "50", MasterUsername: app, ManageMasterUserPassword: true}}`
	filteredPipe = `{Type: AWS::Pipes::Pipe, Properties: {Name: urgent, RoleArn: "arn:aws:iam::123456789012:role/urgent",
    Source: "arn:aws:sqs:eu-west-1:123456789012:in", Target: "arn:aws:sqs:eu-west-1:123456789012:out",
    SourceParameters: {FilterCriteria: {Filters: [{Pattern: only-urgent}]}}}}`
	restAPI    = `{Type: AWS::ApiGateway::RestApi, Properties: {Name: store}}`
	userPool   = `{Type: AWS::Cognito::UserPool, Properties: {UserPoolName: buyers}}`
	plainQueue = `{Type: AWS::SQS::Queue}`
)

// tagWorld runs command lines on the stack shop.
type tagWorld struct {
	world
	store string // a folder in Dir
}

func inTagWorld(t *testing.T, test func(tagWorld)) {
	inWorld(t, func(w world) {
		trust := `{"Statement": [{"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "pipes.amazonaws.com"}}]}`
		w.outside("CreateRole", members{"RoleName": "urgent", "AssumeRolePolicyDocument": trust})
		test(tagWorld{w, "store"})
	})
}

// withStore returns the same world as the user of another store has it.
func (w tagWorld) withStore(folder string) tagWorld { return tagWorld{w.world, folder} }

func (w tagWorld) template() string { return filepath.Join(w.Dir, "shop.yaml") }

// declare writes and returns a template with some resources, each given as "ID: {…}".
func (w tagWorld) declare(resources ...string) string {
	text := "Resources:\n  " + strings.Join(resources, "\n  ") + "\n"
	w.WriteFile("shop.yaml", text)
	return text
}

// createStack has CloudFormation deploy some resources.
func (w tagWorld) createStack(resources ...string) {
	w.Helper()
	w.outside("CreateStack", members{"StackName": "shop", "TemplateBody": w.declare(resources...)})
}

// reclaim runs a command, checks its exit code, and returns its stdout and stderr.
func (w tagWorld) reclaim(exit int, args ...string) string {
	w.Helper()
	return w.runCommand(w.Cloud, exit, slices.Concat(args, []string{"--store", filepath.Join(w.Dir, w.store)}))
}

// approved runs a command with --yes.
func (w tagWorld) approved(exit int, args ...string) string {
	w.Helper()
	return w.reclaim(exit, append(args, "--yes", "--scope", "123456789012/eu-west-1")...)
}

func (w tagWorld) deploy(exit int, flags ...string) string {
	w.Helper()
	return w.approved(exit, append([]string{"deploy", w.template()}, flags...)...)
}

func (w tagWorld) importStack(exit int, flags ...string) string {
	w.Helper()
	args := []string{"import", "--from-cloudformation", "shop", "--out", filepath.Join(w.Dir, "imported")}
	return w.approved(exit, append(args, flags...)...)
}

func (w tagWorld) rebuild() string {
	w.Helper()
	return w.reclaim(0, "state", "rebuild", w.template(), "--allow-rebuild", "shop")
}

func (w tagWorld) wantNoChanges() {
	w.Helper()
	w.reclaim(0, "plan", w.template(), "--detailed-exitcode")
}

func (w tagWorld) deny(operations ...string) {
	for _, operation := range operations {
		w.Cloud.AddFault(awssim.Fault{Operation: operation, Kind: awssim.Denied, Times: -1})
	}
}

// only returns the cloud's single object of a type.
func (w tagWorld) only(typ string) *awssim.Resource {
	w.Helper()
	found := w.objects(typ)
	if len(found) != 1 {
		w.Fatalf("the cloud has %d objects of type %s, want 1", len(found), typ)
	}
	return found[0]
}

// tagOn returns the value of a tag, or "".
func tagOn(r *awssim.Resource, key string) string {
	tags, _ := r.Model["Tags"].([]any)
	for _, tag := range tags {
		if pair := tag.(members); pair["Key"] == key {
			return pair["Value"].(string)
		}
	}
	byKey, _ := r.Model["Tags"].(members)
	text, _ := byKey[key].(string)
	return text
}

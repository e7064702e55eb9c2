package e2e

import (
	"encoding/base64"
	"encoding/json"
	"os"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/providers/awssim"
)

var consent = []string{"--yes", "--scope", "123456789012/eu-west-1"}

// traceLine has the members of all three kinds of line.
type traceLine struct {
	Command, Run, Resource, Operation, RequestID string
	Status                                       int
	Exit                                         *int
	Request                                      any
}

func (w *world) trace(name string) (text string, lines []traceLine) {
	w.t.Helper()
	file, err := os.ReadFile(w.path(name))
	must(w.t, err)
	for raw := range strings.Lines(string(file)) {
		var line traceLine
		must(w.t, json.Unmarshal([]byte(raw), &line))
		lines = append(lines, line)
	}
	return string(file), lines
}

func TestATraceHasEveryCallThatTheCloudGot(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	w.file("logs.yaml", `Resources: {Logs: {Type: "AWS::Logs::LogGroup", Properties: {LogGroupName: audit, RetentionInDays: 7}}}`)
	w.exits(0, append([]string{"deploy", "logs.yaml", "--trace", "calls.ndjson"}, consent...)...)

	_, lines := w.trace("calls.ndjson")
	if first, last := lines[0], lines[len(lines)-1]; first.Command != "deploy" || last.Exit == nil || *last.Exit != 0 {
		t.Errorf("it starts with %+v and ends with %+v", first, last)
	}
	byID := map[string]traceLine{}
	for _, line := range lines {
		byID[line.RequestID] = line
	}
	for _, got := range w.sim.Log() {
		line := byID[got.RequestID]
		if line.Operation != got.Operation || line.Status != got.Status || !strings.HasPrefix(got.UserAgent, "reclaim") {
			t.Errorf("%s by %s has the line %+v", got.Operation, got.UserAgent, line)
		}
		if !got.Changing {
			continue
		}
		request, _ := line.Request.(map[string]any)
		if line.Resource != "Logs" || request["logGroupName"] != "audit" || line.Run == "" || !strings.Contains(got.UserAgent, " run/"+line.Run) {
			t.Errorf("%s by %s has the line %+v", got.Operation, got.UserAgent, line)
		}
	}

	wants(t, "a slip", w.exits(1, "plan", "logs.yaml", "--trace", "logs.yaml").stderr, "is not a trace file")
}

const plantedSecrets = `
Parameters:
  Key: {Type: String, NoEcho: true}
Resources:
  Alerts: {Type: AWS::SNS::Topic}
  Pager:
    Type: AWS::SNS::Subscription
    Properties: {TopicArn: !Ref Alerts, Protocol: https, Endpoint: !Sub "https://pager.example.com/${Key}"}
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]
  Policy:
    Type: AWS::IAM::Policy
    Properties:
      PolicyName: partner
      Roles: [!Ref Role]
      PolicyDocument:
        Version: "2012-10-17"
        Statement:
          - {Effect: Allow, Action: "sts:AssumeRole", Resource: "*", Condition: {StringEquals: {"sts:ExternalId": "{{resolve:secretsmanager:pager}}"}}}
  Handler:
    Type: AWS::Lambda::Function
    Properties:
      Role: !GetAtt Role.Arn
      Runtime: python3.13
      Handler: index.handle
      Description: {"Fn::Base64": !Ref Key}
      Code: {ZipFile: "def handle(event, context): pass"}
      Environment: {Variables: {KEY: !Ref Key}}
  Seed:
    Type: Custom::Seed
    Properties: {ServiceToken: !GetAtt Handler.Arn, Word: !Ref Key}
  Alias:
    Type: AWS::Logs::QueryDefinition
    Properties: {Name: errors, QueryString: !Ref Key}
`

// The drift and the destroy have only hashes of the secrets that come back in their reads (S32).
func TestATraceHasNoSecretCredentialOrSignedURL(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newSlowWorld(t)
	const key = "CANARYparameter"
	must(t, w.sim.Do(awssim.Action{Op: "CreateSecret", Params: map[string]any{"Name": "pager", "SecretString": "CANARYmanager"}}))
	w.file("s.yaml", plantedSecrets)
	w.env = append(w.env, "RECLAIM_TRACE=calls.ndjson", "AWS_ACCESS_KEY_ID=CANARYid", "AWS_SECRET_ACCESS_KEY=CANARYkey", "AWS_SESSION_TOKEN=CANARYtoken")
	w.exits(0, append([]string{"deploy", "s.yaml", "--parameters", "Key=" + key}, consent...)...)
	w.exits(0, "drift", "s")
	w.exits(0, append([]string{"destroy", "s", "--allow-delete", "*", "--allow-data-loss", "Seed"}, consent...)...)

	text, _ := w.trace("calls.ndjson")
	wants(t, "the trace", text, `"GetSecretValue"`, `"Invoke"`, `"GetRolePolicy"`, `"CreateResource"`, `"PolicyName":"partner"`, `"command":"destroy"`)
	for line := range strings.Lines(text) {
		for _, secret := range []string{"CANARY", base64.StdEncoding.EncodeToString([]byte(key)), "X-Amz-Signature"} {
			if strings.Contains(line, secret) {
				t.Errorf("%s is in %s", secret, line)
			}
		}
	}
}

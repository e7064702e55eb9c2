package deploy_test

import (
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// triesOf returns how often the cloud got an operation after its first n requests, and the time from the first to the last.
func (w *world) triesOf(operation string, n int) (tries int, span time.Duration) {
	var first time.Time
	for _, r := range w.sim.LogAfter(n) {
		if r.Operation != operation {
			continue
		}
		if tries == 0 {
			first = r.At
		}
		tries++
		span = r.At.Sub(first)
	}
	return tries, span.Round(time.Second)
}

// S14
func TestHowLongARefusalIsRetried(t *testing.T) {
	testtool.Long(t)
	const (
		known    = "arn:aws:iam::123456789012:role/known"
		unknown  = "arn:aws:iam::123456789012:role/unknown"
		invalid  = "Invalid value for the parameter Policy"
		passRole = "DEPLOYER is not authorized to perform: iam:PassRole on resource: " + known
	)
	queueWithPolicy := func(action, principal string) string {
		return stack("  Jobs: {Type: AWS::SQS::Queue}\n", fmt.Sprintf("  Access: {Type: AWS::SQS::QueuePolicy, Properties: {Queues: [!Ref Jobs], "+
			"PolicyDocument: {Statement: [{Effect: Allow, Action: %q, Resource: '*', Principal: {AWS: %q}}]}}}\n", action, principal))
	}
	for name, c := range map[string]struct {
		code, message, principal string
		least, most              time.Duration
		mostTries                int
	}{
		"a quota":         {"OverLimit", "Too much", known, 0, 0, 1},
		"a denied call":   {"AccessDenied", "DEPLOYER is not authorized to perform: sqs:SetQueueAttributes", known, 0, 0, 1},
		"another denial":  {"AccessDenied", passRole, unknown, 10 * time.Second, 10 * time.Second, 3},
		"a typo":          {"InvalidAttributeValue", invalid, known, 10 * time.Second, 10 * time.Second, 20},
		"a new principal": {"InvalidAttributeValue", invalid, unknown, time.Minute, 70 * time.Second, 50},
		"a role's denial": {"AccessDenied", known + " is not authorized to perform: kms:Decrypt", known, time.Minute, 70 * time.Second, 50},
		"a missing key":   {"KmsNotFound", "The key does not exist", known, 10 * time.Second, 10 * time.Second, 20},
		"unfinished work": {"InvalidAttributeValue", "The key is being created", known, time.Minute, 70 * time.Second, 50},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			wantDone(t, w.deploy(queueWithPolicy("sqs:SendMessage", known)))
			w.pass(time.Hour)
			message := strings.ReplaceAll(c.message, "DEPLOYER", w.cloud.(clockedCloud).Caller())
			w.sim.AddFault(awssim.Fault{Operation: "SetQueueAttributes", Kind: awssim.Refused, Code: c.code, Status: 400, Message: message, Times: -1})
			earlier := len(w.sim.Log())

			o := w.deploy(queueWithPolicy("sqs:SendMesage", c.principal))
			w.exits(deploy.ExitError, o)
			if tries, span := w.triesOf("SetQueueAttributes", earlier); span < c.least || span > c.most || tries > c.mostTries {
				t.Errorf("it was sent %d times in %s", tries, span)
			}
			if !strings.Contains(reason(o, "Access"), message) {
				t.Errorf("the failure lacks the service's reason: %s", problems(o))
			}
		})
	}
}

// S14
func TestARefusalGetsAMinuteOnlyIfItsResourceUsesSomethingNew(t *testing.T) {
	testtool.Long(t)
	const (
		function = `  Work: {Type: AWS::Lambda::Function, Properties: {Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: index.run,
    Code: {ZipFile: "def run(event, context): pass"}}}
`
		policy = `  Rights: {Type: AWS::IAM::Policy, Properties: {PolicyName: rights, Roles: [!Ref Role],
    PolicyDocument: {Statement: [{Effect: Allow, Action: "sqs:*", Resource: "*"}]}}}
`
		logs      = "  Logs: {Type: AWS::Logs::LogGroup, DependsOn: Work}\n"
		unrelated = "  Jobs: {Type: AWS::SQS::Queue}\n"
	)
	for name, c := range map[string]struct {
		old, added string
		want       time.Duration
	}{
		"its function's role is new":     {unrelated, role + function, time.Minute},
		"that role has a new policy":     {role + function, policy, time.Minute},
		"only something unused is added": {role + function, unrelated, 10 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			wantDone(t, w.deploy(stack(c.old)))
			w.pass(time.Hour)
			wantDone(t, w.deploy(stack(c.old, c.added)))
			w.sim.AddFault(awssim.Fault{Operation: "CreateLogGroup", Kind: awssim.Refused, Code: "InvalidParameterException", Status: 400,
				Message: "The security token included in the request is invalid", Times: -1})
			w.exits(deploy.ExitError, w.deploy(stack(c.old, c.added, logs)))
			if _, span := w.triesOf("CreateLogGroup", 0); span < c.want || span > c.want+10*time.Second {
				t.Errorf("it was retried for %s, want %s", span, c.want)
			}
		})
	}
}

// S14
func TestAMistypedReferenceFailsAfterTenSeconds(t *testing.T) {
	testtool.Long(t)
	for operation, text := range map[string]string{
		"CreateSecurityGroup": "  It: {Type: AWS::EC2::SecurityGroup, Properties: {GroupDescription: web, VpcId: vpc-e6e00183}}\n",
		"PutRule":             "  It: {Type: AWS::Events::Rule, Properties: {EventBusName: typo, EventPattern: {source: [shop]}}}\n",
		"AttachRolePolicy":    role + "      ManagedPolicyArns: [arn:aws:iam::123456789012:policy/typo]\n",
		"PutRolePolicy": "  It: {Type: AWS::IAM::Policy, Properties: {PolicyName: rights, Roles: [typo], " +
			"PolicyDocument: {Statement: [{Effect: Allow, Action: 'sqs:*', Resource: '*'}]}}}\n",
	} {
		t.Run(operation, func(t *testing.T) {
			w := newWorld(t)
			if operation == "CreateSecurityGroup" { // The simulated cloud takes any VPC that it has not made.
				w.sim.AddFault(awssim.Fault{Operation: operation, Kind: awssim.Refused, Code: "InvalidVpcID.NotFound", Status: 400, Times: -1})
			}
			w.exits(deploy.ExitError, w.deploy(stack(text)))
			if _, span := w.triesOf(operation, 0); span != 10*time.Second {
				t.Errorf("it was retried for %s", span)
			}
		})
	}
}

const flowRole = `  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Action: "sts:AssumeRole", Principal: {Service: states.amazonaws.com}}]}
`

// S14
func TestAStateMachineWaitsForItsRoleToReachItsLogs(t *testing.T) {
	testtool.Long(t)
	long := strings.Repeat("x", 200_000) // The record has no room for a copy from each try.
	machine := func(level string) string {
		return stack(flowRole, "  Flow: {Type: AWS::StepFunctions::StateMachine, Properties: {RoleArn: !GetAtt Role.Arn, "+
			`DefinitionString: '{"Comment":"`+long+`","StartAt":"A","States":{"A":{"Type":"Succeed"}}}', `+
			"LoggingConfiguration: {Level: "+level+"}}}\n")
	}
	w := newWorld(t)
	for _, step := range []struct{ operation, level string }{{"CreateResource", "ALL"}, {"UpdateResource", "ERROR"}} {
		w.sim.AddFault(awssim.Fault{Operation: step.operation, Kind: awssim.HandlerFails, Code: "AccessDenied", Times: 4,
			Message: "The state machine IAM Role is not authorized to access the Log Destination (Status Code: 400)"})
		wantDone(t, w.deploy(machine(step.level)))
		if _, span := w.triesOf(step.operation, 0); span < 15*time.Second {
			t.Errorf("%s was refused for only %s", step.operation, span)
		}
		w.pass(time.Hour)
	}
}

// S14
func TestAnotherReasonUnderTheSameCodeIsShown(t *testing.T) {
	w := newWorld(t)
	for _, message := range []string{"The key is being created", "The name is wrong"} {
		w.sim.AddFault(awssim.Fault{Operation: "CreateQueue", Kind: awssim.Refused, Code: "Invalid", Status: 400, Message: message})
	}
	wantDone(t, w.deploy(stack("  Jobs: {Type: AWS::SQS::Queue}\n")))
	for _, e := range w.events {
		if phase, ok := e.Event.(event.Phase); ok && phase.IsRetry() && strings.Contains(phase.Detail, "The name is wrong") {
			return
		}
	}
	t.Error("no pause shows the second reason")
}

// keyWith returns a KMS key. The fault PartlyApplied writes its description, and refuses the rotation.
func keyWith(description string, rotates bool) string {
	return stack(fmt.Sprintf("  Key: {Type: AWS::KMS::Key, Properties: {Description: %s, EnableKeyRotation: %v}}\n", description, rotates))
}

const keyRefusal = "The role is not authorized to use the key"

// worldWithKey deploys a key, whose next updates then get a fault.
func worldWithKey(t *testing.T, kind awssim.FaultKind, times int) *world {
	w := newWorld(t)
	wantDone(t, w.deploy(keyWith("first", false)))
	w.pass(time.Hour)
	w.sim.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: kind, Code: "InvalidRequest", Message: keyRefusal, Times: times})
	return w
}

// S86
func TestTheRepeatOfAHalfAppliedUpdate(t *testing.T) {
	testtool.Long(t)
	failsWithCause := func(t *testing.T, w *world) {
		o := w.deploy(keyWith("second", true))
		if o.Exit != deploy.ExitError || !strings.Contains(reason(o, "Key"), keyRefusal) {
			t.Errorf("exit %d: %s", o.Exit, problems(o))
		}
	}
	t.Run("sends the rest", func(t *testing.T) {
		w := worldWithKey(t, awssim.PartlyApplied, 2)
		wantDone(t, w.deploy(keyWith("second", true)))
		w.wantNoop(keyWith("second", true))
	})
	t.Run("keeps the cause", func(t *testing.T) { failsWithCause(t, worldWithKey(t, awssim.PartlyApplied, -1)) })
	t.Run("fails if nothing is left to send", func(t *testing.T) {
		w := worldWithKey(t, awssim.HalfMade, 1)
		failsWithCause(t, w)
		if n := w.requests("UpdateResource"); n != 1 {
			t.Errorf("%d updates were sent", n)
		}
	})
	t.Run("leaves a colleague's edit", func(t *testing.T) {
		w := worldWithKey(t, awssim.PartlyApplied, 1)
		w.clock.wake = func() {
			must(t, w.sim.Do(awssim.Action{Op: "UpdateResource", Params: map[string]any{"TypeName": "AWS::KMS::Key",
				"Identifier": w.records()["Key"].Physical, "PatchDocument": `[{"op":"add","path":"/Description","value":"theirs"}]`}}))
		}
		failsWithCause(t, w)
		if got := w.sim.State().Resources[0].Model["Description"]; got != "theirs" {
			t.Errorf("the description is %v", got)
		}
	})
}

// S40
func TestAnInterruptEndsTheRetriesOfAnUpdateUnlessItIsHalfApplied(t *testing.T) {
	testtool.Long(t)
	for kind, want := range map[awssim.FaultKind]event.Result{awssim.HandlerFails: event.Failed, awssim.PartlyApplied: event.Done} {
		t.Run(string(kind), func(t *testing.T) {
			w := worldWithKey(t, kind, 3)
			request := w.request(keyWith("second", true))
			drain := make(chan struct{})
			interrupt := sync.OnceFunc(func() { close(drain) })
			env := w.env()
			env.Drain = drain
			env.Sink = event.SinkFunc(func(e event.Envelope) {
				if phase, ok := e.Event.(event.Phase); ok && phase.IsRetry() {
					interrupt()
				}
			})
			o, err := deploy.Run(t.Context(), env, request)
			must(t, err)
			if got := result(o, "Key"); got != want {
				t.Errorf("the key ended as %s after %d updates: %s", got, w.requests("UpdateResource"), reason(o, "Key"))
			}
		})
	}
}

// S8
func TestThePlanBlocksARequestThatCloudControlWouldNotTake(t *testing.T) {
	testtool.Long(t)
	machine := func(letter string, size int) string {
		return stack(flowRole, "  Flow: {Type: AWS::StepFunctions::StateMachine, Properties: {RoleArn: !GetAtt Role.Arn, "+
			`DefinitionString: '{"Comment":"`+strings.Repeat(letter, size)+`","StartAt":"A","States":{"A":{"Type":"Succeed"}}}'}}`+"\n")
	}
	w := newWorld(t)
	wantBlocked := func(text string) {
		t.Helper()
		if it := w.plan(w.graph(text)).Items[1]; it.Action != action.Blocked || !it.Why.Has(words.RequestTooLarge) {
			t.Errorf("the plan has %s: %s", it.Action, it.Detail)
		}
	}
	wantDone(t, w.deploy(stack(flowRole)))
	w.pass(time.Hour)
	wantBlocked(machine("a", 270_000))
	wantDone(t, w.deploy(machine("a", 150_000)))
	w.pass(time.Hour)
	wantDone(t, w.deploy(machine("b", 150_000))) // The patch fits only without a test of the old definition.
	w.pass(time.Hour)
	wantBlocked(machine("c", 270_000))
}

package deploy_test

import (
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
)

func wantDestroySendsNothing(t *testing.T, w *world) {
	t.Helper()
	before := len(w.sim.Log())
	if o := w.destroy(); o.Exit != deploy.ExitBlocked || len(w.changing(before)) > 0 {
		t.Errorf("exit %d, sent %v: %s", o.Exit, w.changing(before), problems(o))
	}
}

// S42
func TestARoleInAStrangersInstanceProfileKeepsItsPolicies(t *testing.T) {
	w := newWorld(t)
	wantDone(t, w.deploy(stack(role, attachment, policy)))
	profile := map[string]any{"InstanceProfileName": "fleet", "RoleName": w.records()["Role"].Physical}
	w.stranger("CreateInstanceProfile", profile)
	w.stranger("AddRoleToInstanceProfile", profile)
	wantDestroySendsNothing(t, w)
	if it := w.plan(w.graph(stack(role+"      Path: /moved/\n", attachment, policy))).Items[0]; it.Action != action.Blocked {
		t.Errorf("the replacement is planned as %s", it.Action)
	}
}

// S42
func TestOurOwnInstanceProfileDoesNotBlockItsRole(t *testing.T) {
	w := newWorld(t, quickCloud)
	wantDone(t, w.deploy(stack(role, "  Profile: {Type: AWS::IAM::InstanceProfile, Properties: {Roles: [!Ref Role]}}\n")))
	wantDone(t, w.destroy())
}

// S42
func TestARetainedPolicyBlocksItsRole(t *testing.T) {
	w := newWorld(t)
	wantDone(t, w.deploy(stack(role, policy+"    DeletionPolicy: Retain\n")))
	wantDestroySendsNothing(t, w)
}

// S42
func TestABucketWithObjectsKeepsItsPolicy(t *testing.T) {
	w := newWorld(t)
	wantDone(t, w.deploy(stack(`  Bucket: {Type: AWS::S3::Bucket, Properties: {BucketName: uploads}}
  Access:
    Type: AWS::S3::BucketPolicy
    Properties:
      Bucket: !Ref Bucket
      PolicyDocument: {Statement: [{Effect: Deny, Principal: "*", Action: "s3:GetObject", Resource: "arn:aws:s3:::uploads/*"}]}
`)))
	for _, op := range []string{"PutObject", "DeleteObject"} {
		for _, key := range []string{"a", "b"} {
			w.stranger(op, map[string]any{"Bucket": "uploads", "Key": key, "Body": "text"})
		}
		if op == "PutObject" {
			wantDestroySendsNothing(t, w)
		}
	}
	wantDone(t, w.destroy())
}

func TestOnlyAPlanReadsSettingsThatNobodySets(t *testing.T) {
	text := stack(role, `  Fn:
    Type: AWS::Lambda::Function
    Properties: {Runtime: python3.13, Handler: index.handler, Role: !GetAtt Role.Arn, Code: {ZipFile: "def handler(e, c): pass"}}
`)
	w := newWorld(t)
	wantDone(t, w.deploy(text))
	w.wantNoop(text)
	wantDone(t, w.destroy())
	reads := 0
	for _, r := range w.sim.Log() {
		if r.Operation == "GetFunctionRecursionConfig" {
			reads++
		}
	}
	if reads != 1 {
		t.Errorf("the setting was read %d times, want once", reads)
	}
}

// S42
func TestAHandlerThatDeletesNothingDoesNotClearABucket(t *testing.T) {
	w := newCustomWorld(t)
	w.answer(nil)
	w.exits(0, w.deploy(stack(handlerNamed("Fn"), `  Bucket: {Type: AWS::S3::Bucket, Properties: {BucketName: uploads}}
  Access:
    Type: AWS::S3::BucketPolicy
    Properties:
      Bucket: !Ref Bucket
      PolicyDocument: {Statement: [{Effect: Deny, Principal: "*", Action: "s3:GetObject", Resource: "arn:aws:s3:::uploads/*"}]}
  Events:
    Type: Custom::S3BucketNotifications
    Properties: {ServiceToken: !GetAtt Fn.Arn, BucketName: !Ref Bucket, NotificationConfiguration: {EventBridgeConfiguration: {}}}
`)))
	w.stranger("PutObject", map[string]any{"Bucket": "uploads", "Key": "a", "Body": "text"})
	if o := w.destroy(); o.Exit != deploy.ExitBlocked || w.executed("DeleteBucketPolicy") > 0 {
		t.Errorf("exit %d: %s", o.Exit, problems(o))
	}
}

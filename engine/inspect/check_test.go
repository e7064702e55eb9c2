package inspect_test

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app/handover"
	"reclaim/engine/app/prepare"
	"reclaim/engine/input/cfn"
	"reclaim/engine/inspect"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
	"reclaim/providers/awssim/sandbox"
)

func TestEachResourceIsShownAsBeforeAsTriedAndAsItIs(t *testing.T) {
	inWorld(t, func(w *world) {
		w.must(sandbox.StickStack(w.cloud, "shop"))
		in, found := w.inspect()
		w.causes(in, "failed Logs", "rollback-failed Data/Jobs")
		w.states(found, "Logs as-before", "Role as-before", "Worker as-tried", "Data/Jobs gone")
		w.equal("Worker", fields(w.resource(found, "Worker")), "MemorySize 128 512 512")
		w.equal("Jobs", fields(w.resource(found, "Data/Jobs")), "VisibilityTimeout 30 60 -")
		w.says(w.resource(found, "Data/Jobs").Remarks, words.InspectSkipGone)
		if !w.says(w.resource(found, "Logs").Remarks, words.InspectWhichOne).Unconfirmed {
			w.Error("which template CloudFormation returns counts as confirmed")
		}
		w.equal("forgotten", lists.Map(found.Forgotten, func(o inspect.Orphan) string { return o.Physical }), "shop-uploads")
		if left, _ := os.ReadDir(w.app.StorePath); len(left) > 0 {
			w.Error("inspect made a store")
		}
	})
}

func TestTheCloudOfAnInspectionCannotWrite(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(group("A")))
		env := w.env()
		p, _ := env.Cloud.Provider("AWS::Logs::LogGroup")
		obs, err := p.Read(w.Context(), resource.Key{"LogGroupName": "/A"})
		w.must(err)
		err = p.Delete(w.Context(), resource.Delete{Key: obs.Key, Expect: obs.Identity, Consent: true})
		_, secretErr := env.Cloud.(resource.Vault).Secrets(w.Context(), []string{"{{resolve:secretsmanager:db}}"})
		for _, err := range []error{err, secretErr} {
			if message, _ := errors.AsType[words.Message](err); message.Code != words.InspectOnlyReads {
				w.Errorf("got %v, want Reclaim's own refusal", err)
			}
		}
		for _, r := range w.cloud.Log() {
			if r.Changing || r.Operation == "GetSecretValue" {
				w.Errorf("the cloud got %s", r.Operation)
			}
		}
	})
}

func TestDeniedReadsCostOnlyDetail(t *testing.T) {
	inWorld(t, func(w *world) {
		w.must(sandbox.StickStack(w.cloud, "shop"))
		whole := w.diagnose("shop")
		for _, allowed := range []string{`"cloudformation:*"`, `["cloudformation:DescribeStacks", "cloudformation:DescribeStackEvents"]`} {
			w.cloud.Restrict(`{"Statement": [{"Effect": "Allow", "Resource": "*", "Action": ` + allowed + `}]}`)
			in, found := w.inspect()
			w.causes(in, "failed Logs", "rollback-failed Data/Jobs")
			w.equal("command", []string{in.Steps[1].Command}, whole.Steps[1].Command)
			for _, r := range found.Resources {
				if r.State != inspect.Unchecked {
					w.Errorf("%s is %s without a read", r.ID, r.State)
				}
			}
		}
	})
}

func TestADeniedSettingIsBlocked(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(`"Role": {"Type": "AWS::IAM::Role", "Properties": {"ManagedPolicyArns": ["arn:aws:iam::aws:policy/ReadOnlyAccess"],
			"AssumeRolePolicyDocument": {"Version": "2012-10-17",
				"Statement": [{"Effect": "Allow", "Principal": {"Service": "lambda.amazonaws.com"}, "Action": "sts:AssumeRole"}]}}}`))
		w.cloud.AddFault(awssim.Fault{Operation: "ListAttachedRolePolicies", Kind: awssim.Denied, Times: -1})
		_, found := w.inspect()
		if gaps := w.resource(found, "Role").Gaps; len(gaps) != 1 || !gaps[0].Blocked {
			w.Errorf("got %+v", found.Resources)
		}
	})
}

func TestNoSideShowsASecret(t *testing.T) {
	const template = `{"Parameters": {"Token": {"Type": "String", "NoEcho": "true"%s}}, "Resources": {"Topic": {"Type": "AWS::SSM::Parameter",
		"Properties": {"Name": "/token", "Type": "String", "Description": "old", "Value": {"Ref": "Token"}}}}%s}`
	for name, template := range map[string]string{
		"NoEcho":          fmt.Sprintf(template, "", ""),
		"with a default":  fmt.Sprintf(template, `, "Default": "hunter0"`, ""),
		"cannot be bound": fmt.Sprintf(template, "", `, "Nonsense": 1`),
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.must(w.cloud.BuildStack("shop", map[string]string{"Token": "hunter1"}, template))
				properties := `{"Name": "/token", "Type": "String", "Description": %q, "Value": %q}`
				w.event(awssim.StackEvent{ID: "Topic", Status: "CREATE_COMPLETE", Properties: fmt.Sprintf(properties, "old", "hunter2")})
				w.happens(". UPDATE_IN_PROGRESS")
				w.event(awssim.StackEvent{ID: "Topic", Status: "UPDATE_FAILED", Properties: fmt.Sprintf(properties, "new", "hunter3")})
				w.happens(". UPDATE_FAILED")
				in, found := w.inspect()
				text, err := json.Marshal([]any{in.Diagnosis, found})
				w.must(err)
				if shown := fields(w.resource(found, "Topic")); len(shown) != 2 || strings.Contains(string(text)+fmt.Sprint(shown), "hunter") {
					w.Errorf("want two fields without the secret: %q\n%s", shown, text)
				}
			})
		})
	}
}

func TestAFailedCreateTellsLeftoversFromWhatWasInTheWay(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(group("Kept"), group("Theirs"), group("Deleted"), `"Generated": {"Type": "AWS::Logs::LogGroup"}`))
		w.do("DeleteLogGroup", "logGroupName", "/Deleted")
		w.happens(". CREATE_IN_PROGRESS", "Kept CREATE_COMPLETE", "Theirs CREATE_FAILED /Theirs already exists", ". ROLLBACK_IN_PROGRESS",
			"Kept DELETE_SKIPPED", "Generated DELETE_SKIPPED", "Theirs DELETE_SKIPPED", "Deleted DELETE_COMPLETE", ". ROLLBACK_COMPLETE")
		_, found := w.inspect()
		w.states(found, "Theirs in-the-way")
		w.equal("leftovers", lists.Map(found.Forgotten, func(o inspect.Orphan) string { return fmt.Sprint(o.ID, " ", o.Collides) }),
			"Generated false", "Kept true")
	})
}

func TestAFailedDeleteSaysWhetherItsBlockerIsStillThere(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(`"Files": {"Type": "AWS::S3::Bucket", "Properties": {"BucketName": "files"}}`))
		w.do("PutObject", "Bucket", "files", "Key", "a", "Body", "a")
		w.happens(". DELETE_IN_PROGRESS", "Files DELETE_FAILED not empty", ". DELETE_FAILED")
		_, found := w.inspect()
		w.says(w.resource(found, "Files").Remarks, words.InspectBlocked)
		w.do("DeleteObject", "Bucket", "files", "Key", "a")
		_, found = w.inspect()
		w.says(w.resource(found, "Files").Remarks, words.InspectNoBlocker)
	})
}

func TestAHangingHandlerThatIsGoneIsNamed(t *testing.T) {
	inWorld(t, func(w *world) {
		const declared = `{"Parameters": {"Key": {"Type": "String", "NoEcho": "true"}}, "Resources": {"Seed": {"Type": "Custom::Seed", "Properties": {
			"ServiceToken": "arn:aws:lambda:eu-west-1:123456789012:function:seed", "ServiceTimeout": 600, "Key": {"Ref": "Key"}}}}}`
		w.must(w.cloud.BuildStack("shop", map[string]string{"Key": "hunter2"}, declared))
		w.happens(". DELETE_IN_PROGRESS", "Seed DELETE_IN_PROGRESS")
		in, found := w.inspect()
		w.causes(in, "waiting Seed")
		remarks := w.resource(found, "Seed").Remarks
		w.says(remarks, words.InspectHandlerGone)
		w.says(remarks, words.InspectLogSecret) // S49
		if until := w.says(remarks, words.InspectWaitsUntil).Text; !strings.Contains(until, words.Stamp(time.Now().Add(10*time.Minute))) {
			w.Error(until)
		}
	})
}

// imported says that another stack has an object. The simulated CloudFormation cannot import.
type imported struct {
	cfn.Reader
	physical string
}

func (r imported) Owner(ctx context.Context, typ, physical string) (string, error) {
	if physical == r.physical {
		return "another stack", nil
	}
	return r.Reader.Owner(ctx, typ, physical)
}

func TestOrphansAreOnlyWhatIsStillThereAndNobodys(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(group("Stuck"), group("Retained"), group("Gone"), group("Again"), group("Moved")))
		w.happens(". UPDATE_IN_PROGRESS", "Stuck DELETE_FAILED denied", ". UPDATE_COMPLETE", ". DELETE_IN_PROGRESS",
			"Retained DELETE_SKIPPED", "Gone DELETE_SKIPPED", "Again DELETE_SKIPPED", "Moved DELETE_SKIPPED", ". DELETE_COMPLETE")
		time.Sleep(time.Minute)
		for _, name := range []string{"/Gone", "/Again"} {
			w.do("DeleteLogGroup", "logGroupName", name)
		}
		w.do("CreateLogGroup", "logGroupName", "/Again")
		w.build(resources(group("Other"))) // the stack's name is used again too
		search, err := inspect.Orphans(w.Context(), w.env(), "shop")
		w.must(err)
		w.equal("orphans", lists.Map(search.Orphans, func(o inspect.Orphan) string { return fmt.Sprint(o.Physical, " ", o.Retained, " ", o.Presence) }),
			"/Moved true exists", "/Retained true exists", "/Stuck false exists")

		env := w.env()
		env.Stacks = imported{env.Stacks, "/Moved"}
		search, err = inspect.Orphans(w.Context(), env, "")
		w.must(err)
		w.equal("orphans", lists.Map(search.Orphans, func(o inspect.Orphan) string { return o.Physical }), "/Retained", "/Stuck")
	})
}

func TestACheckSaysHowFarBackItWent(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(group("Old"), group("A")))
		w.happens(". UPDATE_IN_PROGRESS", "Old DELETE_FAILED denied", ". UPDATE_COMPLETE")
		for range 800 {
			w.happens(". UPDATE_IN_PROGRESS", "A UPDATE_COMPLETE", ". UPDATE_COMPLETE")
		}
		_, found := w.inspect()
		w.says(found.Notes, words.InspectOlderUnread)
		search, err := inspect.Orphans(w.Context(), w.env(), "shop")
		w.must(err)
		w.equal("orphans", lists.Map(search.Orphans, func(o inspect.Orphan) string { return o.ID }), "Old")
	})
}

func TestTheOutlookAgreesWithImport(t *testing.T) {
	for name, c := range map[string]struct {
		change   func(*world)
		obstacle words.Code
	}{
		"healthy": {func(*world) {}, ""},
		"drifted": {func(w *world) { w.do("PutRetentionPolicy", "logGroupName", "/B", "retentionInDays", 30) }, ""},
		"deleted": {func(w *world) { w.do("DeleteLogGroup", "logGroupName", "/A") }, words.ImportNotFound},
		"protected": {func(w *world) {
			w.do("UpdateTerminationProtection", "StackName", "shop", "EnableTerminationProtection", "true")
		}, words.ImportProtected},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.build(resources(group("A"), nested("Data", 1)), resources(group("B")))
				c.change(w)
				_, found := w.inspect()
				var foreseen words.Code
				for _, obstacle := range found.Import.Obstacles {
					foreseen += obstacle.Code
				}
				set, err := w.app.Handover.PlanImport(w.Context(), handover.ImportRequest{Targets: []string{"shop"}, Folder: w.TempDir()})
				w.must(err)
				err = set.Stacks[0].Err
				for _, why := range set.Stacks[0].LastStepObstacles {
					err = cmp.Or[error](err, why)
				}
				if refusal, _ := errors.AsType[words.Message](err); foreseen != c.obstacle || refusal.Code != c.obstacle {
					w.Errorf("inspect says %q and import %v, want %q", foreseen, err, c.obstacle)
				}
			})
		})
	}
}

func TestTheQuestionMarksOfGetTemplateAreNoDrift(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(`"Greeting": {"Type": "AWS::SSM::Parameter", "Properties": {"Name": "/greeting", "Type": "String",
			"Description": "Grüße? Ja", "Value": {"Fn::Sub": "こんにちは ${AWS::Region} café"}}}`))
		_, found := w.inspect()
		w.states(found, "Greeting as-before")
		if gaps := w.resource(found, "Greeting").Gaps; len(gaps) != 2 {
			w.Errorf("want both texts unverified: %+v", gaps)
		}

		set, err := w.app.Handover.PlanImport(w.Context(), handover.ImportRequest{Targets: []string{"shop"}, Folder: w.TempDir()})
		w.must(err)
		im := set.Stacks[0]
		w.must(im.Err)
		saved, err := os.ReadFile(im.Files[0])
		w.must(err)
		if !strings.Contains(string(saved), "Grüße? Ja") || !strings.Contains(string(saved), "こんにちは ${AWS::Region} café") {
			w.Errorf("the saved template lacks the texts:\n%s", saved)
		}
		results, err := w.app.Handover.Import(w.Context(), set, func(string) prepare.Control { return prepare.Control{} })
		w.must(err)
		if results[im].Exit != 0 {
			w.Errorf("the import ends with %+v", results[im])
		}
	})
}

func TestASettingOfUnknownValueIsUnverifiedUnlessItIsAbsent(t *testing.T) {
	const queues = "https://sqs.eu-west-1.amazonaws.com/123456789012/"
	inWorld(t, func(w *world) {
		w.build(resources(`"Dead": {"Type": "AWS::SQS::Queue", "Properties": {"QueueName": "dead"}}`,
			`"Jobs": {"Type": "AWS::SQS::Queue", "Properties": {"QueueName": "jobs",
				"RedrivePolicy": {"maxReceiveCount": 3, "deadLetterTargetArn": {"Fn::GetAtt": ["Dead", "Arn"]}}}}`))
		w.do("DeleteQueue", "QueueUrl", queues+"dead")
		w.happens(". UPDATE_IN_PROGRESS", "Dead UPDATE_FAILED gone", ". UPDATE_ROLLBACK_IN_PROGRESS",
			"Jobs UPDATE_IN_PROGRESS", "Jobs UPDATE_FAILED no target", ". UPDATE_ROLLBACK_FAILED")
		_, present := w.inspect()
		w.do("SetQueueAttributes", "QueueUrl", queues+"jobs", "Attributes", map[string]any{"RedrivePolicy": ""})
		_, absent := w.inspect()
		w.states(present, "Dead gone", "Jobs as-before")
		w.states(absent, "Dead gone", "Jobs differs")
		w.says(w.resource(present, "Jobs").Remarks, words.InspectSkipUnsure)
		w.says(w.resource(absent, "Jobs").Remarks, words.InspectSkipDiffers)
	})
}

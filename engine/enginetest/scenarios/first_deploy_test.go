package scenarios

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/library"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

const sampleStacks = "../../../testdata/stacks"

// inPessimisticWorld runs a parallel test on a cloud that refuses every call that AWS might refuse.
func inPessimisticWorld(t *testing.T, test func(world)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) { test(world{library.NewWith(t, awssim.Config{Pessimistic: true})}) })
}

func (w world) planOf(r rig.Request) *prepare.Change {
	w.Helper()
	change, err := rig.Plan(w.Context(), w.App, r)
	w.Must(err)
	return change
}

// applyAtOnce runs a plan with its approvals. Unlike Apply, it does not let the cloud come to rest afterwards.
func (w world) applyAtOnce(change *prepare.Change, consent rig.Consent, exit int) {
	w.Helper()
	result, err := rig.Apply(w.Context(), w.App, change, consent, prepare.Control{})
	w.Must(err)
	if result.Exit != exit {
		w.Fatalf("exit %d, want %d: %+v", result.Exit, exit, result.Items)
	}
}

// deploysAtFirstTry deploys a template, and checks that the next plan has no change.
func (w world) deploysAtFirstTry(r rig.Request) {
	w.Helper()
	change := w.planOf(r)
	w.applyAtOnce(change, rig.Approved(change), deploy.ExitDone)
	time.Sleep(time.Hour)
	for _, it := range w.planOf(r).Plan.Items {
		if it.Action != action.Noop {
			w.Errorf("the next plan has %s %s: %s", it.Action, it.ID, it.Detail)
		}
	}
}

func (w world) destroysAtFirstTry(r rig.Request) {
	w.Helper()
	change, err := rig.PlanDestroy(w.Context(), w.App, w.planOf(r).Plan.Stack)
	w.Must(err)
	w.applyAtOnce(change, rig.Approved(change), deploy.ExitDone)
}

func (w world) template(resources string) rig.Request {
	return rig.Request{Target: w.WriteFile("shop.yaml", "Resources:\n"+resources)}
}

// S14, S30
func TestEveryNativeTypeWorksOnAPessimisticCloud(t *testing.T) {
	testtool.Long(t)
	for _, id := range slices.Sorted(maps.Keys(stopSamples)) {
		t.Run(id, func(t *testing.T) {
			inPessimisticWorld(t, func(w world) {
				w.deploysAtFirstTry(w.template(sampleResources(id, 1)))
				updated := w.template(sampleResources(id, 2))
				w.deploysAtFirstTry(updated)
				w.destroysAtFirstTry(updated)
			})
		})
	}
}

// S14, S30
func TestEverySampleStackWorksOnAPessimisticCloud(t *testing.T) {
	testtool.Long(t)
	parameters := map[string][]string{
		"typical/container-service.yaml": {"VpcId=vpc-0a1b2c3d"},
		"typical/watch.yaml":             {"Team=shop"},
		"typical/web-api.yaml":           {"AlertMail=team@example.com"},
	}
	targets := []string{"cdk"}
	for _, pattern := range []string{"*.yaml", "*/*.yaml", "typical/*.json"} {
		found, err := filepath.Glob(filepath.Join(sampleStacks, pattern))
		if err != nil || len(found) == 0 {
			t.Fatalf("no template matches %s: %v", pattern, err)
		}
		targets = append(targets, lists.Map(found, func(path string) string { return strings.TrimPrefix(path, sampleStacks+"/") })...)
	}
	for _, target := range targets {
		t.Run(target, func(t *testing.T) {
			inPessimisticWorld(t, func(w world) {
				w.Must(os.CopyFS(w.Dir, os.DirFS(sampleStacks)))
				w.Cloud.AddMacro(awssim.SAM, awssim.Recorded(sampleStacks+"/sam/notes.yaml.expanded"))
				w.WriteFile("reclaim.yaml", "transform: cloudformation\n")
				w.outside("CreateResource", members{"TypeName": "AWS::S3::Bucket",
					"DesiredState": `{"BucketName": "cdk-assets-123456789012"}`})
				r := rig.Request{Target: filepath.Join(w.Dir, target), Parameters: parameters[target]}
				w.deploysAtFirstTry(r)
				w.destroysAtFirstTry(r)
			})
		})
	}
}

// sessions is a table, with further properties.
func sessions(properties string) string {
	return fmt.Sprintf(`  Sessions: {Type: AWS::DynamoDB::Table, Properties: {TableName: sessions, BillingMode: PAY_PER_REQUEST,
    KeySchema: [{AttributeName: id, KeyType: HASH}], AttributeDefinitions: [{AttributeName: id, AttributeType: S}], %s}}
`, properties)
}

const expiry = "TimeToLiveSpecification: {Enabled: true, AttributeName: expires}"

// wantExpiry checks that the only table expires its items, and that the cloud has refused to show that setting.
func (w world) wantExpiry() {
	w.Helper()
	if tables := w.Cloud.State().Tables; len(tables) != 1 || !tables[0].TTL.On {
		w.Errorf("want one table with time to live: %s", w.json(tables))
	}
	isRefused := func(r awssim.Request) bool { return r.Outcome == awssim.UnknownRefusal }
	if !slices.ContainsFunc(w.sent("DescribeTimeToLive"), isRefused) {
		w.Error("no read of the time to live was refused")
	}
}

// S30
func TestANewTableGetsItsTimeToLive(t *testing.T) {
	inPessimisticWorld(t, func(w world) {
		w.deploysAtFirstTry(w.template(sessions(expiry)))
		w.wantExpiry()
	})
}

// S30
func TestAPlanWaitsForATableThatShowsOnlyAPart(t *testing.T) {
	inPessimisticWorld(t, func(w world) {
		w.deploysAtFirstTry(w.template(sessions("")))
		w.Must(w.Cloud.Do(awssim.Action{Op: "UpdateTable", Params: members{"TableName": "sessions",
			"OnDemandThroughput": members{"MaxReadRequestUnits": 5}}}))
		w.want("the plan without an edit", w.planOf(w.template(sessions(""))).Plan.Items[0].Action, "noop")

		change := w.planOf(w.template(sessions(expiry)))
		item := change.Plan.Items[0]
		w.want("the plan with an edit", item.Action, "wait")
		w.wantSays(item.Detail, words.ReadIsPartial)
		w.applyAtOnce(change, rig.Approved(change), deploy.ExitDone)
		w.wantExpiry()
	})
}

// S30: no create is in doubt, so the result is a failure, and is not uncertain.
func TestAnUpdateFailsIfItsTableNeverShowsInFull(t *testing.T) {
	testtool.Long(t)
	inPessimisticWorld(t, func(w world) {
		w.deploysAtFirstTry(w.template(sessions("")))
		w.Must(w.Cloud.Do(awssim.Action{Op: "UpdateTable", Params: members{"TableName": "sessions",
			"OnDemandThroughput": members{"MaxReadRequestUnits": 5}}}))
		change := w.planOf(w.template(sessions(expiry)))
		w.want("the plan", change.Plan.Items[0].Action, "wait")

		// The run's first read shows a part of the table, and its polls show nothing.
		w.Cloud.AddFault(awssim.Fault{Operation: "DescribeTable", Skip: 1, Kind: awssim.Denied, Times: -1})
		w.applyAtOnce(change, rig.Approved(change), deploy.ExitError)
		w.wantSent("UpdateTimeToLive", 0)
	})
}

// S40
func TestADestroySucceedsIfSomebodyElseDeletesItsBusyTable(t *testing.T) {
	inWorld(t, func(w world) {
		r := w.template(sessions(""))
		w.deploysAtFirstTry(r)
		w.Cloud.AddFault(awssim.Fault{Operation: "DeleteTable", Kind: awssim.Refused, Code: "ResourceInUseException",
			Then: []awssim.Action{{Op: "DeleteTable", Params: members{"TableName": "sessions"}}}})
		start := time.Now() // The clock is simulated.
		w.destroysAtFirstTry(r)
		if waited := time.Since(start); waited > 5*time.Minute {
			w.Errorf("the destroy waited %s for a table that was gone", waited)
		}
		w.wantSent("DeleteTable", 1)
		w.want("tables", len(w.Cloud.State().Tables), "0")
	})
}

// Row 7w
func TestALostResponseIsRecoveredWhileTheTagsAreRefused(t *testing.T) {
	for create, resources := range map[string]string{
		"CreateTable":    sessions(expiry),
		"CreateLogGroup": "  Logs: {Type: AWS::Logs::LogGroup, Properties: {RetentionInDays: 7}}\n",
	} {
		t.Run(create, func(t *testing.T) {
			inPessimisticWorld(t, func(w world) {
				w.Cloud.AddFault(awssim.Fault{Operation: create, Kind: awssim.ErrorAfterExecute})
				w.deploysAtFirstTry(w.template(resources))
				w.wantSent(create, 1)
			})
		})
	}
}

// S30: on AWS, a new table shows its tags before its time to live.
func TestARecoveredTableGetsTheSettingThatItDoesNotShowYet(t *testing.T) {
	inWorld(t, func(w world) {
		// The first read after the create is slow, so that the tags show by then.
		w.Cloud.AddFault(awssim.Fault{Operation: "DescribeTable", Skip: 2, Kind: awssim.AnsweredLate, Delay: 2 * time.Second})
		w.Cloud.AddFault(awssim.Fault{Operation: "CreateTable", Kind: awssim.ErrorAfterExecute})
		w.Cloud.AddFault(awssim.Fault{Operation: "DescribeTimeToLive", Kind: awssim.Refused, Code: awssim.UnknownRefusal, Times: 2})
		w.deploysAtFirstTry(w.template(sessions(expiry)))
		w.wantExpiry()
	})
}

// S14
func TestAFunctionOutwaitsARoleThatAnotherToolHasJustMade(t *testing.T) {
	inPessimisticWorld(t, func(w world) {
		trust := `{"Statement": [{"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "lambda.amazonaws.com"}}]}`
		w.Must(w.Cloud.Do(awssim.Action{Op: "CreateRole", Params: members{"RoleName": "worker", "AssumeRolePolicyDocument": trust}}))
		w.deploysAtFirstTry(w.template(`  Work: {Type: AWS::Lambda::Function, Properties: {Runtime: python3.13, Handler: index.run,
    Role: "arn:aws:iam::123456789012:role/worker", Code: {ZipFile: "def run(event, context): pass"}}}`))
		if tries, made := len(w.sent("CreateFunction")), len(w.Cloud.State().Functions); tries < 2 || made != 1 {
			w.Errorf("%d creates made %d functions; want some refusals, and then one function", tries, made)
		}
	})
}

func TestASubscriptionExistsOnlyIfItsTopicListsIt(t *testing.T) {
	const (
		topic = "arn:aws:sns:eu-west-1:123456789012:orders"
		feed  = `  Feed: {Type: AWS::SNS::Subscription, Properties: {TopicArn: "` + topic + `", Protocol: sqs,
    Endpoint: "arn:aws:sqs:eu-west-1:123456789012:inbox"}}`
	)
	inWorld(t, func(w world) {
		createTopic := awssim.Action{Op: "CreateTopic", Params: members{"Name": "orders"}}
		w.Must(w.Cloud.Do(createTopic))
		r := w.template(feed)
		w.deploysAtFirstTry(r)

		w.Cloud.AddFault(awssim.Fault{Operation: "ListSubscriptionsByTopic", Kind: awssim.Denied, Times: -1})
		w.want("the plan without a list", w.planOf(r).Plan.Items[0].Action, "noop")
		w.wantSent("ListSubscriptions", 0)
		w.Cloud.ClearFaults()

		w.Must(w.Cloud.Do(awssim.Action{Op: "DeleteTopic", Params: members{"TopicArn": topic}}))
		w.Must(w.Cloud.Do(createTopic))
		time.Sleep(15 * time.Second) // The topic's list lags, but the subscription can be read for much longer.
		w.WriteFile("reclaim.yaml", undo)
		w.deploysAtFirstTry(r)
		w.want("subscriptions", len(w.objects("AWS::SNS::Subscription")), "1")
	})
}

// S14
func TestALogShowsARetryAfterTenSeconds(t *testing.T) {
	const reason = "The key is being created"
	for refusals, wantLines := range map[int]int{3: 0, 18: 1} {
		t.Run(fmt.Sprint(refusals, " refusals"), func(t *testing.T) {
			inWorld(t, func(w world) {
				w.Cloud.AddFault(awssim.Fault{Operation: "CreateLogGroup", Kind: awssim.Refused, Code: "InvalidParameterException",
					Message: reason, Times: refusals})
				target := w.template("  Logs: {Type: AWS::Logs::LogGroup}\n").Target
				log := w.runCommand(w.Cloud, deploy.ExitDone, []string{"deploy", target, "--yes", "--scope", "123456789012/eu-west-1"})
				w.wantSent("CreateLogGroup", refusals+1)
				if lines := strings.Count(log, reason); lines != wantLines {
					w.Errorf("%d lines have the reason, want %d:\n%s", lines, wantLines, log)
				}
			})
		})
	}
}

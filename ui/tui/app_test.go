package tui

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
	"reclaim/ui/tui/widget"
)

// twoStacks writes a project in which api imports from data. Both have a resource called Logs.
func (w *world) twoStacks() {
	for file, text := range map[string]string{
		"reclaim.yaml": "stacks: {api: {template: api.yaml, parameters: {Days: 7}}, data: {template: data.yaml}}",
		"data.yaml": `
Resources:
  Events: {Type: AWS::SNS::Topic}
  ` + logs("Logs", 7) + `
Outputs: {Events: {Value: !Ref Events, Export: {Name: events}}}`,
		"api.yaml": `
Parameters: {Days: {Type: Number}}
Resources:
  Logs:
    Type: AWS::Logs::LogGroup
    Properties: {LogGroupName: /api, RetentionInDays: !Ref Days, Tags: [{Key: events, Value: !ImportValue events}]}`,
	} {
		w.must(os.WriteFile(file, []byte(text), 0o600))
	}
}

func (w *world) openApp() *user {
	return w.start(Options{Plan: new(command.PlanOf("reclaim.yaml", ""))})
}

func TestAnAppIsOneListAndOneQuestion(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.twoStacks()
		u := w.open("").on("reclaim.yaml").press("enter").settle()
		u.sees("api, data plan", "3 new resources", "data Events new topic", "api Logs new log group", "3 of 3 ticked")
		u.press("end").sees("api: Days=7 (from reclaim.yaml)")
		u.press("D").settle().sees("Deploy api, data?", "3 new resources").sent()
		u.press("Y").finish().sees("api, data run deployed: 3 of 3 resources", "✓ + data Events", "✓ + api Logs")
		u.sent("CreateTopic", "CreateLogGroup", "PutRetentionPolicy",
			"CreateLogGroup", "PutRetentionPolicy")
		w.openApp().sees("Nothing to change: 3 resources")
	})
}

func TestTheQuestionForAnAppOfOneStackHasNoColumnOfStacksAndNoOrder(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.twoStacks()
		w.must(os.WriteFile("reclaim.yaml", []byte("stacks: {data: {template: data.yaml}}"), 0o600))
		w.openApp().press("D").settle().sees("Deploy data?", "2 new resources").seesNo("data Events", "stops after")
	})
}

func TestATickOfAnAppBelongsToItsStack(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.twoStacks()
		u := w.openApp().on("Logs").press("space").sees("2 of 3 ticked") // the first is that of data
		u.press("r").settle().sees("2 of 3 ticked").press("D").settle().press("Y").finish()
		if groups := w.cloud.State().LogGroups; len(groups) != 1 || groups[0].Name != "/api" {
			w.Errorf("log groups: %v, want only that of api", groups)
		}
	})
}

func TestAnImporterIsNotSentWithoutItsExporter(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.twoStacks()
		w.openApp().on("Logs").press("space").on("Events").press("space D").settle().
			sees("api needs values from a change that is not ticked: data.").press("Y").sent()
	})
}

func (w *world) edit(file, old, replacement string) {
	text, err := os.ReadFile(file)
	w.must(err)
	w.must(os.WriteFile(file, []byte(strings.ReplaceAll(string(text), old, replacement)), 0o600))
}

func TestAnExporterIsRefusedBeforeTheQuestionIfItsImporterIsUnticked(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.twoStacks()
		w.openApp().press("D").settle().press("Y").finish()
		w.edit("data.yaml", "!Ref Events", "other")
		w.edit("reclaim.yaml", "7", "14")
		w.openApp().on("Logs").press("space D").settle().sees("would not be updated to match").press("Y").sees("Nothing can be sent")
	})
}

func TestARefusalThatNoTickLiftsIsOnTheFirstScreen(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.twoStacks()
		w.openApp().press("D").settle().press("Y").finish()
		w.edit("data.yaml", "Name: events", "Name: news")
		w.openApp().sees("NOTHING CAN BE SENT").sees("would not be updated to match")
	})
}

func TestAnImporterIsNotSentWithoutTheResourceThatItImports(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.twoStacks()
		w.openApp().on("Events").press("space D").settle().sees("api needs values from a change that is not ticked: data:Events").press("Y").sent()
	})
}

// replaceExported deploys twoStacks, and opens a plan with a ticked replacement of the topic and a new queue beside it.
func (w *world) replaceExported() *user {
	w.twoStacks()
	w.openApp().press("D").settle().press("Y").finish()
	w.edit("data.yaml", "Topic}", "Topic, Properties: {TopicName: news}}\n  Spare: {Type: AWS::SQS::Queue}")
	return w.openApp().on("Events").press("space")
}

func TestImportersFollowAnExporterOfWhichSomethingElseIsUnticked(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.replaceExported().on("Spare").press("space D").settle().press("Y").finish().sees("2 of 3 done", "Spare queue not created not sent")
	})
}

func TestAFailedImporterOffersTheRollbackOfItsExporter(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		u := w.replaceExported()
		w.fault(awssim.Denied, "TagResource", 1)
		u.press("D").settle().press("Y").finish().size(80, 35).sees("deploy failed", "old topic not deleted").press("Z").settle().sees("data Events")
	})
}

func TestAnImporterIsNotOfferedWithoutTheExportThatItAsksFor(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.twoStacks()
		w.openApp().press("D").settle().press("Y").finish()
		w.edit("data.yaml", "Topic}", "Topic, Properties: {DisplayName: news}}")
		w.edit("data.yaml", "Outputs: {", "Outputs: {Tier: {Value: web, Export: {Name: tier}}, ")
		w.edit("api.yaml", "Tags: [", "Tags: [{Key: tier, Value: !ImportValue tier}, ")
		w.openApp().on("Events").press("space D").settle().sees("api needs values from a change that is not ticked: data")
	})
}

func TestTryingAgainLaterHasTheStacksThatNeverStarted(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		u := w.replaceExported()
		w.fault(awssim.Denied, "CreateTopic", 1)
		u.press("D").settle().press("Y").finish()
		w.open("").on("data").press("enter").settle().press("D").settle().sees("api, data plan")
	})
}

func TestKeepingARenamedResourceKeepsTheTicksOfItsImporters(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.twoStacks()
		w.openApp().press("D").settle().press("Y").finish()
		w.edit("data.yaml", "Events", "News")
		w.edit("reclaim.yaml", "7", "14")
		w.openApp().on("Events").press("<keep>").settle().sees("was Events", "[x] ~ api Logs")
	})
}

func TestAFailedStackStopsTheAppWhichCanBePlannedAgain(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.twoStacks()
		w.fault(awssim.Denied, "CreateTopic", 1)
		u := w.openApp().size(120, 35).press("D").settle().press("Y").finish().sees("CAUSE", "data:Events", "✗ + data Events", "· api the whole stack")
		u.press("D").settle().sees("data Events", "api Logs").press("D").settle().press("Y").finish().sees("api, data run deployed")
	})
}

// independentStacks writes a project of two stacks that need nothing of each other.
func (w *world) independentStacks() {
	w.twoStacks()
	w.must(os.WriteFile("api.yaml", []byte("Parameters: {Days: {Type: Number}}\nResources: {Queue: {Type: AWS::SQS::Queue}}"), 0o600))
}

func TestIndependentStacksRunTogetherAndStopTogether(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.independentStacks()
		for _, create := range []string{"CreateQueue", "CreateTopic"} {
			w.cloud.AddFault(awssim.Fault{Operation: create, Kind: awssim.AnsweredLate, Delay: 5 * time.Second})
		}
		u := w.openApp().size(120, 35).press("D").settle().sees("independent ones together").press("Y").settle()
		u.sees("of 3 resources", ">⡷ + api Queue", "⡷ + data Events").press("]").sees(">⡷ + data Events")
		u.press("S").sees("Stop the deploy of 2 stacks?").press("Y").finish().seesNo("under way")
	})
}

func TestTheResultOfAnAppBeginsWithWhatFailed(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.independentStacks()
		w.cloud.AddFault(awssim.Fault{Operation: "CreateQueue", Kind: awssim.AnsweredLate, Delay: 5 * time.Second})
		w.fault(awssim.Denied, "CreateTopic", 1)
		u := w.openApp().size(120, 35).press("D").settle()
		// The delay lets the log group finish before the topic's failure stops their stack.
		w.cloud.AddFault(awssim.Fault{Operation: "GetTopicAttributes", Kind: awssim.AnsweredLate, Delay: time.Second})
		u.press("Y").finish().sees("CAUSE", ">✗ + data Events", "✓ + api Queue", "continue").picture("app-failed")
	})
}

func TestScreensOfAnApp(t *testing.T) {
	inWorld(t, func(w *world) {
		w.twoStacks()
		w.open("").picture("app-start")
		w.openApp().press("D").settle().press("Y").finish()
		for file, edit := range map[string][2]string{"data.yaml": {"/shop/", "/shop/data"}, "reclaim.yaml": {"Days: 7", "Days: 30"}} {
			text, err := os.ReadFile(file)
			w.must(err)
			w.must(os.WriteFile(file, []byte(strings.Replace(string(text), edit[0], edit[1], 1)), 0o600))
		}
		u := w.openApp().picture("app", wide)
		u.press("space D").settle().picture("app-question")
	})
}

func TestALossInTheLastStackComesFirstAndOneRowTicksSeveralStacks(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		release := func(tags string, days int) {
			w.write("first.yaml", many(20, func(n string) string { return role("Svc"+n, tags) })...)
			w.write("last.yaml", role("Last", tags), logs("Audit", days))
		}
		w.must(os.WriteFile("reclaim.yaml", []byte("stacks: {first: {template: first.yaml}, last: {template: last.yaml}}"), 0o600))
		release("", 30)
		w.openApp().press("D").settle().press("Y").finish()
		release(costTag, 7)
		u := w.openApp().size(80, 24).sees("2 edits", "LOSES DATA 1 >[ ] ~ last Audit", "[x] ~ all 21 roles")
		u.on("21 roles").press("space").sees("[ ] ~ all 21 roles").press("D").sees("Nothing is ticked")
		u.on("21 roles").press("space").on("Audit").press("space")
		u.press("D").sees("2 edits").press("Y").enters("last").finish().sees("first, last run deployed: 2 of 2 edits")
	})
}

func TestTheRowsOfAReviewStayThroughItsRun(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.writeRelease(1)
		w.deployWithYes()
		time.Sleep(time.Hour)
		w.writeRelease(2)
		u := w.openApp()
		names := func() []string {
			edits := lists.Filter(u.m.top().base().list.Rows(), func(r widget.Row) bool { return r.Depth == 0 && r.Place != "" })
			return lists.Map(edits, func(r widget.Row) string { return r.Name })
		}
		reviewed := names()
		w.slow(10*time.Second, updateFunction)
		u.press("D Y").wait(3*time.Second).picture("app-run").sees("2 of 5 edits", ">⡷ ~ api CheckoutFn", "0 of 4")
		running := names()
		u.press("]").sees(">· ~ web SiteRole").press("[").sees(">✓ ~ api AuditLogs")
		u.press("x").sees("api run deploying", "Deploy: timeline").press("x").finish().sees("4 stacks run deployed: 5 of 5 edits")
		if !slices.Equal(running, reviewed) || !slices.Equal(names(), reviewed) {
			w.Errorf("rows %q in the review, %q in the run, and %q in the result", reviewed, running, names())
		}
	})
}

func TestAnIndexStaysForAStackThatIsNotTicked(t *testing.T) { // S98
	inWorld(t, func(w *world) {
		const table = "Orders: {Type: AWS::DynamoDB::Table, Properties: {BillingMode: PAY_PER_REQUEST, " +
			"AttributeDefinitions: [{AttributeName: id, AttributeType: S}], KeySchema: [{AttributeName: id, KeyType: HASH}]"
		const index = ", GlobalSecondaryIndexes: [{IndexName: byId, KeySchema: [{AttributeName: id, KeyType: HASH}], Projection: {ProjectionType: ALL}}]"
		w.put("reclaim.yaml", "stacks: {data: {template: data.yaml}, api: {template: api.yaml}}")
		w.write("data.yaml", table+index+"}}")
		w.write("api.yaml", role("Api", "Description: old"))
		w.deployWithYes()

		w.write("data.yaml", table+"}}")
		w.write("api.yaml", role("Api", "Description: new"))
		w.openApp().size(200, 50).on("ApiRole").press("space D Y").sent().sees("The table still has the index")
		w.openApp().on("ApiRole").press("space D Y").sent("UpdateRole", "UpdateTable")
	})
}

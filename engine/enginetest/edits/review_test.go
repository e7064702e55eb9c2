//go:build long

package edits

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/seeded"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

// S17. See the package's documentation.
func TestARunSendsWhatItsReviewListsAsReady(t *testing.T) {
	t.Parallel()
	for i := range *reviews {
		seed := uint64(*firstReview + i)
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			failed, log := inWorld(t, func(pl *player) {
				r := newReviewer(pl, seed)
				app := wiredApp{"orders": 1, "worker": 1, "source": 1, "byUser": 1}
				for release := range 4 {
					r.write("shop.yaml", app.template())
					r.release(command.Invocation{Verb: command.Deploy, Targets: []string{r.write("reclaim.yaml", "stacks: {shop: {template: shop.yaml}}")}})
					app.edit(r.random, release+2)
				}
			})
			if failed != nil {
				t.Fatalf("BROKEN: %s\n%s\n%s", failed.check, failed.detail, log)
			}
		})
	}
}

// S17. The same holds for the types of the catalog.
func TestARunOfRandomEditsSendsWhatItsReviewListsAsReady(t *testing.T) {
	t.Parallel()
	stories := rapid.Custom(chosenSubject(t).drawStory)
	seeded.Check(t, func(rt *rapid.T) {
		s, seed := stories.Draw(rt, "story"), rapid.Uint64().Draw(rt, "approvals")
		failed, log := inWorld(t, func(pl *player) {
			r := newReviewer(pl, seed)
			for _, step := range s {
				r.note("%s", step.template)
				r.release(r.checkOut(step.template))
			}
		})
		if failed != nil {
			rt.Fatalf("BROKEN: %s\n%s\n%s", failed.check, failed.detail, log)
		}
	})
}

// A wiredApp has the edges that the catalog lacks: grants and indexes that stay for code, and code that waits for them. Each
// of its parts has a number that rises with an edit, and 0 if the part is absent.
type wiredApp map[string]int

func (a wiredApp) edit(random *rand.Rand, number int) {
	optional := []string{"orders", "audit", "worker", "source", "byUser", "byDay", "news"}
	for range 2 + random.IntN(3) {
		part := slices.Concat(optional, []string{"code", "code", "steps", "name", "topic"})[random.IntN(len(optional)+5)]
		if a[part] > 0 && slices.Contains(optional, part) {
			a[part] = 0
		} else {
			a[part] = number
		}
	}
}

// onlyWith returns a text if the app has a part.
func (a wiredApp) onlyWith(part, text string) string {
	if a[part] == 0 {
		return ""
	}
	return text
}

func (a wiredApp) template() string {
	grant := func(part, arn string) string {
		return a.onlyWith(part, `, {Effect: Allow, Action: "sqs:SendMessage", Resource: `+arn+"}")
	}
	function := func(name string) string {
		return fmt.Sprintf(`{FunctionName: %s, Runtime: python3.13, Handler: index.run, Role: !GetAtt Role.Arn, Code: {ZipFile: "run = %d"}}`, name, a["code"])
	}
	indexes := lists.Map(lists.Filter([]string{"byKey", "byDay", "byUser"}, func(name string) bool { return name == "byKey" || a[name] > 0 }),
		func(name string) string {
			return "{IndexName: " + name + ", KeySchema: [{AttributeName: id, KeyType: HASH}], Projection: {ProjectionType: ALL}}"
		})
	return fmt.Sprintf(`Resources:
  Table:
    Type: AWS::DynamoDB::Table
    Properties:
      {BillingMode: PAY_PER_REQUEST, KeySchema: [{AttributeName: id, KeyType: HASH}], AttributeDefinitions: [{AttributeName: id, AttributeType: S}],
       GlobalSecondaryIndexes: [%s]}
  Jobs: {Type: AWS::SQS::Queue}
  Topic: {Type: AWS::SNS::Topic, Properties: {TopicName: topic-%d}}
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Action: sts:AssumeRole, Principal: {Service: [lambda.amazonaws.com, states.amazonaws.com]}}]}
  Policy:
    Type: AWS::IAM::Policy
    Properties:
      PolicyName: app
      Roles: [!Ref Role]
      PolicyDocument: {Statement: [{Effect: Allow, Action: "dynamodb:Query", Resource: !GetAtt Table.Arn}, {Effect: Allow, Action: "sns:Publish", Resource: !Ref Topic}%s]}
  Api: {Type: AWS::Lambda::Function, DependsOn: Policy, Properties: %s}
  Flow:
    Type: AWS::StepFunctions::StateMachine
    Properties: {RoleArn: !GetAtt Role.Arn, Definition: {StartAt: Step, States: {Step: {Type: Pass, Result: %d, End: true}}}}
`, strings.Join(indexes, ", "), a["topic"], grant("orders", "!GetAtt Orders.Arn")+grant("audit", "!GetAtt Audit.Arn")+grant("source", "!GetAtt Jobs.Arn"),
		function("api"), a["steps"]) +
		a.onlyWith("orders", "  Orders: {Type: AWS::SQS::Queue}\n") +
		a.onlyWith("audit", "  Audit: {Type: AWS::SQS::Queue}\n") +
		a.onlyWith("news", "  News: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: news}}\n") +
		a.onlyWith("worker", "  Worker: {Type: AWS::Lambda::Function, Properties: "+function(fmt.Sprint("worker", a["name"]))+"}\n") +
		a.onlyWith("source", "  Source: {Type: AWS::Lambda::EventSourceMapping, Properties: {FunctionName: !Ref Api, EventSourceArn: !GetAtt Jobs.Arn}}\n")
}

// A reviewer deploys each release with random approvals, and then with all.
type reviewer struct {
	*undoer
	random *rand.Rand
}

func newReviewer(pl *player, seed uint64) *reviewer {
	return &reviewer{&undoer{player: pl}, rand.New(rand.NewPCG(seed, 0))}
}

func (r *reviewer) release(inv command.Invocation) {
	inv.Moves = []string{plan.MoveNone}
	r.deployReviewed(inv, func(*plan.Item) bool { return r.random.IntN(4) > 0 })
	r.deployReviewed(inv, (*plan.Item).CanRun)
}

// deployReviewed deploys some items, and compares the run with the review. The run gets an approval for each of those items,
// as on the command line, or only for those that the review expects to start, as in the terminal UI.
func (r *reviewer) deployReviewed(inv command.Invocation, approves func(*plan.Item) bool) {
	defer time.Sleep(rest)
	p := r.start()
	defer p.end()
	plans := must(p.Planner.Open(p.ctx, inv))
	check(plans.Err())
	step := plans.Steps[0]
	r.notePlan(step.Change)
	approved := lists.Where(step.Change.Plan.Items, func(it *plan.Item) bool { return it.CanRun() && approves(it) })
	isApproved := func(it *plan.Item) bool { return slices.Contains(approved, it) }
	review := step.Change.Plan.Approve(isApproved)
	r.note("approved: %v", lists.Map(approved, (*plan.Item).Ref))
	if r.random.IntN(2) == 0 {
		review = step.Change.Plan.ApproveStarted(isApproved)
		approved = review.Started()
		r.note("of those, only %v", lists.Map(approved, (*plan.Item).Ref))
	}
	calls := len(r.cloud.Log())
	var results []deploy.ItemResult
	ticked := runner.Ticked{Step: step, Items: approved, MayReplace: map[*plan.Item]bool{}}
	for _, it := range approved {
		ticked.MayReplace[it] = true
	}
	must(p.Runner.Run(p.ctx, runner.ProposeTicked(plans, []runner.Ticked{ticked}), runner.Hooks{Ended: func(run *runner.StackRun) {
		check(run.Err)
		if run.Result != nil {
			r.noteResult(*run.Result)
			results = run.Result.Items
		}
	}}))
	r.noteCalls(calls)
	isUpload := func(call awssim.Request) bool {
		return call.Operation == "PutObject" || strings.HasPrefix(call.Target, "reclaim-assets-")
	}
	if sent := slices.DeleteFunc(changingCalls(r.cloud, calls), isUpload); len(review.Ready) == 0 && len(sent) > 0 {
		fail("a run has sent something although nothing was ready", "%s", sent[0].Operation)
	}
	for _, it := range lists.Where(step.Change.Plan.Items, func(it *plan.Item) bool { return it.Action != action.Noop }) {
		checkResult(it, slices.Contains(review.Ready, it), results)
	}
}

// checkResult requires that an item was sent if and only if it was ready. A ready item may also turn out to be needless.
func checkResult(it *plan.Item, isReady bool, results []deploy.ItemResult) {
	own := lists.Filter(results, func(r deploy.ItemResult) bool { return r.ID == it.ID && r.Action == it.Action })
	isSent := slices.ContainsFunc(own, func(r deploy.ItemResult) bool { return r.Sent })
	isNeedless := slices.ContainsFunc(own, func(r deploy.ItemResult) bool {
		return r.Result == event.Unchanged || (r.Result.Succeeded() && len(r.Caveats) == 0)
	})
	switch {
	case isSent && !isReady:
		fail("a run has sent what its review did not list as ready", "%s %s", it.Action, it.ID)
	case isReady && !isSent && !isNeedless:
		fail("a run has not sent what its review listed as ready", "%s %s: %+v", it.Action, it.ID, own)
	}
}

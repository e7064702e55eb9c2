package tui

import (
	"context"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"reclaim/engine/app/runner"
	"reclaim/engine/support/command"
	"reclaim/providers/awssim"
)

// killApp kills a deploy of independentStacks while a create of each stack is under way.
func (w *world) killApp() {
	w.independentStacks()
	w.killRun(w.beginApp, "CreateQueue", "CreateTopic")
	time.Sleep(time.Hour)
}

// beginApp starts a deploy of reclaim.yaml that is to be killed.
func (w *world) beginApp(ctx context.Context) (wait func()) {
	return w.beginCommand(ctx, command.Invocation{Verb: command.Deploy, Targets: []string{"reclaim.yaml"}})
}

// beginCommand starts a command with --yes that is to be killed.
func (w *world) beginCommand(ctx context.Context, inv command.Invocation) (wait func()) {
	return w.beginCommandAs(ctx, "ci", inv)
}

func (w *world) beginCommandAs(ctx context.Context, user string, inv command.Invocation) (wait func()) {
	a := w.as(user)
	inv.Yes = true
	r, err := a.Planner.Open(ctx, inv)
	w.must(err)
	p, err := a.Runner.Propose(ctx, r)
	w.must(err)
	var running sync.WaitGroup
	running.Go(func() { _, _ = a.Runner.Run(ctx, p, runner.Hooks{}) }) // It is killed.
	return running.Wait
}

func TestOneRecoveryHasAllStacksInWhichAReleaseHasDied(t *testing.T) {
	inWorld(t, func(w *world) {
		w.killApp()
		u := w.open("").sees(">! reclaim.yaml deploy died 1h ago").picture("app-died")
		u.press("enter").sees("api Queue", "data Events").picture("app-recovery").press("D").sees("Recover api, data?")
		u.press("Y").finish().sees("api, data run recovered: 2 of 2").press("D").sees("planned just now")
		u.press("esc h").sees("did not finish, recovered")
		if created := len(w.cloud.State().Resources); created != 2 {
			w.Errorf("%d objects, want the queue and the topic", created)
		}
	})
}

// releaseChain deploys chain, and then a release that keeps the logs of api and data for longer.
func (w *world) releaseChain() {
	w.chain(nil)
	w.deployWithYes()
	time.Sleep(time.Hour)
	w.chain(map[string][]string{
		"data": {logs("dataOne", 7), logs("dataTwo", 7), role("data", "Description: new")},
		"api":  {logs("apiOne", 7), logs("apiTwo", 7), role("api", "Description: new")},
	})
}

func (w *world) hasNewRole() bool {
	return slices.ContainsFunc(w.cloud.State().Roles, func(r *awssim.Role) bool { return strings.Contains(asJSON(r), `"new"`) })
}

func TestTheHistoryOfAnAppListsReleasesAndRollsOneBack(t *testing.T) {
	inWorld(t, func(w *world) {
		w.releaseChain()
		w.deployWithYes()
		time.Sleep(time.Hour)
		u := w.open("").press("h").sees("~ dataRole, ~ apiRole live in api, data").picture("app-history")
		u.press("Z").sees("back to the deploy of", "api, data rollback").press("D Y").finish()
		u.sees("rolled back").seesNo("in part")
		if w.hasNewRole() {
			w.Error("a role still has the release")
		}
	})
}

func TestAFailedReleaseIsTakenBackInAllItsStacks(t *testing.T) {
	inWorld(t, func(w *world) {
		w.releaseChain()
		w.write("api.yaml", logs("apiOne", 7), logs("apiTwo", 7), logs("apiNew", 7), role("api", "Description: new"),
			with("DependsOn: [apiNew, apiRole]", role("Late", "")),
			"Link: {Type: AWS::SSM::Parameter, Properties: {Type: String, Name: api, Value: !ImportValue data}}"+
				"\nOutputs: {Link: {Value: !Ref Link, Export: {Name: api}}}")
		w.fault(awssim.Denied, "CreateRole", 1)
		u := w.openApp().press("D Y").finish().sees("deploy failed").press("Z")
		u.on("apiNew").press("space D Y").typesWord().finish().sees("rolled back").seesNo("in part")
		if w.hasNewRole() {
			w.Error("a role still has the release")
		}
	})
}

func TestTheRowOfAnAppDestroysAllItsStacks(t *testing.T) {
	inWorld(t, func(w *world) {
		w.twoStacks()
		w.deployWithYes()
		w.open("").press("X").sees("Destroy: 3 resources", "api Logs", "data Events").sent()
	})
}

// releaseInBoth deploys releaseChain, with other log groups in api.
func (w *world) releaseInBoth(apiLogs ...string) {
	w.releaseChain()
	w.chain(map[string][]string{
		"data": {logs("dataOne", 7), logs("dataTwo", 7), role("data", "Description: new")},
		"api":  append(apiLogs, role("api", "Description: new")),
	})
}

func TestABlockedRollbackSaysWhatStays(t *testing.T) {
	inWorld(t, func(w *world) {
		w.releaseInBoth(logs("apiOne", 7))
		if err := w.cloud.Do(awssim.Action{Op: "DeleteLogGroup", Params: map[string]any{"logGroupName": "/shop/apitwo"}}); err != nil {
			w.Fatal(err)
		}
		time.Sleep(time.Hour)
		w.deployWithYes()
		time.Sleep(time.Hour)
		u := w.open("").press("Z").sees("apiTwo").press("D Y").finish()
		u.sees("rolled back in part", "Not rolled back in api: apiTwo.").seesNo("you left out", "Press Z").on("dataRole").picture("rollback-blocked")
		if w.hasNewRole() {
			w.Error("a role still has the release")
		}
		w.open("").sees("rollback partly blocked").seesNo("not all changes were made")
	})
}

func TestAnUntickedDeleteHoldsBackNoStackOfARollback(t *testing.T) {
	inWorld(t, func(w *world) {
		w.releaseInBoth(logs("apiOne", 7), logs("apiTwo", 7), logs("apiNew", 7))
		w.deployWithYes()
		time.Sleep(time.Hour)
		u := w.open("").press(":").enters("rollback").press("D Y").finish()
		u.sees("api, data run rolled back in part", "The earlier release is live again", "not deleted: apiNew")
		if w.hasNewRole() {
			w.Error("a role still has the release")
		}
	})
}

func TestTheHistorySaysThatOnlyTheFailedStackWentBack(t *testing.T) {
	inWorld(t, func(w *world) {
		w.releaseInBoth(logs("apiOne", 7), logs("apiTwo", 7), with("DependsOn: apiRole", role("Late", "")))
		w.fault(awssim.Denied, "CreateRole", 1)
		inv := command.Invocation{Verb: command.Deploy, Targets: []string{"reclaim.yaml"}}
		inv.Yes = true
		inv.OnFailure = "rollback"
		a := w.as("ci")
		r, err := a.Planner.Open(w.Context(), inv)
		w.must(err)
		p, err := a.Runner.Propose(w.Context(), r)
		w.must(err)
		_, err = a.Runner.Run(w.Context(), p, runner.Hooks{})
		w.must(err)
		w.open("").size(120, 40).press("h").sees("deploy failed, rolled back in part")
	})
}

func TestKeptLogsAreNoBlockerOfARollback(t *testing.T) {
	inWorld(t, func(w *world) {
		release := func(name string, days int) {
			topic := "apiTopic: {Type: AWS::SNS::Topic, Properties: {TopicName: topic-" + name + "}}"
			w.chain(map[string][]string{
				"data": {role("data", "Description: "+name)},
				"api":  {logs("apiLogs", days), topic, role("api", "Description: "+name)},
			})
		}
		release("old", 7)
		w.deployWithYes()
		time.Sleep(time.Hour)
		release("new", 30)
		w.openApp().on("apiTopic").press("space D Y").finish()
		time.Sleep(time.Hour)
		u := w.open("").press(":").enters("rollback").sees("waits for api:apiTopic")
		u.on("apiTopic").press("space D Y").finish().sees("rolled back in part")
		if w.hasNewRole() || strings.Contains(asJSON(w.cloud.State().Resources), "topic-new") {
			w.Error("a role or the topic still has the release")
		}
	})
}

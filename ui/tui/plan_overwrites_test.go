package tui

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/command"
	"reclaim/providers/awssim"
)

// In these tests, a team store tells the colleagues from the user, although all work in one folder.

func queues(own, mail int) []string {
	const queue = "%s: {Type: AWS::SQS::Queue, Properties: {VisibilityTimeout: %d}}"
	return []string{fmt.Sprintf(queue, "Jobs", own), fmt.Sprintf(queue, "Orders", own), fmt.Sprintf(queue, "Mail", mail)}
}

// deployAsUser deploys with the user's own command line.
func (w *world) deployAsUser(inv command.Invocation) {
	time.Sleep(time.Second)
	over := time.After(10 * time.Minute)
	w.beginCommandAs(w.Context(), "dev", inv.As(command.Deploy))()
	<-over
}

// share starts a team's work on the user's own deploy of shop.yaml.
func (w *world) share(resources ...string) {
	w.useTeamStore()
	w.write("shop.yaml", resources...)
	w.deployAsUser(command.PlanOf("shop.yaml", ""))
}

func TestScreensOfAnOverwrite(t *testing.T) {
	inWorld(t, func(w *world) {
		w.writeText("src", "")
		w.share(queues(30, 30)...)
		first := w.commit("Add the queues")
		w.write("shop.yaml", queues(30, 900)...)
		w.commit("Give mails more time")
		w.deploy("shop.yaml", queues(30, 900)...)
		testtool.Git(w, ".", "reset", first)
		w.write("shop.yaml", queues(60, 30)...)
		u := w.open("shop.yaml").wait(30*time.Second).sees("[ ] ~ Mail", "overwrites ops", "Your checkout lacks that: pull").picture("plan-overwrite")
		u.press("B").sees("[ ] ~ Mail").on("Mail").press("space D").
			sees("OVERWRITES WHAT SOMEBODY DEPLOYED 1 ~ Mail visibility timeout 900 → 30; ops deployed it 10m ago")
		u.press("esc P").sees("[ ] ~ Mail", "Needs a new tick: Mail")

		w.write("shop.yaml", append(queues(30, 30), "Late: {Type: AWS::SQS::Queue, DependsOn: Mail}")...)
		u.press("P D").sees("Late waits for Mail. Pull ops's work")
	})
}

// The worker's new code goes live. Only the delete of its old version waits, because a new resource is left out.
func TestEachCountSaysThatAnEditIsSentInPart(t *testing.T) {
	published := func(name, code string) []string {
		version := fmt.Sprintf("%sFnCurrentVersionAD6944CA%032x", name, code)
		return []string{role(name, ""), function(name, 128, code),
			fmt.Sprintf("%s: {Type: AWS::Lambda::Version, Properties: {FunctionName: !Ref %sFn}}", version, name),
			fmt.Sprintf("%[1]sLive: {Type: AWS::Lambda::Alias, Properties: {Name: live, FunctionName: !Ref %[1]sFn, FunctionVersion: !GetAtt %s.Version}}",
				name, version)}
	}
	inWorld(t, func(w *world) {
		w.share(append(published("Web", "old"), published("Worker", "old")...)...)
		w.deploy("shop.yaml", append(published("Web", "fixed"), published("Worker", "old")...)...)
		w.write("shop.yaml", append(published("Web", "old"), published("Worker", "new")...)...)
		u := w.open("shop.yaml").size(120, 40).sees("1 of 2 ticked, 1 in part")
		u.press("D").sees("0 of 2 edits, 1 in part")
		u.press("Y").finish().sees("deployed: 0 of 2 edits, 1 in part, 1 not ticked")
	})
}

func TestEachKindOfOverwriteStartsUnticked(t *testing.T) {
	const variables = "Environment: {Variables: {Level: a%s}}, MemorySize"
	withVariable := func(more string) string {
		return strings.Replace(function("Pay", 128, "old"), "MemorySize", fmt.Sprintf(variables, more), 1)
	}
	for name, c := range map[string]struct{ mine, theirs []string }{
		"code":           {[]string{function("Pay", 128, "old")}, []string{function("Pay", 128, "fixed")}},
		"a new variable": {[]string{withVariable("")}, []string{withVariable(", Topic: b")}},
		"a new reference": {[]string{withVariable("")},
			[]string{withVariable(", Topic: !Ref Alerts"), topicResource("Alerts")}},
		"a delete": {[]string{function("Pay", 128, "old")}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				mine := append(c.mine, role("Pay", ""))
				w.share(mine...)
				w.deploy("shop.yaml", append(c.theirs, role("Pay", ""))...)
				w.write("shop.yaml", mine...)
				u := w.open("shop.yaml").size(120, 40).on("PayFn").sees("0 of", "overwrites ops", "ask ops")
				u.press("space D").sees("ops deployed it")
			})
		})
	}
}

func TestAnOverwriteStaysOutOfEachOwnDeployUntilItIsTicked(t *testing.T) {
	inWorld(t, func(w *world) {
		w.share(logs("Own", 7), logs("Fixed", 365))
		w.deploy("shop.yaml", logs("Own", 7), logs("Fixed", 1))
		w.write("shop.yaml", logs("Own", 14), logs("Fixed", 365))
		u := w.open("").press("P D Y").finish()
		u.saves("shop.yaml", "Days: 14", "Days: 30").press("P D Y").finish()
		w.wantRetention("/shop/own", 30)
		w.wantRetention("/shop/fixed", 1)

		u.press("P space D Y").finish()
		w.wantRetention("/shop/fixed", 365)
		u.saves("shop.yaml", "Days: 365", "Days: 400").press("P").sees("[x] ~ Fixed")
	})
}

func TestARowThatFinishesOrAgreesWithTheOtherDeployStaysTicked(t *testing.T) {
	inWorld(t, func(w *world) {
		w.share(logs("PayLogs", 7), role("Pay", "Description: old, MaxSessionDuration: 3600"))
		u := w.open("shop.yaml")
		w.failWith(role("Pay", "Description: new, MaxSessionDuration: 3600"))
		u.saves("shop.yaml", "3600", "7200").press("P").sees("[x] ~ PayLogs", "[x] ~ PayRole")

		w.fault(awssim.Denied, "CreateFunction", 1)
		w.deploy("shop.yaml", logs("PayLogs", 14), role("Pay", ""), role("Mail", ""), function("Mail", 128, "new"))
		u.press("P").sees("[x] + MailFn")
	})
}

func TestALaterStackWaitsOnlyForAnOverwriteWithAnOwnEdit(t *testing.T) {
	inWorld(t, func(w *world) {
		w.useTeamStore()
		w.cdkStages()
		w.edit("src/Api.yaml", "Days: 7", "Days: 14")
		w.deployAsUser(command.PlanOf(".", ""))
		w.edit("src/Data.yaml", "Days: 7", "Days: 365")
		w.deployCommand(command.PlanOf(".", ""))
		w.edit("src/Data.yaml", "Days: 365", "Days: 400")
		w.edit("src/Api.yaml", "Days: 14", "Days: 30")
		u := w.open(".").size(120, 40).press("j").sees("This change waits for Data:Logs", "Ask ci first")
		u.press("D").sees("Nothing can be sent yet: Logs waits for Data:Logs. Ask ci first.")
		w.edit("src/Data.yaml", "Days: 400", "Days: 7")
		u.press("P D Y").finish()
		w.wantRetention("Api", 30)
		w.wantRetention("Data", 365)
	})
}

func TestAnImporterIsNotToldToTickWhatAColleagueRemoved(t *testing.T) {
	inWorld(t, func(w *world) {
		w.useTeamStore()
		w.twoStacks()
		app := command.PlanOf("reclaim.yaml", "")
		w.deployAsUser(app)
		w.edit("api.yaml", "!ImportValue events", "none")
		w.write("data.yaml", logs("Logs", 7))
		app.Deletes = []string{"data:Events"}
		w.deployCommand(app)

		w.twoStacks()
		w.edit("api.yaml", "Resources:", "Resources:\n  Jobs: {Type: AWS::SQS::Queue}")
		w.openApp().press("D").settle().sees("api needs values from a change that is not ticked: data. ci deployed").seesNo("Tick that")
	})
}

func TestConfirmingARenameKeepsTheFunctionAndTicksNoOverwrite(t *testing.T) {
	inWorld(t, func(w *world) {
		w.useTeamStore()
		w.cdkApp("", cdkFunction("Report", "pass", "Name")...)
		w.deployAsUser(command.PlanOf(".", ""))
		w.cdkApp("", cdkFunction("Report", "fixed", "Name")...)
		w.deployCommand(command.PlanOf(".", ""))
		w.cdkApp("", cdkFunction("Daily", "pass", "Name")...)
		w.open(".").size(120, 40).press("<keep>").settle().sees("[ ] ~ Daily was Report", "overwrites ci").seesNo("new function")
	})
}

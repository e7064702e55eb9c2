package tui

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"reclaim/engine/support/command"
)

func (w *world) writeText(file, text string) { w.must(os.WriteFile(file, []byte(text), 0o600)) }

// deployCommand lets the user ci deploy with --yes, ten minutes ago.
func (w *world) deployCommand(inv command.Invocation) {
	time.Sleep(time.Second)
	over := time.After(10 * time.Minute)
	w.beginCommand(w.Context(), inv.As(command.Deploy))()
	<-over
}

func withParameters(inv command.Invocation, parameters ...string) command.Invocation {
	inv.Parameters = parameters
	return inv
}

func (w *world) wantRetention(group string, days int) {
	w.Helper()
	if got := w.retentionOf(group); got != fmt.Sprint(days) {
		w.Errorf("%s has a retention of %s days, want %d", group, got, days)
	}
}

const stageLogs = "Logs: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: !Ref AWS::StackName, RetentionInDays: %v}}"

func TestScreensOfTwoStages(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("app.yaml", fmt.Sprintf(stageLogs, 7))
		w.deployCommand(command.PlanOf("app.yaml", "prod"))
		w.deployCommand(command.PlanOf("app.yaml", "staging"))
		u := w.openWith(new(command.PlanOf("app.yaml", "staging"))).press("esc").sees("> staging", "P plan staging")
		u.saves("app.yaml", "Days: 7", "Days: 14").sees("app.yaml changed after the last plan. P plans again.")
		u.press("k").sees("app.yaml changed. P plans prod, not staging.", "P plan prod").picture("stacks-other-stage")
		u.press("j P D Y").finish()
		w.wantRetention("staging", 14)
		w.wantRetention("prod", 7)
	})
}

func TestACommandThatFailsToPlanIsStillTheOneThatPRepeats(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("app.yaml", fmt.Sprintf(stageLogs, 7))
		w.deployCommand(command.PlanOf("app.yaml", "prod"))
		w.edit("app.yaml", "Days: 7", "Days: 14, Typo: 1")
		u := w.openWith(new(command.PlanOf("app.yaml", "staging"))).sees("Typo").press("esc v").sees("P plan staging")
		u.saves("app.yaml", ", Typo: 1", "").press("P D Y").finish()
		w.wantRetention("staging", 14)
		w.wantRetention("prod", 7)
	})
}

// cdkStages writes a CDK app in which Api needs Data, and Prod stands alone.
func (w *world) cdkStages() {
	w.cdkApp("")
	var artifacts []string
	for name, needs := range map[string]string{"Api": `"Data"`, "Data": "", "Prod": ""} {
		w.write("src/"+name+".yaml", fmt.Sprintf(stageLogs, 7))
		artifacts = append(artifacts, fmt.Sprintf(`%q: {"type": "aws:cloudformation:stack", "dependencies": [%s],
			"properties": {"templateFile": "%[1]s.yaml"}}`, name, needs))
	}
	w.writeText("src/manifest.json", `{"artifacts": {`+strings.Join(artifacts, ", ")+"}}")
	w.deployCommand(command.PlanOf(".", ""))
}

func TestASelectedStackGetsItsDependenciesAndNamesTheOtherEditedStacks(t *testing.T) {
	inWorld(t, func(w *world) {
		w.cdkStages()
		u := w.open(".").press("esc").sees("> cdk.json", "P plan all").on("Api").sees("P plan Api + deps")
		w.edit("src/Prod.yaml", "Days: 7", "Days: 30")
		u.press("P").sees("Nothing to change in Api, Data; Prod has edits")
		w.edit("src/Data.yaml", "Days: 7", "Days: 14")
		u.press("P").sees("7 → 14", "not in this plan: Prod has edits").press("D Y").finish().sees("P plan Api, Data")
		w.wantRetention("Data", 14)
		w.wantRetention("Prod", 7)

		w.writeText("synth.sh", "echo no such construct; exit 1")
		u.press("P").sees("no such construct").seesNo("Api plan")
	})
}

func TestTheAppsRowKeepsAPartOfTheAppUntilTheUserSelectsIt(t *testing.T) {
	inWorld(t, func(w *world) {
		w.cdkStages()
		inv := command.Invocation{Verb: command.Plan, Targets: []string{".", "Api"}}
		u := w.openWith(&inv).press("esc").sees("> cdk.json", "P plan Api, Data")
		w.edit("src/Prod.yaml", "Days: 7", "Days: 30")
		u.notices(".").press("enter").sees("Nothing to change in Api, Data; Prod has edits")
		u.press("esc j k").sees("P plan all").press("P").sees("7 → 30")
	})
}

func TestASelectedStackKeepsItsFilesWhateverOthersDeploy(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("app.yaml", fmt.Sprintf(stageLogs, "!Ref Days")+"\nParameters: {Days: {Type: Number}}")
		w.writeText("mine.json", `{"Days": 7}`)
		w.deployCommand(withParameters(command.PlanOf("app.yaml", ""), "file://mine.json"))
		w.writeText("mine.json", `{"Days": 14}`)
		u := w.open("").press("P").sees("7 → 14").press("D Y").finish()
		u.press("Z space D Y").typesWord().finish().sees("rolled back")
		w.open("").press("P").sees("7 → 14") // The plan of a rollback names no file.

		corrected := withParameters(command.PlanOf("app.yaml", ""), "Days=30")
		corrected.RolledBack = true
		w.deployCommand(corrected)
		u.saves("mine.json", "14", "60").sees("mine.json changed").press("P").sees("30 → 60")
		w.must(os.Remove("mine.json"))
		u.press("P").sees("Nothing to change")
	})
}

func TestASelectedStackKeepsTheParametersThatNoFileSets(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("app.yaml", fmt.Sprintf(stageLogs, "!Ref Days"), strings.Replace(logs("Pay", 7), "7", "!Ref Listed", 1)+
			"\nParameters: {Days: {Type: Number, Default: 1}, Listed: {Type: Number}}")
		w.writeText("reclaim.yaml", "stacks: {app: {template: app.yaml, parameters: {Listed: 7}}}")
		w.deployCommand(withParameters(command.PlanOf("app", ""), "Days=30"))
		u := w.open("").press("P").sees("Nothing to change")
		w.deployCommand(withParameters(command.PlanOf("app", ""), "Days=60"))
		u.saves("reclaim.yaml", "7", "14").press("P D Y").finish()
		w.wantRetention("app", 60)
		w.wantRetention("/shop/pay", 14)
	})
}

func TestASelectedStackKeepsItsSAMEnvironmentAndItsRegion(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("template.yaml", fmt.Sprintf(stageLogs, "!Ref Days")+"\nParameters: {Days: {Type: Number}}")
		w.writeText("samconfig.toml", "version = 0.1\n[test.deploy.parameters]\nstack_name = 'test'\nparameter_overrides = 'Days=7'")
		inv := command.PlanOf("template.yaml", "")
		inv.ConfigEnv = "test"
		w.deployCommand(inv)
		w.edit("samconfig.toml", "Days=7", "Days=14")
		u := w.open("")
		w.Setenv("AWS_REGION", "us-east-1")
		u.m.app.Getenv = func(name string) string { return map[string]string{"AWS_REGION": "us-east-1"}[name] }
		u.press("P").sees("7 → 14", "eu-west-1")
	})
}

func TestASelectedStackIsNotPlannedFromAnotherCheckout(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("../theirs/shop.yaml", logs("Pay", 7))
		w.open("").press("P").sees("specify the template of stack shop").refused("D")
	})
}

func TestASavedPlanIsShownOnlyWhileItIsCurrent(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		w.plan(w.as("ops"), "shop.yaml")
		u := w.open("").wait(5*time.Minute).press("p").sees("planned 5m ago", "14 → 30").press("esc")
		u.saves("shop.yaml", "Days: 30", "Days: 60").press("p").sees("planned just now", "14 → 60")
	})
}

func TestAnUntickEndsWhenItsResourceIsDeployed(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		w.open("shop.yaml").on("PayLogs").press("space")
		w.open("shop.yaml").sees("[ ] ~ PayLogs")
		w.deployCommand(command.PlanOf("shop.yaml", ""))
		w.edit("shop.yaml", "Days: 30", "Days: 60")
		w.open("shop.yaml").sees("[x] ~ PayLogs")
	})
}

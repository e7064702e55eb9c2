package tui

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

var (
	shopStages = []string{"Dev", "Prod"}
	shopStacks = []string{"Api", "Data"}
	shopQueues = []string{"ApiA", "ApiB", "DataA", "DataB"}
)

// stagedApp writes and commits a CDK app with two stages of two stacks. Each stack has the queues A and B, whose
// delays come from the files ApiA, ApiB, DataA and DataB in src.
func (w *world) stagedApp() {
	w.Helper()
	var stages []string
	for _, stage := range shopStages {
		var stacks []string
		for _, stack := range shopStacks {
			stacks = append(stacks, fmt.Sprintf(`"%[1]s%[2]s": {"type": "aws:cloudformation:stack", "displayName": "%[1]s/%[2]s",
				"properties": {"templateFile": "%[2]s.yaml", "stackName": "%[1]s-%[2]s"}}`, stage, stack))
			w.setDelay(stack+"A", 1)
			w.setDelay(stack+"B", 1)
		}
		w.put("app/assembly-"+stage+"/manifest.json", `{"artifacts": {`+strings.Join(stacks, ",")+`}}`)
		stages = append(stages, fmt.Sprintf(`"assembly-%[1]s": {"type": "cdk:cloud-assembly", "properties": {"directoryName": "assembly-%[1]s"}}`, stage))
	}
	w.put("app/manifest.json", `{"artifacts": {`+strings.Join(stages, ",")+`}}`)
	w.put("synth.sh", `cp -R app/* "$CDK_OUTDIR"
		for stage in Dev Prod; do for stack in Api Data; do {
			echo Resources:
			for id in A B; do
				read -r delay <src/$stack$id
				echo "  $id: {Type: AWS::SQS::Queue, Properties: {QueueName: $stage-$stack$id, DelaySeconds: $delay}}"
			done
		} >"$CDK_OUTDIR/assembly-$stage/$stack.yaml"; done; done`)
	w.put("cdk.json", `{"app": "sh synth.sh"}`)
	w.put(".gitignore", "cdk.out\n.reclaim\n.cache\n")
	testtool.Git(w, ".", "init", "--initial-branch", "main")
	w.commitAs("open the shop")
}

func (w *world) put(file, text string) {
	w.Helper()
	w.must(os.MkdirAll(filepath.Dir(file), 0o700))
	w.must(os.WriteFile(file, []byte(text), 0o600))
}

func (w *world) setDelay(queue string, seconds int) { w.put("src/"+queue, fmt.Sprintln(seconds)) }

// commitAs returns the short ID of the new commit.
func (w *world) commitAs(subject string) string {
	testtool.Git(w, ".", "add", "--all")
	testtool.Git(w, ".", "commit", "--allow-empty", "--message", subject)
	return testtool.Git(w, ".", "rev-parse", "--short=8", "HEAD")
}

// deployStages lets a pipeline deploy some stages or stacks, or else the whole app.
func (w *world) deployStages(selected ...string) {
	w.runCommand(command.Invocation{Verb: command.Deploy, Targets: append([]string{"."}, selected...)})
}

func (w *world) runCommand(inv command.Invocation) {
	w.Helper()
	over := time.After(10 * time.Minute)
	w.beginCommand(w.Context(), inv)()
	<-over
}

// delaysIn lists the delays that a stage has in the cloud, in the order of shopQueues.
func (w *world) delaysIn(stage string) string {
	return strings.Join(lists.Map(shopQueues, func(queue string) string { return fmt.Sprint(w.queueOf(stage, queue).Model["DelaySeconds"]) }), " ")
}

func (w *world) queueOf(stage, queue string) *awssim.Resource {
	all := w.cloud.State().Resources
	return all[slices.IndexFunc(all, func(r *awssim.Resource) bool { return r.Model["QueueName"] == stage+"-"+queue })]
}

func (w *world) hasDelays(stage, want string) {
	w.Helper()
	if got := w.delaysIn(stage); got != want {
		w.Fatalf("%s has %s, want %s", stage, got, want)
	}
}

// prodLacksTwo leaves Dev at the fourth commit, and Prod at the second, which it returns.
func (w *world) prodLacksTwo() (prod string) {
	w.stagedApp()
	w.deployStages()
	w.setDelay("ApiA", 3)
	prod = w.commitAs("validate the basket")
	w.deployStages()
	time.Sleep(48 * time.Hour)
	w.setDelay("DataA", 5)
	w.commitAs("gift wrap")
	w.setDelay("ApiB", 7)
	w.commitAs("api: coupons")
	w.deployStages("Dev")
	return prod
}

// askGit waits for the next answer of git.
func (u *user) askGit() *user { return u.wait(gitPause + 2*time.Second) }

func TestAStageIsOneRowWithItsCommitAndWhatItLacks(t *testing.T) {
	inShortWorld(t, func(w *world) {
		prod := w.prodLacksTwo()
		u := w.open("").on("Prod")
		u.sees("Dev 0 ", "api: coupons", "Prod 2 2d ago ci "+prod+" validate the basket", "gift wrap dev", "dev, on main",
			"plan all stages as one", "P plan Prod").seesNo("Prod-Api 2", "mixed").picture("stages")
		u.press("right").sees("Prod-Data 2 2d ago ci " + prod).press("left")

		u.press("enter").sees("Prod plan").seesNo("Dev").press("D").sees("Deploy Prod?").press("Y").finish().sees("Prod run")
		w.hasDelays("Prod", "3 7 5 1")
		u.press("esc").askGit().sees("Prod 0 ")
	})
}

// S24
func TestARollbackToAHotfixDoesNotClaimItsWholeCommit(t *testing.T) {
	inWorld(t, func(w *world) {
		w.stagedApp()
		w.deployStages()
		w.setDelay("ApiA", 9)
		w.commitAs("bad")
		w.setDelay("ApiB", 7)
		hotfix := w.commitAs("hotfix")
		w.open("").on("Prod").press("P").on("A").press("space D Y").finish()
		w.hasDelays("Prod", "1 7 1 1")
		w.open("").on("Prod").askGit().sees("hotfix " + hotfix).seesNo("lacks " + hotfix)
		w.setDelay("ApiA", 8)
		worse := w.commitAs("worse")
		w.deployStages()

		u := w.open("").on("Prod").press("Z").sees("undoes worse "+worse, "back to a part of hotfix "+hotfix)
		u.press("D Y").finish()
		w.hasDelays("Prod", "1 7 1 1")
	})
}

func TestTheListFollowsTheCheckout(t *testing.T) {
	inWorld(t, func(w *world) {
		w.prodLacksTwo()
		u := w.open("")
		w.setDelay("ApiA", 14)
		u.askGit().sees("Dev edits ", "Prod 2 2d ago ci uncommitted edits").seesNo("template edited")
		w.deployStages("Dev")
		u.askGit().sees("Dev 0 ")
		w.commitAs("wait longer")
		u.askGit().sees("Dev 0 ", "Prod 3 ")

		// Any file may matter to a CDK app. A deploy that finds no changes stores no run, and its plan is as before.
		for _, text := range []string{"hello", "hello again"} {
			w.put("README.md", text)
			w.commitAs("explain the shop")
			u.askGit().seesNo("Dev 0 ")
			w.deployStages("Dev")
			u.askGit().sees("Dev 0 ")
		}

		testtool.Git(w, ".", "checkout", "HEAD~6")
		u.askGit().sees("you lack 1 commit").on("Prod").sees("Your checkout lacks 1 deployed commit")

		w.must(os.RemoveAll(".git"))
		testtool.Git(w, ".", "init")
		w.commitAs("start again")
		u.askGit().sees("Prod ? ", "git fetch")
	})
}

func TestAPlainTemplateLacksOnlyTheCommitsOfItsInputs(t *testing.T) {
	inWorld(t, func(w *world) {
		w.put(".gitignore", ".reclaim\n")
		w.write("src/pay.py")
		w.write("shop.yaml", packagedFunction(128)...)
		testtool.Git(w, ".", "init")
		first := w.commitAs("take payments")
		w.deploy("shop.yaml", packagedFunction(128)...)
		w.put("README.md", "hello")
		w.commitAs("explain the shop")
		u := w.open("").sees("STACK LACKS DEPLOYED BY STATE", "shop 0 ", "ops "+first+" take payments")
		u.press("c").sees("No tracked file differs from " + first)

		w.write("src/vat.py")
		w.commitAs("add VAT")
		u.askGit().sees("shop 1 ", "add VAT").seesNo("explain the shop")
		u.press("enter").sees("new code").types("c").catchUp()
		if args := strings.Join(u.programs[0].Args, " "); !strings.Contains(args, "diff "+first) || !strings.HasSuffix(args, "-- shop.yaml src") {
			w.Errorf("ran %s, want the diff of the template and its code", args)
		}

		testtool.Git(w, ".", "revert", "--no-edit", "HEAD")
		w.open("").sees("shop 0 ")
	})
}

func TestAStackDoesNotLackACommitThatFoundItUnchanged(t *testing.T) {
	inWorld(t, func(w *world) {
		setDelay := func(stack string, seconds int) {
			w.put(stack+".yaml", fmt.Sprintf("Resources: {Jobs: {Type: AWS::SQS::Queue, Properties: {DelaySeconds: %d}}}", seconds))
		}
		const stacks = "stacks: {api: {template: api.yaml}, data: {template: data.yaml}}\n"
		deploy := command.Invocation{Verb: command.Deploy, Targets: []string{"reclaim.yaml"}}
		w.put(".gitignore", ".reclaim\n")
		w.put("reclaim.yaml", stacks)
		setDelay("api", 1)
		setDelay("data", 1)
		testtool.Git(w, ".", "init")
		w.commitAs("open the shop")
		w.runCommand(deploy)
		w.put("reclaim.yaml", stacks+"drift: undo\n")
		setDelay("api", 2)
		w.commitAs("undo drift")
		w.runCommand(deploy)

		setDelay("data", 3)
		w.commitAs("delay the jobs")
		w.open("data.yaml").sees("1 → 3") // This plan replaces the one that has found no changes.
		w.open("").on("data").sees("data 1 ", "delay the jobs")
	})
}

func TestAStageThatWasDeployedInPartNeverLacksNothing(t *testing.T) {
	inWorld(t, func(w *world) {
		w.stagedApp()
		w.deployStages()
		w.setDelay("ApiA", 3)
		w.setDelay("DataA", 3)
		w.commitAs("two edits")
		w.open("").on("Prod").press("enter").on("A").press("space D Y").finish()
		w.hasDelays("Prod", "1 1 3 1")
		w.open("").sees("Prod 1 ")

		w.setDelay("ApiA", 1)
		w.setDelay("DataA", 1)
		w.commitAs("take both back")
		w.runCommand(command.Invocation{Verb: command.Deploy, Targets: []string{".", "Dev/Api"}})
		w.setDelay("ApiB", 5)
		w.runCommand(command.Invocation{Verb: command.Deploy, Targets: []string{".", "Dev/Api"}, Once: command.Once{Only: []string{"B"}}})
		w.setDelay("ApiB", 1)
		u := w.open("").on("Dev").sees("Dev edits ", "not all done")
		u.press("enter").sees("5 → 1")
	})
}

func TestTheKeysOfAStageCoverExactlyItsStacks(t *testing.T) {
	inWorld(t, func(w *world) {
		w.prodLacksTwo()
		w.byHand("UpdateResource", map[string]any{"TypeName": "AWS::SQS::Queue", "Identifier": w.queueOf("Prod", "DataB").ID,
			"PatchDocument": `[{"op": "replace", "path": "/DelaySeconds", "value": 90}]`}, nil)
		u := w.open("").on("Prod")
		u.press("h").sees("Prod history", "validate the basket").seesNo("Dev", "coupons").press("esc")
		u.press("i").sees("Prod resources", "4 resources", "Prod-Api", "Prod-Data").seesNo("Dev").press("esc")
		u.press("d").settle().sees("CHANGED BY SOMEONE 1", "Prod-Data B").press("esc").sees("ci has drift").seesOnce("has drift")
		u.press("o").sees("of Prod").press("esc")
		u.press("L").sees("reclaim logs Prod").press("esc")
		u.press("X").sees("Prod plan", "Prod/Api", "Prod/Data").seesNo("Dev").press("esc")
		u.on("cdk.json").refused("Z").sees("Select the stage")
		u.press("i").sees("8 resources").press("esc")
		u.press("X").sees("Dev/Api", "Prod/Api").sent()
	})
}

func TestTheOrphansOfAStageIncludeThoseOfItsDestroyedStacks(t *testing.T) {
	inWorld(t, func(w *world) {
		w.stagedApp()
		audit, carts := leftover{"Audit", "log group"}, leftover{"Carts", "table"}
		w.put("app/assembly-Dev/Api.yaml", "Resources:\n  "+audit.yaml())
		w.put("app/assembly-Dev/Data.yaml", "Resources:\n  "+carts.yaml())
		w.put("synth.sh", `cp -R app/* "$CDK_OUTDIR"`)
		for _, stack := range shopStacks {
			w.put("app/assembly-Prod/"+stack+".yaml", "Resources:\n  "+logs(stack+"Logs", 7))
		}
		w.deployStages()
		write := carts.write("basket")
		w.byHand(write.Op, write.Params, nil)
		w.open("").on("Dev").press("X D Y").enters("Dev").finish()

		u := w.open("").on("Dev").sees("empty, 2 retained in AWS")
		u.press("o").sees("of Dev", "Audit", "Carts").press("A D Y").finish()
		w.wantDeleted(true, audit)

		u = w.open("").on("Dev").sees("empty, 1 retained in AWS")
		u.press("o").sees("of Dev", "Carts").seesNo("No orphans").press("esc")
		u.on("Prod").press("o").sees("of Prod", "No orphans")
		meant, err := w.as("dev").FindStacks(w.Context(), "Dev")
		w.must(err)
		if len(meant) != len(shopStacks) {
			w.Errorf("Dev means %v, want both of its stacks", meant)
		}

		w.deployStages("Dev/Api")
		w.open("").on("Dev").press("o").sees("of Dev", "Carts")
	})
}

func TestAllStagesAreNeverTheDefault(t *testing.T) {
	inWorld(t, func(w *world) {
		w.stagedApp()
		w.open(".").press("D Y").finish()
		u := w.open("").sees("P plan…").press("P").sees("Dev", "Prod", "all every stack").seesNo("Dev-Api 123")
		u.press("enter").sees("Dev plan", "Nothing to change").press("esc").sees("P plan Dev")
		u.press(":").types("plan Prod").press("enter").sees("Prod plan").press("esc").sees("> Prod", "P plan Prod")
	})
}

func TestAStackThatAReleaseSkippedGoesBackToThatRelease(t *testing.T) {
	inWorld(t, func(w *world) {
		w.stagedApp()
		w.deployStages()
		w.setDelay("DataA", 3)
		skipping := w.commitAs("only the data")
		w.deployStages()
		w.setDelay("ApiA", 60)
		bad := w.commitAs("only the API")
		w.killRun(func(ctx context.Context) func() {
			return w.beginCommand(ctx, command.Invocation{Verb: command.Deploy, Targets: []string{".", "Prod"}})
		}, "SetQueueAttributes")
		time.Sleep(time.Hour)
		u := w.open("").on("Prod").press("enter").sees(skipping + " → " + bad)
		u.press("P Y").finish().press("D Y").finish()
		w.hasDelays("Prod", "60 1 3 1")

		w.open("").on("Prod").press("Z").sees("undoes only the API "+bad, "back to only the data "+skipping).press("D Y").finish()
		w.hasDelays("Prod", "1 1 3 1")
		w.open("").on("Prod").press("h").sees(skipping+` back to "only the data"`, bad+" only the API rolled back")
	})
}

func TestZRollsBackOneStageOfARelease(t *testing.T) {
	for name, isTeam := range map[string]bool{"local": false, "team": true} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				if isTeam {
					w.useTeamStore()
				}
				w.stagedApp()
				w.deployStages()
				w.setDelay("ApiA", 3)
				good := w.commitAs("good")
				w.deployStages()
				w.setDelay("DataA", 60)
				w.commitAs("bad")
				w.deployStages()
				w.setDelay("DataA", 90)
				w.commitAs("fix")
				w.deployStages("Dev")

				u := w.open("").on("Prod").press("Z").sees("Prod rollback").seesNo("Dev").press("D Y").finish()
				w.hasDelays("Prod", "3 1 1 1")
				w.hasDelays("Dev", "3 1 90 1")
				u.press("esc").askGit().sees("Dev 0 ", "Prod held ", good+" good").seesNo("mixed", "needs you")

				w.setDelay("ApiB", 5)
				w.commitAs("unrelated")
				w.deployStages("Prod")
				w.hasDelays("Prod", "3 1 1 1") // The hold stops the unrelated edit too.
				u.askGit().sees("Prod held ")
			})
		})
	}
}

func TestAKilledRollbackOfOneStageResumesOnlyThatStage(t *testing.T) {
	inWorld(t, func(w *world) {
		w.stagedApp()
		w.deployStages()
		w.setDelay("ApiA", 60)
		w.setDelay("DataA", 60)
		w.commitAs("bad")
		w.deployStages()
		bad := w.open("").m.home.stacks[0].Last.ID
		w.killRun(func(ctx context.Context) func() { return w.beginCommand(ctx, command.StageRollback(bad, "Prod")) }, "SetQueueAttributes")
		time.Sleep(time.Hour)

		u := w.open("").sees("Dev 0 ", ">! Prod", "rollback died").press("enter").sees("P continue plans the rest of the rollback").press("P Y").finish()
		u.sees("Prod rollback").seesNo("Dev").press("D Y").finish()
		w.hasDelays("Prod", "1 1 1 1")
		w.hasDelays("Dev", "60 1 60 1")
		u.press("esc").askGit().sees("Dev 0 ", "Prod held ").seesNo("needs you")
	})
}

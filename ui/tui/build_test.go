package tui

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

const builtTemplate = ".aws-sam/build/template.yaml"

// buildFrom adds a build command that copies a template. The build also writes a changing stamp, and counts its runs.
func (w *world) buildFrom(source string) {
	script := "echo >>.builds; cp .builds stamp.txt; mkdir -p .aws-sam/build; cp " + source + " " + builtTemplate
	w.must(os.WriteFile("build.sh", []byte(script), 0o600))
	w.must(os.WriteFile("reclaim.yaml", []byte("build: sh build.sh instead of sam build"), 0o600))
}

// ranBuilds checks how often the build has run since the last check.
func (u *user) ranBuilds(want int) *user {
	u.Helper()
	text, err := os.ReadFile(".builds")
	if !os.IsNotExist(err) {
		u.must(err)
	}
	if got := len(text) - u.buildsSeen; got != want {
		u.Fatalf("%d builds, want %d:\n%s", got, want, u.screen())
	}
	u.buildsSeen = len(text)
	return u
}

func (w *world) openBuilt() *user {
	inv := command.PlanOf(builtTemplate, "shop")
	return w.openWith(&inv).size(120, 40)
}

func TestAFailedBuildShowsItsOutputAndPlansNothing(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.write("template.yaml", logs("PayLogs", 7))
		w.buildFrom("template.yaml")
		u := w.openBuilt().sees("PayLogs", "log group template.yaml:2")
		u.edit("build.sh", "echo", "echo app.ts:3: no such name; exit 1; echo")
		u.notices(".").press("P").sees("app.ts:3: no such name", "Nothing was planned").refused("D")
		u.press("b").sees("Output of the build")
	})
}

func TestAnAnswerBuildsAgainOnlyAfterASave(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		const parameters = "\nParameters: {First: {Type: String}, Second: {Type: String}}"
		w.write("template.yaml", "Jobs: {Type: AWS::SQS::Queue, Properties: {DelaySeconds: 7}}"+parameters)
		w.buildFrom("template.yaml")
		u := w.openBuilt().ranBuilds(1).press("enter").enters("a").settle().ranBuilds(0)
		u.edit("template.yaml", "DelaySeconds: 7", "DelaySeconds: 14")
		u.press("enter").enters("b").settle().ranBuilds(1).press("D Y").finish()

		u.saves("template.yaml", "Jobs", "Tasks").press("P").ranBuilds(1).sees("renamed to Tasks?")
		u.notices(".").press("<keep>").settle().ranBuilds(0).sees("was Jobs").press("down").sees("changed after")
	})
}

func TestTheListOfAFreshCheckoutPlansTheBuiltTemplate(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.write("template.yaml", logs("PayLogs", 7))
		w.buildFrom("template.yaml")
		w.open("").size(120, 40).ranBuilds(0).press("P").ranBuilds(1).sees("log group template.yaml:2")
	})
}

func TestAFreshCloneBuildsATeammatesStack(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.useTeamStore()
		w.write("template.yaml", logs("PayLogs", 7))
		w.buildFrom("template.yaml")
		w.openBuilt().press("D Y").finish()

		clone := w.TempDir()
		w.must(os.CopyFS(clone, os.DirFS(".")))
		w.must(os.RemoveAll(filepath.Join(clone, ".aws-sam")))
		w.Chdir(clone)
		w.dir = clone
		w.write("template.yaml", logs("PayLogs", 14))
		w.open("").on("shop").press("P").sees("7 → 14")
	})
}

func TestAnOldBuildStopsThePlanUntilTheLineIsAdded(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.deploy(builtTemplate, logs("PayLogs", 7))
		w.must(os.Chtimes(builtTemplate, time.Time{}, time.Unix(0, 0)))
		w.write("template.yaml", "# The build drops this line.", logs("PayLogs", 14))
		w.must(os.WriteFile("sam", []byte("#!/bin/sh\ngrep -v '#' template.yaml >"+builtTemplate), 0o700))
		w.Setenv("PATH", w.dir+":"+os.Getenv("PATH"))
		u := w.open(builtTemplate).size(120, 40).sees("Run sam build first", "enter add the line").refused("D")
		u.press("enter").sees("7 → 14", "log group template.yaml:3").press("e").edited("+3", "template.yaml")
	})
}

func TestEOpensTheTypoThatHasFailedTheBuild(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.write("template.yaml", "Pay:", "  Type: AWS::Serverless::Function", "  Properties:", "    Timout: 3")
		const printed = "Error: [InvalidResourceException('Pay', 'property Timout not defined')]\nTraceback:\n  File click/core.py\n"
		w.must(os.WriteFile("printed", []byte(printed), 0o600))
		w.must(os.WriteFile("reclaim.yaml", []byte("build: cat printed; exit 1"), 0o600))
		w.openBuilt().sees("template.yaml:5:", "property Timout not defined").seesNo("click/core.py").press("e").edited("+5", "template.yaml")
	})
}

func TestAReviewOutlastsTheBuildOfAnotherEnvironment(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.write("template.yaml", logs("PayLogs", 7))
		w.buildFrom("template.yaml")
		u := w.openBuilt().sees("PayLogs")
		w.write(builtTemplate, logs("OtherLogs", 14))
		u.m.top().tick()
		u.settle().press("D Y").finish().sees("PayLogs")
	})
}

func TestAnAnswerBuildsAgainAfterAnotherBuild(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.write("template.yaml", logs("PayLogs", 7)+"\nParameters: {Label: {Type: String}}")
		w.buildFrom("template.yaml")
		u := w.openBuilt().ranBuilds(1)
		w.write(builtTemplate, logs("OtherLogs", 14))
		u.press("enter").enters("a").settle().ranBuilds(1).sees("PayLogs")
	})
}

func TestMSavesAConfirmedRename(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", "Jobs: {Type: AWS::SQS::Queue, Properties: {DelaySeconds: 7}}")
		w.write("shop.yaml", "Tasks: {Type: AWS::SQS::Queue, Properties: {DelaySeconds: 7}}")
		u := w.open("shop.yaml").size(120, 40).sees("renamed to Tasks?").refused("M")
		u.press("<keep>").sees("M save rename").press("M").sees("was Jobs").seesNo("M save rename").refused("M")
		w.open("shop.yaml").size(120, 40).sees("was Jobs").seesNo("renamed to Tasks?").press("D Y").finish()
	})
}

func TestTheNoticeOfAnExpansionEndsWithThePlan(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("shop.yaml", logs("PayLogs", 7))
		u := w.open("shop.yaml")
		u.send(keyPress("P"))
		u.m.tell(capital(words.MacroExpanding.With("TeamMacro", "reclaim-expand-1").String()))
		if screen := u.settle().screen(); strings.Contains(screen, "TeamMacro") {
			w.Errorf("the notice has stayed:\n%s", screen)
		}
	})
}

package tui

import (
	"fmt"
	"os"
	"testing"

	"reclaim/engine/support/command"
)

// deployStage deploys app.yaml with another retention, as the user.
func (w *world) deployStage(stage string, days int) {
	w.write("app.yaml", fmt.Sprintf(stageLogs, days))
	w.deployAsUser(command.PlanOf("app.yaml", stage))
}

func TestANewUIPlansTheOnlyStackThatTheUserDeploys(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deployStage("staging", 7)
		w.deployCommand(command.PlanOf("app.yaml", "prod"))
		w.edit("app.yaml", "Days: 7", "Days: 14")
		w.openWith(new(command.PlanOf("app.yaml", "prod"))).sees("7 → 14") // A look at production changes nothing.
		w.open("").sees(">~ staging", "P plan staging").press("P D Y").finish()
		w.wantRetention("staging", 14)
		w.wantRetention("prod", 7)
	})
}

func TestScreensOfANewUIAfterARelease(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deployStage("staging", 3)
		w.deployStage("staging", 7)
		w.deployStage("prod", 7)
		w.edit("app.yaml", "Days: 7", "Days: 14")
		u := w.open("").sees("P plan…").press("v v h esc").sees("P plan…")
		u.press("P").sees("Plan which stack?", "> staging").picture("plan-which").press("D Y").sees("Plan which stack?")
		u.press("enter D Y").finish().sees("P plan staging")
		w.wantRetention("staging", 14)
		w.wantRetention("prod", 7)

		w.open("").press("j k").sees("P plan prod")
	})
}

func TestAReleaseIsForgottenAfterTenOtherDeploys(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deployStage("prod", 7)
		for _, days := range []int{1, 3, 5, 7, 14, 30, 60, 90, 120} {
			w.deployStage("staging", days)
		}
		w.open("").sees("P plan…")
		w.deployStage("staging", 150)
		w.open("").sees("P plan staging")
	})
}

func TestANewUIRepeatsTheUsualPartOfAnApp(t *testing.T) {
	inWorld(t, func(w *world) {
		w.cdkStages()
		edit := func(from, to string) {
			for _, name := range []string{"Api", "Data", "Prod"} {
				w.edit("src/"+name+".yaml", "Days: "+from, "Days: "+to)
			}
		}
		edit("7", "14")
		w.deployAsUser(command.Invocation{Targets: []string{".", "Api"}})
		edit("14", "30")
		w.open("").sees("P plan Api, Data").press("P D Y").finish()
		w.wantRetention("Data", 30)
		w.wantRetention("Prod", 7)

		w.deployAsUser(command.PlanOf(".", ""))
		w.open("").press("P").sees("> Api, Data").press("G").sees("> all")
	})
}

func TestTheMenuPlansAStackOfThisFoldersAppThatOnlyAPipelineHasDeployed(t *testing.T) {
	inWorld(t, func(w *world) {
		w.must(os.Mkdir("../job", 0o700))
		w.Chdir("../job")
		w.cdkStages()
		w.must(os.RemoveAll("cdk.out"))
		w.must(os.CopyFS(w.dir, os.DirFS(".")))
		w.Chdir(w.dir)
		w.edit("src/Prod.yaml", "Days: 7", "Days: 14")
		w.open("").press("P").sees("Plan which stack?").press("j j enter").sees("7 → 14", "P plan Prod")
	})
}

package scenarios

import (
	"fmt"
	"testing"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
	"reclaim/store"
	"reclaim/store/bucket"
)

// planTopics plans a stack that has one topic for each display name.
func (w world) planTopics(stack string, titles ...string) *prepare.Change {
	w.Helper()
	change, err := rig.Plan(w.Context(), w.App, rig.Request{Target: w.writeTopics(stack, titles...)})
	w.Must(err)
	return change
}

func (w world) writeTopics(stack string, titles ...string) (path string) {
	text := "Resources:\n"
	for i, title := range titles {
		text += fmt.Sprintf("  Topic%d: {Type: AWS::SNS::Topic, Properties: {DisplayName: %s}}\n", i, title)
	}
	return w.WriteFile(stack+".yaml", text)
}

func (w world) deployTopics(stack string, titles ...string) record.StackID {
	w.Helper()
	change := w.planTopics(stack, titles...)
	w.Apply(change, rig.Approved(change), deploy.ExitDone)
	return change.Plan.Stack
}

// wantOvertaken checks the refusal of a plan, and that the stack has exactly one refused run, which is its last.
func (w world) wantOvertaken(err error, stack record.StackID, id string) {
	w.Helper()
	if err == nil || workspace.ExitCode(err) != deploy.ExitBlocked {
		w.Fatalf("the plan was not refused: %v", err)
	}
	w.wantText(err.Error(), words.PlanOvertaken.With(id, stack.Name).String())
	runs, err := w.App.Runs(w.Context(), stack)
	w.Must(err)
	if !runs[len(runs)-1].Refused || runs[len(runs)-2].Refused {
		w.Errorf("the runs do not end with one refusal: %+v", runs)
	}
}

// S17
func TestAPlanThatIsOvertakenAtThePromptSendsNothing(t *testing.T) {
	inWorld(t, func(w world) {
		stack := w.deployTopics("club", "a", "a")
		mine := w.planTopics("club", "mine", "a")
		w.deployTopics("club", "a", "theirs")
		_, err := rig.Apply(w.Context(), w.App, mine, rig.Approved(mine), prepare.Control{})
		w.wantOvertaken(err, stack, "Topic1")
		w.wantText(err.Error(), "Next: reclaim deploy ")
		w.wantSent("SetTopicAttributes", 1)
	})
}

// S17
func TestADestroyIsRefusedIfTheStackHasGainedAResource(t *testing.T) {
	inWorld(t, func(w world) {
		stack := w.deployTopics("club", "a")
		destroy, err := rig.PlanDestroy(w.Context(), w.App, stack)
		w.Must(err)
		w.deployTopics("club", "a", "theirs")
		_, err = rig.Apply(w.Context(), w.App, destroy, rig.Approved(destroy), prepare.Control{})
		w.wantOvertaken(err, stack, "Topic1")
		w.wantSent("DeleteTopic", 0)
	})
}

// S17
func TestAnOvertakenStackWithoutChangesLeavesItsReleaseUnfinished(t *testing.T) {
	inWorld(t, func(w world) {
		w.deployTopics("data", "a")
		web := w.deployTopics("web", "a")
		w.writeTopics("data", "mine")
		app := w.WriteFile("reclaim.yaml", "stacks: {data: {template: data.yaml}, web: {template: web.yaml}}")
		w.App.Parallel = 1 // The stacks run in order.
		inv := command.Invocation{Verb: command.Deploy, Targets: []string{app}, Allow: command.Allow{Yes: true}}
		plans, err := w.App.Planner.Open(w.Context(), inv)
		w.Must(err)
		proposal, err := w.App.Runner.Propose(w.Context(), plans)
		w.Must(err)

		w.deployTopics("web", "theirs")
		var last *runner.StackRun
		_, err = w.App.Runner.Run(w.Context(), proposal, runner.Hooks{Ended: func(r *runner.StackRun) { last = r }})
		w.Must(err)
		w.wantOvertaken(last.Err, web, "Topic0")
	})
}

// S17
func TestAStackWithoutChangesIsOvertakenByADeployFromAnotherMachine(t *testing.T) {
	inWorld(t, func(w world) {
		folder := w.TempDir()
		team := &store.Team{URL: "file://" + folder, Bucket: bucket.Folder(folder)}
		_, err := store.Init(w.Context(), store.Place{Dir: w.TempDir(), Team: team}, nil)
		w.Must(err)
		plansOnNewMachine := func(title string) (apply func() error) {
			machine := rig.NewApp(w.Dir, w.Cloud)
			w.Cleanup(func() { w.Must(machine.Close()) })
			machine.StorePath = team.URL
			machine.OpenStore = func(_ string, o workspace.StoreOptions) (workspace.Store, error) {
				return store.Open(w.TempDir(), store.Options{Team: team, ReadOnly: o.ReadOnly})
			}
			change, err := rig.Plan(w.Context(), machine, rig.Request{Target: w.writeTopics("web", title)})
			w.Must(err)
			return func() error {
				_, err := rig.Apply(w.Context(), machine, change, rig.Approved(change), prepare.Control{})
				return err
			}
		}
		w.Must(plansOnNewMachine("a")())
		applyUnchanged := plansOnNewMachine("a")
		w.Must(plansOnNewMachine("theirs")())

		err = applyUnchanged()
		w.wantText(fmt.Sprint(err), words.PlanOvertaken.With("Topic0", "web").String())
		w.wantSent("SetTopicAttributes", 1)
	})
}

// S100. The older job has passed every check before the newer one deploys, and both change the same topic.
func TestAJobIsRefusedUnderItsLockIfANewerCommitHasPassedIt(t *testing.T) {
	inWorld(t, func(w world) {
		w.App.Getenv = func(name string) string { return map[string]string{"CI": "true"}[name] }
		testtool.Git(w, w.Dir, "init")
		planCommit := func(title string) *prepare.Change {
			testtool.Git(w, w.Dir, "add", w.writeTopics("club", title))
			testtool.Git(w, w.Dir, "commit", "--message", title)
			return w.planTopics("club", title)
		}
		first := planCommit("first")
		w.Apply(first, rig.Approved(first), deploy.ExitDone)
		older, newer := planCommit("older"), planCommit("newer")
		w.Apply(newer, rig.Approved(newer), deploy.ExitDone)

		_, err := rig.Apply(w.Context(), w.App, older, rig.Approved(older), prepare.Control{})
		w.wantText(fmt.Sprint(err), "a pipeline has deployed a newer commit to club")
		w.wantSent("SetTopicAttributes", 1)
		runs, err := w.App.Runs(w.Context(), older.Plan.Stack)
		w.Must(err)
		if last := runs[len(runs)-1]; !last.Refused {
			w.Errorf("the last run is no refusal: %+v", last)
		}
	})
}

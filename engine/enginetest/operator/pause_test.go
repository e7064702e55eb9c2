//go:build long

package operator

import (
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
	"reclaim/ui/cli"
)

// A terminalUser says what happens at the terminal while a command runs.
type terminalUser struct {
	types      string
	ctrlCAfter time.Duration // 0 if the user does not interrupt
	ci         string        // the value of $CI
}

// onTerminal runs a command with a terminal, and returns its exit code and all that it prints.
func (w *world) onTerminal(user terminalUser, args line) (exit int, shown string) {
	life, ctx := rig.NewLife(func() bool { return false })
	defer life.End()
	a := rig.NewApp(w.dir, &process{cloud: w.cloud, life: life})
	variables := map[string]string{"RECLAIM_STORE": a.StorePath, "AWS_REGION": region, "TERM": "dumb", "CI": user.ci}
	a.Getenv = func(name string) string { return variables[name] }
	signals := make(chan os.Signal, 1)
	if user.ctrlCAfter > 0 {
		time.AfterFunc(user.ctrlCAfter, func() { signals <- os.Interrupt })
	}
	screen := must(os.CreateTemp(w.dir, "screen"))
	program := cli.App{
		Env: a.Env, Stdin: strings.NewReader(user.types), Stdout: screen, Stderr: screen,
		Terminal: cli.Terminal{In: true, Out: true, Width: 200},
		Signals:  func() (<-chan os.Signal, func()) { return signals, func() {} },
	}
	exit = program.Run(ctx, args)
	check(screen.Close())
	time.Sleep(rest)
	return exit, string(must(os.ReadFile(screen.Name())))
}

func TestAPersonHasTimeToStopACommandThatAsksNothing(t *testing.T) {
	asking := line{"destroy", "news"}
	approved := asking.with("--allow-delete", "*")
	for name, c := range map[string]struct {
		args   line
		user   terminalUser
		pauses bool
		exit   int
	}{
		"the user stops it":      {approved, terminalUser{ctrlCAfter: 9 * time.Second}, true, deploy.ExitInterrupted},
		"the pause reads no key": {approved, terminalUser{types: "no\n"}, true, deploy.ExitDone},
		"with --yes":             {approved.with("--yes"), terminalUser{}, false, deploy.ExitDone},
		"in CI":                  {approved, terminalUser{ci: "true"}, false, deploy.ExitDone},
		"after a question":       {asking, terminalUser{types: "news\n"}, false, deploy.ExitDone},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newWorld(false)
				defer w.close()
				w.write(shop, map[string]tree{"news.json": {"Resources": tree{"Topic": tree{"Type": "AWS::SNS::Topic"}}}})
				if r := w.change(shop, line{"deploy", w.path(shop, "news.json")}, mishap{}); !r.succeeded() {
					t.Fatalf("the deploy failed: %v", r.problems())
				}

				sent := len(w.cloud.LogAfter(0))
				exit, shown := w.onTerminal(c.user, c.args)
				_, afterPlan, _ := strings.Cut(shown, "Topic")
				pauses := testtool.Says(afterPlan, words.StartsSoon.With(10))
				isDeleted := slices.ContainsFunc(w.cloud.LogAfter(sent), func(r awssim.Request) bool { return r.Changing })
				if exit != c.exit || pauses != c.pauses || isDeleted != (c.exit == deploy.ExitDone) {
					t.Errorf("exit %d, pauses: %t, deleted: %t\n%s", exit, pauses, isDeleted, shown)
				}
			})
		})
	}
}

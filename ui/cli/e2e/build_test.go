package e2e

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/providers/awssim"
)

// generator builds made.yaml from days.txt. It also writes a file that is the same each time, and output that git ignores.
// If .save exists, the user saves that as days.txt during the build, and then .next during the next build.
const generator = `days=$(cat days.txt)
echo >>.builds
if [ -e .save ]; then mv .save days.txt; fi
if [ -e .next ]; then mv .next .save; fi
test "$days" != typo || exit 1
echo same >stamp.txt
mkdir -p dist && cp .builds "dist/$$.js"
echo "Resources: {Logs: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: app, RetentionInDays: $days}}}" >made.yaml`

func (w *world) read(name string) string {
	w.t.Helper()
	text, err := os.ReadFile(w.path(name))
	must(w.t, err)
	return string(text)
}

// Each round names the files that started it, so a round that a build's output has started fails the next check.
func TestWatchBuildsEachSaveOnceAndIgnoresTheOutput(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	testtool.Git(t, w.dir, "init", "--quiet")
	w.file(".gitignore", "dist\ntmp\nhome\nlocal.json")
	w.file("generate.sh", generator)
	w.file("days.txt", "1")
	w.file("local.json", "[]")
	w.file("made.yaml", retention(1))
	w.file("reclaim.yaml", "stacks: {app: {template: made.yaml}}")
	p := w.watch("app", "--yes", "--parameters", "file://local.json")
	p.deploys(": up to date")

	w.save("reclaim.yaml", "stacks: {app: {template: made.yaml, build: sh generate.sh}}")
	p.deploys("changed: reclaim.yaml\n", ": up to date")
	p.deploys("changed: stamp.txt\n", ": up to date") // One build cannot tell its output from a save.

	w.save("days.txt", "typo")
	p.deploys("changed: days.txt\n", "failed", "NOT up to date")
	w.file(".save", "5")
	w.file(".next", "7")
	w.save("days.txt", "3")
	p.deploys("changed: days.txt\n", " update ", ": up to date")
	p.deploys("changed: days.txt\n", " update ", ": up to date")
	p.deploys("changed: days.txt\n", " update ", ": up to date")

	w.file("dist/by-hand.js", "no source")
	must(t, os.Mkdir(w.path("node_modules"), 0o700))
	w.file("node_modules/index.js", "no source")
	w.file(".hidden", "no source")
	w.file("watch.log", "what tee has copied from watch")
	w.save("local.json", "[ ]")
	p.deploys("changed: local.json\n", ": up to date")
	if builds := strings.Count(w.read(".builds"), "\n"); builds != 7 {
		t.Errorf("%d builds, want 7", builds)
	}
}

func TestWatchEndsASeriesOfBuildsThatWriteNewFiles(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	w.file("app.yaml", retention(1))
	w.file("reclaim.yaml", "build: touch $$.js")
	p := w.watch("app.yaml", "--yes")
	for range 4 {
		p.deploys(": up to date")
	}
	p.deploys(".js changed during this build", "perhaps NOT up to date")
}

func TestAFailedOrCancelledBuildLeavesNoProcess(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	for _, ending := range []string{"exit 1", "wait"} {
		w := newWorld(t)
		w.file("app.yaml", retention(1))
		w.file("reclaim.yaml", "build: mkfifo held; (exec 3>held; touch started; exec sleep 600) & until [ -e started ]; do sleep 0.1; done; "+ending)
		p := w.start("plan", "app.yaml")
		w.until("the build has begun", func() bool { return exists(w.path("held")) })
		held, err := os.Open(w.path("held"))
		must(t, err)
		if ending == "wait" {
			p.signal(syscall.SIGTERM)
		}
		if code := p.wait(); code == 0 || p.stdout.String() != "" {
			t.Errorf("%s: exit %d with the plan %q", ending, code, p.stdout.String())
		}
		hang := time.AfterFunc(time.Minute, func() { held.Close() })
		_, err = held.Read(make([]byte, 1)) // A pipe ends when its last writer has gone.
		if !errors.Is(err, io.EOF) {
			t.Errorf("%s: the build's child is still running: %v", ending, err)
		}
		hang.Stop()
		held.Close()
	}
}

// oldSAMBuild writes a SAM project whose template has 3 days, and whose build still has 1.
func (w *world) oldSAMBuild() {
	w.file("template.yaml", retention(3))
	must(w.t, os.MkdirAll(w.path(".aws-sam/build"), 0o700))
	built := w.file(".aws-sam/build/template.yaml", retention(1))
	must(w.t, os.Chtimes(built, time.Time{}, time.Now().Add(-time.Hour)))
}

func TestWatchIsNotUpToDateWithAnOldBuild(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	w.oldSAMBuild()
	p := w.watch("--yes")
	p.deploys("build: sam build", "NOT up to date")
	w.save(".aws-sam/build/template.yaml", retention(3))
	p.deploys("create  Logs", ": up to date")
}

func TestOnlyAPersonIsOfferedTheBuildCommand(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t).enter()
	t.Chdir(w.dir)
	w.oldSAMBuild()
	must(t, os.Chmod(w.file("sam", "#!/bin/sh\ncp template.yaml .aws-sam/build"), 0o700))
	t.Setenv("PATH", w.dir+":"+os.Getenv("PATH"))
	const question = "Add the line"

	_, _, inPipeline := atTerminal(w.dir, "true", []string{"yes"}, "plan")
	_, _, withYes := person(t, w.dir, []string{"yes"}, "deploy", "--yes")
	_, _, ofGraph := person(t, w.dir, []string{"yes"}, "graph")
	if asked := inPipeline + withYes + ofGraph; strings.Contains(asked, "approve") {
		t.Errorf("a question was asked:\n%s", asked)
	}
	code, out, asked := person(t, w.dir, []string{"no"}, "plan")
	wants(t, "a declined offer", strings.Join(strings.Fields(asked+out), " "), question, "Run sam build first")
	if code != 4 || exists(w.path("reclaim.yaml")) {
		t.Fatalf("exit %d, or the declined line was saved", code)
	}
	code, out, _ = person(t, w.dir, []string{"yes", "yes"}, "deploy")
	if code != 0 || strings.Contains(out, "caveat") || w.sent("PutRetentionPolicy") != 1 || w.read("reclaim.yaml") != "build: sam build\n" {
		t.Errorf("exit %d with %q:\n%s", code, w.read("reclaim.yaml"), out)
	}
}

// stageBuild copies the code and the template, and marks both with the environment. It starts by deleting the last build.
const stageBuild = `out=.aws-sam/build
rm -rf $out && mkdir -p $out/Orders && cp src/app.py $out/Orders
echo "$RECLAIM_CONFIG_ENV" >$out/Orders/stage.txt
sed "s/STAGE/$RECLAIM_CONFIG_ENV-$(cat $out/Orders/app.py)/" template.yaml >$out/template.yaml`

const stageTemplate = `Resources:
  Role: {Type: AWS::IAM::Role, Properties: {AssumeRolePolicyDocument: {Version: "2012-10-17", Statement: [
    {Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: sts:AssumeRole}]}}}
  Orders: {Type: AWS::Lambda::Function, Properties: {FunctionName: !Ref AWS::StackName, Description: STAGE, Code: Orders,
    Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: app.run}}
`

func TestEachEnvironmentOfOneFolderEndsWithItsOwnBuildOfTheLastSave(t *testing.T) { // S52
	testtool.Concurrent(t)
	w := newWorld(t).enter()
	t.Chdir(w.dir)
	testtool.Git(t, w.dir, "init", "--quiet")
	w.file(".gitignore", "tmp\nLibrary")
	must(t, os.Mkdir(w.path("src"), 0o700))
	w.file("src/app.py", "0")
	w.file("template.yaml", stageTemplate)
	w.file("build.sh", stageBuild)
	w.file("reclaim.yaml", "build: sh build.sh")
	var config string
	for _, env := range []string{"dev", "test", "prod"} {
		config += fmt.Sprintf("[%s.deploy.parameters]\nstack_name = %[1]q\n", env)
	}
	w.file("samconfig.toml", config)
	hasSave := func(env, save string) bool {
		return slices.ContainsFunc(w.sim.State().Functions, func(f *awssim.Function) bool { return f.Name == env && f.Description == env+"-"+save })
	}
	watchers := []*watcher{w.watch("--config-env", "dev", "--yes"), w.watch("--config-env", "test", "--yes")}
	for _, save := range []string{"1", "2", "3", "4"} { // Each save falls into the work of the watcher that is behind.
		w.save("src/app.py", save)
		w.until("a watcher has deployed "+save, func() bool { return hasSave("dev", save) || hasSave("test", save) })
	}
	w.save("src/app.py", "last")

	keyboard, shown, exit := w.startAtTerminal([]string{"deploy", "--config-env", "prod"})
	w.until("the review is open", func() bool { return strings.Contains(shown.String(), "type yes") })
	w.save("notes.txt", "makes both watchers build during the review")
	for _, p := range watchers {
		w.until("a watcher has built again", func() bool {
			_, since, _ := strings.Cut(p.stderr.String(), "notes.txt")
			return strings.Contains(since, ": up to date")
		})
		p.kill()
	}
	must(t, os.RemoveAll(w.path(".aws-sam")))
	_, err := keyboard.WriteString("yes\n")
	must(t, err)
	if code := <-exit; code != 0 {
		t.Fatalf("exit %d:\n%s", code, shown)
	}
	for _, env := range []string{"dev", "test", "prod"} {
		if !hasSave(env, "last") {
			t.Errorf("%s lacks its own template of the last save", env)
		}
		w.exits(0, "plan", env, "--detailed-exitcode") // A build of its own has the code that is deployed.
	}
}

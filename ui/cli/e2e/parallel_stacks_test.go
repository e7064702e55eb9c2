package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/providers/awssim"
	"reclaim/store/s3test"
)

// fourStacks writes an assembly of four stacks with a role each. A, B and C are independent, and D comes after A.
func (w *world) fourStacks() {
	must(w.t, os.Mkdir(w.path("out"), 0o700))
	artifacts := map[string]any{}
	for _, name := range []string{"A", "B", "C", "D"} {
		w.file("out/"+name+".json", `{"Resources": {"Role": {"Type": "AWS::IAM::Role", "Properties": {"RoleName": "`+name+`",
			"AssumeRolePolicyDocument": {"Statement": [{"Effect": "Allow", "Principal": {"Service": "lambda.amazonaws.com"}, "Action": "sts:AssumeRole"}]}}}}}`)
		stack := map[string]any{"type": "aws:cloudformation:stack", "properties": map[string]string{"templateFile": name + ".json"}}
		if name == "D" {
			stack["dependencies"] = []string{"A"}
		}
		artifacts[name] = stack
	}
	manifest, err := json.Marshal(map[string]any{"artifacts": artifacts})
	must(w.t, err)
	w.file("out/manifest.json", string(manifest))
}

var deployFour = []string{"deploy", "out", "--yes", "--scope", scope}

// threeUnderWay starts a command, and returns once the cloud delays its answer to three calls of an operation.
func (w *world) threeUnderWay(operation string, args ...string) (p *process, release func()) {
	w.t.Helper()
	release = w.stall(operation)
	p = w.start(args...)
	w.until("three stacks are under way", func() bool { return w.sent(operation) == 3 })
	return p, release
}

// targets returns what the calls of an operation were about, in the order of their arrival.
func (w *world) targets(operation string) (targets []string) {
	for _, r := range w.sim.Log() {
		if r.Operation == operation {
			targets = append(targets, r.Target)
		}
	}
	return targets
}

// exitsByStack reads an app's JSON as "A=0 B=1".
func exitsByStack(t *testing.T, r result) string {
	t.Helper()
	var app struct{ Stacks []answer }
	r.decode(t, &app)
	var exits []string
	for _, s := range app.Stacks {
		name, _, _ := strings.Cut(s.Stack, "@")

		exits = append(exits, fmt.Sprint(name, "=", s.Exit))
	}
	return strings.Join(exits, " ")
}

func TestIndependentStacksRunTogetherWithOneIdentityCheck(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	w.fourStacks()
	p, release := w.threeUnderWay("CreateRole", append(deployFour, "--json", "--events", "run.ndjson")...)
	release()
	r := p.result()
	if got := exitsByStack(t, r); got != "A=0 B=0 C=0 D=0" {
		t.Fatalf("the stacks ended as %q\n%s", got, r.stderr)
	}
	if created := w.targets("CreateRole"); created[3] != "D" {
		t.Errorf("roles were created in the order %v, want D last", created)
	}
	if checks := w.sent("GetCallerIdentity"); checks != 1 {
		t.Errorf("%d checks of the identity, want one", checks)
	}
	wants(t, "the progress", r.stderr, "A:Role", "D:Role")

	text, err := os.ReadFile(w.path("run.ndjson"))
	must(t, err)
	last := map[string]int{}
	for line := range strings.Lines(string(text)) {
		var e struct {
			N     int
			RunID string `json:"execution"`
		}
		must(t, json.Unmarshal([]byte(line), &e))
		if e.N != last[e.RunID]+1 {
			t.Fatalf("event %d of %s follows %d", e.N, e.RunID, last[e.RunID])
		}
		last[e.RunID] = e.N
	}
	if len(last) != 4 {
		t.Errorf("the events are of %d runs, want four", len(last))
	}

	p, release = w.threeUnderWay("DeleteRole", "destroy", "out", "--yes", "--scope", scope, "--allow-delete", "*")
	release()
	if code, deleted := p.wait(), w.targets("DeleteRole"); code != 0 || deleted[3] != "A" {
		t.Errorf("exit %d after deleting %v, want A last\n%s", code, deleted, p.stderr.String())
	}
}

func TestStacksShareTheSessionOfTheirRole(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	w.fourStacks()
	w.file("deployer.yaml", `Resources: {Role: {Type: AWS::IAM::Role, Properties: {RoleName: deployer,
  AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Principal: {AWS: "arn:aws:iam::123456789012:root"}, Action: sts:AssumeRole}]}}}}`)
	w.exits(0, "deploy", "deployer.yaml", "--yes", "--scope", scope)
	w.exits(0, append(deployFour, "--role-arn", "arn:aws:iam::123456789012:role/deployer")...)
	if w.sent("AssumeRole") != 1 {
		t.Errorf("the role was assumed %d times, want once", w.sent("AssumeRole"))
	}
}

func TestAnOutcomeThatFollowsAnotherStacksNamesItsOwn(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	w.fourStacks()
	w.exits(0, "deploy", "out", "A", "--yes", "--scope", scope)
	w.file("out/B.json", `{"Resources": {"Logs": {"Type": "AWS::Logs::LogGroup"}}}`)
	wants(t, "the outcomes", w.exits(0, "deploy", "out", "A", "B", "--yes", "--scope", scope).stdout, "no changes in A (--all shows more).\n\n== B\n")
}

func TestASavedAppKeepsTheOrderOfItsStacks(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	w.fourStacks()
	w.exits(0, "plan", "out", "--out", "ci.plan")
	p, release := w.threeUnderWay("CreateRole", "deploy", "ci.plan", "--yes", "--scope", scope)
	release()
	if code, created := p.wait(), w.targets("CreateRole"); code != 0 || created[3] != "D" {
		t.Errorf("exit %d after creating %v, want D last\n%s", code, created, p.stderr.String())
	}
}

func TestAFailedStackStartsNoOtherAndLetsThoseUnderWayFinish(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	w.fourStacks()
	w.sim.AddFault(awssim.Fault{Operation: "CreateLogGroup", Kind: awssim.Denied})
	w.file("out/B.json", `{"Resources": {"Logs": {"Type": "AWS::Logs::LogGroup"}}}`)
	release := w.stall("CreateRole")
	p := w.start(append(deployFour, "--json")...)
	w.until("B has failed", func() bool { return strings.Contains(p.stderr.String(), "B: ") && w.sent("CreateRole") == 2 })
	w.until("B has ended", func() bool { return strings.Contains(w.run("history", "B", "--json").stdout, `"exit":1`) })
	release()
	r := p.result()
	if got := exitsByStack(t, r); got != "A=0 B=1 C=0" || r.code != 1 || slices.Contains(w.targets("CreateRole"), "D") {
		t.Errorf("exit %d; the stacks ended as %q, after creating %v", r.code, got, w.targets("CreateRole"))
	}
	wants(t, "the reply", r.stdout, "not started: D")
}

func TestAnInterruptDrainsEveryStack(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	w.fourStacks()
	p, release := w.threeUnderWay("CreateRole", deployFour...)
	p.signal(syscall.SIGINT)
	w.until("all three drain", func() bool { return drains(w.dir) == 3 })
	release()
	r := p.result()
	if r.code != 130 || w.sent("CreateRole") != 3 {
		t.Fatalf("exit %d after %d creates\n%s", r.code, w.sent("CreateRole"), r.stderr)
	}
	wants(t, "the end", r.stdout+r.stderr, "== A", "== C", "not started: D")
	w.exits(0, deployFour...) // no lock is left, and nothing is uncertain
	if w.sent("CreateRole") != 4 {
		t.Errorf("%d creates, want one for each stack", w.sent("CreateRole"))
	}
}

func TestAKillWithSeveralStacksUnderWayIsRecovered(t *testing.T) { // S6, S33
	testtool.Concurrent(t)
	t.Parallel()
	killAndResume := func(t *testing.T, w *world) {
		w.fourStacks()
		p, release := w.threeUnderWay("CreateRole", deployFour...)
		p.kill()
		release()
		w.exits(5, deployFour...)
		w.exits(0, append(deployFour, "--resume")...)
		if created := slices.Sorted(slices.Values(w.targets("CreateRole"))); !slices.Equal(created, []string{"A", "B", "C", "D"}) {
			t.Errorf("created %v, want each role once", created)
		}
		w.exits(0, "plan", "out", "--detailed-exitcode")
		w.exits(0, "state", "check")
	}
	t.Run("local store", func(t *testing.T) {
		t.Parallel()
		killAndResume(t, newSlowWorld(t))
	})
	t.Run("team store", func(t *testing.T) {
		t.Parallel()
		runner := newSlowWorld(t).teammate(s3test.MinIO(t), "together")
		runner.exits(0, "store", "init", "--yes")
		killAndResume(t, runner)
	})
}

package e2e

import (
	"strings"
	"testing"

	"reclaim/providers/awssim"
)

// answering runs a command at a terminal, types each word of typed as a line, and checks the exit code.
func (w *world) answering(typed string, exit int, args ...string) {
	w.t.Helper()
	if code, out, asked := person(w.t, w.dir, strings.Fields(typed), args...); code != exit {
		w.t.Fatalf("%v, typing %q: exit %d, want %d\n%s%s", args, typed, code, exit, out, asked)
	}
}

// S15
func TestRecoverTakesOverAnEnteredIDOnlyOnceItIsConfirmed(t *testing.T) {
	w := newWorld(t).enter()
	file := w.file("api.yaml", "Resources: {Api: {Type: AWS::ApiGatewayV2::Api, Properties: {Name: shop, ProtocolType: HTTP}}}")
	w.sim.AddFault(awssim.Fault{Operation: "CreateApi", Kind: awssim.NotExecutedUnanswered})
	w.answering("yes", 3, "deploy", file, "--strict")
	must(t, w.sim.Do(awssim.Action{Op: "CreateApi", Params: map[string]any{"name": "shop", "protocolType": "HTTP"},
		Tags: map[string]string{"reclaim:store": "other"}}))
	id, before := w.sim.State().Apis[0].ID, w.changes()
	w.answering("enter-id "+id+" take-over no", 3, "recover", "api")
	w.answering("", 1, "recover", "api", "--decide", "Api=enter-id")
	if w.changes() != before {
		t.Fatal("a change was sent without a confirmation")
	}
	w.answering("", 0, "recover", "api", "--decide", "Api=enter-id:"+id)
	w.answering("", 0, "plan", file, "--detailed-exitcode")
}

// S90
func TestDeletingARetainedResourceAsksOnceAndNoKeepsItsTombstone(t *testing.T) {
	w := newWorld(t).enter()
	w.answering("yes", 0, "deploy", w.file("app.yaml", "Resources: {Logs: {Type: AWS::Logs::LogGroup, DeletionPolicy: Retain, Properties: {LogGroupName: app}}}"))
	w.answering("", 0, "destroy", "app", "--yes")
	must(t, w.sim.Do(awssim.Action{Op: "CreateLogStream", Region: "eu-west-1", Params: map[string]any{"logGroupName": "app", "logStreamName": "a"}}))
	w.answering("yes", 1, "orphans", "resolve", "app", "Logs", "reclaim")
	w.answering("yes", 1, "orphans", "resolve", "app", "Logs", "delete")
	w.exits(4, "orphans", "resolve", "app", "Logs", "delete", "--yes", "--allow-delete", "Logs", "--scope", scope)
	w.answering("no", 1, "orphans", "resolve", "app", "Logs", "delete", "--allow-delete", "Logs")
	w.answering("", 4, "orphans", "resolve", "app", "Logs", "delete", "--allow-delete", "Logs", "--yes")
	wants(t, "the orphans", w.exits(0, "orphans").stdout, "kept on purpose")
	refused := w.sent("DeleteLogGroup")
	w.answering("Logs", 0, "orphans", "resolve", "app", "Logs", "delete")
	if approved := w.sent("DeleteLogGroup"); refused != 0 || approved != 1 {
		t.Errorf("%d deletes before the approval and %d after, want 0 and 1", refused, approved)
	}
}

func TestASavedTakeOverNeedsMoreThanYes(t *testing.T) {
	w := newWorld(t).enter()
	w.file("page", "theirs")
	file := w.file("site.yaml", "Resources: {Page: {Type: Std::FS::File, Properties: {Path: ./page, Content: ours}}}")
	w.answering("", 0, "plan", file, "--take-over", "Page", "--out", w.path("site.plan"))
	w.answering("yes", 1, "deploy", w.path("site.plan"))
	w.answering("Page", 0, "deploy", w.path("site.plan"))
	w.answering("", 0, "plan", file, "--detailed-exitcode")
}

// S53
func TestAPlanAsksOnceBeforeItExpandsMacros(t *testing.T) {
	w := newWorld(t).enter()
	t.Chdir(w.dir) // reclaim.yaml is written here
	w.sim.AddMacro("Logs", awssim.Recorded(w.file("result", "Resources: {Logs: {Type: AWS::Logs::LogGroup}}")))
	file := w.file("app.yaml", "Transform: Logs")
	if w.answering("no", 1, "plan", file); w.changes() > 0 {
		t.Fatal("a change was sent without consent")
	}
	w.answering("yes", 0, "plan", file)
	w.answering("", 2, "plan", file, "--detailed-exitcode")
}

// S25, S90
func TestDeletingSeveralOrphansAsksOnceForTheNamesOfThoseWithData(t *testing.T) {
	w := newWorld(t).enter()
	w.answering("yes", 0, "deploy", w.file("app.yaml", `Resources:
  Jobs: {Type: AWS::SQS::Queue, DeletionPolicy: Retain}
  Logs: {Type: AWS::Logs::LogGroup, DeletionPolicy: Retain}`))
	w.answering("", 0, "destroy", "app", "--yes")
	w.answering("app", 1, "orphans", "resolve", "app", "Jobs,Logs", "delete")
	refused := w.sent("DeleteQueue") + w.sent("DeleteLogGroup")
	w.answering("Jobs", 0, "orphans", "resolve", "app", "Jobs,Logs", "delete")
	if approved := w.sent("DeleteQueue") + w.sent("DeleteLogGroup"); refused != 0 || approved != 2 {
		t.Errorf("%d deletes before the approval and %d after, want 0 and 2", refused, approved)
	}
}

package e2e

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/providers/awssim"
)

const oneApi = `Resources:
  Api:
    Type: AWS::ApiGatewayV2::Api
    Properties: {Name: orders, ProtocolType: HTTP}
`

// notes is a stack of local files that a destroy keeps, and of one that it does not.
const notes = `Resources:
  A: {Type: Std::FS::File, DeletionPolicy: Retain, Properties: {Path: ./a, Content: x}}
  B: {Type: Std::FS::File, DeletionPolicy: Retain, Properties: {Path: ./b, Content: x}}
  C: {Type: Std::FS::File, DeletionPolicy: Retain, Properties: {Path: ./c, Content: x}}
`

// litter leaves an unfinished create, an abandoned object, three stale tombstones and a file that left its template.
func (w *world) litter() {
	w.t.Helper()
	w.file("api.yaml", oneApi)
	for _, stack := range []string{"half", "lost"} {
		w.sim.AddFault(awssim.Fault{Operation: "CreateApi", Kind: awssim.ExecutedUnanswered})
		w.exits(3, "deploy", "api.yaml", "--stack", stack, "--yes", "--scope", scope, "--strict")
	}
	w.exits(0, "recover", "lost", "--decide", "Api=abandon", "--scope", scope)
	w.file("notes.yaml", notes)
	w.exits(0, "deploy", "notes.yaml", "--yes")
	w.exits(0, "destroy", "notes", "--yes", "--allow-delete", "*")
	for _, name := range []string{"a", "b", "c"} {
		must(w.t, os.Remove(w.path(name)))
	}
	w.file("site.yaml", page+"  Sums: {Type: Std::FS::File, Properties: {Path: ./sums, Content: abc}}\n")
	w.exits(0, "deploy", "site.yaml", "--yes")
	w.file("site.yaml", page+"  Map: {Type: Std::FS::File, Properties: {Path: ./map, Content: new}}\n")
	w.exits(4, "deploy", "site.yaml", "--yes")
}

// orphans are what `orphans` lists: ID, kind and stack's name.
func (w *world) orphans() []string {
	w.t.Helper()
	var r struct {
		Orphans []struct{ ID, Kind, Stack string }
	}
	w.exits(0, "orphans", "--json").decode(w.t, &r)
	var out []string
	for _, o := range r.Orphans {
		name, _, _ := strings.Cut(o.Stack, "@")
		out = append(out, fmt.Sprintf("%s %s of %s", o.Kind, o.ID, name))
	}
	slices.Sort(out)
	return out
}

func (w *world) wantsOrphans(want ...string) {
	w.t.Helper()
	if got := w.orphans(); !slices.Equal(got, want) {
		w.t.Fatalf("orphans are %q, want %q", got, want)
	}
}

// Cleans up the orphans of all stacks by keyboard, then checks the cloud and the store.
func TestOrphansAreSweptUpByKeys(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	s := w.terminal(80, 24)
	w.litter()
	w.wantsOrphans("tombstone A of notes", "tombstone Api of lost", "tombstone B of notes",
		"tombstone C of notes", "unfinished Api of half", "unnamed Sums of site")
	s.command("reclaim")
	s.shows("3 stacks", "1 destroyed stack")
	asked := w.changes()
	s.key("o", "5 need you", "checked")
	s.chooses("reclaim") // the unfinished API
	s.key("Down", "4 need you")
	s.chooses("reclaim") // the API that was let go
	s.press("Tab")
	s.chooses("delete") // the file
	s.key("Tab", "3 need you")
	s.chooses("forget")
	s.shows("all answered")
	// The question opens first. If it opened while the UI still saw the next command's lock, it would refuse for good.
	s.key("D", "Go back")
	w.exits(0, "orphans", "resolve", "notes", "B", "forget", "--yes") // makes our answer for it stale
	s.answersYes()
	s.shows("partly blocked", "took", ">! ")
	w.wantsOrphans()
	if w.changes() != asked || exists(w.path("sums")) || !exists(w.path("out/page.html")) {
		t.Errorf("%d changing calls were sent, or the wrong file was deleted", w.changes()-asked)
	}
	s.press("q", "q", "q")
	s.restored(0)
	w.exits(0, "state", "check")
}

// S2: in the wrong scope nothing counts as gone.
func TestASweepFromElsewhereForgetsNothing(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newWorld(t)
	s := w.terminal(200, 50)
	w.file("api.yaml", oneApi)
	w.sim.AddFault(awssim.Fault{Operation: "CreateApi", Kind: awssim.ExecutedUnanswered})
	w.exits(3, "deploy", "api.yaml", "--yes", "--scope", scope, "--strict")
	w.exits(0, "recover", "api", "--decide", "Api=abandon", "--scope", scope)
	s.command("reclaim --region us-east-1")
	s.shows("1 stack")
	s.key("o", "cannot tell", "Omit --region")
	s.chooses(letGo)
	s.shows("all answered")
	s.key("D", "Nothing is ticked")
	s.press("q")
	s.shows("1 stack")
	w.wantsOrphans("tombstone Api of api")
}

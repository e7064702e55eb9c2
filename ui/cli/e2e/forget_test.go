package e2e

import (
	"context"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"reclaim/engine/record"
	"reclaim/store"
)

// S18
func TestARecordIsForgottenOnlyWhenItsIDIsTyped(t *testing.T) {
	dir := t.TempDir()
	if code, _, q := person(t, dir, []string{"yes"}, "deploy", write(t, dir, "site.yaml", page)); code != 0 {
		t.Fatalf("exit %d: %s", code, q)
	}
	for _, typed := range []string{"", "yes", "page"} {
		code, out, questions := person(t, dir, []string{typed}, "state", "forget", "site", "Page")
		if code != 1 || !strings.Contains(questions, "type Page to approve") || !strings.Contains(questions, "nothing was changed") {
			t.Errorf("typed %q: exit %d\n%s", typed, code, questions)
		}
		wants(t, "what is shown first", out, "lost", "page.html", "lost", "it stays")
	}
	code, out, _ := person(t, dir, []string{"Page"}, "state", "forget", "site", "Page")
	if code != 0 || !exists(filepath.Join(dir, "out/page.html")) {
		t.Errorf("exit %d\n%s", code, out)
	}
	if _, list, _ := person(t, dir, nil, "state", "list"); !strings.Contains(list, "No records") {
		t.Errorf("it is still there: %s", list)
	}
}

func TestALiveLockIsClearedOnlyWhenItsRunIsTyped(t *testing.T) {
	dir := t.TempDir()
	if code, _, q := person(t, dir, []string{"yes"}, "deploy", write(t, dir, "site.yaml", page)); code != 0 {
		t.Fatalf("exit %d: %s", code, q)
	}
	s, err := store.Open(filepath.Join(dir, ".reclaim"), store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	o := store.Owner()
	_, err = s.Acquire(context.Background(), record.Hold{Stack: localStack("site"), Execution: "e-live", Verb: "deploy", Owner: o, Since: time.Now()})
	if err != nil {
		t.Fatal(err)
	}
	s.Close()
	for _, typed := range []string{"", "yes", "site"} {
		code, out, questions := person(t, dir, []string{typed}, "lock", "clear", "e-live")
		if code != 5 || !strings.Contains(questions, "type e-live to approve") {
			t.Errorf("typed %q: exit %d\n%s", typed, code, questions)
		}
		wants(t, "what is shown first", out, o.User, o.Host, o.BootID, o.StartTick, "running")
	}
	if code, out, q := person(t, dir, []string{"e-live"}, "lock", "clear", "e-live"); code != 0 || !strings.Contains(out, "next: reclaim recover") {
		t.Errorf("exit %d\n%s%s", code, out, q)
	}
}

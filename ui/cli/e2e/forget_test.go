package e2e

import (
	"context"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/record"
	"reclaim/store"
)

// S18
func TestARecordIsForgottenOnlyWhenItsIDIsTyped(t *testing.T) {
	dir := deployedSite(t)
	for _, typed := range []string{"", "yes", "page"} {
		code, out, questions := person(t, dir, []string{typed}, "state", "forget", "site", "Page")
		if code != 1 || !strings.Contains(questions, "type Page") {
			t.Errorf("typed %q: exit %d\n%s", typed, code, questions)
		}
		wants(t, "what is shown first", out, "lost", "page.html", "stays")
	}
	code, out, _ := person(t, dir, []string{"Page"}, "state", "forget", "site", "Page")
	if code != 0 || !exists(filepath.Join(dir, "out/page.html")) {
		t.Errorf("exit %d\n%s", code, out)
	}
	if _, list, _ := person(t, dir, nil, "state", "list", "--json"); !strings.Contains(list, `"records":[]`) {
		t.Errorf("it is still there: %s", list)
	}
}

func TestALiveLockIsClearedOnlyWhenItsRunIsTyped(t *testing.T) {
	dir := deployedSite(t)
	s, err := store.Open(filepath.Join(dir, ".reclaim"), store.Options{})
	must(t, err)
	o := store.Owner()
	_, err = s.Acquire(context.Background(), record.Lock{Stack: localStack("site"), RunID: "e-live", Verb: "deploy", Owner: o, Since: time.Now()})
	must(t, err)
	s.Close()
	for _, typed := range []string{"", "yes", "site"} {
		code, out, questions := person(t, dir, []string{typed}, "lock", "clear", "e-live")
		if code != 5 || !strings.Contains(questions, "type e-live") {
			t.Errorf("typed %q: exit %d\n%s", typed, code, questions)
		}
		wants(t, "what is shown first", out, o.User, o.Host, o.BootID, o.StartTick, "running")
	}
	if code, out, q := person(t, dir, []string{"e-live"}, "lock", "clear", "e-live"); code != 0 || !strings.Contains(out, "reclaim recover") {
		t.Errorf("exit %d\n%s%s", code, out, q)
	}
}

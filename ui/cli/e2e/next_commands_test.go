package e2e

import (
	"slices"
	"strings"
	"testing"
)

// Printed commands run as they are, and none chooses an answer for the user.
func TestNextCommandsChooseNothing(t *testing.T) {
	t.Parallel()
	w := newSlowWorld(t)
	made, copied := w.crash()
	lock := w.status().Lock.RunID
	take := "reclaim recover checkout --take-lock " + lock
	var e struct {
		Next []string
	}
	w.exits(3, "recover", "checkout", "--json").decode(t, &e)
	in := take + " --scope " + scope + "+sim-e2e --decide "
	api := []string{"reclaim:" + made, "reclaim:" + copied}
	// Candidates are listed oldest first, and by their random IDs if both were created within one second.
	if all := strings.Join(e.Next, "\n"); strings.Index(all, copied) < strings.Index(all, made) && copied < made {
		slices.Reverse(api)
	}
	want := []string{take, take + " --yes --scope " + scope + "+sim-e2e",
		in + "CheckoutApi=CHOICE  # CHOICE: " + strings.Join(api, ", ") + ", let-go",
		in + "CheckoutLogs=CHOICE  # CHOICE: take-over:" + groups + ", let-go"}
	got := slices.Clone(e.Next)
	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) {
		t.Errorf("next is\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}

	r := w.exits(3, "plan", "checkout.yaml")
	_, next, _ := strings.Cut(r.stdout, "next:")
	first, afterwards, _ := strings.Cut(strings.TrimSpace(next), "\n")
	if first != take || !strings.HasPrefix(strings.TrimSpace(afterwards), "reclaim plan checkout.yaml ") {
		t.Errorf("a plan of a held stack goes on with %q, want %q and then the same plan", next, take)
	}

	changes := w.changes()
	for _, line := range e.Next {
		if strings.Contains(line, "CHOICE") {
			if r := w.startAs("sh", "-c", line).result(); r.code != 4 || !strings.Contains(r.stderr, "let-go") {
				t.Errorf("%s: exit %d, want 4: CHOICE is none\n%s", line, r.code, r.stderr)
			}
		}
	}
	if w.changes() != changes {
		t.Error("a line without a choice sent something")
	}
	for _, line := range e.Next {
		_, choices, open := strings.Cut(line, "# CHOICE: ")
		first, _, _ := strings.Cut(choices, ", ")
		if open {
			line = strings.Replace(line, "=CHOICE", "="+first, 1)
		}
		if open || strings.Contains(line, "--yes") {
			if r := w.startAs("sh", "-c", line).result(); r.code != 0 && r.code != 3 { // 3 while others are left
				t.Errorf("%s: exit %d\n%s%s", line, r.code, r.stdout, r.stderr)
			}
		}
	}
	if after := w.status(); len(after.Uncertain) > 0 || after.Lock != nil {
		t.Errorf("after all lines: %+v", after)
	}
}

func TestAResultIsPrintedOnceInACombinedLog(t *testing.T) {
	t.Parallel()
	for why, redirect := range map[string]string{"both in one log": ">log 2>&1", "stdout alone, which must be whole": ">log 2>notes"} {
		t.Run(why, func(t *testing.T) {
			w := newWorld(t)
			w.file("site.yaml", page)
			log := w.startAs("sh", "-c", "reclaim deploy site.yaml --yes "+redirect+"; cat log").result().stdout
			if n := strings.Count(log, "done "); n != 1 {
				t.Errorf("%s: %d lines say that the page is done, want one:\n%s", why, n, log)
			}
			wants(t, why, log, "1 done", "run e-")
		})
	}
}

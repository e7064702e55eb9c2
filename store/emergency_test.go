package store_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/record"
	"reclaim/store"
)

func evidence(ids ...string) (out []record.Evidence) {
	for _, id := range ids {
		out = append(out, record.Evidence{Stack: stack, ID: id, Gen: 1, Nonce: "n-" + id, RunID: "x0", Source: "?"})
	}
	return out
}

// importedEvidence returns the IDs of the stack's evidence.
func importedEvidence(t *testing.T, s record.Store) (ids []string) {
	t.Helper()
	err := s.Read(ctx, func(v record.View) error {
		list, err := v.Evidence(stack)
		for _, e := range list {
			if e.Source != "emergency file" {
				t.Errorf("source %q", e.Source)
			}
			ids = append(ids, e.ID)
		}
		return err
	})
	must(t, err)
	return ids
}

func TestAnEmergencyFileIsAnnouncedAndImportedOnceAsEvidence(t *testing.T) { // S36
	t.Parallel()
	s := newStore(t)
	path, err := s.Emergency(evidence("A", "B"))
	must(t, err)
	if filepath.Dir(path) != s.Dir() {
		t.Errorf("it is in %s", path)
	}
	copied, err := os.ReadFile(path)
	must(t, err)
	var notes []string
	next := openStore(t, s.Dir(), store.Options{Log: func(f string, a ...any) { notes = append(notes, fmt.Sprintf(f, a...)) }})
	if len(notes) != 1 || !strings.Contains(notes[0], path) {
		t.Errorf("open notes %q", notes)
	}
	f := lockStack(t, next)
	if d := cmp.Diff([]string{"A", "B"}, importedEvidence(t, next)); d != "" {
		t.Error(d)
	}
	if n := len(recordsOf(t, next, stack)); n != 0 {
		t.Errorf("it became %d records", n)
	}
	if _, err := os.Stat(path + ".imported"); err != nil {
		t.Error(err)
	}
	// A crash between the commit and the rename leaves the file where it was.
	must(t, os.WriteFile(path, copied, 0o600))
	if _, err := next.Take(ctx, f.RunID, record.Lock{Stack: stack, RunID: "x2"}); err != nil {
		t.Fatal(err)
	}
	if got := importedEvidence(t, next); len(got) != 2 {
		t.Errorf("it was imported again: %q", got)
	}
}

func TestEmergencyFilesThatCannotBeUsedStayAndAreNamed(t *testing.T) {
	t.Parallel()
	s, other := newStore(t), newStore(t)
	foreign, err := other.Emergency(evidence("A"))
	must(t, err)
	moved := filepath.Join(s.Dir(), filepath.Base(foreign))
	broken := filepath.Join(s.Dir(), "emergency-1.json")
	linked := filepath.Join(s.Dir(), "emergency-2.json")
	must(t, os.Rename(foreign, moved), os.WriteFile(broken, []byte("{"), 0o600), os.Symlink(moved, linked))
	err = s.ImportEmergency(ctx)
	for _, path := range []string{moved, broken, linked} {
		if err == nil || !strings.Contains(err.Error(), path) {
			t.Errorf("%v does not name %s", err, path)
		}
		if _, err := os.Lstat(path); err != nil {
			t.Error(err)
		}
	}
	if got := importedEvidence(t, s); got != nil {
		t.Errorf("imported %q", got)
	}
}

func TestAnEmergencyFileGoesElsewhereWhenTheFolderIsGone(t *testing.T) {
	tmp := t.TempDir()
	t.Setenv("TMPDIR", tmp)
	s := newStore(t)
	away := s.Dir() + ".away"
	must(t, os.Rename(s.Dir(), away))
	path, err := s.Emergency(evidence("A"))
	if err != nil || filepath.Dir(path) != tmp {
		t.Fatalf("%s, %v", path, err)
	}
	must(t, os.Rename(away, s.Dir()))
	must(t, s.ImportEmergency(ctx))
	if d := cmp.Diff([]string{"A"}, importedEvidence(t, s)); d != "" {
		t.Error(d)
	}
}

func TestJobLogThatIsCutOffYieldsItsWholeEvidence(t *testing.T) { // S36
	t.Parallel()
	team := newShared(t)
	log := "+ reclaim deploy 2>&1 | tee >(grep RECLAIM-EVIDENCE: >saved)\n"
	runner := openStore(t, t.TempDir(), store.Options{Team: team.place(t).Team,
		Log: func(f string, a ...any) { log += fmt.Sprintf(f+"\n", a...) }})
	_, err := runner.Emergency(evidence("A", "B"))
	must(t, err)
	s := team.machine(t)
	if _, err := s.ImportLog(ctx, strings.NewReader(log[:len(log)-20])); err == nil {
		t.Error("the line that is cut off is not reported")
	}
	if got := stacksOf(t, s); len(got) != 1 || len(got[0].Evidence) != 1 {
		t.Errorf("stored %+v, want the evidence of A", got)
	}
	_, err = s.ImportLog(ctx, strings.NewReader(log))
	must(t, err)
}

package store_test

import (
	"bytes"
	"compress/gzip"
	"io"
	"os"
	"path/filepath"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/store"
)

// released has files from the first release. One stack was killed during three creates and has a lock and a later plan.
// The other was deployed and changed, and has a retained file.
const released = "testdata/released"

func readReleased(t *testing.T, name string) []byte {
	t.Helper()
	b, err := os.ReadFile(filepath.Join(released, name))
	must(t, err)
	return b
}

// A store of the first release exports the same data, byte for byte, and its plans can be read.
func TestAReleasedStoreOpensWhole(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	z, err := gzip.NewReader(bytes.NewReader(readReleased(t, "store.db.gz")))
	must(t, err)
	db, err := io.ReadAll(z)
	must(t, err, os.WriteFile(filepath.Join(dir, "store.db"), db, 0o600),
		os.WriteFile(filepath.Join(dir, "hash.key"), readReleased(t, "hash.key"), 0o600))
	s, err := store.Open(dir, store.Options{})
	must(t, err)
	defer s.Close()
	if flaws, err := s.Check(ctx, nil); err != nil || len(flaws) > 0 {
		t.Errorf("%v, %+v", err, flaws)
	}
	e, bad, err := s.Export(ctx)
	must(t, err)
	released := decoded(t, readReleased(t, "export.json"))
	e.Format = released.Format
	e.LeftOut = released.LeftOut // sentences for people
	if got, err := e.Encode(); err != nil || bad != 0 || !bytes.Equal(got, readReleased(t, "export.json")) {
		t.Errorf("%v, %d records that cannot be used; the export differs from that of the release:\n%s", err, bad, got)
	}
	plans := 0
	must(t, s.Read(ctx, func(v record.View) error {
		stacks, err := v.Stacks()
		for _, stack := range stacks {
			runs, err := v.Runs(stack)
			must(t, err)
			for _, run := range runs {
				text, kept, err := v.Plan(run.Plan)
				must(t, err)
				if p, err := plan.Decode(text); kept && (err != nil || len(p.Items) == 0) {
					t.Errorf("the plan of %s: %v", run.ID, err)
				}
				plans++
			}
		}
		return err
	}))
	if plans < 4 {
		t.Errorf("%d runs with a plan, want those of both stacks", plans)
	}
}

// A plan file of the first release is read, with its verdicts.
func TestAReleasedPlanIsRead(t *testing.T) {
	t.Parallel()
	p, err := plan.Decode(readReleased(t, "plan.json"))
	must(t, err)
	if it := p.Item("CheckoutRole", 0); it == nil || it.Action != action.Reclaim || it.Finding == nil || it.Finding.Verdict != "ours" {
		t.Errorf("%+v", it)
	}
}

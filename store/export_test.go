package store_test

import (
	"bytes"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/store"
)

// storeWithHistory returns a store with two stacks, a tombstone, a dead run's lock, evidence, a decision, an ancestor and a sensitive value.
func storeWithHistory(t *testing.T) *store.Store {
	t.Helper()
	s := newStore(t)
	f := lockStack(t, s)
	for i := range 3 {
		create(t, s, f, i)
	}
	sealer, err := s.SealerOf(ctx, stack)
	must(t, err)
	other := record.StackID{Name: "orders", Scope: resource.Scope{Partition: "aws", Account: "123456789012", Region: "eu-west-1"}}
	h, err := s.Acquire(ctx, record.Lock{Stack: other, RunID: "e-9c41", Verb: "deploy", Owner: store.Owner(), Since: time.Now().UTC()})
	must(t, err)
	r := record.Record{Stack: other, ID: "Role", Type: "AWS::IAM::Role", Gen: 2, Status: record.Creating, Intent: &record.Intent{Nonce: "5f0e"},
		Pending: sealer.SealMap(value.Map{"Secret": value.Of("hunter2").AsSensitive()})}
	gone := fileRecord(stack, 9)
	must(t,
		s.Write(ctx, record.Fence{Stack: other, RunID: "e-9c41", Epoch: h.Epoch}, func(tx record.Tx) error {
			return tx.PutRecord(&r, record.Step{Name: record.StepCreating("Role", 2)})
		}),
		putFile(s, f, 9),
		s.Write(ctx, f, func(tx record.Tx) error {
			gone.Rev = 1
			return tx.DropRecord(&gone, &record.Tombstone{Stack: stack, ID: gone.ID, Type: gone.Type, Gen: 1,
				Nonces: []string{"n"}, Why: "abandoned"}, record.Step{Name: "drop"})
		}),
		s.AddEvidence(ctx, record.Evidence{Stack: other, ID: "Role", Gen: 2, Nonce: "5f0e"}),
		s.SaveDecision(ctx, record.Decision{Stack: other, ID: "Role", Gen: 2, Choice: action.Reclaim, Who: "ops", At: time.Now().UTC()}),
		s.SavePlan(ctx, stack, "p", []byte("plan")),
		s.Release(ctx, f, record.Run{ID: "x1", Stack: stack, Verb: "deploy", Result: "3 done"}))
	return s
}

// S4, S35: an import equals its export, except that the old ID becomes an ancestor. The export contains no secret.
func TestAnImportedStoreHoldsWhatWasExported(t *testing.T) {
	t.Parallel()
	from := storeWithHistory(t)
	doc := exported(t, from)
	if !bytes.Equal(doc, exported(t, from)) {
		t.Error("two exports of one state differ")
	}
	if bytes.Contains(doc, []byte("hunter2")) || !bytes.Contains(doc, []byte("hash.key")) {
		t.Error("the document holds a secret, or does not say what it leaves out")
	}
	to := newStore(t)
	before := to.ID()
	must(t, to.Import(ctx, decoded(t, doc), nil))
	if to.ID() == from.ID() || to.ID() == before {
		t.Errorf("the store's ID is %s; the exported one is %s, its own was %s", to.ID(), from.ID(), before)
	}
	must(t, to.Close())
	to = openStore(t, to.Dir(), store.Options{})
	if found := flaws(t, to.Dir()); len(found) != 1 || found[0].Kind != record.FlawType { // the role's, which flaws does not know
		t.Errorf("check finds %+v", found)
	}
	want, got := decoded(t, doc), decoded(t, exported(t, to))
	if d := cmp.Diff([]string{from.ID()}, got.Ancestors); d != "" || got.Store != to.ID() {
		t.Errorf("ancestors %s, store %s", d, got.Store)
	}
	got.Store, got.Ancestors = want.Store, want.Ancestors
	a, errA := want.Encode()
	b, errB := got.Encode()
	must(t, errA, errB)
	if d := cmp.Diff(string(a), string(b)); d != "" {
		t.Error(d)
	}
	// The counters continue, so no epoch or step number is reused.
	h, err := to.Acquire(ctx, record.Lock{Stack: stack, RunID: "x2", Owner: store.Owner()})
	if err != nil || h.Epoch != 2 {
		t.Errorf("epoch %d, %v; want 2", h.Epoch, err)
	}
}

// S35: an import never changes a store that has stacks, and a failed one leaves nothing.
func TestAFailedImportChangesNothing(t *testing.T) {
	t.Parallel()
	doc := exported(t, storeWithHistory(t))
	full := storeWithHistory(t)
	before := exported(t, full)
	if err := full.Import(ctx, decoded(t, doc), nil); !errors.Is(err, store.ErrNotEmpty) || !strings.Contains(err.Error(), "site@local") {
		t.Errorf("got %v, want ErrNotEmpty that names a stack", err)
	}
	if !bytes.Equal(before, exported(t, full)) {
		t.Error("the store that refused has changed")
	}
	twice := decoded(t, doc)
	stacks := twice.Stacks[1]
	stacks.Tombstones = append(stacks.Tombstones, stacks.Tombstones...)
	twice.Stacks[1] = stacks
	empty := newStore(t)
	id := empty.ID()
	if err := empty.Import(ctx, twice, nil); err == nil || !strings.Contains(err.Error(), "File00009") || empty.ID() != id {
		t.Errorf("got %v, ID %s", err, empty.ID())
	}
	if e := decoded(t, exported(t, empty)); len(e.Stacks) > 0 || len(e.Ancestors) > 0 {
		t.Errorf("half of it is there: %+v", e)
	}
	must(t, empty.Import(ctx, decoded(t, doc), nil))
}

func TestWhatCannotBeExportedIsNamed(t *testing.T) {
	t.Parallel()
	dir, _ := sampleStore(t)
	tamper(t, dir, put("records", prefix+"Bad/00000001", "{"))
	e, bad, err := openStore(t, dir, store.Options{ReadOnly: true}).Export(ctx)
	if err != nil || bad != 1 || !strings.Contains(strings.Join(e.LeftOut, "\n"), "Bad/00000001") {
		t.Errorf("%d, %v, %q", bad, err, e.LeftOut)
	}
}

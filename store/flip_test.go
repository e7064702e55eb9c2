package store_test

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"testing"
	"time"

	bolt "go.etcd.io/bbolt"

	"reclaim/engine/record"
	"reclaim/store"
)

// said is everything that a reader gets about a stack.
type said struct {
	Records    []record.Record
	Bad        []record.BadRecord
	Hold       record.Hold
	Tombstones []record.Tombstone
	Rest       []any // journal, executions, decisions, evidence, plan
}

func everything(s *store.Store) (all said, err error) {
	err = s.Read(ctx, func(v record.View) (err error) {
		var errs [8]error
		all.Records, all.Bad, errs[0] = v.Records(stack)
		all.Hold, _, errs[1] = v.Hold(stack)
		all.Tombstones, errs[2] = v.Tombstones(stack)
		steps, e3 := v.Steps(stack, 0, 0)
		runs, e4 := v.Executions(stack)
		decisions, e5 := v.Decisions(stack)
		evidence, e6 := v.Evidence(stack)
		fingerprint, e7 := v.LastPlan(stack)
		plan, _, e8 := v.Plan(fingerprint)
		stacks, e9 := v.Stacks()
		all.Rest = []any{steps, runs, decisions, evidence, fingerprint, plan, stacks}
		return errors.Join(append(errs[:], e3, e4, e5, e6, e7, e8, e9)...)
	})
	return all, err
}

func text(t *testing.T, v any) string {
	t.Helper()
	b, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// A changed byte or a truncated file never crashes or hangs the process, and never silently changes a record or the lock.
// Check finds any other change.
func TestWhateverHappensToAByteIsHarmlessOrSaid(t *testing.T) {
	dir, f := filled(t)
	must(t, buried(dir, f))
	whole, err := os.ReadFile(dbFile(dir))
	must(t, err)
	whole = whole[:(used(whole)/4096+4)*4096]
	truth, err := tell(t, whole, nil)
	must(t, err)
	if len(truth.Records) != 99 || len(truth.Tombstones) != 1 || truth.Hold.Execution == "" {
		t.Fatalf("the store to be damaged says %.300s", text(t, truth))
	}
	seed, err := strconv.ParseUint(os.Getenv("RAPID_SEED"), 10, 64) // as for the other property tests
	if err != nil {
		seed = rand.Uint64()
	}
	rnd, seen := rand.New(rand.NewPCG(seed, 1)), map[string]int{}
	for i := range *flips {
		b := bytes.Clone(whole)
		at := rnd.IntN(int(used(b)))
		var what string
		switch i % 4 {
		case 0: // page headers and elements are where a crash would come from
			at = at/4096*4096 + rnd.IntN(64)
			fallthrough
		case 1, 2:
			was := b[at]
			b[at] ^= byte(1 + rnd.IntN(255))
			what = fmt.Sprintf("byte %d from %#x to %#x", at, was, b[at])
		case 3:
			b, what = b[:at], fmt.Sprintf("cut off at %d", at)
		}
		done := make(chan struct{})
		go func() {
			defer close(done)
			seen[judged(t, b, f, truth, what)]++
		}()
		select {
		case <-done:
		case <-time.After(time.Minute):
			t.Fatalf("seed %d, %s: it hangs", seed, what)
		}
		if t.Failed() {
			t.Fatalf("seed %d", seed)
		}
	}
	t.Logf("seed %d: %v", seed, seen)
	if seen["refused"] < *flips/8 || seen["harmless"] == 0 || seen["said"] == 0 {
		t.Errorf("hardly anything was met: %v", seen)
	}
}

var flips = flag.Int("flips", 240, "bytes of a store's file that a test changes, one at a time")

// buried drops one record and leaves a tombstone.
func buried(dir string, f record.Fence) error {
	s, err := store.Open(dir, store.Options{})
	if err != nil {
		return err
	}
	defer s.Close()
	return s.Write(ctx, f, func(tx record.Tx) error {
		r, _, err := tx.Record(stack, "File00050", 1)
		if err != nil {
			return err
		}
		return tx.DropRecord(&r, &record.Tombstone{Stack: stack, ID: r.ID, Gen: 1, Nonces: []string{"n"}}, record.Step{Name: "drop"})
	})
}

// tell reads everything from a file, and then calls also on the store.
func tell(t *testing.T, file []byte, also func(*store.Store)) (said, error) {
	dir, err := os.MkdirTemp("", "reclaim-flip-")
	if err != nil {
		t.Fatal(err)
	}
	defer os.RemoveAll(dir)
	if err := os.WriteFile(dbFile(dir), file, 0o600); err != nil {
		t.Fatal(err)
	}
	s, err := store.Open(dir, store.Options{})
	if err != nil {
		return said{}, err
	}
	defer s.Close()
	all, err := everything(s)
	if also != nil {
		also(s)
	}
	return all, err
}

// judged classifies the effect of some damage as "refused", "said" or "harmless". Anything else is a failure.
func judged(t *testing.T, file []byte, f record.Fence, truth said, what string) string {
	var found []record.Flaw
	var checked, wrote error
	all, err := tell(t, file, func(s *store.Store) {
		found, checked = s.Check(ctx, nil)
		wrote = errors.Join(putFile(s, f, 100), s.SavePlan(ctx, stack, "next", nil))
	})
	for _, err := range []error{err, checked, wrote} {
		if err != nil && !errors.Is(err, record.ErrDamaged) && !errors.Is(err, record.ErrNewer) && !errors.Is(err, record.ErrStale) &&
			!errors.Is(err, record.ErrConflict) {
			t.Errorf("%s: %v", what, err)
		}
	}
	if err != nil {
		return "refused"
	}
	if len(all.Bad) == 0 && (text(t, all.Records) != text(t, truth.Records) || text(t, all.Hold) != text(t, truth.Hold)) {
		t.Errorf("%s: records or the hold are others, and nothing says so", what)
	}
	found = append([]record.Flaw{}, found...)
	explained := checked != nil
	for _, fl := range found {
		explained = explained || fl.Kind != record.FlawSecret // the key is not beside the copy
	}
	switch {
	case text(t, all) == text(t, truth) && !explained:
		return "harmless"
	case !explained:
		t.Errorf("%s: it says something else, and check finds nothing", what)
	}
	return "said"
}

func TestAPlanWithADamagedLengthIsFound(t *testing.T) {
	dir, _ := filled(t)
	tamper(t, dir, func(tx *bolt.Tx) error {
		plans := tx.Bucket([]byte("plans"))
		key, stored := plans.Cursor().First()
		return plans.Put(bytes.Clone(key), append(bytes.Clone(stored), make([]byte, 30)...))
	})
	found, err := opened(t, dir, store.Options{}).Check(ctx, nil)
	if must(t, err); !slices.ContainsFunc(found, func(f record.Flaw) bool { return f.Kind == record.FlawUnusable }) {
		t.Errorf("check found %+v", found)
	}
}

func TestAHugeJournalCounterIsFound(t *testing.T) {
	dir, _ := filled(t)
	tamper(t, dir, func(tx *bolt.Tx) error { return tx.Bucket([]byte("journal")).SetSequence(math.MaxUint64) })
	found, err := opened(t, dir, store.Options{}).Check(ctx, nil)
	if must(t, err); !slices.ContainsFunc(found, func(f record.Flaw) bool { return f.Kind == record.FlawJournal }) {
		t.Errorf("check found %+v", found)
	}
}

// A damaged counter must not overwrite an existing step.
func TestAStepIsNeverWrittenOver(t *testing.T) {
	dir, f := filled(t)
	tamper(t, dir, func(tx *bolt.Tx) error {
		return errors.Join(tx.Bucket([]byte("journal")).SetSequence(7), tx.Bucket([]byte("evidence")).SetSequence(0))
	})
	s := opened(t, dir, store.Options{})
	if err := putFile(s, f, 1000); !errors.Is(err, record.ErrDamaged) {
		t.Errorf("step: got %v, want ErrDamaged", err)
	}
	if err := s.AddEvidence(ctx, record.Evidence{Stack: stack, ID: "B", Gen: 1}); !errors.Is(err, record.ErrDamaged) {
		t.Errorf("evidence: got %v, want ErrDamaged", err)
	}
}

// S1: a stack reports its record under a damaged key. Otherwise the resource would be created again.
func TestWhatIsUnderAnotherStacksKeyIsToldInItsOwn(t *testing.T) {
	dir, _ := filled(t)
	wrong := "sitf" + prefix[4:]
	tamper(t, dir, func(tx *bolt.Tx) error {
		return errors.Join(moveTo("records", prefix+"File00001/00000001", wrong+"File00001/00000001")(tx), moveTo("holds", prefix, wrong)(tx))
	})
	s := opened(t, dir, store.Options{})
	err := s.Read(ctx, func(v record.View) error {
		list, bad, err := v.Records(stack)
		if len(list) != 99 || len(bad) != 1 || bad[0].Key != wrong+"File00001/00000001" || bad[0].ID != "File00001" {
			t.Errorf("%d records, bad %+v", len(list), bad)
		}
		return err
	})
	must(t, err)
	if _, err := s.Acquire(ctx, record.Hold{Stack: stack, Execution: "x2", Owner: store.Owner()}); !errors.Is(err, record.ErrDamaged) {
		t.Errorf("a stack whose hold is under another key was given away: %v", err)
	}
}

// A page with a wrong element count would hide or invent records, so it is refused.
func TestAPageThatMiscountsIsRefused(t *testing.T) {
	dir, _ := filled(t)
	whole, err := os.ReadFile(dbFile(dir))
	must(t, err)
	truth, err := tell(t, whole, nil)
	must(t, err)
	const leafOrBranch = 0x03
	refused := 0
	for at := 2 * 4096; at < int(used(whole)); at += 4096 {
		flags, count := binary.NativeEndian.Uint16(whole[at+8:]), binary.NativeEndian.Uint16(whole[at+10:])
		if flags&leafOrBranch == 0 || count == 0 {
			continue
		}
		for _, wrong := range []uint16{0, count - 1, count + 1} {
			b := bytes.Clone(whole)
			binary.NativeEndian.PutUint16(b[at+10:], wrong)
			told, err := tell(t, b, nil)
			if err == nil && text(t, told) != text(t, truth) {
				t.Errorf("page %d, %d elements told as %d: what it says is other, and it says nothing", at/4096, count, wrong)
			} else if errors.Is(err, record.ErrDamaged) {
				refused++
			} else if err != nil {
				t.Errorf("page %d: got %v, want ErrDamaged", at/4096, err)
			}
		}
	}
	if refused < 30 {
		t.Errorf("%d changes were refused: hardly any page was in use", refused)
	}
}

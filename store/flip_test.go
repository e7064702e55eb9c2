package store_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"reflect"
	"slices"
	"testing"
	"time"

	bolt "go.etcd.io/bbolt"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/store"
)

// content is everything that a reader gets about a stack.
type content struct {
	Records    []record.Record
	Bad        []record.BadRecord
	Lock       record.Lock
	Tombstones []record.Tombstone
	Rest       []any // journal, runs, decisions, evidence, plan
}

func readContent(s *store.Store) (all content, err error) {
	err = s.Read(ctx, func(v record.View) (err error) {
		var errs [3]error
		all.Records, all.Bad, errs[0] = v.Records(stack)
		all.Lock, _, errs[1] = v.Lock(stack)
		all.Tombstones, errs[2] = v.Tombstones(stack)
		steps, e3 := v.Steps(stack, 0, 0)
		runs, e4 := v.Runs(stack)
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

// A changed byte or a truncated file never crashes or hangs the process, and never silently changes a record or the lock.
// Check finds any other change.
func TestWhateverHappensToAByteIsHarmlessOrReported(t *testing.T) {
	t.Parallel()
	dir, f := sampleStore(t)
	must(t, dropOneRecord(dir, f))
	whole := usedPages(t, dir)
	truth, err := readFile(t, whole, nil)
	must(t, err)
	if len(truth.Records) != 99 || len(truth.Tombstones) != 1 || truth.Lock.RunID == "" {
		t.Fatalf("the store to be damaged has %d records, %v and %v", len(truth.Records), truth.Tombstones, truth.Lock)
	}
	seed := testtool.Seed()
	rnd, seen := rand.New(rand.NewPCG(seed, 1)), map[string]int{}
	cases := *flips
	if testtool.Short(t) {
		cases /= 3
	}
	for i := range cases {
		b := bytes.Clone(whole)
		at := rnd.IntN(len(b))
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
			seen[classifyDamage(t, b, f, truth, what)]++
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
	if seen["refused"] < cases/8 || seen["harmless"] == 0 || seen["reported"] == 0 {
		t.Errorf("too few kinds of damage occurred: %v", seen)
	}
}

var flips = flag.Int("flips", 240, "bytes of a store's file that a test changes, one at a time")

// dropOneRecord drops one record and leaves a tombstone.
func dropOneRecord(dir string, f record.Fence) error {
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

// readFile reads everything from a file, and then calls also on the store.
func readFile(t *testing.T, file []byte, also func(*store.Store)) (content, error) {
	dir, err := os.MkdirTemp("", "reclaim-flip-")
	must(t, err)
	defer os.RemoveAll(dir)
	must(t, os.WriteFile(dbFile(dir), file, 0o600))
	s, err := store.Open(dir, store.Options{})
	if err != nil {
		return content{}, err
	}
	defer s.Close()
	all, err := readContent(s)
	if also != nil {
		also(s)
	}
	return all, err
}

// classifyDamage classifies the effect of some damage as "refused", "reported" or "harmless". Anything else is a failure.
func classifyDamage(t *testing.T, file []byte, f record.Fence, truth content, what string) string {
	var found []record.Flaw
	var checked, wrote error
	all, err := readFile(t, file, func(s *store.Store) {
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
	if len(all.Bad) == 0 && (!reflect.DeepEqual(all.Records, truth.Records) || !reflect.DeepEqual(all.Lock, truth.Lock)) {
		t.Errorf("%s: the records or the lock changed silently", what)
	}
	explained := checked != nil
	for _, fl := range found {
		explained = explained || fl.Kind != record.FlawSecret // the key is not beside the copy
	}
	switch {
	case reflect.DeepEqual(all, truth) && !explained:
		return "harmless"
	case !explained:
		t.Errorf("%s: the content changed, and check finds nothing", what)
	}
	return "reported"
}

// A page with a wrong element count would hide or invent records, so it is refused.
func TestAPageThatMiscountsIsRefused(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	dir, _ := sampleStore(t)
	whole := usedPages(t, dir)
	truth, err := readFile(t, whole, nil)
	must(t, err)
	const leafOrBranch = 0x03
	refused := 0
	for at := 2 * 4096; at < len(whole); at += 4096 {
		flags, count := binary.NativeEndian.Uint16(whole[at+8:]), binary.NativeEndian.Uint16(whole[at+10:])
		if flags&leafOrBranch == 0 || count == 0 {
			continue
		}
		for _, wrong := range []uint16{0, count - 1, count + 1} {
			b := bytes.Clone(whole)
			binary.NativeEndian.PutUint16(b[at+10:], wrong)
			got, err := readFile(t, b, nil)
			if err == nil && !reflect.DeepEqual(got, truth) {
				t.Errorf("page %d, %d elements counted as %d: the content changed silently", at/4096, count, wrong)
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

// A damaged key length takes a row away from its stack, and shifts its value so that the checksum is not seen.
func TestADamagedKeyLengthHidesNoLockOrRecord(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	must(t, lock(t, s, stack.Name).put("A"))
	for _, bucket := range []string{"holds", "records"} {
		file := usedPages(t, s.Dir())
		inspect(t, s.Dir(), func(tx *bolt.Tx) {
			key, value := tx.Bucket([]byte(bucket)).Cursor().First()
			row := func(keyLength int) []byte { // the two lengths precede a bucket's only row
				lengths, _ := binary.Append(nil, binary.NativeEndian, []uint32{uint32(keyLength), uint32(len(value))})
				return slices.Concat(lengths, key)
			}
			file = bytes.ReplaceAll(file, row(len(key)), row(len(prefix)-1))
		})
		if got, err := readFile(t, file, nil); !errors.Is(err, record.ErrDamaged) && len(got.Bad) == 0 {
			t.Errorf("%s: the damage is not reported: %v", bucket, err)
		}
	}
}

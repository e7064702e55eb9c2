package store

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	bolt "go.etcd.io/bbolt"

	"reclaim/engine/record"
	"reclaim/store/teamlog"
)

// run is one bbolt transaction that several jobs share.
type run struct {
	btx   *bolt.Tx
	dirty bool     // the current job has written something
	undos []func() // restore what PutRecord changed in its callers' records

	// passed caches checked fences until a job writes a lock or meta. nil means that the store's ID is unchecked too.
	passed map[record.Fence]bool

	// room is the buffer for encoded values. bbolt refers to it until the commit.
	room []byte

	capture *capture // set for a trial on the copy of a team store
}

func (r *run) undo() {
	for i := len(r.undos) - 1; i >= 0; i-- {
		r.undos[i]()
	}
	r.undos = nil
}

// tx is a record.Tx: one job's part of a run.
type tx struct {
	view
	run   *run
	fence *record.Fence // nil for writes that need no lock
}

var _ record.Tx = (*tx)(nil)

// Write runs f in a durable transaction under the fence (S33). f must not call the store. ctx cancels only before f starts.
func (s *Store) Write(ctx context.Context, fence record.Fence, f func(record.Tx) error) error {
	err := s.commits.do(&job{ctx: ctx, fence: &fence, points: true, f: func(t *tx) error { return f(t) }})
	switch {
	case err == nil:
		s.hold(true)
	case errors.Is(err, record.ErrStale):
		s.unlocked(fence.Stack)
	}
	return err
}

// check refuses a transaction if the store was replaced or the lock is lost.
func (t *tx) check(s *Store) error {
	if t.run.passed == nil {
		if err := t.checkStore(s); err != nil {
			return err
		}
		t.run.passed = map[record.Fence]bool{}
	}
	if t.fence == nil || t.run.passed[*t.fence] {
		return nil
	}
	err := t.checkFence(*t.fence)
	t.run.passed[*t.fence] = err == nil
	return err
}

// checkStore also refuses a backup that was restored meanwhile: it lacks later writes, and numbers and revisions would repeat.
func (t *tx) checkStore(s *Store) error {
	id, err := t.storeID()
	if err != nil {
		return err
	}
	version, err := t.schema()
	if err != nil {
		return err
	}
	switch {
	case id != s.id:
		return fmt.Errorf("write store: %s was replaced by another store (%s): %w", t.path, id, record.ErrStale)
	case uint64(t.tx.ID()) <= s.live.met():
		return fmt.Errorf("%w: %s was replaced by an older copy while this process used it; run the command again to continue from that copy",
			record.ErrWrite, t.path)
	case version == sealedSchema:
		sealed, err := t.seal()
		return errors.Join(err, sealed.admits(s.opts))
	case version > schemaOf(migrations):
		return fmt.Errorf("write store: %w: another process upgraded it to schema %d", record.ErrNewer, version)
	}
	var url string
	isCopy, err := t.read(bucketMeta, metaCopyOf, &url)
	if isCopy && s.team == nil { // two stores with one ID would both manage the same resources
		return fmt.Errorf("%w: %s is a copy of %s. Use that store, or export this copy and import it into a new one", record.ErrWrite, t.path, url)
	}
	return err
}

func (t *tx) checkFence(f record.Fence) error {
	h, found, err := t.Hold(f.Stack)
	switch {
	case err != nil:
		return err
	case !found:
		return fmt.Errorf("write %s: run %s: %w (the stack is unlocked now)", f.Stack, f.Execution, record.ErrStale)
	//seed:check-fence
	case h.Execution != f.Execution || h.Epoch != f.Epoch:
		return fmt.Errorf("write %s: run %s with lock number %d: %w (%s has number %d)", f.Stack, f.Execution, f.Epoch,
			record.ErrStale, h.Execution, h.Epoch)
	}
	return nil
}

// put writes a value as JSON.
func (t *tx) put(bucket, key string, value any) error {
	b, err := json.Marshal(value)
	return t.putEncoded(bucket, key, b, err)
}

// append writes a value that encodes itself into the run's buffer.
func (t *tx) append(bucket, key string, value interface {
	Append(b []byte) ([]byte, error)
}) error {
	from := len(t.run.room)
	b, err := value.Append(t.run.room)
	if err != nil {
		return t.putEncoded(bucket, key, nil, err)
	}
	if err := fits(bucket, key, len(b)-from); err != nil {
		return err
	}
	t.run.room = appendSum(b, from, bucket, key)
	return t.putStored(bucket, key, t.run.room[from:len(t.run.room):len(t.run.room)])
}

// putEncoded writes what was encoded, unless that failed.
func (t *tx) putEncoded(bucket, key string, b []byte, err error) error {
	if err != nil {
		return fmt.Errorf("encode %q in bucket %q: %w", key, bucket, err)
	}
	if err := fits(bucket, key, len(b)); err != nil {
		return err
	}
	return t.putRaw(bucket, key, b)
}

func fits(bucket, key string, size int) error {
	if size > maxRecord {
		return fmt.Errorf("write %q in bucket %q: it is %d bytes, the limit is %d", key, bucket, size, maxRecord)
	}
	return nil
}

// sequential buckets get their keys nearly in order. Filling their pages makes the file and its copies a third smaller.
var sequential = map[string]bool{bucketJournal: true, bucketRecords: true, bucketClaims: true}

// touch notes a write to bucket.
func (t *tx) touch(bucket string) {
	t.run.dirty = true
	if bucket == bucketHolds || bucket == bucketMeta {
		t.run.passed = nil
	}
}

// putRaw writes bytes with their checksum.
func (t *tx) putRaw(bucket, key string, value []byte) error {
	stored := append(make([]byte, 0, len(value)+sumSize), value...)
	return t.putStored(bucket, key, appendSum(stored, 0, bucket, key))
}

func (t *tx) putStored(bucket, key string, value []byte) (err error) {
	defer guard(t.path, &err)
	b, err := t.bucket(bucket)
	if err != nil {
		return err
	}
	t.touch(bucket)
	if sequential[bucket] {
		b.FillPercent = 0.9
	}
	if err := b.Put([]byte(key), value); err != nil {
		return fmt.Errorf("write %q in bucket %q: %w", key, bucket, err)
	}
	if c := t.run.capture; c != nil {
		return c.add(teamlog.Change{Table: bucket, Key: key, Value: value[:len(value)-sumSize]})
	}
	return nil
}

func (t *tx) remove(bucket, key string) (err error) {
	defer guard(t.path, &err)
	b, err := t.bucket(bucket)
	if err != nil {
		return err
	}
	t.touch(bucket)
	if err := b.Delete([]byte(key)); err != nil || t.run.capture == nil {
		return err
	}
	return t.run.capture.add(teamlog.Change{Table: bucket, Key: key, Delete: true})
}

// next returns a bucket's next number. A rollback gives it back, so committed numbers have no gaps.
func (t *tx) next(bucket string) (n uint64, err error) {
	defer guard(t.path, &err)
	b, err := t.bucket(bucket)
	if err != nil {
		return 0, err
	}
	t.run.dirty = true
	if c := t.run.capture; c != nil {
		return c.next(b)
	}
	return b.NextSequence()
}

// free checks that a newly numbered key is unused. If it is not, the bucket's counter is damaged.
func (t *tx) free(bucket, key string) error {
	was, err := t.get(bucket, key)
	if err == nil && was != nil {
		err = t.undecodable(bucket, key, errors.New("its number is already in use"))
	}
	return err
}

// own refuses a write to any stack but the locked one.
func (t *tx) own(what string, s record.StackID) error {
	if t.fence == nil || s != t.fence.Stack {
		return fmt.Errorf("write %s of stack %s: this run has locked another stack", what, s)
	}
	return nil
}

// PutRecord writes r, its claim and its step. It updates r.Rev and r.Seq, and restores them if the commit fails.
func (t *tx) PutRecord(r *record.Record, step record.Step) error {
	if err := t.own("record "+r.ID, r.Stack); err != nil {
		return err
	}
	if r.ID == "" || r.Gen < 1 || r.Type == "" || r.Status == "" {
		return fmt.Errorf("write record %q: it needs an ID, a version of at least 1, a type and a status", r.ID)
	}
	key := recordKey(r.Stack, r.ID, r.Gen)
	old, found, err := t.headAt(key)
	if err != nil {
		return err
	}
	if err := sameRevision(r, old, found); err != nil {
		return err
	}
	if err := t.claim(r, key, old.Claim); err != nil {
		return err
	}
	step.ID, step.Gen = r.ID, r.Gen
	seq, err := t.PutStep(step)
	if err != nil {
		return err
	}
	rev, was := r.Rev, r.Seq
	t.run.undos = append(t.run.undos, func() { r.Rev, r.Seq = rev, was })
	r.Rev, r.Seq = rev+1, seq
	return t.append(bucketRecords, key, r)
}

// sameRevision refuses a record that changed after its caller read it.
func sameRevision(r *record.Record, old record.Head, found bool) error {
	switch {
	case !found && r.Rev != 0:
		return fmt.Errorf("write record %s version %d at revision %d: it is gone: %w", r.ID, r.Gen, r.Rev, record.ErrConflict)
	case found && old.Rev != r.Rev:
		return fmt.Errorf("write record %s version %d at revision %d: it is at %d: %w", r.ID, r.Gen, r.Rev, old.Rev,
			record.ErrConflict)
	}
	return nil
}

// claim replaces a record's old claim with r's, unless another record has that (S3).
// A record keeps its claim in every status, until it is dropped.
func (t *tx) claim(r *record.Record, key, old string) error {
	if r.Claim != "" {
		by, err := t.claimed(r.Claim)
		if err != nil {
			return err
		}
		if by != "" && by != key {
			if err := t.claimedBy(r.Claim, by); err != nil {
				return err
			}
		}
		if by != key {
			if err := t.putClaim(r.Claim, key); err != nil {
				return err
			}
		}
	}
	if old == "" || old == r.Claim {
		return nil
	}
	return t.unclaim(old, key)
}

func (t *tx) putClaim(claim, key string) error {
	if c := t.run.capture; c != nil {
		if err := c.refused[claim]; err != nil {
			return err
		}
		c.claims[claim] = key
	}
	return t.put(bucketClaims, claim, key)
}

// claimedBy returns a *ClaimedError for the record at key by, or nil if it does not exist.
func (v *view) claimedBy(claim, by string) error {
	value, err := v.get(bucketRecords, by)
	if err != nil || value == nil {
		return err
	}
	// Use only the key, because an unreadable record keeps its claim.
	s, id, gen, err := splitRecordKey(by)
	if err != nil {
		return v.undecodable(bucketClaims, claim, err)
	}
	return &record.ClaimedError{Claim: claim, By: s, ID: id, Gen: gen}
}

// unclaim removes a claim if it belongs to the record at key.
func (t *tx) unclaim(claim, key string) error {
	by, err := t.claimed(claim)
	if err != nil || by != key {
		return err
	}
	return t.remove(bucketClaims, claim)
}

// DropRecord removes r and its claim and leaves tb, unless it is nil.
func (t *tx) DropRecord(r *record.Record, tb *record.Tombstone, step record.Step) error {
	if err := t.own("record "+r.ID, r.Stack); err != nil {
		return err
	}
	key := recordKey(r.Stack, r.ID, r.Gen)
	old, found, err := t.headAt(key)
	if err != nil {
		return err
	}
	if !found {
		return fmt.Errorf("drop record %s version %d: it is gone: %w", r.ID, r.Gen, record.ErrConflict)
	}
	if err := sameRevision(r, old, true); err != nil {
		return err
	}
	if old.Claim != "" {
		if err := t.unclaim(old.Claim, key); err != nil {
			return err
		}
	}
	if err := t.remove(bucketRecords, key); err != nil {
		return err
	}
	step.ID, step.Gen = r.ID, r.Gen
	if tb != nil {
		return t.putTombstone(tb, step)
	}
	_, err = t.PutStep(step)
	return err
}

// PutTombstone writes a tombstone under the sequence number of its step.
func (t *tx) PutTombstone(tb record.Tombstone, step record.Step) error {
	return t.putTombstone(&tb, step)
}

func (t *tx) putTombstone(tb *record.Tombstone, step record.Step) (err error) {
	if err := t.own("note "+tb.ID, tb.Stack); err != nil {
		return err
	}
	step.ID, step.Gen = tb.ID, tb.Gen
	if tb.Seq, err = t.PutStep(step); err != nil {
		return err
	}
	return t.put(bucketTombstones, tombstoneKey(*tb), tb)
}

// PutStep appends a step of the fence's execution and returns its sequence number.
func (t *tx) PutStep(step record.Step) (uint64, error) {
	if step.Stack.IsZero() {
		step.Stack = t.fence.Stack
	}
	if err := t.own("step "+step.Name, step.Stack); err != nil {
		return 0, err
	}
	if step.Name == "" {
		return 0, errors.New("write step: it has no name")
	}
	step.Execution, step.Epoch = t.fence.Execution, t.fence.Epoch
	var err error
	//seed:journal-number
	if step.Seq, err = t.next(bucketJournal); err != nil {
		return 0, err
	}
	key := stackKey(step.Stack) + number(step.Seq)
	if err := t.free(bucketJournal, key); err != nil {
		return 0, err
	}
	return step.Seq, t.append(bucketJournal, key, &step)
}

// PutDecision writes a decision of the fence's stack; one with the same record, revision and time is replaced.
func (t *tx) PutDecision(d record.Decision) error {
	if err := t.own("decision on "+d.ID, d.Stack); err != nil {
		return err
	}
	return t.putDecision(d)
}

func (t *tx) putDecision(d record.Decision) error {
	return t.put(bucketDecisions, decisionKey(d), d)
}

// PutExecution writes the summary of an execution of the fence's stack.
func (t *tx) PutExecution(e record.Execution) error {
	if err := t.own("run "+e.ID, e.Stack); err != nil {
		return err
	}
	if e.ID == "" {
		return errors.New("write run: it has no ID")
	}
	return t.putExecution(e)
}

func (t *tx) putExecution(e record.Execution) error {
	return t.put(bucketExecutions, executionKey(e.Stack, e.ID), e)
}

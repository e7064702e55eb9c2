package deploy

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"reclaim/engine/model/record"
)

// journal caches and writes the run's records. Every write checks the lock, and a failed write halts the run.
type journal struct {
	st    record.Store
	fence record.Fence
	clock Clock
	halt  *halt
	wrote atomic.Bool // a record was committed, as it is before every changing call

	mu      sync.Mutex
	records map[record.Ref]*record.Record
	last    map[string]int
	users   map[string]map[record.Ref]bool // ID → records that depend on any of its generations
	tombs   []record.Tombstone
	retired map[string]int // ID → generation that this run retired
}

func newJournal(st record.Store, clock Clock, h *halt) *journal {
	return &journal{st: st, clock: clock, halt: h, records: map[record.Ref]*record.Record{}, last: map[string]int{},
		users: map[string]map[record.Ref]bool{}, retired: map[string]int{}}
}

func (j *journal) load(records []record.Record, tombs []record.Tombstone) {
	for i := range records {
		j.index(&records[i])
	}
	j.tombs = slices.Clone(tombs)
	for _, t := range tombs {
		j.last[t.ID] = max(j.last[t.ID], t.Gen)
	}
}

// tombstones lists the stack's tombstones, including this run's.
func (j *journal) tombstones() []record.Tombstone {
	j.mu.Lock()
	defer j.mu.Unlock()
	return slices.Clone(j.tombs)
}

// index adds a record to the maps. The caller has locked mu, or the run has not begun.
func (j *journal) index(r *record.Record) {
	ref := r.Ref()
	j.unlink(j.records[ref])
	j.records[ref] = r
	j.last[r.ID] = max(j.last[r.ID], r.Gen)
	for _, d := range r.DependsOn {
		if j.users[d.ID] == nil {
			j.users[d.ID] = map[record.Ref]bool{}
		}
		j.users[d.ID][ref] = true
	}
}

// unlink removes a record's dependencies from users. The caller has locked mu.
func (j *journal) unlink(old *record.Record) {
	if old == nil {
		return
	}
	for _, d := range old.DependsOn {
		delete(j.users[d.ID], old.Ref())
	}
}

// current returns a copy of the record that plan.Index calls current, or nil.
func (j *journal) current(id string) *record.Record {
	j.mu.Lock()
	defer j.mu.Unlock()
	var retired *record.Record
	for gen := j.last[id]; gen > 0; gen-- {
		r := j.records[record.Ref{ID: id, Gen: gen}]
		if r == nil {
			continue
		}
		c := *r
		if r.Current() {
			return &c
		}
		if retired == nil {
			retired = &c
		}
	}
	return retired
}

// generations returns copies of all records of an ID, newest first.
func (j *journal) generations(id string) []record.Record {
	j.mu.Lock()
	defer j.mu.Unlock()
	var out []record.Record
	for gen := j.last[id]; gen > 0; gen-- {
		if r := j.records[record.Ref{ID: id, Gen: gen}]; r != nil {
			out = append(out, *r)
		}
	}
	return out
}

// generation returns a copy of one generation's record, nil when there is none.
func (j *journal) generation(id string, gen int) *record.Record {
	j.mu.Lock()
	defer j.mu.Unlock()
	r := j.records[record.Ref{ID: id, Gen: gen}]
	if r == nil {
		return nil
	}
	c := *r
	return &c
}

// replacedGenerations returns the replaced generations that still have records, newest first.
func (j *journal) replacedGenerations(id string) []record.Record {
	last := j.lastGen(id)
	return slices.DeleteFunc(j.generations(id), func(r record.Record) bool {
		return r.Gen == last || r.Status != record.Retired && r.Status != record.Deleting
	})
}

// retiredHere returns the generation that this run retired, or nil. Older ones are plan items and need their own approval.
func (j *journal) retiredHere(id string) *record.Record {
	j.mu.Lock()
	gen := j.retired[id]
	j.mu.Unlock()
	return j.generation(id, gen)
}

// user returns a resource that still depends on the generation, or "" (S22).
func (j *journal) user(id string, gen int) string {
	if users := j.usersOf(record.Ref{ID: id, Gen: gen}); len(users) > 0 {
		return users[0].ID
	}
	return ""
}

// usersOf returns the records that depend on a generation, sorted. A reference to an unrecorded generation counts too.
func (j *journal) usersOf(of record.Ref) []record.Ref {
	j.mu.Lock()
	defer j.mu.Unlock()
	var found []record.Ref
	uses := func(d record.Ref) bool { return d.ID == of.ID && (d == of || j.records[d] == nil) }
	for ref := range j.users[of.ID] {
		if ref.ID != of.ID && slices.ContainsFunc(j.records[ref].DependsOn, uses) {
			found = append(found, ref)
		}
	}
	slices.SortFunc(found, func(a, b record.Ref) int { return cmp.Or(cmp.Compare(a.ID, b.ID), cmp.Compare(a.Gen, b.Gen)) })
	return found
}

// lastGen is the highest generation of an ID that was ever recorded.
func (j *journal) lastGen(id string) int {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.last[id]
}

// uncertain lists the unfinished creates and adoptions.
func (j *journal) uncertain() []record.Record { return j.find((*record.Record).Uncertain) }

// find returns the matching records, unordered.
func (j *journal) find(fits func(*record.Record) bool) []record.Record {
	j.mu.Lock()
	defer j.mu.Unlock()
	var out []record.Record
	for _, r := range j.records {
		if fits(r) {
			out = append(out, *r)
		}
	}
	return out
}

func (j *journal) all() []record.Record { return j.find(func(*record.Record) bool { return true }) }

// change is one record of a transaction: written, or dropped with or without a tombstone.
type change struct {
	rec  *record.Record
	step string
	why  string // step detail
	drop bool
	tomb *record.Tombstone
}

// put commits one record and its step.
func (j *journal) put(ctx context.Context, r *record.Record, step, why string) error {
	return j.commit(ctx, change{rec: r, step: step, why: why})
}

// drop drops a record and commits the other changes in one transaction.
func (j *journal) drop(ctx context.Context, r *record.Record, tomb *record.Tombstone, why string, with ...change) error {
	return j.commit(ctx, append(with, change{rec: r, step: record.StepDropped(r.ID), why: why, drop: true, tomb: tomb})...)
}

// commit writes all changes in one transaction. On success the records carry their new revisions.
func (j *journal) commit(ctx context.Context, changes ...change) error {
	written := make([]record.Record, len(changes))
	err := j.st.Write(ctx, j.fence, func(tx record.Tx) error {
		for i, c := range changes {
			written[i] = *c.rec
			now := j.clock.Now().UTC()
			step := record.Step{At: now, Execution: j.fence.Execution, Epoch: j.fence.Epoch, Stack: j.fence.Stack,
				ID: c.rec.ID, Gen: c.rec.Gen, Name: c.step, Detail: c.why}
			if c.drop {
				if err := tx.DropRecord(&written[i], c.tomb, step); err != nil {
					return err
				}
				continue
			}
			written[i].UpdatedAt = now
			if err := tx.PutRecord(&written[i], step); err != nil {
				return err
			}
			if err := dropLostNotes(tx, c.rec, step); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		j.halt.onWrite(err)
		return fmt.Errorf("write %s: %w", changes[0].step, err)
	}
	j.wrote.Store(true)
	for i, c := range changes {
		*c.rec = written[i]
		j.cache(c, &written[i])
	}
	return nil
}

// cache applies a committed change to the run's copy of the records.
func (j *journal) cache(c change, written *record.Record) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if c.drop {
		j.unlink(j.records[written.Ref()])
		delete(j.records, written.Ref())
		if c.tomb != nil && !c.tomb.Unconfirmed() {
			j.tombs = append(j.tombs, *c.tomb)
		}
		return
	}
	j.index(written)
	if written.Status == record.Retired {
		j.retired[written.ID] = written.Gen
	}
}

// checkLock checks that this run still has the lock.
func (j *journal) checkLock(ctx context.Context) error {
	err := j.st.Read(record.Latest(ctx), func(v record.View) error {
		h, ok, err := v.Lock(j.fence.Stack)
		if err == nil && (!ok || h.Execution != j.fence.Execution || h.Epoch != j.fence.Epoch) {
			err = record.ErrStale
		}
		return err
	})
	if err != nil {
		j.halt.onWrite(err)
	}
	return err
}

// addTombstone writes a tombstone unless its object has one. It gets its own generation, so that --gen can name it.
func (j *journal) addTombstone(ctx context.Context, tomb record.Tombstone, step record.Step) error {
	if slices.ContainsFunc(j.tombstones(), func(t record.Tombstone) bool { return t.ID == tomb.ID && t.Key.Equal(tomb.Key) }) {
		return nil
	}
	tomb.Gen = j.lastGen(tomb.ID) + 1
	if err := j.st.Write(ctx, j.fence, func(tx record.Tx) error { return tx.PutTombstone(tomb, step) }); err != nil {
		return err
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	j.tombs, j.last[tomb.ID] = append(j.tombs, tomb), tomb.Gen
	return nil
}

// createdAny reports whether this run created something that is still recorded.
func (j *journal) createdAny() bool {
	return len(j.find(func(r *record.Record) bool {
		in := r.Made()
		return in != nil && in.Maker() == j.fence.Execution
	})) > 0
}

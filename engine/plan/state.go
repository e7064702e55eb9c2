package plan

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"reclaim/engine/model/record"
)

// State is a snapshot of one stack in the store.
type State struct {
	Stores  []string // our store ID, then its ancestors
	Records []record.Record
	Bad     []record.BadRecord
	Lock    *record.Lock
	Tombs   []record.Tombstone
	Others  []record.Record // of other stacks in the same scope, which may own children of our objects

	Unconfirmed []record.Tombstone // acknowledged deletes that no read has confirmed; not in Tombs

	// Only is Plan.Only: the generations that the user removes by name.
	Only []record.Ref

	templateDirs map[string]string // by execution
}

// overridesPolicy reports whether this is the delete for which r was made from a tombstone (S23).
func (s *State) overridesPolicy(r *record.Record) bool {
	return r.ToDelete && slices.Contains(s.Only, r.Ref())
}

// ReadState reads a stack's state.
func ReadState(ctx context.Context, st record.Store, stack record.StackID) (State, error) {
	var s State
	err := st.Read(ctx, func(v record.View) error {
		s = State{Stores: append([]string{v.StoreID()}, v.Ancestors()...)}
		var err error
		if s.Records, s.Bad, err = v.Records(stack); err != nil {
			return err
		}
		h, held, err := v.Lock(stack)
		if err != nil {
			return err
		}
		if held {
			s.Lock = &h
		}
		if s.templateDirs, err = templateDirs(v, stack, s.Records); err != nil {
			return err
		}
		tombs, err := v.Tombstones(stack)
		if s.Tombs, s.Unconfirmed = record.SplitTombstones(tombs); err != nil || stack.Scope.IsLocal() {
			return err
		}
		s.Others, err = otherStacksRecords(v, stack)
		return err
	})
	if err != nil {
		return State{}, fmt.Errorf("read state of %s: %w", stack, err)
	}
	return s, nil
}

func otherStacksRecords(v record.View, stack record.StackID) (out []record.Record, err error) {
	all, err := v.Stacks()
	if err != nil {
		return nil, err
	}
	for _, other := range all {
		if other.Scope != stack.Scope || other == stack {
			continue
		}
		list, _, err := v.Records(other)
		if err != nil {
			return nil, err
		}
		out = append(out, list...)
	}
	return out, nil
}

// ClampTimes moves future timestamps to now. After the clock is set back, waits would otherwise grow by the difference.
func (s *State) ClampTimes(now time.Time) {
	for i := range s.Unconfirmed {
		if t := &s.Unconfirmed[i]; t.At.After(now) {
			t.At = now
		}
	}
	for i := range s.Records {
		r := &s.Records[i]
		if r.TouchedAt.After(now) {
			r.TouchedAt = now
		}
		if r.InFlight != nil && r.InFlight.SentAt.After(now) {
			f := *r.InFlight
			f.SentAt, r.InFlight = now, &f
		}
	}
}

// Index finds records and generations by ID.
type Index struct {
	current map[string]*record.Record
	last    map[string]int
	retired map[string][]record.Record
}

// Index returns the current generation of each ID and the highest ever recorded. Current is the highest that is not
// retired; where a replacement was given up or is rolled back, the highest retired one is current again (S23).
func (s *State) Index() Index {
	ix := Index{make(map[string]*record.Record, len(s.Records)), make(map[string]int, len(s.Records)), map[string][]record.Record{}}
	for i := range s.Records {
		r := &s.Records[i]
		ix.last[r.ID] = max(ix.last[r.ID], r.Gen)
		if r.Status == record.Retired || r.Status == record.Deleting {
			ix.retired[r.ID] = append(ix.retired[r.ID], *r)
		}
		c := ix.current[r.ID]
		if c == nil || retired(c) && !retired(r) || retired(c) == retired(r) && c.Gen < r.Gen {
			ix.current[r.ID] = r
		}
	}
	for _, t := range s.Tombs {
		ix.last[t.ID] = max(ix.last[t.ID], t.Gen)
	}
	return ix
}

func retired(r *record.Record) bool { return !r.Current() }

// Current returns the current record of an ID, nil when there is none.
func (x Index) Current(id string) *record.Record { return x.current[id] }

// Last returns the highest generation of an ID ever recorded, 0 when there was none.
func (x Index) Last(id string) int { return x.last[id] }

// Uses reports whether o depends on a generation. A reference to a generation that is no longer recorded may mean it.
func (s *State) Uses(o *record.Record, gen record.Ref) bool {
	return slices.ContainsFunc(o.DependsOn, func(d record.Ref) bool {
		return d.ID == gen.ID && (d == gen || !slices.ContainsFunc(s.Records, func(r record.Record) bool { return r.Ref() == d }))
	})
}

// all yields the records of this stack, then those of the others.
func (s *State) all(yield func(*record.Record) bool) {
	for _, list := range [][]record.Record{s.Records, s.Others} {
		for i := range list {
			if !yield(&list[i]) {
				return
			}
		}
	}
}

// ErrBadRecords refuses a changing verb while records cannot be used (S1).
var ErrBadRecords = errors.New("records that cannot be used")

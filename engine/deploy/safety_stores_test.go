package deploy

import (
	"context"
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"reclaim/engine/decide"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/support/invariant"
	"reclaim/engine/support/lists"
	"reclaim/store"
)

// This file has two stores for the checks that read or write the store themselves.

// A cannedStore shows the records and the history of a situation. Like a situationStore, it accepts every write.
type cannedStore struct {
	situationStore
	view *cannedView
}

type cannedView struct {
	record.View
	s          *situation
	tombstones []record.Tombstone
	steps      []record.Step
	plan       []byte // of every run
	source     []byte // of every run
	unreadable string // the method that fails
}

var errCannedRead = errors.New("the disk has failed")

func (c cannedStore) Read(_ context.Context, read func(record.View) error) error { return read(c.view) }

// cannedAnswer returns the answer of a method, unless that method is unreadable.
func cannedAnswer[T any](v *cannedView, method string, answer T) (none T, _ error) {
	if v.unreadable == method {
		return none, errCannedRead
	}
	return answer, nil
}

func (v *cannedView) Records(stack record.StackID) ([]record.Record, []record.BadRecord, error) {
	records, err := cannedAnswer(v, "Records", v.s.stored)
	return lists.Filter(records, func(r record.Record) bool { return r.Stack == stack }), nil, err
}

func (v *cannedView) Runs(record.StackID) ([]record.Run, error) {
	return cannedAnswer(v, "Executions", v.s.history)
}

func (v *cannedView) Tombstones(record.StackID) ([]record.Tombstone, error) {
	return cannedAnswer(v, "Tombstones", v.tombstones)
}

func (v *cannedView) Plan(string) ([]byte, bool, error) {
	saved, err := cannedAnswer(v, "Plan", v.plan)
	return saved, saved != nil, err
}

func (*cannedView) DecodePlan(stored []byte, decode record.PlanDecoder) (any, error) {
	return decode(stored)
}

func (v *cannedView) Steps(record.StackID, uint64, int) ([]record.Step, error) { return v.steps, nil }

func (v *cannedView) Stacks() ([]record.StackID, error) { return nil, nil }

func (v *cannedView) Source(record.StackID, string) ([]byte, error) { return v.source, nil }

// canned returns the view of the situation's cannedStore, which the first call installs. From then on, the task
// can also observe its resource as a round does.
func (s *situation) canned() *cannedView {
	if c, ok := s.env.Store.(cannedStore); ok {
		return c.view
	}
	view := &cannedView{s: s}
	s.env.Store = cannedStore{view: view}
	s.records.ID = fakes.Stack
	s.atStart.ID = fakes.Stack
	s.decisions = decide.NewShared(s.env.forPlan(), s.records, s.atStart, s.request.Graph)
	return view
}

var ifStoreIsCanned = ifSoFar(func(s *situation) { s.canned() })

var ifStoreHasNoKey = ifSoFar(func(s *situation) { s.env.Sealer = value.Sealer{} })

func ifStoreCannotRead(method string) premise {
	return ifSoFar(func(s *situation) { s.canned().unreadable = method })
}

func ifEarlierRuns(runs ...record.Run) premise { return func(s *situation) { s.history = runs } }

// A bareStore is a real store that a test fills directly. Its stacks are in the scope of fakes.Stack.
type bareStore struct {
	t   *testing.T
	env Env
}

func newBareStore(t *testing.T) *bareStore {
	st := invariant.Must(store.Open(filepath.Join(t.TempDir(), ".reclaim"), store.Options{Create: true}))
	t.Cleanup(func() { st.Close() })
	return &bareStore{t, Env{Store: st, Cloud: fakes.Cloud{}, Clock: &steppingClock{fakes.Now}, Sealer: fakes.Sealer(),
		Owner: record.Owner{User: "me"}, Sink: event.SinkFunc(func(event.Envelope) {})}}
}

func stackCalled(name string) record.StackID {
	return record.StackID{Name: name, Scope: fakes.Stack.Scope}
}

// onBareStore returns a real store with the situation's records and cloud, for a whole run.
func (s *situation) onBareStore(t *testing.T) *bareStore {
	b := newBareStore(t)
	b.env.Cloud = s.env.Cloud
	b.unlock(b.lock(fakes.Stack.Name, record.VerbDeploy, "me", s.stored...))
	return b
}

// bareRecord returns the record of a created object, whose physical ID is its logical ID in lower case.
func bareRecord(stack, id string, options ...recordOption) record.Record {
	var s situation
	ifRecorded(id, options...)(&s)
	s.stored[0].Stack = stackCalled(stack)
	return s.stored[0]
}

func (b *bareStore) must(err error) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
}

// lock locks a stack for a user's process, and writes some records.
func (b *bareStore) lock(stack, verb, user string, records ...record.Record) record.Lock {
	b.t.Helper()
	wanted := b.env.newLock(stackCalled(stack), verb)
	wanted.Owner.User = user
	lock, err := b.env.Store.Acquire(b.t.Context(), wanted)
	b.must(err)
	for _, r := range records {
		b.write(lock, func(tx record.Tx, step record.Step) error { return tx.PutRecord(&r, step) })
	}
	return lock
}

func (b *bareStore) write(lock record.Lock, change func(record.Tx, record.Step) error) {
	b.t.Helper()
	step := record.Step{At: fakes.Now, Stack: lock.Stack, Name: "test"}
	b.must(b.env.Store.Write(b.t.Context(), lock.Fence(), func(tx record.Tx) error { return change(tx, step) }))
}

func (b *bareStore) unlock(lock record.Lock) {
	b.t.Helper()
	run := lock.Begun()
	run.Ended = fakes.Now
	b.must(b.env.Store.Release(b.t.Context(), lock.Fence(), run))
}

func (b *bareStore) read(stack string) (records []record.Record, tombstones []record.Tombstone) {
	b.t.Helper()
	b.must(b.env.Store.Read(b.t.Context(), func(v record.View) (err error) {
		records, _, err = v.Records(stackCalled(stack))
		if err != nil {
			return err
		}
		tombstones, err = v.Tombstones(stackCalled(stack))
		return err
	}))
	return records, tombstones
}

// wantContents checks the IDs of a stack's records, followed by those of its tombstones in parentheses.
func (b *bareStore) wantContents(stack, want string) {
	b.t.Helper()
	records, tombstones := b.read(stack)
	ids := lists.Map(records, func(r record.Record) string { return r.ID })
	for _, tombstone := range tombstones {
		ids = append(ids, "("+tombstone.ID+")")
	}
	if got := strings.Join(ids, " "); got != want {
		b.t.Errorf("%s has %q, want %q", stack, got, want)
	}
}

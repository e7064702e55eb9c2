package stackinfo

import (
	"context"
	"encoding/json"
	"errors"
	"testing"
	"testing/synctest"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/runevents"
	"reclaim/engine/support/command"
)

func ledgerOf(st workspace.Store, alive func(record.Owner) resource.Tri) *Reader {
	return New(&workspace.Workspace{Env: workspace.Env{
		Getenv:    func(string) string { return "" },
		Getwd:     func() (string, error) { return "/shop", nil },
		Discover:  func(string) (string, bool) { return "/shop/.reclaim", true },
		OpenStore: func(string, workspace.StoreOptions) (workspace.Store, error) { return st, nil },
		Alive:     alive,
	}})
}

// lockedStore has one stack, with or without a lock.
type lockedStore struct {
	workspace.Store
	lines *[]string // of the event file
	lock  *record.Lock
}

func (s lockedStore) ReadSpool(_ string, offset int64, line func([]byte)) (int64, error) {
	for _, l := range (*s.lines)[offset:] {
		line([]byte(l))
	}
	return int64(len(*s.lines)), nil
}

func (s lockedStore) Read(_ context.Context, f func(record.View) error) error {
	return f(lockedView{lock: s.lock})
}

type lockedView struct {
	record.View
	lock *record.Lock
}

func (v lockedView) Stacks() ([]record.StackID, error) {
	return []record.StackID{{Name: "orders"}}, nil
}
func (v lockedView) Lock(record.StackID) (record.Lock, bool, error) {
	if v.lock == nil {
		return record.Lock{}, false, nil
	}
	return *v.lock, true, nil
}

// An end that the process wrote just before it exited counts, even if the watcher had not seen it yet.
func TestWatchReportsHowTheRunEnded(t *testing.T) {
	lock := record.Lock{Stack: record.StackID{Name: "orders"}, RunID: "e-1", Verb: "deploy"}
	next := lock
	next.RunID = "e-2"
	line := func(n uint64, e event.Event) string {
		b, err := json.Marshal(event.Envelope{N: n, RunID: "e-1", Event: e})
		if err != nil {
			t.Fatal(err)
		}
		return string(b)
	}
	began := line(1, event.Began{Verb: "deploy"})
	ended := line(2, event.Ended{Exit: 3, Exits: []int{3}, Summary: "1 uncertain", Advice: command.Advice{Next: []string{"reclaim recover orders"}}})
	foreign := `{"n":2,"kind":"future-kind","data":{}}`
	take := "reclaim recover orders --take-lock e-1"
	for why, c := range map[string]struct {
		seen, left []string // lines that the follower sees, and that are there once the process is dead
		alive      resource.Tri
		lock       *record.Lock
		want       deploy.Outcome
		died       *runevents.DiedError
		events     int
	}{
		"it ends while it is followed": {[]string{began, ended}, []string{began, ended}, resource.Yes, &lock,
			deploy.Outcome{Exit: 3, Exits: []int{3}, Summary: "1 uncertain", Advice: command.Advice{Next: []string{"reclaim recover orders"}}}, nil, 2},
		"its end was written just before it was gone": {[]string{began}, []string{began, ended}, resource.No, nil,
			deploy.Outcome{Exit: 3, Exits: []int{3}, Summary: "1 uncertain", Advice: command.Advice{Next: []string{"reclaim recover orders"}}}, nil, 2},
		"it dies": {[]string{began}, []string{began, foreign}, resource.No, &lock,
			deploy.Outcome{Exit: 5, Exits: []int{5}, Advice: command.Advice{Next: []string{take}}}, &runevents.DiedError{RunID: "e-1", Locked: true}, 1},
		"it dies before its first event": {nil, nil, resource.No, &lock, deploy.Outcome{Exit: 5, Exits: []int{5}, Advice: command.Advice{Next: []string{take}}},
			&runevents.DiedError{RunID: "e-1", Locked: true}, 0},
		"it dies, and its lock was taken": {[]string{began}, []string{began}, resource.No, &next,
			deploy.Outcome{Advice: command.Advice{Next: []string{"reclaim status orders"}}}, &runevents.DiedError{RunID: "e-1"}, 1},
		"it dies, and its lock was cleared": {[]string{began}, []string{began}, resource.No, nil,
			deploy.Outcome{Advice: command.Advice{Next: []string{"reclaim status orders"}}}, &runevents.DiedError{RunID: "e-1"}, 1},
	} {
		synctest.Test(t, func(t *testing.T) {
			t.Log(why)
			written, checks := c.seen, 0
			si := ledgerOf(lockedStore{lock: c.lock, lines: &written}, func(record.Owner) resource.Tri {
				if checks++; checks == 1 {
					return resource.Yes
				}
				written = c.left
				return c.alive
			})
			events := 0
			got, err := si.Follow(t.Context(), lock, event.SinkFunc(func(event.Envelope) { events++ }))
			died, _ := errors.AsType[*runevents.DiedError](err)
			if d := cmp.Diff(c.died, died); d != "" || (err == nil) != (c.died == nil) {
				t.Errorf("error %v: %s", err, d)
			}
			c.want.RunID = "e-1"
			if d := cmp.Diff(c.want, got); d != "" {
				t.Error(d)
			}
			if events != c.events {
				t.Errorf("got %d events, want %d", events, c.events)
			}
		})
	}
}

func TestAWatchEndsWithItsContext(t *testing.T) {
	si := ledgerOf(lockedStore{lines: new([]string)}, func(record.Owner) resource.Tri { return resource.Yes })
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := si.Follow(ctx, record.Lock{RunID: "e-1"}, event.SinkFunc(func(event.Envelope) {})); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}

package deploy_test

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
)

// dyingStore takes a number of commits. With the next one, the process dies.
type dyingStore struct {
	record.Store
	left int
	die  func()
}

func (s *dyingStore) Write(ctx context.Context, f record.Fence, fn func(record.Tx) error) error {
	s.left--
	if s.left < 0 {
		s.die()
		return errors.New("killed")
	}
	return s.Store.Write(ctx, f, fn)
}

// replaceUntil answers "replace" for Api, and reports whether the run died after that many commits.
func (w *world) replaceUntil(commits int) (died bool) {
	ctx, cancel := context.WithCancel(w.t.Context())
	defer cancel()
	env := w.env()
	store := &dyingStore{Store: w.store, left: commits, die: cancel}
	env.Store = store
	answer := decision(w.findings()["Api"], action.Replace, "")
	_, _ = deploy.Recover(ctx, env, deploy.RecoverRequest{Stack: w.stack, Parallel: 1, Decide: []record.Decision{answer}})
	return store.left < 0
}

// AWS assigns an API's ID, so nothing but the records keeps a second one from being created.
func TestAReplaceThatDiesAtAnyCommitEndsWithOneObject(t *testing.T) {
	text := stack(api)
	for commits, died := 0, true; died; commits++ {
		t.Run(fmt.Sprint(commits), func(t *testing.T) {
			died = false
			w := newWorld(t)
			w.killed(text, sending("Api"))
			w.elapse()
			first := w.findings()["Api"].Physical
			died = w.replaceUntil(commits)
			if !died {
				testtool.WantPlayed(t, "crash points", commits, 4)
			}
			if w.state().Lock != nil {
				w.recover(deploy.RecoverRequest{TakeLock: w.lockedBy(), Auto: true})
			}
			if died {
				w.elapse()
				wantDone(t, w.deploy(text))
			}
			w.wantNoop(text)
			live := w.liveAPIs()
			if len(live) != 1 || live[0] != w.records()["Api"].Physical || (!died && live[0] == first) {
				t.Errorf("the APIs are %v, the first was %s, and the record has %s", live, first, w.records()["Api"].Physical)
			}
		})
	}
}

func (w *world) liveAPIs() (ids []string) {
	for _, a := range w.sim.State().Apis {
		ids = append(ids, a.ID)
	}
	return ids
}

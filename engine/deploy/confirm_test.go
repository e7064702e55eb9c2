package deploy_test

import (
	"context"
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
)

// hookedType changes the reads and deletes of one type that needs no Finder.
type hookedType struct {
	resource.Provider
	read         func(*resource.Observation, error) (*resource.Observation, error)
	ignoreDelete bool
}

func (h *hookedType) Read(ctx context.Context, key resource.Key) (*resource.Observation, error) {
	if h.read == nil {
		return h.Provider.Read(ctx, key)
	}
	return h.read(h.Provider.Read(ctx, key))
}

func (h *hookedType) Delete(ctx context.Context, d resource.Delete) error {
	if h.ignoreDelete {
		return nil
	}
	return h.Provider.Delete(ctx, d)
}

type cloudWithType struct {
	resource.Cloud
	hooked *hookedType
}

func (c cloudWithType) Provider(typ string) (resource.Provider, bool) {
	if typ == c.hooked.Schema().Type {
		return c.hooked, true
	}
	return c.Cloud.Provider(typ)
}

func (w *world) hookLogGroups() *hookedType {
	p, _ := w.cloud.Provider("AWS::Logs::LogGroup")
	h := &hookedType{Provider: p}
	w.cloud = cloudWithType{w.cloud, h}
	return h
}

func (w *world) wantLeft(records, unconfirmed, orphans int) {
	w.t.Helper()
	if s := w.state(); len(s.Records()) != records || len(s.Unconfirmed) != unconfirmed || len(s.Tombstones()) != orphans {
		w.t.Errorf("%d records, %d unconfirmed deletes and %d orphans, want %d, %d and %d",
			len(s.Records()), len(s.Unconfirmed), len(s.Tombstones()), records, unconfirmed, orphans)
	}
}

// S21
func TestADeleteEndsAtItsAcknowledgement(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	wantDone(t, w.deploy(stack(role, api)))
	wantDone(t, w.destroy())
	if w.clock.skew > 0 {
		t.Errorf("it slept for %s", w.clock.skew)
	}
	w.wantLeft(0, 2, 0)
	wantDone(t, w.destroy())
	w.wantLeft(0, 2, 0) // a read inside the window confirms nothing
	w.elapse()
	wantDone(t, w.destroy())
	w.wantLeft(0, 0, 0)
}

// S21
func TestAnOldObjectsDeleteIsConfirmedAtOnce(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	wantDone(t, w.deploy(stack(role, api)))
	w.elapse()
	wantDone(t, w.destroy())
	w.wantLeft(0, 0, 0)
}

// S21
func TestWhatTheNextRunFindsAfterADeleteIsAnOrphan(t *testing.T) {
	testtool.Concurrent(t)
	for _, ignored := range []bool{true, false} {
		w := newWorld(t)
		w.hookLogGroups().ignoreDelete = ignored
		wantDone(t, w.deploy(stack(logs)))
		wantDone(t, w.destroy())
		if w.elapse(); !ignored {
			w.stranger("CreateLogGroup", map[string]any{"logGroupName": "/orders/app"})
		}
		wantDone(t, w.destroy())
		w.wantLeft(0, 0, 1)
		if len(w.sim.State().LogGroups) != 1 {
			t.Error("confirming deleted something")
		}
	}
}

// S44
func TestADeployRightAfterADestroyWaitsForReadsToCatchUp(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	h := w.hookLogGroups()
	wantDone(t, w.deploy(stack(logs)))
	stale, err := h.Read(t.Context(), w.records()["Logs"].Key)
	must(t, err)
	h.read = func(*resource.Observation, error) (*resource.Observation, error) { return stale, nil }
	w.clock.wake = func() { h.read = nil }
	wantDone(t, w.destroy())
	if it := w.plan(w.graph(stack(logs))).Items[0]; it.Action != action.Create {
		t.Fatalf("the plan says %s", it.Action)
	}
	w.clock.skew += time.Second // so that the new one has another creation time
	wantDone(t, w.deploy(stack(logs)))
	w.wantNoop(stack(logs))
	w.wantLeft(1, 0, 0)
}

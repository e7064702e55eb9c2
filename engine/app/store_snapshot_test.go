package app

import (
	"context"
	"slices"
	"sync"
	"testing"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

// A watchedStore notes how many calls the cloud has had whenever a plan is saved.
type watchedStore struct {
	workspace.Store
	cloud *awssim.Server

	mu          sync.Mutex
	callsAtSave []int
}

func (s *watchedStore) SavePlan(ctx context.Context, stack record.StackID, fingerprint string, plan []byte) error {
	s.mu.Lock()
	s.callsAtSave = append(s.callsAtSave, len(s.cloud.Log()))
	s.mu.Unlock()
	return s.Store.SavePlan(ctx, stack, fingerprint, plan)
}

// Each write makes the next read copy the whole store, so one for each stack would cost an app the square of its size.
func TestAnAppIsPlannedFromOneStateOfTheStoreAndOneCheckOfTheAccount(t *testing.T) {
	w := newWorld(t)
	w.Parallel = 1
	watched := &watchedStore{cloud: w.cloud}
	open := w.OpenStore
	w.OpenStore = func(dir string, o workspace.StoreOptions) (_ workspace.Store, err error) {
		watched.Store, err = open(dir, o)
		return watched, err
	}
	w.write("logs.yaml", logGroup)
	w.write("reclaim.yaml", "stacks: {api: {template: logs.yaml}, data: {template: logs.yaml}, web: {template: logs.yaml}}")
	must(w.Planner.Open(w.ctx, command.PlanOf("reclaim.yaml", "")))

	calls := w.cloud.Log()
	if want := slices.Repeat([]int{len(calls)}, 3); !slices.Equal(watched.callsAtSave, want) {
		t.Errorf("the plans were saved after %d calls, want %d", watched.callsAtSave, want)
	}
	if checks := lists.Filter(calls, func(r awssim.Request) bool { return r.Operation == "GetCallerIdentity" }); len(checks) != 1 {
		t.Errorf("the account was checked %d times", len(checks))
	}
}

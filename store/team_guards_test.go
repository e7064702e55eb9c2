package store_test

import (
	"testing"

	"reclaim/engine/model/record"
	"reclaim/store"
)

// The release before would pass over a guard, so the store must keep it out first. Other stacks do not notice.
func TestTeamNeedsItsUpgradeOnlyForGuards(t *testing.T) {
	t.Parallel()
	team := newShared(t)
	team.setManifest(t, "team", 3)
	laptop := team.place(t)
	s := openPlace(t, laptop)
	must(t, s.SavePlan(ctx, stack, "p", nil))
	must(t, lock(t, s, "plain").release())
	guarded := record.Lock{Stack: named("guarded"), Execution: "x2", Basis: record.Basis{Guards: record.Guards{record.Protection}}}
	_, err := s.Acquire(ctx, guarded)
	wantError(t, err, record.ErrOlder)
	if upgraded, err := store.Upgrade(ctx, team.place(t), false, t.Logf); err != nil || !upgraded {
		t.Fatalf("upgraded %t: %v", upgraded, err)
	}
	_, err = s.Acquire(ctx, guarded)
	must(t, err)
}

// The release before knows a CDK app's termination protection, under another member.
func TestTeamStoresProtectionAsTheReleaseBeforeReadsIt(t *testing.T) {
	t.Parallel()
	team := newShared(t)
	team.setManifest(t, "team", 3)
	s := openPlace(t, team.place(t))
	basis := record.Basis{CDK: record.CDK{Stack: "Data"}, Guards: record.Guards{record.Protection}}
	h, err := s.Acquire(ctx, record.Lock{Stack: named("Data"), Execution: "x1", Verb: record.VerbDeploy, Basis: basis})
	must(t, err)
	if !h.Begun().Basis.CDK.Protected {
		t.Error("the release before would destroy the stack")
	}
	basis.Guards = basis.Guards.And(record.Guard{Key: record.NeverDelete, Value: "Orders"})
	_, err = s.Acquire(ctx, record.Lock{Stack: named("Api"), Execution: "x2", Verb: record.VerbDeploy, Basis: basis})
	wantError(t, err, record.ErrOlder)
}

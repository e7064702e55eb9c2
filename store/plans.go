package store

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/store/bucket"
)

// Limits for a stack's plans. The newest always stays. Those that ran are counted apart from the others, because they say what is
// deployed, and no number of plans of branches may push them out. Those that a rollback may need stay beyond the limits.
const (
	maxPlans     = 20
	maxPlanBytes = 8 << 20
)

// SavePlan stores a plan unchanged and prunes the stack's oldest. A denial is record.ErrReadOnly, because a planner's
// role may only read.
func (s *Store) SavePlan(ctx context.Context, stack record.StackID, fingerprint string, plan []byte) error {
	if stack.IsZero() || fingerprint == "" || strings.Contains(fingerprint, "/") {
		return errors.New("save plan: it needs a stack and a fingerprint")
	}
	s.ignoreChecked.Do(s.repairGitignore)
	err := s.writeUnlocked(&job{ctx: ctx, stack: stack, f: func(t *tx) error {
		n, err := t.next(bucketPlans)
		if err != nil {
			return err
		}
		key := numberedKey(stack, n) + "/" + fingerprint
		if err := t.putRaw(bucketPlans, key, plan); err != nil {
			return err
		}
		if err := t.put(bucketPlanIndex, fingerprint, key); err != nil {
			return err
		}
		return t.prunePlans(stack, fingerprint, key)
	}})
	if errors.Is(err, bucket.ErrDenied) {
		return fmt.Errorf("%w; %w", err, record.ErrReadOnly)
	}
	return err
}

// prunePlans removes plans beyond the limits, and older copies of the one just saved at key.
func (t *tx) prunePlans(stack record.StackID, fingerprint, key string) error {
	type saved struct {
		key, fingerprint string
		size             int
	}
	var all []saved
	err := t.scan(bucketPlans, stackKey(stack), "", func(k string, value []byte) error {
		_, f, err := splitPlanKey(k)
		all = append(all, saved{k, f, len(value)})
		return err
	})
	if err != nil {
		return err
	}
	runs, _ := t.view.Runs(stack) // a damaged run must not keep a plan from being saved
	ran := map[string]bool{}
	for _, run := range runs {
		if !run.Refused {
			ran[run.Plan] = true
		}
	}
	needed := record.KeptPlans(runs)
	var ofRuns, ofOthers struct{ count, size int }
	for _, p := range slices.Backward(all) {
		kept := &ofOthers
		if ran[p.fingerprint] {
			kept = &ofRuns
		}
		duplicate := p.fingerprint == fingerprint && p.key != key
		if !duplicate {
			kept.count++
			kept.size += p.size
		}
		newest := kept.count == 1
		withinLimits := kept.count <= maxPlans && kept.size <= maxPlanBytes
		if !duplicate && (newest || withinLimits || slices.Contains(needed, p.fingerprint)) {
			continue
		}
		if err := t.removePlan(p.key, p.fingerprint); err != nil {
			return err
		}
	}
	return nil
}

// ForgetPlans removes a stack that has only plans and their sources. It refuses any other.
func (s *Store) ForgetPlans(ctx context.Context, stack record.StackID) error {
	return s.writeUnlocked(&job{ctx: ctx, stack: stack, f: func(t *tx) error {
		var plans, sources []string
		for _, table := range stackBuckets {
			err := t.scan(table, stackKey(stack), "", func(key string, _ []byte) error {
				switch table {
				case bucketPlans:
					plans = append(plans, key)
				case bucketSources:
					sources = append(sources, key)
				default:
					return fmt.Errorf("forget the plans of %s: %w: it has more than plans", stack, record.ErrConflict)
				}
				return nil
			})
			if err != nil {
				return err
			}
		}
		for _, key := range sources {
			if err := t.remove(bucketSources, key); err != nil {
				return err
			}
		}
		for _, key := range plans {
			_, fingerprint, err := splitPlanKey(key)
			if err == nil {
				err = t.removePlan(key, fingerprint)
			}
			if err != nil {
				return err
			}
		}
		return nil
	}})
}

func (t *tx) removePlan(key, fingerprint string) error {
	if err := t.remove(bucketPlans, key); err != nil {
		return err
	}
	var indexed string
	if _, err := t.read(bucketPlanIndex, fingerprint, &indexed); err != nil || indexed != key {
		return err
	}
	return t.remove(bucketPlanIndex, fingerprint)
}

// Plan returns a plan as it was saved.
func (v *view) Plan(fingerprint string) (plan []byte, found bool, err error) {
	var key string
	found, err = v.read(bucketPlanIndex, fingerprint, &key)
	if err != nil || !found {
		return nil, false, err
	}
	plan, err = v.value(bucketPlans, key)
	if err != nil || plan == nil {
		return nil, false, err
	}
	return bytes.Clone(plan), true, nil
}

// LastPlan returns the fingerprint of the stack's newest plan.
func (v *view) LastPlan(s record.StackID) (fingerprint string, err error) {
	err = v.scan(bucketPlans, stackKey(s), "", func(key string, _ []byte) (err error) {
		_, fingerprint, err = splitPlanKey(key)
		return err
	})
	return fingerprint, err
}

// PlanRevision returns the key of a stack's newest plan, which has a sequence number.
func (v *view) PlanRevision(s record.StackID) (newest string, err error) {
	err = v.scan(bucketPlans, stackKey(s), "", func(key string, _ []byte) error {
		newest = key
		return nil
	})
	return newest, err
}

// Fingerprints returns those of the saved plans that begin with prefix, in order.
func (v *view) Fingerprints(prefix string) (found []string, err error) {
	err = v.scan(bucketPlanIndex, prefix, "", func(fingerprint string, _ []byte) error {
		found = append(found, fingerprint)
		return nil
	})
	return found, err
}

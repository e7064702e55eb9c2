package plan

import (
	"cmp"
	"fmt"
	"strings"

	"reclaim/engine/record"
)

// Load returns nil if the store does not have the plan.
func Load(v record.View, fingerprint string) (*Plan, error) {
	if fingerprint == "" {
		return nil, nil
	}
	b, ok, err := v.Plan(fingerprint)
	if err != nil || !ok {
		return nil, err
	}
	return Decode(b)
}

// Last returns a stack's newest saved plan, or nil.
func Last(v record.View, id record.StackID) (*Plan, error) {
	fingerprint, err := v.LastPlan(id)
	if err != nil {
		return nil, err
	}
	return Load(v, fingerprint)
}

// Find returns a saved plan by its fingerprint. A prefix finds only a stack's last plan.
func Find(v record.View, prefix string) (*Plan, error) {
	ids, err := v.Stacks()
	fingerprint := prefix
	for _, id := range ids {
		last, lastErr := v.LastPlan(id)
		if err = cmp.Or(err, lastErr); !strings.HasPrefix(last, prefix) {
			continue
		}
		if fingerprint != prefix {
			return nil, fmt.Errorf("several plans begin with %s. Give more digits: %.12s, %.12s", prefix, fingerprint, last)
		}
		fingerprint = last
	}
	p, loadErr := Load(v, fingerprint)
	if err = cmp.Or(err, loadErr); err == nil && p == nil {
		err = fmt.Errorf("no plan %s in this store. For an older plan, give all 64 digits of its fingerprint", prefix)
	}
	return p, err
}

package plan

import (
	"fmt"
	"reflect"

	"github.com/huandu/go-clone"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/support/optional"
)

// Load reads the saved plan with the given fingerprint. It returns nil if the store does not have the plan.
func Load(v record.View, fingerprint string) (*Plan, error) {
	if fingerprint == "" {
		return nil, nil
	}
	b, ok, err := v.Plan(fingerprint)
	if err != nil || !ok {
		return nil, err
	}
	return decodeOnce(v, b)
}

// decodeOnce returns a deep copy of the plan that the store keeps for these bytes. A copy is much cheaper than another decoding,
// and callers such as a recovery change the plan that they load.
func decodeOnce(v record.View, stored []byte) (*Plan, error) {
	shared, err := v.DecodePlan(stored, func(stored []byte) (any, error) { return Decode(stored) })
	if err != nil {
		return nil, err
	}
	return planCopier.Clone(shared).(*Plan), nil
}

// planCopier copies everything but values, which are immutable.
var planCopier = func() clone.Cloner {
	heap := clone.FromHeap()
	heap.MarkAsScalar(reflect.TypeFor[value.Value]())
	return clone.MakeCloner(heap)
}()

// LoadUsable is Load for the plan of an earlier run, and also returns nil if that plan is damaged or has an unknown
// format. Such a plan never becomes readable, so it is treated as pruned. Any other failure of the store is returned.
func LoadUsable(v record.View, fingerprint string) (*Plan, error) {
	if fingerprint == "" {
		return nil, nil
	}
	b, ok, err := v.Plan(fingerprint)
	if err != nil || !ok {
		return nil, record.SkipDamaged(err)
	}
	return optional.Value(decodeOnce(v, b)), nil
}

// LastUsable is like Last, but returns nil for a plan that is damaged or has an unknown format.
func LastUsable(v record.View, id record.StackID) (*Plan, error) {
	fingerprint, err := v.LastPlan(id)
	if err != nil {
		return nil, record.SkipDamaged(err)
	}
	return LoadUsable(v, fingerprint)
}

// Last returns a stack's newest saved plan, or nil.
func Last(v record.View, id record.StackID) (*Plan, error) {
	fingerprint, err := v.LastPlan(id)
	if err != nil {
		return nil, err
	}
	return Load(v, fingerprint)
}

// Find returns the saved plan whose fingerprint begins with prefix.
func Find(v record.View, prefix string) (p *Plan, err error) {
	found, err := v.Fingerprints(prefix)
	if len(found) > 1 {
		return nil, fmt.Errorf("several plans begin with %s. Specify more digits: %.12s, %.12s", prefix, found[0], found[1])
	}
	if err == nil && len(found) == 1 {
		p, err = Load(v, found[0])
	}
	if err == nil && p == nil {
		err = fmt.Errorf("no plan %s in this store, which keeps only the newest ones, each under the ID of one stack's plan. "+
			"Plan again, and save an app's plan with --out", prefix)
	}
	return p, err
}

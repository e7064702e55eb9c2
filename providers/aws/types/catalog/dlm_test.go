package catalog_test

import (
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/providertest"
)

const snapshotPolicy = "AWS::DLM::LifecyclePolicy"

func TestSnapshotPolicy(t *testing.T) {
	c := fullCase(snapshotPolicy, "GetLifecyclePolicy", numbered("Description"))
	c.Absent, c.ListOp = resource.Key{"Id": "policy-00000000000000000"}, "GetLifecyclePolicies"
	runFull(t, providertest.Sim(t), snapshotPolicy, c)
}

func TestSnapshotPolicyLosesDataByRetainingLess(t *testing.T) {
	s := native.Types[snapshotPolicy].Schema()
	keep := func(name string, rule ...any) value.Value {
		return object("Schedules", list(object("Name", name, "RetainRule", object(rule...))))
	}
	seven, week := keep("daily", "Count", 7), keep("daily", "Interval", 1, "IntervalUnit", "WEEKS")
	for name, c := range map[string]struct {
		have, want value.Value
		loses      bool
	}{
		"more":            {seven, keep("daily", "Count", 8), false},
		"fewer":           {seven, keep("daily", "Count", 6), true},
		"renamed, fewer":  {seven, keep("nightly", "Count", 6), true},
		"by age from now": {seven, week, true},
		"as long":         {week, keep("daily", "Interval", 7, "IntervalUnit", "DAYS"), false},
		"shorter":         {week, keep("daily", "Interval", 6, "IntervalUnit", "DAYS"), true},
	} {
		if got := s.Losses[0].When(c.have, c.want); got != c.loses {
			t.Errorf("%s: loses data: %v", name, got)
		}
	}
}

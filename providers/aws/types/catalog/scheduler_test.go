package catalog_test

import (
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/providertest"
)

const schedule = "AWS::Scheduler::Schedule"

func TestSchedule(t *testing.T) {
	b := providertest.Sim(t)
	parent(t, b, "AWS::Scheduler::ScheduleGroup", params("Name", "nightly"))
	in := func(name string, group value.Value) providertest.Case {
		c := fullCase(schedule, "GetSchedule", func(n int) value.Map {
			return both(numbered("Name")(n), params("GroupName", group, "StartDate", "2030-01-01T00:00:00.000Z", "EndDate", "2031-01-01T00:00:00.500Z"))
		})
		c.Name = name
		c.Changed = override(c.Changed, params("StartDate", "2030-02-01T00:00:00.000Z", "EndDate", "2031-02-01T00:00:00.000Z"))
		c.Respelled = map[string]string{"StartDate": "it is sent as seconds", "EndDate": "it is sent as seconds"}
		c.Together = c.Changed.Keys()
		c.Needs = map[string]string{"Target.RetryPolicy": "the service fills it in"}
		return c
	}
	runFull(t, b, schedule, in("in a group", value.Of("nightly")), in("without a group", value.Value{}))
}

func TestSchedulesOfOneNameAreToldApartByTheirGroup(t *testing.T) {
	s := native.Types[schedule].Schema()
	for physical, key := range map[string]resource.Key{
		"backup":                   {"Name": "backup"}, // as in a record that was made through Cloud Control
		"GroupName:nightly|backup": {"GroupName": "nightly", "Name": "backup"},
	} {
		if got := s.Physical(key); got != physical {
			t.Errorf("%v is shown as %q, want %q", key, got, physical)
		}
		if got, err := s.ParsePhysical(physical, ""); err != nil || !got.Equal(key) {
			t.Errorf("%q is read as %v, %v", physical, got, err)
		}
	}
}

package catalog_test

import (
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/providertest"
)

// singleton drives a type that the conformance suite cannot, since that creates many objects in one region.
type singleton struct {
	resource.Provider
	t       *testing.T
	key     resource.Key
	params  value.Map
	changed value.Map
}

func newSingleton(t *testing.T, b *providertest.Backend, typ string) *singleton {
	p := native.Open(b.Session, typ)
	c := fullCase(typ, "", func(int) value.Map { return params("Name", "default") })
	return &singleton{p, t, resource.Key{"Name": "default"}, c.Sample(0).Without("StartedOnCreate"), c.Changed.Without("StartedOnCreate")}
}

func (s *singleton) create() error {
	_, err := s.Create(s.t.Context(), resource.Create{Key: s.key, Params: s.params})
	return err
}

// update writes some params and checks that a read then returns all.
func (s *singleton) update(change value.Map) error {
	o, err := s.Read(s.t.Context(), s.key)
	if err != nil {
		return err
	}
	calls, err := s.Sync(resource.Change{Key: s.key, Observed: o, Recorded: s.params, Desired: both(s.params, change), Write: change.Keys()})
	for i := 0; err == nil && i < len(calls); i++ {
		err = calls[i].Run(s.t.Context())
	}
	if err != nil {
		return err
	}
	s.params = both(s.params, change)
	o, err = s.Read(s.t.Context(), s.key)
	if err == nil && !value.Equal(value.OfMap(o.Params), value.OfMap(s.params)) {
		s.t.Errorf("read %v, want %v", o.Params, s.params)
	}
	return err
}

func (s *singleton) delete() error {
	return s.Delete(s.t.Context(), resource.Delete{Key: s.key, Recorded: s.params})
}

func TestRecorderAndChannelWaitForEachOther(t *testing.T) {
	b := providertest.Sim(t)
	recorder, channel := newSingleton(t, b, "AWS::Config::ConfigurationRecorder"), newSingleton(t, b, "AWS::Config::DeliveryChannel")
	refused := func(err error, kind resource.Kind) {
		t.Helper()
		if !resource.Is(err, kind) {
			t.Fatalf("got %v, want %v", err, kind)
		}
	}
	done := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	start := params("Recording", true)
	refused(channel.create(), resource.Busy)
	done(recorder.create())
	refused(recorder.update(start), resource.Busy)
	done(channel.create())
	done(recorder.update(start))
	done(recorder.update(recorder.changed))
	done(channel.update(channel.changed))
	done(recorder.update(start))
	refused(channel.delete(), resource.Busy)
	done(recorder.delete())
	done(channel.delete())
	refused(recorder.delete(), resource.NotFound)
	refused(channel.delete(), resource.NotFound)
	providertest.CheckRequests(t, b.Sim.Log())
}

func TestARecorderIsStartedUnlessTheTemplateSaysOtherwise(t *testing.T) {
	normalize := native.Types["AWS::Config::ConfigurationRecorder"].Schema().Normalize
	for _, started := range []bool{true, false} {
		if got := normalize(params("StartedOnCreate", started))["Recording"]; got.IsTrue() != started {
			t.Errorf("with StartedOnCreate %t, Recording is %v", started, got)
		}
	}
}

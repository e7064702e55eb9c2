package plan

import (
	"testing"

	"reclaim/engine/model/resource"
)

func TestAReplacementIsDecidedOnce(t *testing.T) {
	schema := class("T::Full", resource.Named, resource.TagMap, "Name", func(s *resource.Schema) { s.Obstacles, s.Local = true, true })
	s := recorded(schema, func(s *Subject) { s.Remake = true })
	p, planned := fakeProvider{schema: schema}, 0
	p.unmake = func() ([]resource.Call, error) { planned++; return nil, nil }
	p.read = func(resource.Key) (*resource.Observation, error) { return observation(), nil }
	s.Provider = p
	s.findObstacles(t.Context(), Env{Cloud: fakeCloud{}}, p)
	if Decide(s); planned != 1 {
		t.Errorf("its delete was planned %d times", planned)
	}
}

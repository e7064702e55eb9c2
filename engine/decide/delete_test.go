package decide

import (
	"testing"

	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/resource"
)

func TestAReplacementIsDecidedOnce(t *testing.T) {
	schema := fakes.Class("T::Full", resource.Named, resource.TagMap, "Name", func(s *resource.Schema) { s.Obstacles, s.Local = true, true })
	s := recorded(schema, func(s *Subject) { s.remake = true })
	p, planned := fakes.Provider{Type: schema}, 0
	p.OnUnmake = func() ([]resource.Call, error) { planned++; return nil, nil }
	p.OnRead = func(resource.Key) (*resource.Observation, error) { return fakes.Observation(), nil }
	s.Provider = p
	s.findObstacles(t.Context(), p)
	if Decide(&s); planned != 1 {
		t.Errorf("its delete was planned %d times", planned)
	}
}

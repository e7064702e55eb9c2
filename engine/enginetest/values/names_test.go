//go:build long

package values

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/model/record"
)

func TestAnEmptyDeployGivesRecordsTheirPaths(t *testing.T) {
	withStack(t, func(s *stack) {
		template := fmt.Sprintf(service, 1, 10)
		s.deploy(strings.Replace(template, "aws:cdk:path", "other", 1))
		change := s.plan(template)
		if !change.Plan.Unchanged() {
			s.Errorf("a new path makes a change: %v", change.Plan.Counts())
		}
		if got := change.Plan.Names().Of("Web"); got != "Api/Service" {
			s.Errorf("the plan calls it %q", got)
		}
		s.deploy(template)
		stored, err := s.app.State(s.Context(), change.Plan.Stack)
		s.must(err)
		if got := record.Names(stored.Records).Of("Web"); got != "Api/Service" {
			s.Errorf("the store calls it %q", got)
		}
	})
}

package text

import (
	"strings"
	"testing"

	"reclaim/engine/action"
	"reclaim/engine/plan"
)

func TestImportEscapesAHandlersPhysicalID(t *testing.T) {
	p := &plan.Plan{Items: []plan.Item{{ID: "Seed", Type: "Custom::Seed", Action: action.Noop, Physical: "id\x1b[2J"}}}
	if got := (Page{}).Import(p.Stack, p, nil, false); !strings.Contains(got, `id\x1b[2J`) {
		t.Errorf("the ID is not escaped: %q", got)
	}
}

package prepare

import (
	"slices"
	"strings"
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
)

func TestSavedPlansAreRepeatedWithoutDeclaringEveryStackThrowaway(t *testing.T) {
	for stacks, want := range map[string]string{"": "", "pr-7-api": "pr-7-api", "pr-7-api pr-7-data": "pr-7-*", "api data": ""} {
		steps := []*Step{{Member: &Member{Saved: &plan.Plan{Stack: record.StackID{Name: "shared"}}}}}
		for name := range strings.FieldsSeq(stacks) {
			saved := &plan.Plan{Stack: record.StackID{Name: name}}
			saved.Basis.Throwaway = true
			steps = append(steps, &Step{Member: &Member{Saved: saved}})
		}
		if got := throwawayPattern(steps); got != want {
			t.Errorf("%q: %q, want %q", stacks, got, want)
		}
	}
}

func TestNamingAStackByFlagKeepsAFolderOfItsName(t *testing.T) {
	inv := command.Invocation{Verb: command.Deploy, Targets: []string{"shop", "shop"}}
	nameByFlag(&inv, &plan.Plan{Template: plan.TemplateRef{App: &plan.AppRef{Dir: "shop", Stack: "shop"}}})
	if want := []string{"deploy", "shop", "--stack", "shop"}; !slices.Equal(inv.Args(), want) {
		t.Errorf("%q, want %q", inv.Args(), want)
	}
}

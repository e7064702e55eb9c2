package plan

import (
	"slices"
	"testing"

	"reclaim/engine/model/action"
)

func TestOnlyMustNameTheAliasInAPlanWithoutUnits(t *testing.T) { // S69
	saved := &Plan{Schema: 9, Verb: VerbDeploy, Items: []Item{
		{ID: "Api", Action: action.Update},
		{ID: "Version", Action: action.Create, DependsOn: []string{"Api"}},
		{ID: "Live", Action: action.Update, DependsOn: []string{"Version"}},
		{ID: "News", Action: action.Update},
	}}
	for only, want := range map[string][]string{"Api": {"Version", "Live"}, "Live": nil, "News": nil} {
		part, err := saved.Select([]string{only})
		if err != nil {
			t.Fatal(err)
		}
		if got := part.Unnamed(); !slices.Equal(got, want) {
			t.Errorf("--only %s must also name %v, want %v", only, got, want)
		}
	}
}

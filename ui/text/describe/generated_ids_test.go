package describe

import (
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
)

func TestTheRowOfACreateHidesOnlyANameWithAGeneratedSuffix(t *testing.T) {
	for name, want := range map[string]string{
		"shop-PayRole-3fa81c09|logs":    "new",
		"shop_reports_3fa81c09|daily":   "new",
		"pay|RoleDefaultPolicyDEBBE8AD": "new",
		// These API IDs contain eight hex digits by chance.
		"v1304883c4|live": "v1304883c4|live",
		"x13048830z|live": "x13048830z|live",
	} {
		created := plan.Item{ID: "Part", Action: action.Create, Physical: name}
		review := NewReview(Alone(&plan.Plan{Verb: plan.VerbDeploy, Items: []plan.Item{created}}))
		review.HideGeneratedIDs()
		if got := review.Sections[0].Entries[0].Change; got != want {
			t.Errorf("the row of %s says %q, want %q", name, got, want)
		}
	}
}

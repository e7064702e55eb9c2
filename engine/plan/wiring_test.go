package plan

import (
	"slices"
	"testing"

	"reclaim/engine/model/action"
)

// S25: whatever keeps a route from being deleted keeps its permission too, but not another route.
func TestImpliedDeletesWaitForARouteThatStays(t *testing.T) {
	implied := func(id, typ string) Item {
		return Item{ID: id, Gen: 1, Type: typ, Action: action.Delete, Removal: true, Needs: []Approval{ApprovalDelete}, Marks: Marks{ImpliedByYes: true}}
	}
	p := &Plan{Verb: VerbDeploy, Items: []Item{implied("Tags", "AWS::ApiGatewayV2::Route"), implied("Cart", "AWS::ApiGatewayV2::Route"),
		implied("MayCall", "AWS::Lambda::Permission"), implied("Slow", "AWS::CloudWatch::Alarm")}}
	for leftOut, want := range map[string][]string{"Tags": {"MayCall", "Slow"}, "Slow": nil} {
		var waiting []string
		for it := range p.Waiting(func(it *Item) bool { return it.ID != leftOut }) {
			waiting = append(waiting, it.ID)
		}
		slices.Sort(waiting)
		if !slices.Equal(waiting, want) {
			t.Errorf("without the delete of %s, %v wait, want %v", leftOut, waiting, want)
		}
	}
}

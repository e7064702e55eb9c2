package stackinfo

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

func deleteOfData(id string) plan.Item {
	return plan.Item{ID: id, Gen: 1, Physical: strings.ToLower(id) + "-1", Action: action.Delete, Removal: true,
		Needs: []plan.Approval{plan.ApprovalDataLoss}}
}

// S25, S74
func TestEachLossOfDataIsNamedOnce(t *testing.T) {
	blocked := deleteOfData("Orders")
	blocked.Action = action.Blocked
	retained := plan.Item{ID: "Orders", Action: action.Retain, Removal: true, LeavesData: true, Lost: words.Messages{words.LeftUnused.With("items")}}
	leaver := func(id string) plan.Item {
		return plan.Item{ID: id, Action: action.Update, LeavesData: true, Lost: words.Messages{words.LeavesRetained.With("orders-1", "items")}}
	}
	moved := deleteOfData("Orders")
	moved.MovedFrom = record.Address{ID: "Carts"}
	var logGroups []plan.Item
	for i := range 20 {
		logGroups = append(logGroups, deleteOfData(fmt.Sprint("Logs", i)))
	}
	names := []string{"Api", "Carts", "Orders", "Worker", "orders-1"}
	for why, c := range map[string]struct {
		items []plan.Item
		want  []string // of names
	}{
		"a delete without data":              {[]plan.Item{{ID: "Api", Action: action.Delete, Needs: []plan.Approval{plan.ApprovalDelete}}}, nil},
		"a delete of data":                   {[]plan.Item{deleteOfData("Orders")}, []string{"Orders"}},
		"a blocked delete":                   {[]plan.Item{blocked}, nil},
		"a retained table is left unused":    {[]plan.Item{retained}, []string{"Orders"}},
		"a table behind many log groups":     {append(logGroups, deleteOfData("Orders")), []string{"Orders"}},
		"a table that the same plan renames": {[]plan.Item{moved}, []string{"Carts", "Orders"}},
		"two users leave one table":          {[]plan.Item{leaver("Api"), leaver("Worker")}, []string{"orders-1"}},
		"a user leaves a deleted table":      {[]plan.Item{leaver("Api"), deleteOfData("Orders")}, []string{"Orders"}},
	} {
		lost := LostData(&plan.Plan{Items: c.items})
		named := lists.Filter(names, func(name string) bool { return strings.Contains(lost, name) })
		isRepeated := slices.ContainsFunc(names, func(name string) bool { return strings.Count(lost, name) > 1 })
		if !slices.Equal(named, c.want) || isRepeated {
			t.Errorf("%s: %q, want each of %q once", why, lost, c.want)
		}
	}
}

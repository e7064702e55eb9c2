package forecast_test

import (
	"strings"
	"testing"

	"reclaim/engine/plan"
)

func keptTable(id, key string) string { return table(id, key, "", retained) }

func reader(id, of string) string { return declare(id, "AWS::SNS::Topic", `"DisplayName": `+of) }

func TestUsersThatSwitchLeaveDataBehind(t *testing.T) {
	old, next := keptTable("Old", "id"), keptTable("New", "pk")
	global := strings.Replace(table("New", "id", `"Replicas": [{"Region": "eu-west-1"}],`), "::Table", "::GlobalTable", 1)
	using := func(id string, others ...string) string {
		return resources(append(others, reader("User", ref(id)))...)
	}
	for name, c := range map[string]struct{ before, after, loses string }{
		"renamed and edited":    {using("Old", old), using("New", next), "Old"},
		"to a related type":     {using("Old", old), using("New", global), "Old"},
		"an output":             {exporting(resources(old), ref("Old")), exporting(resources(next), ref("New")), "Old"},
		"with its user":         {using("Old", old), resources(next, reader("Other", ref("New"))), "Old"},
		"to a deployed one":     {using("Old", old, next), using("New", next), "Old"},
		"from one that stays":   {using("Old", old), using("New", old, next), "New"},
		"not to another kind":   {using("Old", old), using("New", queue("New", "")), ""},
		"nor without users":     {resources(old), resources(next), ""},
		"nor for a further one": {using("Old", old), using("Old", old, next, reader("Other", ref("New"))), ""},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.build(c.before)
				for _, it := range w.forecast(c.after).Items {
					if it.Outlook.Has(plan.RiskLoss) != (it.ID == c.loses) {
						w.Errorf("%s has the risks %v", it.ID, it.Outlook.Risks)
					}
				}
			})
		})
	}
}

func TestUsersTellEqualTablesApart(t *testing.T) {
	template := func(a, b string) string {
		return resources(keptTable(a, "id"), keptTable(b, "id"), reader("A", ref(a)), reader("B", ref(b)))
	}
	inWorld(t, func(w *world) {
		w.build(template("Orders", "Users"))
		loss := w.forecast(template("Purchases", "Customers")).Item("Orders", 0).Loss
		if !strings.Contains(loss, "Purchases") || strings.Contains(loss, "Customers") {
			w.Errorf("the loss is %q", loss)
		}
	})
}

func TestATableStartsEmptyInAnotherStack(t *testing.T) {
	used := resources(keptTable("Old", "id"), reader("User", ref("Old")))
	inWorld(t, func(w *world) {
		w.must(w.cloud.BuildStack("api", nil, used))
		_, api := w.forecastApp(exporting(resources(keptTable("New", "pk")), ref("New")), resources(reader("User", `{"Fn::ImportValue": "shared"}`)))
		w.rows(api, "Old retain [loss]", "User update")
	})
	inWorld(t, func(w *world) {
		w.build(used)
		_, api := w.forecastApp(resources(jobs("")), used)
		w.rows(api, "Old create [loss]", "User create")
	})
}

package catalog_test

import (
	"encoding/json"
	"strings"
	"testing"

	"reclaim/engine/model/value"
	"reclaim/providers/providertest"
)

const budget = "AWS::Budgets::Budget"

func TestBudget(t *testing.T) {
	untyped := params("Budget.CostFilters", object("Service", []string{"Amazon SageMaker"}),
		"Budget.PlannedBudgetLimits", object("1533081600", object("Amount", "5", "Unit", "USD")))
	c := fullCase(budget, "DescribeBudget", func(n int) value.Map { return both(untyped, numbered("Budget.BudgetName")(n)) })
	c.Changed = override(c.Changed, both(untyped, params("Budget.BudgetName", value.Value{})))
	c.Needs = map[string]string{"Budget.BudgetName": "it is the key"}
	runFull(t, providertest.Sim(t), budget, c)
}

func TestBudgetSendsAmountsAsTextAndDatesAsNumbers(t *testing.T) {
	b := providertest.Sim(t)
	parent(t, b, budget, params("BudgetName", "total", "Budget", object("TimePeriod", object("Start", "2018-08-01", "End", "3706473600"),
		"PlannedBudgetLimits", object("1533081600", object("Amount", 5, "Unit", "USD")))))
	sent, err := json.Marshal(b.Sim.Log())
	for _, want := range []string{`"Start":1533081600`, `"End":3706473600`, `"Amount":"5"`} {
		if err != nil || !strings.Contains(string(sent), want) {
			t.Errorf("no %s in %s: %v", want, sent, err)
		}
	}
}

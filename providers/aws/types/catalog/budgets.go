package catalog

import (
	"context"
	"strconv"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

var budgets = api.Service{
	ID:     "Budgets",
	Host:   "budgets",
	Speaks: api.JSON("1.1", "AWSBudgetServiceGateway"),
	Codes: map[string]resource.Kind{
		"NotFoundException":        resource.NotFound,
		"DuplicateRecordException": resource.AlreadyExists,
	},
}

func init() { define("AWS::Budgets::Budget", budgets, budgetSchema, native.Table(budget)) }

const budgetName = "Budget.BudgetName"

func budgetSchema(s *resource.Schema) {
	s.Doc = "A limit on cost or usage, with alerts."
	s.Data = ""
	s.Params = append(s.Params, resource.Field{
		Name: "BudgetName",
		Type: resource.TString,
		Doc:  budgetName + ", or a generated name.",
	})
	s.Derived = map[string][]string{"BudgetName": {budgetName}}
	s.Name = &resource.NameRule{Param: "BudgetName", Max: 100}
	keyedBy(s, "BudgetName")
	mutable(s)
	tags := s.Param("ResourceTags")
	alerts := s.Param("NotificationsWithSubscribers")
	s.Tags = resource.TagList
	s.TagParam = tags.Name
	tags.Shared = true
	tags.Set = true
	tags.ItemKey = "Key"
	alerts.Mode = resource.Immutable
	alerts.WriteOnly = true
	for _, name := range []string{"TimePeriod", "PlannedBudgetLimits", "FilterExpression", "Metrics"} {
		field(s, "Budget."+name).WriteOnly = true // a read leaves them out or rewrites them
	}
	filters := field(s, "Budget.CostFilters")
	filters.Type = resource.TMap
	filters.Elem = &resource.Field{
		Type: resource.TList,
		Set:  true,
		Elem: &resource.Field{Type: resource.TString, Loose: true},
	}
}

func budget(c *api.Client) native.Type {
	named := nameFrom(budgetName, "BudgetName")
	return native.Type{
		SilentCreate: true,
		Normalize:    named,
		FromAPI:      named,
		Address: func(ctx context.Context, key value.Map) (value.Map, error) {
			scope, err := c.Session.Verify(ctx)
			return key.With("AccountId", value.Of(scope.Account)), err
		},
		Create: native.Op{Name: "CreateBudget", Members: budgetAs("Budget")},
		Read:   native.Op{Name: "DescribeBudget"},
		Delete: native.Op{Name: "DeleteBudget"},
		Writes: []native.Write{{Op: native.Op{Name: "UpdateBudget", Members: budgetAs("NewBudget")}}},
		Tags: native.Tags{
			List:   true,
			Read:   native.Op{Name: "ListTagsForResource", Pick: budgetTags},
			Add:    native.Op{Name: "TagResource", Members: native.Rename("Tags", "ResourceTags")},
			Remove: native.Op{Name: "UntagResource", Members: native.Rename("TagKeys", "ResourceTagKeys")},
			Address: func(ctx context.Context, m value.Map) (value.Map, error) {
				scope, err := c.Session.Verify(ctx)
				arn := "arn:" + scope.Partition + ":budgets::" + scope.Account + ":budget/" + m.Text("BudgetName")
				return value.Map{"ResourceARN": value.Of(arn)}, err
			},
		},
	}
}

func budgetTags(answer, _ value.Map) value.Map { return value.Map{"Tags": answer["ResourceTags"]} }

// budgetAs sends the budget as the given member. Unlike templates, the API has amounts as text and dates as numbers.
func budgetAs(member string) func(value.Map) value.Map {
	return func(m value.Map) value.Map {
		m = nameInto("BudgetName", budgetName)(m)
		budget := native.Edit(m["Budget"].Fields(), "BudgetLimit", native.Texts)
		for _, start := range budget["PlannedBudgetLimits"].Fields().Keys() {
			budget = native.Edit(budget, "PlannedBudgetLimits."+start, native.Texts)
		}
		for name, date := range budget["TimePeriod"].Fields() {
			budget = native.Put(budget, "TimePeriod."+name, epochSeconds(date))
		}
		return m.Without("Budget").With(member, value.OfMap(budget))
	}
}

// epochSeconds converts a date to seconds since 1970. What is no date stays, for the service to refuse.
func epochSeconds(date value.Value) value.Value {
	if n, err := strconv.ParseInt(date.Reveal(), 10, 64); err == nil {
		return value.Of(n)
	}
	if at := wire.Time(date); !at.IsZero() {
		return value.Of(at.Unix())
	}
	return date
}

package release_test

import (
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/invariant"
)

// planning gives the last run a plan with one item, which changes one property.
func planning(it plan.Item, property, from, to string) entry {
	return func(s *store) {
		it.Fields = []diff.Field{{Path: value.Path(property), Verdict: diff.Differs, Recorded: value.Of(from),
			Desired: value.Of(to)}}
		it.Desired = value.Map{property: value.Of(to)}
		s.plans[s.last().ID] = &plan.Plan{Stack: s.last().Stack, Items: []plan.Item{it}}
	}
}

func settingParameter(kind action.Kind, name, from, to string) entry {
	it := plan.Item{ID: "Parameter", Type: resource.ParameterType, Action: kind, Physical: name}
	return planning(it, resource.ParameterValue, from, to)
}

// tableParameter records a stack's SSM parameter /shop/table.
func tableParameter(stack record.StackID, text string) entry {
	return recorded(record.Record{Stack: stack, ID: "Parameter", Type: resource.ParameterType, Physical: "/shop/table",
		Params: value.Map{resource.ParameterValue: value.Of(text)}})
}

// S24, S62
func TestAParameterIsRolledBackBeforeTheCustomResourceThatReadsIt(t *testing.T) {
	const dbFirst, webFirst = "db2 web2", "web2 db2"
	reader := func(name, createdBy string) entry {
		return recorded(record.Record{Stack: web, ID: "Reader", Type: "Custom::Reader", CreatedBy: createdBy,
			Params: value.Map{"Name": value.Of(name), resource.ServiceToken: value.Of("arn:handler")}})
	}
	switching := func(id string, kind action.Kind) entry {
		return planning(plan.Item{ID: id, Type: "Custom::Reader", Action: kind}, "Name", "/shop/table", "/shop/other")
	}
	readsIt := reader("/shop/table", "web1")
	readsAnother := reader("/shop/other", "web1")
	when := rule(t, rollbackOf("db2"), deploy("db2"), settingParameter(action.Update, "/shop/table", "v1", "v2"),
		deploy("web2"))
	when("a custom resource reads it", dbFirst, readsIt)
	when("it reads another parameter", webFirst, readsAnother)
	when("it read this one before the release", dbFirst, readsAnother, switching("Reader", action.Update))
	when("that switch was blocked", webFirst, readsAnother, switching("Reader", action.Blocked))
	when("another resource has switched", webFirst, readsAnother, switching("Other", action.Update))
	when("the release has created the reader", webFirst, reader("/shop/table", "web2"))
	when("its stack has a parameter of that name", webFirst, readsIt, tableParameter(web, "own"))

	when = rule(t, rollbackOf("db2"), deploy("db2"), settingParameter(action.Create, "/shop/table", "", "v2"),
		deploy("web2"))
	when("the release has created the parameter", webFirst, readsIt)
}

// S24
func TestAReaderWaitsWhileAParameterHasTheValueOfTheUndoneRelease(t *testing.T) {
	when := rule(t, func(s *store) int {
		return len(invariant.Must(release.UnrestoredParameters(s, web, []string{"pruned", "web2", "web2again"})))
	}, deploy("db2"), settingParameter(action.Update, "/shop/table", "v1", "v2"), deploy("web2"))
	later := func(name, from string) entry { return settingParameter(action.Update, name, from, "v3") }
	when("nothing has changed it since", 1, tableParameter(db, "v2"))
	when("the reader's stack was deployed twice", 1, tableParameter(db, "v2"), deploy("web2again"))
	when("it is restored", 0, tableParameter(db, "v1"))
	when("a later release has changed it", 0, tableParameter(db, "v3"), deploy("db3"), later("/shop/table", "v2"))
	when("that change has failed", 1, tableParameter(db, "v2"), deploy("db3", failed), later("/shop/table", "v2"))
	when("a later release has changed another", 1, tableParameter(db, "v2"), deploy("db3"), later("/shop/other", "a"))
}

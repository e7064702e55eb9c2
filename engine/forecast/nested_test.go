package forecast_test

import (
	"fmt"
	"testing"

	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

func nested(id string, child int, attributes ...string) string {
	return declare(id, "AWS::CloudFormation::Stack", fmt.Sprintf(`"TemplateURL": %q`, awssim.NestedURL(child)), attributes...)
}

func TestAnUnreadNestedStackIsCreatedIfItIsNew(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(nested("Old", 1)), resources(jobs("")))
		p := w.forecast(resources(nested("Old", 9), nested("New", 9)))
		w.rows(p, "New create [failure access]", "Old update [failure loss delete access]")
	})
}

func TestARefusedNestedStackIsNotCalledCompared(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(nested("Data", 1)), resources(jobs("")))
		p := w.forecast(resources(declare("Data", "AWS::CloudFormation::Stack", `"TemplateURL": "missing.json"`)))
		w.says(p, "Data", words.ForecastNestedUnread)
		w.says(p, "Data", words.ForecastPartRefused)
	})
}

func TestAPolicyThatComesWithAFalseConditionIsTooLate(t *testing.T) {
	before := []string{queue("Jobs", ""), queue("Mail", "")}
	after := []string{queue("Jobs", ""), queue("Mail", "", retained, `"Condition": "Never"`)}
	const never = `"Never": {"Fn::Equals": ["a", "b"]}`
	inWorld(t, func(w *world) {
		w.build(resources(append(before, nested("Data", 1))...), resources(before...), with(resources(after...), "Conditions", never))
		p := w.forecast(with(resources(append(after, nested("Data", 2))...), "Conditions", never))
		w.rows(p, "Data/Mail delete [loss delete]", "Mail delete [loss delete]")
		w.says(p, "Mail", words.ForecastLatePolicy)
		w.says(p, "Data/Mail", words.ForecastLatePolicy)
	})
}

func TestANestedStacksPolicyHoldsOnlyForItsOwnRemoval(t *testing.T) {
	const keep = `"DeletionPolicy": "Retain"`
	child := func(declarations ...string) string { return exporting(resources(declarations...), `"a"`) }
	top := func(declarations ...string) string { return resources(append(declarations, jobs(""))...) }
	inWorld(t, func(w *world) {
		w.build(top(nested("Data", 1, keep)), child(table("Carts", "id", ""), queue("Mail", "", keep)), child(queue("Mail", "")))
		w.must(w.cloud.BuildStack("user", nil, resources(parameter("P", `{"Fn::ImportValue": "shared"}`))))
		w.rows(w.forecast(top(nested("Data", 1, keep))))
		w.rows(w.forecast(top(nested("Data", 2, keep))), "Data/Carts delete [loss delete]", "Data/Mail update [access]")
		w.rows(w.forecast(top()), "Data/Carts retain", "Data/Mail retain")
		w.rows(w.forecast(top(nested("Data", 1))), "Data update [access]")
	})
}

func TestRetainingANestedStackIsAnEdit(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(nested("Data", 1)), resources(jobs("")))
		p := w.forecast(resources(nested("Data", 1, retained)))
		w.rows(p)
		w.notes(p, words.ForecastNestedPolicy.With("Data", "Retain"))
	})
}

func TestAnExportBelongsToItsNestedStack(t *testing.T) {
	plain := resources(queue("Mail", ""))
	inWorld(t, func(w *world) {
		w.build(resources(nested("Data", 1)), exporting(plain, `"a"`), plain)
		w.says(w.forecast(resources(nested("Renamed", 1))), "shared", words.FailsExportOccupied)
		w.says(w.forecast(resources(nested("Data", 2), nested("Other", 1))), "shared", words.ForecastExportMoves)
	})
	inWorld(t, func(w *world) {
		w.build(exporting(plain, `"a"`), exporting(plain, `"a"`))
		w.says(w.forecast(resources(nested("Data", 1))), "shared", words.FailsExportOccupied)
		w.rows(w.forecast(with(plain, "Outputs", `"Renamed": {"Value": "a", "Export": {"Name": "shared"}}`)))
	})
}

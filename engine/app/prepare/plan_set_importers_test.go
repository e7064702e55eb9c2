package prepare

import (
	"errors"
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner/crossstack"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// changedImport says that a plan of data changes the export "events", which api imports.
func changedImport() crossstack.Impact {
	use := state.Use{By: record.StackID{Name: "api"}, Of: record.StackID{Name: "data"}, Value: value.Of("old")}
	use.Lookup = resource.Lookup{Kind: resource.LookupExport, Name: "events"}
	return crossstack.Impact{Use: use, Changes: true}
}

// S62
func TestAnExportChangesOnlyIfItsImporterFollows(t *testing.T) {
	type app struct {
		*PlanSet
		api    *Step
		impact *crossstack.Impact
	}
	stays := func(why words.Message) words.Message { return words.ImporterStays.With("events", "api", why) }
	for why, c := range map[string]struct {
		edit func(app)
		want words.Message
	}{
		"it follows":              {func(app) {}, words.Message{}},
		"it is not in the deploy": {func(a app) { a.Steps = a.Steps[:1] }, words.ExportInUse.With("events", "api")},
		"a reader of an output holds nothing back": {func(a app) {
			a.Steps = a.Steps[:1]
			a.impact.Lookup.Kind = resource.LookupOutput
		}, words.Message{}},
		"its template still imports the old value": {func(a app) {
			a.api.Change.Plan.Basis.Answers = []resource.Answered{{Lookup: a.impact.Lookup, Answer: resource.Answer{Value: a.impact.Value}}}
		}, stays(words.ImporterKeepsIt.With())},
		"--only selects a part of it": {func(a app) { a.api.Request.Only = []string{"Handler"} }, stays(words.ImporterUnselected.With())},
		"one of its changes is blocked": {func(a app) { a.api.Change.Plan.Items[0].Block(verdict.Foreign) },
			stays(words.ImporterUnapproved.With("Handler"))},
		"it can be planned only later": {func(a app) {
			a.api.Change = nil
			a.api.Deferred = true
		}, stays(words.ImporterUnplanned.With())},
		"the object is deleted first, and its value does not come back": {func(a app) {
			a.impact.GoesFirst = "Events"
			a.impact.DeletedFor = "Events"
		}, words.ImportDeletedFirst.With(changedImport().Lookup, "api", "Events", "Events")},
	} {
		data := stepAfter("data")
		data.Change.Impacts = []crossstack.Impact{changedImport()}
		api := stepAfter("api", data)
		api.Change.Plan = &plan.Plan{Stack: record.StackID{Name: "api"}, Items: []plan.Item{update("Handler")}}
		r := &PlanSet{Steps: []*Step{data, api}}
		c.edit(app{r, api, &data.Change.Impacts[0]})

		err := r.CheckImportersOf(data, func(_ *Step, it *plan.Item) bool { return it.CanRun() })
		if got, _ := errors.AsType[words.Message](err); !got.Equal(c.want) || (err != nil && !words.IsRefusal(err)) {
			t.Errorf("%s: got %v, want the refusal %q", why, err, c.want)
		}
	}
}

package order

import (
	"testing"
	"time"

	"reclaim/engine/diff"
	"reclaim/engine/enginetest/drafts"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
)

// settingCase is the rollback of Jobs, whose Note changes, and of its dependent Api.
type settingCase struct {
	jobs, api      *plan.Item
	schema, ofUser *resource.Schema
	plan           *plan.Plan
}

// restores gives Jobs a field whose value goes back. The record and the read agree.
func restores(path value.Path, released, earlier any) func(settingCase) {
	return func(c settingCase) {
		c.jobs.Fields = []diff.Field{{Path: path, Verdict: diff.Differs, Edited: true,
			Recorded: value.Of(released), Observed: value.Of(released), Desired: value.Of(earlier)}}
	}
}

func both(first, second func(settingCase)) func(settingCase) {
	return func(c settingCase) {
		first(c)
		second(c)
	}
}

// S24
func TestWhichUpdatesOfARollbackAreSettings(t *testing.T) {
	const custom = "Custom::Seed"
	isTable := func(c settingCase) { c.schema.Keeping = &resource.Keeping{For: resource.WholeStack} }
	isFunction := func(c settingCase) { c.schema.Keeping = &resource.Keeping{For: resource.OwnCode} }
	hasUnchangedCode := func(c settingCase) {
		c.schema.Code = []string{"Label"}
		c.jobs.Fields = append(c.jobs.Fields, diff.Field{Path: "Label"})
	}
	isHandler := func(c settingCase) { c.api.Type = custom }
	readLacksIt := func(c settingCase) { c.jobs.Fields[0].Observed = value.Value{} }
	swapsItem := restores("Indexes", []any{"byOwner"}, []any{"byUser"})
	awaited := value.Wait("Jobs.Arn")
	revoke := exposure.Change{Kind: exposure.Statement, Effect: exposure.Narrower, Removed: true}
	for name, c := range map[string]struct {
		change    func(settingCase)
		isSetting bool
	}{
		"a plain edit":                {func(settingCase) {}, true},
		"one that first waits":        {func(c settingCase) { c.jobs.Action = action.Wait }, true},
		"a removed plain property":    {restores("Note", nil, "a"), true},
		"a removed tag":               {both(restores("Tags[Key=a].Value", nil, "a"), func(c settingCase) { c.schema.TagParam = "Tags" }), true},
		"an added member":             {restores("Options.Mode", "a", nil), true},
		"one that a try has removed":  {both(restores("Options.Mode", "a", nil), readLacksIt), true},
		"an update without a write":   {func(c settingCase) { c.jobs.Fields = nil }, true},
		"a swapped item":              {swapsItem, true},
		"a function's swapped item":   {both(swapsItem, isFunction), true},
		"an index that only goes":     {both(restores("Indexes", []any{"byOwner", "byUser"}, []any{"byUser"}), isTable), true},
		"unchanged code":              {hasUnchangedCode, true},
		"a blocked handler uses it":   {both(isHandler, func(c settingCase) { c.api.Action = action.Blocked }), true},
		"a removal names it":          {both(isHandler, func(c settingCase) { c.api.Removal = true }), true},
		"a replacement":               {func(c settingCase) { c.jobs.Action = action.Replace }, false},
		"a possible replacement":      {func(c settingCase) { c.jobs.MaybeReplace = []value.Path{"Note"} }, false},
		"a return to an old object":   {func(c settingCase) { c.jobs.Restores = 1 }, false},
		"a move":                      {func(c settingCase) { c.jobs.MovedFrom = record.Address{ID: "Tasks"} }, false},
		"a custom resource":           {func(c settingCase) { c.jobs.Type = custom }, false},
		"a member of a unit":          {func(c settingCase) { c.jobs.Group = "Jobs" }, false},
		"code":                        {func(c settingCase) { c.schema.Code = []string{"Note"} }, false},
		"a definition":                {func(c settingCase) { c.schema.Witness.Name = "Note" }, false},
		"a change of access":          {func(c settingCase) { c.jobs.Access = []exposure.Change{{}} }, false},
		"a revoke":                    {func(c settingCase) { c.jobs.Access = []exposure.Change{revoke} }, true},
		"a revoke beside a grant":     {func(c settingCase) { c.jobs.Access = []exposure.Change{revoke, {Effect: exposure.Wider}} }, false},
		"a policy":                    {func(c settingCase) { c.schema.PermissionDelay = time.Second }, false},
		"a removed object":            {restores("Stream", nil, map[string]any{"View": "KEYS"}), false},
		"a removed member":            {restores("Options.Mode", nil, "a"), false},
		"a removed item":              {restores("Indexes", []any{"byOwner"}, []any{"byOwner", "byUser"}), false},
		"a renamed index":             {both(swapsItem, isTable), false},
		"a part that a try has sent":  {both(restores("Options.Mode", "a", "a"), readLacksIt), false},
		"a part that AWS still shows": {both(restores("Options.Mode", "b", "a"), func(c settingCase) { c.jobs.Fields[0].Recorded = value.Value{} }), false},
		"a handler uses it":           {isHandler, false},
		"a version copies it":         {func(c settingCase) { c.ofUser.Captures = true }, false},
		"another is ordered after it": {func(c settingCase) { c.api.After = []string{"Jobs"} }, false},
		"another takes its value":     {func(c settingCase) { c.api.Fields[0].Follows = []string{"Jobs"} }, false},
		"another awaits its value":    {func(c settingCase) { c.api.Fields[0].Desired = awaited }, false},
		"a new resource awaits it":    {func(c settingCase) { c.api.Desired = value.Map{"Note": awaited} }, false},
		"an output awaits its value":  {func(c settingCase) { c.plan.Outputs = []plan.Output{{Value: awaited}} }, false},
	} {
		d := drafts.New(drafts.Update("Jobs"), drafts.Update("Api", "Jobs"))
		d.Graph = &template.Graph{}
		s := settingCase{jobs: &d.Plan.Items[0], api: &d.Plan.Items[1], schema: new(*fakes.Named), ofUser: new(*fakes.Named), plan: d.Plan}
		s.api.Type = "Test::User"
		d.Env.Cloud = fakes.Cloud{Providers: map[string]resource.Provider{
			s.jobs.Type: fakes.Provider{Type: s.schema}, s.api.Type: fakes.Provider{Type: s.ofUser}, custom: fakes.Provider{Type: fakes.Named}}}
		restores("Note", "b", "a")(s)
		c.change(s)
		MarkSettings(d)
		if s.jobs.Marks.IsSetting != c.isSetting {
			t.Errorf("%s: IsSetting is %v", name, s.jobs.Marks.IsSetting)
		}
	}
}

// S24
func TestAnUpdateIsNoSettingIfAnOutputHasTheChangedProperty(t *testing.T) {
	matches := with("Jobs", func(it *plan.Item) { it.Fields = append(it.Fields, diff.Field{Path: "Label", Verdict: diff.Match}) })
	for attribute, isSetting := range map[string]bool{"Note": false, "Label": true} {
		stack := []string{declare("Jobs", "Plain", "Note: a, Label: b"), "Outputs: {Shared: {Value: !GetAtt Jobs." + attribute + "}}"}
		d := draftOf(t, stack, changes{edit("Jobs"), matches})
		MarkSettings(d)
		if got := d.Planned("Jobs").Marks.IsSetting; got != isSetting {
			t.Errorf("with an output of %s, IsSetting is %v", attribute, got)
		}
	}
}

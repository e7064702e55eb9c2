package handover

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/app/prepare"
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/planner"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

var europe = resource.Scope{Account: "1", Region: "eu-west-1"}

// stackWith is a stack of CloudFormation whose one export some others import.
func stackWith(name string, importers ...string) *cfn.Stack {
	return &cfn.Stack{Name: name, Exports: []string{name}, Importers: map[string][]string{name: importers}}
}

// importOf has yet to record a stack, and those that are nested in it.
func importOf(stacks ...*cfn.Stack) *Import {
	name := stacks[0].Name
	return &Import{Path: name, Stack: record.StackID{Name: name, Scope: europe}, stacks: stacks, survey: &planner.Import{}}
}

func inAmerica(im *Import) *Import {
	im.Stack.Scope.Region = "us-east-1"
	return im
}

func TestExportersAreImportedFirst(t *testing.T) {
	reader := func(region string) *Import {
		im := importOf(stackWith("api"))
		output := resource.Lookup{Kind: resource.LookupOutput, Region: region}
		im.answers = []resource.Answered{{Lookup: output, Answer: resource.Answer{From: "data"}}}
		return im
	}
	for why, c := range map[string]struct {
		named []*Import
		want  string
	}{
		"independent ones stay as named": {[]*Import{importOf(stackWith("api")), importOf(stackWith("data"))}, "api data"},
		"a chain that is named backwards": {
			[]*Import{importOf(stackWith("web")), importOf(stackWith("api", "web")), importOf(stackWith("data", "api"))}, "data api web"},
		"nested stacks count on both sides": {
			[]*Import{importOf(stackWith("api"), stackWith("api-Jobs")), importOf(stackWith("data"), stackWith("data-Db", "api-Jobs"))},
			"data api"},
		"a namesake in another region is no importer": {[]*Import{inAmerica(importOf(stackWith("api"))), importOf(stackWith("data", "api"))},
			"api data"},
		"a reader of an output":               {[]*Import{reader(""), importOf(stackWith("data"))}, "data api"},
		"a reader of another region's output": {[]*Import{reader("us-east-1"), inAmerica(importOf(stackWith("data")))}, "data api"},
	} {
		set := &ImportSet{Stacks: c.named, Selection: &prepare.Selection{}}
		set.order()
		if got := strings.Join(lists.Map(set.Stacks, func(im *Import) string { return im.Path }), " "); got != c.want {
			t.Errorf("%s: got %q, want %q", why, got, c.want)
		}
	}
}

// S50
func TestHowFarAnImportGoes(t *testing.T) {
	type steps struct{ refused, letsGo, hasWork bool }
	fresh := Import{survey: &planner.Import{}}
	protected := fresh
	protected.blockLastStep(words.ImportProtected.With("data"))
	imported := protected
	imported.importers = []string{"outside"}
	for why, c := range map[string]struct {
		api, data Import
		keepStack bool
		want      steps
	}{
		"all the way":                              {api: fresh, data: fresh, want: steps{letsGo: true, hasWork: true}},
		"a trial only records":                     {api: fresh, data: fresh, keepStack: true, want: steps{hasWork: true}},
		"a trial is finished":                      {want: steps{letsGo: true, hasWork: true}},
		"a trial has begun already":                {keepStack: true},
		"a kill has left one stack to delete":      {api: Import{Finished: true}, want: steps{letsGo: true, hasWork: true}},
		"an earlier import has done all":           {api: Import{Finished: true}, data: Import{Finished: true}},
		"one refusal keeps all from being written": {api: fresh, data: Import{Err: errors.New("drift")}, want: steps{refused: true}},
		"one protection keeps all, but is stored":  {api: fresh, data: protected, want: steps{hasWork: true}},
		"a stack outside imports an export":        {api: fresh, data: imported, want: steps{refused: true}},
		"that does not stop a trial":               {api: fresh, data: imported, keepStack: true, want: steps{hasWork: true}},
	} {
		set := &ImportSet{Stacks: []*Import{&c.api, &c.data}, request: ImportRequest{KeepStack: c.keepStack}}
		if got := (steps{set.IsRefused(), set.LetsGo(), set.HasWork()}); got != c.want {
			t.Errorf("%s: got %+v, want %+v", why, got, c.want)
		}
	}
}

// described is a CloudFormation that only describes stacks.
type described struct {
	cfn.Service
	stacks []*cfn.Stack
}

func (d described) Inspect(context.Context, *cfn.Stack) error { return nil }

func (d described) Describe(_ context.Context, name string) (*cfn.Stack, error) {
	return d.stacks[slices.IndexFunc(d.stacks, func(s *cfn.Stack) bool { return s.Name == name })], nil
}

func TestAStackStaysUntilItsImportersHaveLeftCloudFormation(t *testing.T) {
	nested := stackWith("batch-Jobs")
	nested.RootID = "batch"
	cloud := described{stacks: []*cfn.Stack{stackWith("batch"), nested, stackWith("search", "web"), stackWith("web"),
		stackWith("auth", "api"), stackWith("api")}}
	for why, c := range map[string]struct {
		importer string // of the export of data, which is imported together with api
		first    string // the stacks that must leave before it
	}{
		"the same command deletes it first":  {"api", ""},
		"it is outside":                      {"web", "web"},
		"it has an importer of its own":      {"search", "web search"},
		"that one is in the command":         {"auth", "auth"},
		"a nested one goes with its top one": {"batch-Jobs", "batch"},
	} {
		data := importOf(stackWith("data", c.importer))
		data.service = cloud
		set := &ImportSet{Stacks: []*Import{data, importOf(stackWith("api"))}}
		err := set.checkExports(t.Context(), data)
		stays := data.LastStepObstacles.Has(words.ImportExportUsed)
		if got := strings.Join(data.importers, " "); got != c.first || stays != (c.first != "") || err != nil {
			t.Errorf("%s: stays: %t, until %q has left, %v; want %q", why, stays, got, err, c.first)
		}
	}
}

// S32
func TestAKilledImportKeepsTheFlagsOfTheRestWithoutTheirSecrets(t *testing.T) {
	withFlags := func(name string, flags ImportFlags) *Import {
		im := importOf(stackWith(name))
		im.flags = flags
		return im
	}
	data := withFlags("data", ImportFlags{Parameters: []string{"Password=hunter22"}})
	api := withFlags("api", ImportFlags{Parameters: []string{"file://api.json"}, AllowDrift: []string{"Logs"}})
	edge := inAmerica(withFlags("edge", ImportFlags{AllowDrift: []string{"Cdn"}}))
	recorded := withFlags("api", api.flags)
	recorded.survey = nil
	for why, c := range map[string]struct {
		stacks []*Import // of which data is killed
		want   string
	}{
		"it is the only stack": {[]*Import{data}, "--parameters Password=…"},
		"another comes after it": {[]*Import{data, api},
			"--parameters data:Password=… --parameters api:file://api.json --allow-drift api:Logs"},
		"another has come before it":   {[]*Import{api, data}, "--parameters data:Password=…"},
		"another is on trial already":  {[]*Import{data, recorded}, "--parameters data:Password=…"},
		"names reach no other regions": {[]*Import{data, edge}, "--parameters Password=…"},
	} {
		if got := strings.Join((&ImportSet{Stacks: c.stacks}).flagsFrom(data), " "); got != c.want {
			t.Errorf("%s: got %q, want %q", why, got, c.want)
		}
	}
}

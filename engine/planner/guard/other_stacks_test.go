package guard

import (
	"context"
	"testing"

	"reclaim/engine/enginetest/drafts"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
)

var neighbour = record.StackID{Name: "shop", Scope: fakes.Stack.Scope}

// twoStacks is a read-only store with the planned stack and its neighbour.
type twoStacks struct {
	record.Store
	view twoStacksView
}

func (s twoStacks) Read(_ context.Context, f func(record.View) error) error { return f(s.view) }

type twoStacksView struct {
	record.View
	runs    map[record.StackID][]record.Run
	records map[record.StackID][]record.Record
}

func (twoStacksView) Stacks() ([]record.StackID, error) {
	return []record.StackID{fakes.Stack, neighbour}, nil
}

func (twoStacksView) Lock(record.StackID) (record.Lock, bool, error) {
	return record.Lock{}, false, nil
}

func (v twoStacksView) Runs(stack record.StackID) ([]record.Run, error) { return v.runs[stack], nil }

func (v twoStacksView) Records(stack record.StackID) ([]record.Record, []record.BadRecord, error) {
	return v.records[stack], nil, nil
}

// S62
func TestARemovalIsBlockedWhileAnotherStackHasItsOutdatedValue(t *testing.T) {
	queue := record.Record{Stack: fakes.Stack, ID: "Queue", Gen: 1, Physical: "old"}
	exports := func(name string) record.Run {
		return record.Run{ID: name, Verb: record.VerbDeploy, Ended: fakes.Now,
			Outputs:       []record.Output{{Name: "Url", Export: "url", Value: value.Of(name)}},
			OutputSources: map[string][]record.Ref{"Url": {queue.Ref()}}}
	}
	imported := resource.Answered{Kind: resource.LookupExport, Name: "url", Value: value.Of("old"), From: fakes.Stack.Name}
	imports := record.Run{ID: "shop", Verb: record.VerbDeploy, Ended: fakes.Now, Basis: record.Basis{Answers: []resource.Answered{imported}}}
	current := []record.Run{exports("old")}
	outdated := []record.Run{exports("old"), exports("new")}
	deletes := drafts.Delete("Queue")
	moves := drafts.With(retained("Queue"), func(it *plan.Item) { it.MovesTo.ID = "Jobs" })
	for name, c := range map[string]struct {
		removal   plan.Item
		runs      []record.Run
		others    []string
		orphans   []record.Ref
		isBlocked bool
	}{
		"the output has changed":    {removal: deletes, runs: outdated, isBlocked: true},
		"the object is let go":      {removal: retained("Queue"), runs: outdated, isBlocked: true},
		"the importer deploys too":  {removal: deletes, runs: outdated, others: []string{neighbour.Name}},
		"the output is yet to move": {removal: deletes, runs: current},
		"only orphans are removed":  {removal: deletes, runs: current, orphans: []record.Ref{queue.Ref()}, isBlocked: true},
		"it must be deleted first":  {removal: drafts.With(deletes, func(it *plan.Item) { it.Order = plan.DeleteFirst }), runs: outdated},
		"it moves to another stack": {removal: moves, runs: outdated},
	} {
		d := drafts.New(c.removal)
		d.State = state.New([]record.Record{queue}, nil)
		d.State.Removes = c.orphans
		d.Request.Others = c.others
		d.Env.Store = twoStacks{view: twoStacksView{runs: map[record.StackID][]record.Run{fakes.Stack: c.runs, neighbour: {imports}}}}
		if err := KeepForOthers(t.Context(), d); err != nil {
			t.Fatal(err)
		}
		if got := isBlocked(&d.Plan.Items[0]); got != c.isBlocked {
			t.Errorf("%s: blocked: %v", name, got)
		}
	}
}

// S24
func TestARollbackKeepsTheLastOutboundRuleOfANeighboursGroupThatStays(t *testing.T) {
	group := fakes.Class("Test::Group", resource.Named, resource.NoTags, "Name", func(s *resource.Schema) {
		s.Params = append(s.Params, resource.Field{Name: "Egress", GivesWay: func(value.Map) bool { return true }})
	})
	rule := fakes.Class("Test::Rule", resource.Named, resource.NoTags, "Name", func(s *resource.Schema) {
		s.MemberOf = &resource.Member{Type: group.Type, Param: "Egress", Owner: "Group"}
	})
	runs := []record.Run{{ID: "first", Release: &record.Command{ID: "1"}}, {ID: "bad", Release: &record.Command{ID: "2"}}}
	made := func(physical, run string) record.Record {
		return record.Record{Stack: neighbour, Physical: physical, Intent: &record.Intent{RunID: run}}
	}
	for name, c := range map[string]struct {
		theirs    []record.Record
		isBlocked bool
	}{
		"the release has made the group": {[]record.Record{made("queue", "first"), made("sg-1", "bad")}, false},
		"the group is older":             {[]record.Record{made("queue", "bad"), made("sg-1", "first")}, true},
		"the group was taken over":       {[]record.Record{{Stack: neighbour, Physical: "sg-1"}}, true},
	} {
		d := drafts.New(drafts.Delete("Rule"))
		d.Verb = pass.UndoRun
		d.Rollback = &pass.Rollback{UndoneIDs: []string{"bad"}}
		d.Request.Others = []string{neighbour.Name}
		d.State = state.New([]record.Record{{ID: "Rule", Gen: 1, Type: rule.Type, Params: value.Map{"Group": value.Of("sg-1")},
			Lasting: record.Lasting{Run: "bad"}}}, nil)
		d.Env.Cloud = cloudOf(group, rule)
		d.Env.Store = twoStacks{view: twoStacksView{
			runs:    map[record.StackID][]record.Run{fakes.Stack: runs, neighbour: runs},
			records: map[record.StackID][]record.Record{neighbour: c.theirs},
		}}
		if err := KeepOutboundRules(t.Context(), d); err != nil {
			t.Fatal(err)
		}
		if got := isBlocked(&d.Plan.Items[0]); got != c.isBlocked {
			t.Errorf("%s: blocked: %v", name, got)
		}
	}
}

package movecheck

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

const (
	table    = "Test::Data::Table"
	logGroup = "Test::Data::LogGroup"
	address  = "Test::Net::Address"
	function = "Test::Code::Function"
)

func schemaOf(typ string) (*resource.Schema, bool) {
	s := &resource.Schema{Type: typ, DataBearing: typ == table || typ == logGroup}
	s.Auxiliary = typ == logGroup
	if typ == address {
		s.Address = "its IP address"
	}
	return s, true
}

// described is a provider that has only a schema.
type described struct {
	resource.Provider
	schema *resource.Schema
}

func (d described) Schema() *resource.Schema { return d.schema }

func providerOf(typ string) (resource.Provider, bool) {
	schema, known := schemaOf(typ)
	return described{schema: schema}, known
}

// noNotes is a store that adds nothing to what the records tell.
type noNotes struct{ record.Store }

func (noNotes) Read(_ context.Context, f func(record.View) error) error { return f(noStacks{}) }

type noStacks struct{ record.View }

func (noStacks) Stacks() ([]record.StackID, error) { return nil, nil }

// A scene is the stack shop, with what the planner has decided before any doubt. An object is called as its ID, in lower case.
type scene struct {
	Input
	items   []plan.Item
	records []record.Record
	others  []record.Record // of the stack data
}

func at(id string) record.Address { return record.Address{Stack: "shop", ID: id} }

func recordOf(stack, id, typ string) record.Record {
	return record.Record{Stack: record.StackID{Name: stack}, ID: id, Type: typ, Gen: 1, Status: record.Created, Physical: strings.ToLower(id)}
}

func (s *scene) create(id, typ string) {
	s.items = append(s.items, plan.Item{ID: id, Type: typ, Gen: 1, Action: action.Create, Needs: []plan.Approval{plan.ApprovalChange}})
}

func (s *scene) deployed(r record.Record, it plan.Item) {
	it.ID = r.ID
	it.Type = r.Type
	it.Gen = r.Gen
	it.Status = r.Status
	it.Physical = r.Physical
	s.records = append(s.records, r)
	s.items = append(s.items, it)
}

func (s *scene) keep(id, typ string) {
	s.deployed(recordOf("shop", id, typ), plan.Item{Action: action.Noop})
}

func (s *scene) delete(id, typ string) {
	it := plan.Item{Action: action.Delete, Removal: true, Calls: []string{"Delete"}, Needs: []plan.Approval{plan.ApprovalDelete}}
	if schema, _ := schemaOf(typ); schema.DataBearing {
		it.Need(plan.ApprovalDataLoss)
	}
	s.deployed(recordOf("shop", id, typ), it)
}

func (s *scene) retain(id, typ string) {
	r := recordOf("shop", id, typ)
	r.DeletionPolicy = record.PolicyRetain
	s.deployed(r, plan.Item{Action: action.Retain, Removal: true, Needs: []plan.Approval{plan.ApprovalChange}})
}

// switchUser adds the function Api, whose one setting goes from the object of a resource to that of another.
func (s *scene) switchUser(from, to string) {
	r := recordOf("shop", "Api", function)
	r.DependsOn = []record.Ref{{ID: from, Gen: 1}}
	setting := diff.Field{Verdict: diff.Differs, Recorded: value.Of(strings.ToLower(from)), Desired: value.Of(strings.ToLower(to))}
	s.deployed(r, plan.Item{Action: action.Update, Needs: []plan.Approval{plan.ApprovalChange}, DependsOn: []string{to}, Fields: []diff.Field{setting}})
}

func (s *scene) match(from, to record.Address, evidence move.Evidence) {
	s.Moves.Matches = append(s.Moves.Matches, move.Match{Old: []record.Address{from}, New: []record.Address{to}, Evidence: evidence})
}

// question returns the plan of a scene after Input.MarkSuspectedMoves. Its template has all items but the removals.
func question(t *testing.T, arrange func(*scene)) *plan.Plan {
	t.Helper()
	s := &scene{Input: Input{Stack: record.StackID{Name: "shop"}, Provider: providerOf, Moves: &move.Choice{}, Items: map[string]*plan.Item{}}}
	arrange(s)
	s.keep("Other", function) // A template needs a resource.
	declared := map[string]any{}
	for _, it := range lists.Where(s.items, func(it *plan.Item) bool { return !it.Removal }) {
		s.Items[it.ID] = it
		declared[it.ID] = map[string]string{"Type": it.Type}
	}
	s.State = state.New(s.records, nil)
	s.State.ID = s.Stack
	s.State.Others = s.others

	text, err := json.Marshal(map[string]any{"Resources": declared})
	check(t, err)
	parsed, err := template.Parse("shop.json", text)
	check(t, err)
	s.Graph, err = parsed.Bind(template.Binding{Stack: "shop", Schemas: schemaOf})
	check(t, err)
	s.History, err = state.ReadHistory(t.Context(), noNotes{}, s.State, nil)
	check(t, err)

	s.MarkSuspectedMoves(s.items)
	return &plan.Plan{Verb: plan.VerbDeploy, Items: s.items}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// A review is what a user sees of a plan. Each field is a sorted list.
type review struct {
	moves   string // that it suggests
	sends   string // with --yes and --allow-delete '*'
	blocks  string
	leaves  string // the rows under LOSES DATA that delete nothing
	hintsAt string // the moves that it names without suggesting them
}

func reviewOf(p *plan.Plan) review {
	given := plan.Approvals{}
	given.GiveAll(p, plan.ApprovalChange)
	given.Allow(p, plan.Allowance{Deletes: []string{"*"}, IsOfFlags: true})
	sorted := func(list []string) string { return strings.Join(slices.Sorted(slices.Values(list)), " ") }
	ids := func(items []*plan.Item) string {
		return sorted(lists.Map(items, func(it *plan.Item) string { return it.ID }))
	}
	hinted := lists.Where(p.Items, func(it *plan.Item) bool { return it.MayBecome != "" })
	return review{
		moves:   sorted(lists.Map(p.Suggestions(), func(s plan.Suggestion) string { return s.Move.String() })),
		sends:   ids(p.Approve(given.Covers).Ready),
		blocks:  ids(lists.Where(p.Items, func(it *plan.Item) bool { return it.Action == action.Blocked })),
		leaves:  ids(lists.Where(p.Items, func(it *plan.Item) bool { return it.LeavesData })),
		hintsAt: sorted(lists.Map(hinted, func(it *plan.Item) string { return it.ID + "=" + it.MayBecome })),
	}
}

type cases map[string]struct {
	arrange func(*scene)
	want    review
}

func (all cases) run(t *testing.T) {
	t.Helper()
	for why, c := range all {
		if got := reviewOf(question(t, c.arrange)); got != c.want {
			t.Errorf("%s:\n got %+v\nwant %+v", why, got, c.want)
		}
	}
}

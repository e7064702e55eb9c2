package approve

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/enginetest/drafts"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
)

const (
	functionType = "AWS::Lambda::Function"
	policyType   = "AWS::IAM::Policy"
	routeType    = "AWS::ApiGateway::Method"
)

// graphOf binds a template with one resource on each line. Every type has the params of fakes.Named.
func graphOf(t *testing.T, resources ...string) *template.Graph {
	t.Helper()
	parsed, err := template.Parse("/srv/orders.yaml", []byte("Resources:\n  "+strings.Join(resources, "\n  ")))
	if err != nil {
		t.Fatal(err)
	}
	schemas := func(typ string) (*resource.Schema, bool) {
		return fakes.Class(typ, resource.Named, resource.NoTags, "Name"), true
	}
	g, err := parsed.Bind(template.Binding{Stack: fakes.Stack.Name, Scope: fakes.Stack.Scope, Base: "/srv", Schemas: schemas})
	if err != nil {
		t.Fatal(err)
	}
	return g
}

func deleteOf(id, typ string) plan.Item {
	return drafts.With(drafts.Delete(id), func(it *plan.Item) { it.Type = typ })
}

func isImplied(it *plan.Item) bool { return it.Marks.ImpliedByYes }

// S25
func TestYesDeletesOnlyThePartsOfAMovedConstruct(t *testing.T) {
	declare := func(id, typ, path string) string {
		return fmt.Sprintf("%s: {Type: %s, Metadata: {'aws:cdk:path': orders/%s}}", id, typ, path)
	}
	graph := graphOf(t, declare("Daily", functionType, "Daily/Resource"), declare("DailyPolicy", policyType, "Daily/Policy/Resource"),
		declare("Worker", functionType, "Worker/Resource"))
	moved := []record.Departure{{From: record.Address{ID: "Report"}, Construct: "orders/Report/Resource"}}
	lossy := drafts.With(deleteOf("Old", policyType), func(it *plan.Item) { it.Loss = "grants" })
	for name, c := range map[string]struct {
		removal plan.Item
		path    string
		moves   []record.Departure // of the function that the removed resource uses
		want    bool
	}{
		"its policy":                {deleteOf("Old", policyType), "Report/Policy", moved, true},
		"nothing has moved":         {deleteOf("Old", policyType), "Report/Policy", nil, false},
		"another construct's":       {deleteOf("Old", policyType), "Audit/Policy", moved, false},
		"the path has another type": {deleteOf("Old", routeType), "Report/Policy", moved, false},
		"it loses something":        {lossy, "Report/Policy", moved, false},
		"a replaced caller":         {deleteOf("Worker", functionType), "Worker", nil, false},
	} {
		part := record.Record{ID: c.removal.ID, Gen: 1, Type: c.removal.Type, Construct: "orders/" + c.path + "/Resource",
			DependsOn: []record.Ref{{ID: "Daily", Gen: 1}}}
		d := drafts.New(c.removal)
		d.Graph = graph
		d.State = state.New([]record.Record{{ID: "Daily", Gen: 1, MovedFrom: c.moves}, part}, nil)
		d.Subjects = map[record.Ref]*decide.Subject{part.Ref(): {Record: &part}}
		MarkImpliedByYes(d)
		if got := isImplied(&d.Plan.Items[0]); got != c.want {
			t.Errorf("%s: --yes approves it: %v, want %v", name, got, c.want)
		}
	}
}

// history is a read-only store with the runs of one stack, which has no records, journal or plans.
type history struct {
	record.Store
	view historyView
}

func (h history) Read(_ context.Context, f func(record.View) error) error { return f(h.view) }

type historyView struct {
	record.View
	runs []record.Run
}

func (v historyView) Runs(record.StackID) ([]record.Run, error) { return v.runs, nil }

func (historyView) Records(record.StackID) ([]record.Record, []record.BadRecord, error) {
	return nil, nil, nil
}

func (historyView) Steps(record.StackID, uint64, int) ([]record.Step, error) { return nil, nil }

func (historyView) Plan(string) ([]byte, bool, error) { return nil, false, nil }

// S24
func TestYesDeletesWhatAReleaseHasCreatedUnlessLiveCodeMayNeedIt(t *testing.T) {
	stays := drafts.With(drafts.Update("Api"), func(it *plan.Item) { it.Need(plan.ApprovalOverwrite) })
	keepsStream := drafts.With(stays, func(it *plan.Item) { it.Marks.MayKeepStream = true })
	makesWay := drafts.With(drafts.Create("Next"), func(it *plan.Item) { it.DeletesFirst = []record.Ref{{ID: "Policy", Gen: 1}} })
	hasDeny := func(it *plan.Item) {
		it.Access = []exposure.Change{{Effect: exposure.Wider, Removed: true, Deny: true}}
	}
	deployment := drafts.With(makesWay, func(it *plan.Item) { it.Marks.DeletesRoutesFirst = true })
	for name, c := range map[string]struct {
		others  []plan.Item
		earlier []plan.Item // of another stack
		policy  func(*plan.Item)
		age     time.Duration
		want    string
	}{
		"the code goes back":        {others: []plan.Item{drafts.Update("Api")}, want: "Route Policy"},
		"the code needs approval":   {others: []plan.Item{stays}, want: "Route"},
		"the code is blocked":       {others: []plan.Item{drafts.Blocked(stays)}, want: "Route"},
		"the code is unchanged":     {others: []plan.Item{{ID: "Api", Action: action.Noop}}, want: "Route Policy"},
		"only a stream stays":       {others: []plan.Item{keepsStream}, want: "Route Policy"},
		"another stack keeps code":  {earlier: []plan.Item{stays}, want: "Route"},
		"another stack goes back":   {earlier: []plan.Item{drafts.Update("Api")}, want: "Route Policy"},
		"it precedes a deployment":  {others: []plan.Item{stays, deployment}, want: "Route Policy"},
		"it precedes anything else": {others: []plan.Item{stays, makesWay}, want: "Route"},
		"it is superseded":          {policy: func(it *plan.Item) { it.Superseded = true }, want: "Route"},
		"its delete opens access":   {policy: hasDeny, want: "Route"},
		"the release is old":        {age: recentRelease + time.Hour},
	} {
		policy := deleteOf("Policy", policyType)
		if c.policy != nil {
			c.policy(&policy)
		}
		d := drafts.New(append(c.others, deleteOf("Route", routeType), policy, deleteOf("Older", policyType))...)
		made := func(id, run string) record.Record {
			return record.Record{ID: id, Gen: 1, Intent: &record.Intent{RunID: run}}
		}
		d.State = state.New([]record.Record{made("Older", "first"), made("Policy", "bad"), made("Route", "bad")}, nil)
		run := record.Run{ID: "bad", Stack: d.Stack, Verb: record.VerbDeploy, Began: fakes.Now, Ended: fakes.Now}
		d.Rollback = &pass.Rollback{Requested: true, RolledBack: &run}
		anyType := fakes.Provider{Type: fakes.Named}
		d.Env = decide.Env{
			Store:   history{view: historyView{runs: []record.Run{run}}},
			Cloud:   fakes.Cloud{Providers: map[string]resource.Provider{routeType: anyType, policyType: anyType}},
			Earlier: plan.Earlier{drafts.New(c.earlier...).Plan},
			Now:     func() time.Time { return fakes.Now.Add(c.age) },
		}
		if err := MarkUndoneCreates(t.Context(), d); err != nil {
			t.Fatal(err)
		}
		if got := drafts.IDsWhere(d, isImplied); got != c.want {
			t.Errorf("%s: --yes approves %q, want %q", name, got, c.want)
		}
	}
}

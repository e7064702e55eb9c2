package describe

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// construct is an item of a CDK app. Its ID is its path without the slashes.
func construct(path, typ string, a action.Kind, dependsOn ...string) plan.Item {
	it := plan.Item{ID: strings.ReplaceAll(path, "/", "") + "0A1B2C3D", Construct: "Stack/" + path + "/Resource", Type: "AWS::" + typ, Action: a}
	for _, other := range dependsOn {
		it.DependsOn = append(it.DependsOn, strings.ReplaceAll(other, "/", "")+"0A1B2C3D")
	}
	switch a {
	case action.Create, action.Update:
		it.Needs = []plan.Approval{plan.ApprovalChange}
	case action.Delete:
		it.Needs = []plan.Approval{plan.ApprovalDelete}
		it.Removal = true
	}
	return it
}

func tagged(path, typ string, more ...diff.Field) plan.Item {
	it := construct(path, typ, action.Update)
	tag := value.OfMap(value.Map{"Key": value.Of("team"), "Value": value.Of("shop")})
	it.Fields = append(more, diff.Field{Path: "Tags[Key=team]", Verdict: diff.Differs, Desired: tag})
	return it
}

// route returns what the CDK adds for a route without authorisation.
func route(step string) []plan.Item {
	method := construct("Rest/Default/"+step+"/GET", "ApiGateway::Method", action.Create)
	method.Access = []exposure.Change{{Area: exposure.Public, Kind: exposure.Setting, Effect: exposure.Wider, Broad: true,
		Setting: "authorisation", New: "none"}}
	return []plan.Item{
		construct("Rest/Default/"+step, "ApiGateway::Resource", action.Create), method,
		construct("Rest/Default/"+step+"/GET/Permission", "Lambda::Permission", action.Create),
	}
}

// redeployed returns an API with the new deployment that a new method brings, and the old one that goes.
func redeployed(method string) []plan.Item {
	old := construct("Rest/Deployment", "ApiGateway::Deployment", action.Delete)
	old.ID = "RestDeployment11111111"
	old.Superseded = true
	successor := construct("Rest/Deployment", "ApiGateway::Deployment", action.Create, method)
	successor.CausedBy = []string{old.ID}
	stage := tagged("Rest/Stage", "ApiGateway::Stage",
		diff.Field{Path: "DeploymentId", Verdict: diff.Differs, Desired: value.Of("new"), Observed: value.Of("old"), Follows: []string{successor.ID}})
	return []plan.Item{construct("Rest", "ApiGateway::RestApi", action.Noop), successor, stage, old}
}

func appOf(stacks ...[]plan.Item) *Review {
	var r PlanSet
	for i, items := range stacks {
		r.Plans = append(r.Plans, plan.Entry{Path: []string{"Data", "Api", "Jobs"}[i], Plan: &plan.Plan{Verb: plan.VerbDeploy, Items: items}})
	}
	return NewReview(r)
}

func rowsOf(r *Review) (rows []string) {
	for _, e := range r.Edits() {
		rows = append(rows, fmt.Sprint(e.Class.Title(), ", ", r.Where(e), ", ", e.Label, ", ", e.Says(), ", ", len(e.All())))
	}
	return rows
}

func TestRiskOrdersTheWholeAppAndOneEditIsOneRow(t *testing.T) {
	loss := construct("Carts", "DynamoDB::Table", action.Delete)
	loss.Needs = append(loss.Needs, plan.ApprovalDataLoss)
	loss.Loss = "items"
	memory := diff.Field{Path: "MemorySize", Verdict: diff.Differs, Desired: value.Of(512), Observed: value.Of(128)}
	r := appOf(
		[]plan.Item{tagged("Orders", "DynamoDB::Table"), tagged("Invoices", "S3::Bucket")},
		slices.Concat(route("refunds"), redeployed("Rest/Default/refunds/GET")),
		[]plan.Item{tagged("Mails", "SQS::Queue"), tagged("Mailer", "Lambda::Function", memory), loss},
	)
	want := []string{
		"LOSES DATA, Jobs, Carts, deletes it: loses items, 1",
		"OPENS ACCESS, Api, GET /refunds, new: without authorisation, 6",
		"ORDINARY, 2 stacks, 3 resources, + tag team=shop; also in 1 other row, 3",
		"ORDINARY, Jobs, Mailer, memory 128 → 512, 1",
	}
	if got := rowsOf(r); !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	if got, want := r.Size.String(), "4 edits, 11 resources"; got != want {
		t.Errorf("the size is %q, want %q", got, want)
	}
	if got, want := r.Part(func(e *Entry) bool { return e.Class != LosesData }), "3 of 4 edits, 10 of 11 resources"; got != want {
		t.Errorf("without the loss it is %q, want %q", got, want)
	}
}

func TestARemovedRouteIsNamedByItsMethodAndPath(t *testing.T) {
	r := appOf([]plan.Item{
		construct("Http", "ApiGatewayV2::Api", action.Noop),
		construct("Http/DELETE--orders--{id}", "ApiGatewayV2::Route", action.Delete),
		construct("Http/DELETE--orders--{id}/Cancel", "ApiGatewayV2::Integration", action.Delete),
	})
	if got, want := rowsOf(r), "DELETES OR REPLACES, , DELETE /orders/{id}, deletes it, 2"; !slices.Equal(got, []string{want}) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestRevisionsThatChangeBecauseOfARenameShareItsRow(t *testing.T) {
	moved := func(path, typ, from string) plan.Item {
		it := construct(path, typ, action.Update)
		it.MovedFrom.ID = from
		it.Explain(words.MovedHere.With(from))
		return it
	}
	api := redeployed("Rest")
	stage := &api[2]
	stage.Fields = stage.Fields[:1]
	stage.CausedBy = stage.Fields[0].Follows
	r := appOf(
		append(api, moved("Purchases", "DynamoDB::Table", "Orders")),
		[]plan.Item{construct("Fn", "Lambda::Function", action.Noop), moved("Fn/CurrentVersion", "Lambda::Version", "FnCurrentVersion4E5F6A7B")},
	)
	if got, want := rowsOf(r), "ORDINARY, Data, Purchases, was Orders, 5"; !slices.Equal(got, []string{want}) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSeparateEditsKeepTheirOwnRows(t *testing.T) {
	rest := construct("Rest", "ApiGateway::RestApi", action.Noop)
	queue := func(path string) plan.Item { return construct(path, "SQS::Queue", action.Create) }
	for name, c := range map[string]struct {
		items []plan.Item
		rows  int
	}{
		"two routes of one API":          {slices.Concat([]plan.Item{rest}, route("refunds"), route("returns")), 2},
		"equal queues with own names":    {[]plan.Item{rest, queue("Mails"), queue("Jobs"), queue("Alerts"), queue("Retries")}, 4},
		"equal queues that a loop makes": {[]plan.Item{rest, queue("Shard1"), queue("Shard2"), queue("Shard3")}, 1},
		"one tag on only two resources":  {[]plan.Item{tagged("Orders", "DynamoDB::Table"), tagged("Carts", "DynamoDB::Table")}, 2},
	} {
		if got := rowsOf(appOf(c.items)); len(got) != c.rows {
			t.Errorf("%s: %q, want %d rows", name, got, c.rows)
		}
	}
}

func TestARevisionIsNotHiddenUnderAnotherConstruct(t *testing.T) {
	items := append(redeployed("Code"), construct("Code", "S3::Bucket", action.Create))
	if got := rowsOf(appOf(items)); !slices.ContainsFunc(got, func(row string) bool { return strings.Contains(row, "Rest/Deployment") }) {
		t.Errorf("the deployment has no row: %q", got)
	}
}

func TestWhatIsNoNewsTakesOneLine(t *testing.T) {
	notes := words.Messages{words.NoRefresh.With(), words.AssemblyWarning.With("Api/Fn", "old runtime"), words.SecondOne.With("Jobs")}
	stack := func(path string, a action.Kind) plan.Entry {
		p := &plan.Plan{Verb: plan.VerbDeploy, Items: []plan.Item{construct("Fn", "Lambda::Function", a)}}
		p.Note(notes...)
		return plan.Entry{Path: path, Plan: p}
	}
	r := NewReview(PlanSet{Plans: plan.Bundle{stack("Data", action.Noop), stack("Api", action.Update), stack("Jobs", action.Noop)}})
	if got, want := r.Rest(r.NotesOf(Repeats)), "no changes in Data, Jobs; did not check for drift; 1 CDK warning"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
	if news := r.NotesOf(News); len(news) != 1 || r.Sentence(news[0]) != notes[2].String() {
		t.Errorf("the news are %+v", news)
	}
}

func TestWarningsLeadTheNotesAndAMissingBootstrapIsQuiet(t *testing.T) {
	for _, warning := range []words.Message{
		words.RevisionStaysBehind.With("Version", "Loans", "Fn"),
		words.StageStaysBehind.With("Deployment", "Fn"),
		words.RouteStaysServed.With("Method", "Deployment"),
	} {
		p := &plan.Plan{Verb: plan.VerbDeploy}
		p.Note(words.NoBootstrap.With(), words.SecondOne.With("Jobs"), warning)
		r := NewReview(Alone(p))
		if news := r.NotesOf(News); len(news) != 2 || news[0].Text != p.Notes[2] || !news[0].Warns || news[1].Warns {
			t.Errorf("the news are %+v", news)
		}
		if quiet := r.NotesOf(Explains); len(quiet) != 1 || quiet[0].Text != p.Notes[0] || !quiet[0].Minor {
			t.Errorf("the quiet notes are %+v", quiet)
		}
	}
}

func TestALossThatEndsInAClauseBeginsWithItsVerb(t *testing.T) {
	for data, want := range map[string]string{
		"objects that the new lifecycle rules expire": "deletes objects that the new lifecycle rules expire",
		"items whose time to live has passed":         "deletes items whose time to live has passed",
		"older log events":                            "loses older log events",
	} {
		it := plan.Item{Action: action.Update, Loss: data, Lost: words.Messages{words.LosesByUpdate.With(data)}}
		if got := Loss(&it).Row; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

package runner

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

func create(id string) plan.Item {
	return plan.Item{ID: id, Gen: 1, Action: action.Create, Needs: []plan.Approval{plan.ApprovalChange}}
}

func removal(id string, more ...plan.Approval) plan.Item {
	return plan.Item{ID: id, Gen: 1, Action: action.Delete, Removal: true, Calls: []string{"Delete"}, Needs: append(more, plan.ApprovalDelete)}
}

func retained(id string) plan.Item {
	return plan.Item{ID: id, Gen: 1, Action: action.Retain, Removal: true, Needs: []plan.Approval{plan.ApprovalChange}}
}

func supersededRevision(id string) plan.Item {
	it := removal(id)
	it.Superseded = true
	return it
}

func stepOf(name string, verb plan.Verb, items ...plan.Item) *prepare.Step {
	p := &plan.Plan{Stack: record.StackID{Name: name}, Verb: verb, Items: items}
	return &prepare.Step{Member: &prepare.Member{Path: name, Name: name}, Change: &prepare.Change{Plan: p}}
}

// proposalOf is what some flags approve of one stack.
func proposalOf(t *testing.T, s *prepare.Step, allow command.Allow) *Proposal {
	t.Helper()
	asked := command.Invocation{Allow: allow}
	p := s.Change.Plan
	given, err := approvalsByName(p, asked)
	if err != nil {
		t.Fatal(err)
	}
	given.Allow(p, allowanceOf(allow))
	r := &prepare.PlanSet{Selection: &prepare.Selection{Asked: asked}, Steps: []*prepare.Step{s}}
	return &Proposal{PlanSet: r, Parts: []*Part{{Step: s, Plan: p}}, Plan: p, Given: given}
}

func idsOf(items []*plan.Item) string {
	return strings.Join(lists.Map(items, func(it *plan.Item) string { return it.ID }), " ")
}

func codeOf(err error) words.Code {
	f, _ := errors.AsType[words.Message](err)
	return f.Code
}

// S61
func TestWhatAProposalRefuses(t *testing.T) {
	yes := command.Allow{Yes: true}
	yesAndDeletes := command.Allow{Yes: true, Deletes: []string{"*"}}
	blocked := plan.Item{ID: "Api", Action: action.Blocked}
	deployOf := func(items ...plan.Item) *prepare.Step { return stepOf("shop", plan.VerbDeploy, items...) }
	destroyOf := func(items ...plan.Item) *prepare.Step { return stepOf("shop", plan.VerbDestroy, items...) }
	for why, c := range map[string]struct {
		step  *prepare.Step
		allow command.Allow
		whole bool
		want  words.Code
	}{
		"no changes need no approval":      {step: deployOf()},
		"nothing is approved":              {step: deployOf(create("Logs")), want: words.NotApproved},
		"--yes covers no delete":           {step: deployOf(removal("Jobs")), allow: yes, want: words.NotApproved},
		"the approved part runs":           {step: deployOf(create("Logs"), removal("Jobs"), blocked), allow: yes},
		"a destroy would only let go":      {step: destroyOf(retained("Orders"), removal("Jobs")), allow: yes, want: words.NotApproved},
		"a destroy has nothing else to do": {step: destroyOf(retained("Orders")), allow: yes},

		"all of it is approved":    {step: deployOf(create("Logs"), removal("Jobs")), allow: yesAndDeletes, whole: true},
		"a delete is missing":      {step: deployOf(create("Logs"), removal("Jobs")), allow: yes, whole: true, want: words.NothingSent},
		"a loss of data is":        {step: deployOf(removal("Jobs", plan.ApprovalDataLoss)), allow: yesAndDeletes, whole: true, want: words.NothingSent},
		"a resource is blocked":    {step: deployOf(create("Logs"), blocked), allow: yes, whole: true, want: words.NothingSent},
		"a person has answered no": {step: deployOf(create("Logs")), whole: true, want: words.NotApproved},
	} {
		p := proposalOf(t, c.step, c.allow)
		p.whole = c.whole
		err := p.Check()
		if codeOf(err) != c.want || (err == nil) != (c.want == "") {
			t.Errorf("%s: got %v, want the code %q", why, err, c.want)
		}
		if c.want == words.NothingSent && workspace.ExitCode(err) != deploy.ExitBlocked {
			t.Errorf("%s: exit code %d", why, workspace.ExitCode(err))
		}
	}
}

// S25
func TestWhatATypedYesApproves(t *testing.T) {
	step := stepOf("shop", plan.VerbDeploy, create("Logs"), supersededRevision("V1"), removal("Jobs"), removal("Orders", plan.ApprovalDataLoss))
	for why, c := range map[string]struct {
		deletes  []string       // by the flag
		standing plan.Approvals // by reclaim.yaml
		want     string
	}{
		"ordinary changes and superseded revisions": {want: "Logs V1"},
		"what reclaim.yaml approves":                {standing: plan.Approvals{"Jobs": {plan.ApprovalDelete}}, want: "Logs V1 Jobs"},
		"no loss of data":                           {deletes: []string{"*"}, want: "Logs V1 Jobs"},
	} {
		p := proposalOf(t, step, command.Allow{Deletes: c.deletes})
		p.standing = c.standing
		beyond := p.BeyondYes(lists.Where(p.Plan.Items, (*plan.Item).CanRun))
		p.Confirm(lists.Where(p.Plan.Items, func(it *plan.Item) bool {
			return !slices.ContainsFunc(beyond, func(open *plan.Item) bool { return open.ID == it.ID })
		}))
		if got := idsOf(lists.Where(p.Plan.Items, p.Given.Covers)); got != c.want {
			t.Errorf("%s: %q would run, want %q", why, got, c.want)
		}
	}
}

// S70
func TestWatchRemovesNothingButRevisions(t *testing.T) {
	ws := &workspace.Workspace{}
	ws.Types.Lookup = func(typ string) (*resource.Schema, bool) {
		return &resource.Schema{RevisionTraits: resource.RevisionTraits{Revision: typ == "version"}}, true
	}
	version := supersededRevision("V1")
	version.Type = "version"
	gone := removal("Jobs")
	gone.Calls = nil
	gone.Needs = []plan.Approval{plan.ApprovalChange}
	for why, c := range map[string]struct {
		item plan.Item
		runs bool
	}{
		"a create":                         {create("Logs"), true},
		"a superseded revision":            {version, true},
		"the record of what is gone":       {gone, true},
		"a delete":                         {removal("Jobs"), false},
		"a removal that --yes would cover": {retained("Orders"), false},
		"a replacement":                    {plan.Item{ID: "Jobs", Action: action.Replace, Needs: []plan.Approval{plan.ApprovalReplace}}, false},
		"a take-over":                      {plan.Item{ID: "Logs", Action: action.Adopt, Needs: []plan.Approval{plan.ApprovalAdopt}}, false},
	} {
		approvals := (&Runner{Workspace: ws}).watchApprovals(&plan.Plan{Items: []plan.Item{c.item}})
		if got := approvals.Covers(&c.item); got != c.runs {
			t.Errorf("%s runs: %t", why, got)
		}
	}
}

// S62
func TestAnImporterIsTickedOnlyWithWhatMakesItsValue(t *testing.T) {
	data := stepOf("data", plan.VerbDeploy, create("Events"), create("Logs"))
	data.Change.Plan.Outputs = []plan.Output{{Name: "Events", Export: "events", Value: value.Wait("Events")}}
	api := stepOf("api", plan.VerbDeploy, create("Address"))
	api.Change.Plan.Basis.Answers = []resource.Answered{{
		Lookup: resource.Lookup{Kind: resource.LookupExport, Name: "events"},
		Answer: resource.Answer{From: "data", Value: value.Wait("data:Events")},
	}}
	r := &prepare.PlanSet{Steps: []*prepare.Step{data, api}}
	tick := func(s *prepare.Step, id string) Ticked {
		return Ticked{Step: s, Items: []*plan.Item{s.Change.Plan.Item(id, 0)}}
	}
	for why, c := range map[string]struct {
		ticks []Ticked
		want  words.Message
	}{
		"both ends":                        {[]Ticked{tick(data, "Events"), tick(api, "Address")}, words.Message{}},
		"only the exporter":                {[]Ticked{tick(data, "Events")}, words.Message{}},
		"only the importer":                {[]Ticked{tick(api, "Address")}, words.ImportUnticked.With("api", "data")},
		"another resource of the exporter": {[]Ticked{tick(data, "Logs"), tick(api, "Address")}, words.ImportUnticked.With("api", "data:Events")},
	} {
		err := ProposeTicked(r, c.ticks).Check()
		if got, _ := errors.AsType[words.Message](err); !got.Equal(c.want) {
			t.Errorf("%s: got %v, want %q", why, err, c.want)
		}
	}
}

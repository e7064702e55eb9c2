package order

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/enginetest/drafts"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// This file makes the draft of a deployed stack in which nothing changes. A row of a table then lists its changes.

// traits has the made-up types. A letter in Items stands for one grant, variable or index.
var traits = map[string]func(*resource.Schema){
	"Plain":   func(*resource.Schema) {},
	"Role":    hasPolicies(resource.RolePolicies{Attaches: "Attaches", Fit: fitsQuota}),
	"Policy":  hasPolicies(resource.RolePolicies{Roles: "Role", Fit: fitsQuota}),
	"Managed": hasPolicies(resource.RolePolicies{Roles: "Role"}),
	"Table":   func(s *resource.Schema) { s.Keeping = &resource.Keeping{For: resource.WholeStack, Join: joinItems} },
	"Task":    func(s *resource.Schema) { s.Revision = true },
	"Service": func(s *resource.Schema) {
		s.Code = []string{"Code"}
		s.Deployments = &resource.Deployments{}
	},
	"Mapping": func(s *resource.Schema) { s.BorrowsRole = true },
	"Route":   func(s *resource.Schema) { s.PublishesTo = "Of" },
	"Function": func(s *resource.Schema) {
		s.Code = []string{"Code"}
		s.RoleGrant.Role = "Role"
		s.Keeping = &resource.Keeping{For: resource.OwnCode, Join: joinItems}
	},
	"Version": publishes(resource.Copies{Types: []string{"Test::Function"}, Original: "Test::Function"}),
	"Deployment": func(s *resource.Schema) {
		publishes(resource.Copies{Types: []string{"Test::Plain", "Test::Route"}, Original: "Test::Plain", Route: "Test::Route"})(s)
		s.PublishesTo = "Of"
	},
	"Permission": func(s *resource.Schema) {
		s.PermitsCaller = "Caller"
		s.EntryPointOf = "Of"
	},
	"Link": func(s *resource.Schema) {
		s.Reconnects = []string{"Of"}
		s.Carries = func(_ value.Map, _ string, other *resource.Observation, _ func(string) value.Map) bool {
			return other.Params.Text("Label") == "public"
		}
	},
}

// overQuota is a value of Items that leaves a role no room.
const overQuota = "aaaaaaaaa"

func fitsQuota(documents ...value.Value) bool {
	size := 0
	for _, document := range documents {
		text, _ := document.Str()
		size += len(text)
	}
	return size < len(overQuota)
}

func joinItems(e resource.Edit) value.Map {
	desired := e.Template.Text("Items")
	lost := strings.Trim(e.Recorded.Text("Items"), desired)
	if lost == "" {
		return nil
	}
	return value.Map{"Items": value.Of(desired + lost)}
}

func hasPolicies(policies resource.RolePolicies) func(*resource.Schema) {
	policies.Param = "Items"
	policies.EditsLimits = func(deployed, desired value.Map) bool { return deployed.Text("Trust") != desired.Text("Trust") }
	return func(s *resource.Schema) {
		s.RolePolicies = &policies
		s.Keeping = &resource.Keeping{For: resource.RoleUsers, Join: joinItems}
	}
}

func publishes(copies resource.Copies) func(*resource.Schema) {
	return func(s *resource.Schema) {
		s.Revision = true
		s.Captures = true
		s.RevisionOf = "Of"
		s.Copies = copies
	}
}

func schemaOf(typ string) (*resource.Schema, bool) {
	s := fakes.Class(typ, resource.Named, resource.NoTags, "Name", traits[strings.TrimPrefix(typ, "Test::")])
	for _, name := range []string{"Attaches", "Caller", "Code", "Items", "Of", "Role", "Trust", "Uses"} {
		s.Params = append(s.Params, resource.Field{Name: name, Type: resource.TString, Mode: resource.Mutable})
	}
	return s, true
}

// declare returns one resource of a template.
func declare(id, typ, properties string, attributes ...string) string {
	entries := append(attributes, "Type: Test::"+typ, fmt.Sprintf("Properties: {Name: %s, %s}", strings.ToLower(id), properties))
	return fmt.Sprintf("  %s: {%s}\n", id, strings.Join(entries, ", "))
}

// draftOf returns the draft of a deployed template, after some changes.
func draftOf(t *testing.T, resources []string, changes changes) *pass.Draft {
	t.Helper()
	parsed, err := template.Parse("/srv/orders.yaml", []byte("Resources:\n"+strings.Join(resources, "")))
	if err != nil {
		t.Fatal(err)
	}
	d := drafts.New()
	d.Graph, err = parsed.Bind(template.Binding{Stack: d.Stack.Name, Scope: d.Stack.Scope, Base: "/srv", Schemas: schemaOf})
	if err != nil {
		t.Fatal(err)
	}
	addRecords(d)
	d.Decided = pass.WantedByID(d.Plan.Items)
	addSubjects(d)
	for _, change := range changes {
		change(d)
	}
	for _, it := range d.Plan.Items {
		if it.Action == action.Noop {
			delete(d.Subjects, it.Ref())
		}
	}
	return d
}

// addRecords gives each resource of the template its provider, its record and an unchanged item.
func addRecords(d *pass.Draft) {
	providers := map[string]resource.Provider{}
	var records []record.Record
	d.Known = plan.NewKnown()
	for _, r := range d.Graph.Resources {
		providers[r.Type] = fakes.Provider{Type: r.Schema}
		params := d.ParamsOf(r.ID)
		name := params.Text("Name")
		used := lists.Map(r.DependsOn, func(id string) record.Ref { return record.Ref{ID: id, Gen: 1} })
		records = append(records, record.Record{Stack: d.Stack, ID: r.ID, Type: r.Type, Gen: 1, Status: record.Created,
			Key: resource.Key{"Name": name}, Physical: name, Params: params, DependsOn: used})
		d.Known.Set(r.ID, r.Schema, params, nil)
		d.Plan.Items = append(d.Plan.Items, plan.Item{ID: r.ID, Type: r.Type, Gen: 1, Action: action.Noop, Status: record.Created,
			DependsOn: slices.Clone(r.DependsOn)})
	}
	d.Env.Cloud = fakes.Cloud{Providers: providers}
	d.Env.Sealer = fakes.Sealer()
	d.State = state.New(records, nil)
	d.State.ID = d.Stack
	d.State.Stores = []string{fakes.Store}
}

// addSubjects gives each record a subject, whose object is as the record says.
func addSubjects(d *pass.Draft) {
	d.Decisions = decide.NewShared(d.Env, d.State, d.State, d.Graph)
	d.Subjects = map[record.Ref]*decide.Subject{}
	for _, r := range d.Graph.Resources {
		goal := &decide.Goal{Desired: d.ParamsOf(r.ID)}
		_, s := d.Decisions.NewInput(decide.Request{ID: r.ID, Provider: fakes.Provider{Type: r.Schema}, Goal: goal}).Unread()
		s.Look.Obs = &resource.Observation{Key: s.Record.Key, Params: s.Record.Params, Ready: true}
		d.Subjects[s.Record.Ref()] = s
	}
}

type (
	change  func(*pass.Draft)
	changes []change
)

func with(id string, edit func(*plan.Item)) change {
	return func(d *pass.Draft) { edit(d.Planned(id)) }
}

// editFrom updates a param that was deployed with another value.
func editFrom(id, param, deployed string) change {
	return func(d *pass.Draft) {
		it := d.Planned(id)
		s := d.Subjects[it.Ref()]
		s.Record.Params = s.Record.Params.With(param, value.Of(deployed))
		s.Look.Obs.Params = s.Record.Params
		it.Action = action.Update
		it.Needs = []plan.Approval{plan.ApprovalChange}
		it.Fields = append(it.Fields, diff.Field{Path: value.Path(param), Verdict: diff.Differs, Edited: true})
	}
}

func edit(id string) change { return editFrom(id, "Note", "old") }

func act(id string, kind action.Kind) change {
	return with(id, func(it *plan.Item) { it.Action = kind })
}

func need(id string, approval plan.Approval) change {
	return with(id, func(it *plan.Item) { it.Need(approval) })
}

func block(id string) change {
	return with(id, func(it *plan.Item) { it.Block(verdict.Unsupported) })
}

func create(id string) change {
	return with(id, func(it *plan.Item) {
		it.Action = action.Create
		it.Status = ""
		it.Needs = []plan.Approval{plan.ApprovalChange}
	})
}

func remove(id string) change {
	return with(id, func(it *plan.Item) {
		*it = drafts.With(drafts.Delete(id), func(removal *plan.Item) { removal.Type = it.Type })
	})
}

// inRollback makes the draft a rollback to the run "good".
func inRollback(d *pass.Draft) {
	runs := []record.Run{{ID: "good"}}
	d.Verb = pass.Restore
	d.Rollback = &pass.Rollback{Runs: runs, Target: &runs[0]}
	d.Request.Stored = &pass.Stored{LostOverlayOf: func(string) *record.Run { return nil }}
}

// edges lists the IDs that each item has in one of its members, as in "Api:Role,Policy Live:Api".
func edges(d *pass.Draft, member func(plan.Item) []string) string {
	var all []string
	for _, it := range d.Plan.Items {
		if ids := member(it); len(ids) > 0 {
			all = append(all, it.ID+":"+strings.Join(ids, ","))
		}
	}
	return strings.Join(all, " ")
}

func after(it plan.Item) []string { return it.After }

func isGrouped(it *plan.Item) bool { return it.Group != "" }

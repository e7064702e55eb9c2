// Package drafts makes items and drafts by hand, for the table tests of the planner's passes.
package drafts

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// New returns the draft of a deploy without a template. Its items are of the type fakes.Named, unless they name another.
func New(items ...plan.Item) *pass.Draft {
	providers := map[string]resource.Provider{fakes.Named.Type: fakes.Provider{Type: fakes.Named}}
	items = slices.Clone(items)
	for i := range items {
		items[i].Type = cmp.Or(items[i].Type, fakes.Named.Type)
	}
	return &pass.Draft{
		Verb:   pass.Deploy,
		Stack:  fakes.Stack,
		Plan:   &plan.Plan{Stack: fakes.Stack, Verb: plan.VerbDeploy, Items: items},
		Env:    decide.Env{Cloud: fakes.Cloud{Providers: providers}},
		State:  state.New(nil, nil),
		Guards: &pass.StackGuards{},
	}
}

// Create returns the item of a new resource.
func Create(id string, dependsOn ...string) plan.Item {
	return plan.Item{ID: id, Gen: 1, Action: action.Create, Needs: []plan.Approval{plan.ApprovalChange}, DependsOn: dependsOn}
}

// Update returns the item of a resource that is edited in place.
func Update(id string, dependsOn ...string) plan.Item {
	it := Create(id, dependsOn...)
	it.Action = action.Update
	it.Status = record.Created
	it.Calls = []string{"Update"}
	it.Fields = []diff.Field{{Path: "Note", Verdict: diff.Differs, Edited: true}}
	return it
}

// Delete returns the item of a removed resource, which waits for the changes of its users.
func Delete(id string, users ...string) plan.Item {
	it := Update(id, users...)
	it.Removal = true
	it.Action = action.Delete
	it.Needs = []plan.Approval{plan.ApprovalDelete}
	it.Calls = []string{"Delete"}
	it.Fields = nil
	return it
}

// With returns an item after a change.
func With(it plan.Item, change func(*plan.Item)) plan.Item {
	change(&it)
	return it
}

// Blocked returns an item after its own decision has blocked it.
func Blocked(it plan.Item) plan.Item {
	it.Block(verdict.Unsupported)
	return it
}

// IDsWhere returns the logical IDs of a draft's items that match, separated by spaces.
func IDsWhere(d *pass.Draft, matches func(*plan.Item) bool) string {
	return strings.Join(lists.Map(lists.Where(d.Plan.Items, matches), func(it *plan.Item) string { return it.ID }), " ")
}

package guard

import (
	"testing"

	"reclaim/engine/enginetest/drafts"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
)

func isBlocked(it *plan.Item) bool { return it.Action == action.Blocked }

// S38
func TestABlockSpreadsToTheChangesThatWaitForIt(t *testing.T) {
	queue := drafts.Blocked(drafts.Create("Queue"))
	unchanged := drafts.With(drafts.Update("Api", "Queue"), func(it *plan.Item) { it.Action = action.Noop })
	keepsStream := drafts.With(drafts.Blocked(drafts.Update("Table")), func(it *plan.Item) { it.Marks.MayKeepStream = true })
	policy := drafts.With(drafts.Blocked(drafts.Delete("Policy")), func(it *plan.Item) { it.Serves = "Bucket" })
	for name, c := range map[string]struct {
		items []plan.Item
		want  string
	}{
		"through a chain":                {[]plan.Item{queue, drafts.Update("Api", "Queue"), drafts.Update("Alias", "Api")}, "Queue Api Alias"},
		"not to a bystander":             {[]plan.Item{queue, drafts.Update("Topic")}, "Queue"},
		"not through an unchanged one":   {[]plan.Item{queue, unchanged, drafts.Update("Alias", "Api")}, "Queue"},
		"to the delete of what it uses":  {[]plan.Item{drafts.Blocked(drafts.Update("Api")), drafts.Delete("Role", "Api")}, "Api Role"},
		"not from a stream that is kept": {[]plan.Item{keepsStream, drafts.Update("Api", "Table")}, "Table"},
		"not from a part of kept data":   {[]plan.Item{policy, drafts.Blocked(drafts.Delete("Bucket")), drafts.Delete("Role", "Policy")}, "Policy Bucket"},
	} {
		d := drafts.New(c.items...)
		BlockDependents(d)
		if got := drafts.IDsWhere(d, isBlocked); got != c.want {
			t.Errorf("%s: blocked %q, want %q", name, got, c.want)
		}
	}
}

// S3
func TestANameThatAnEarlierStackTakesIsBlocked(t *testing.T) {
	named := func(it plan.Item, name string) plan.Item {
		it.Key = resource.Key{"Name": name}
		return it
	}
	for name, c := range map[string]struct {
		theirs plan.Item
		region string
		want   string
	}{
		"the same name":        {named(drafts.Create("Theirs"), "jobs"), fakes.Stack.Scope.Region, "Ours"},
		"another name":         {named(drafts.Create("Theirs"), "mail"), fakes.Stack.Scope.Region, ""},
		"in another Region":    {named(drafts.Create("Theirs"), "jobs"), "us-east-1", ""},
		"a name that it frees": {named(drafts.Delete("Theirs"), "jobs"), fakes.Stack.Scope.Region, ""},
	} {
		earlier := drafts.New(c.theirs).Plan
		earlier.Stack.Name = "data"
		earlier.Stack.Scope.Region = c.region
		d := drafts.New(named(drafts.Create("Ours"), "jobs"))
		d.Env.Earlier = plan.Earlier{earlier}
		BlockNamedEarlier(d)
		if got := drafts.IDsWhere(d, isBlocked); got != c.want {
			t.Errorf("%s: blocked %q, want %q", name, got, c.want)
		}
	}
}

// S80
func TestANeverGuardStopsOnlyItsOwnKindOfChange(t *testing.T) {
	for name, c := range map[string]struct {
		key      record.GuardKey
		verb     plan.Verb
		isWaived bool
		want     string
	}{
		"deletes":                     {key: record.NeverDelete, verb: plan.VerbDeploy, want: "Removed"},
		"updates":                     {key: record.NeverUpdate, verb: plan.VerbDeploy, want: "Edited"},
		"replacements":                {key: record.NeverReplace, verb: plan.VerbDeploy},
		"in a destroy":                {key: record.NeverDelete, verb: plan.VerbDestroy, want: "Removed"},
		"a destroy may waive it":      {key: record.NeverDelete, verb: plan.VerbDestroy, isWaived: true},
		"a rollback may not waive it": {key: record.NeverDelete, verb: plan.VerbRollback, isWaived: true, want: "Removed"},
	} {
		d := drafts.New(drafts.Create("New"), drafts.Update("Edited"), drafts.Delete("Removed"))
		d.Plan.Verb = c.verb
		d.Env.IgnoreProtection = c.isWaived
		d.Guards.Wanted = record.Guards{{Key: c.key, Value: "*"}}
		ObeyNever(d)
		if got := drafts.IDsWhere(d, (*plan.Item).Forbidden); got != c.want {
			t.Errorf("%s: forbade %q, want %q", name, got, c.want)
		}
	}
}

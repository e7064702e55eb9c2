package approve

import (
	"context"
	"strings"
	"testing"

	"reclaim/engine/enginetest/drafts"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/release"
)

// checkout is a Lineage with a fixed answer.
type checkout struct {
	pass.Lineage
	hasReverted bool
}

func (c checkout) HasReverted(context.Context, *release.Reversal) bool { return c.hasReverted }

// rolledBack has the runs of a stack whose second deploy was rolled back.
var rolledBack = []record.Run{
	{ID: "good", Stack: fakes.Stack, Verb: record.VerbDeploy},
	{ID: "bad", Stack: fakes.Stack, Verb: record.VerbDeploy},
	{ID: "back", Stack: fakes.Stack, Verb: record.VerbRollback, Of: "bad", Basis: record.Basis{AsOf: "good", StartsHold: true}},
}

// S97
func TestWhichDeploysAreHeldAfterARollback(t *testing.T) {
	for name, c := range map[string]struct {
		request pass.Request
		want    string
	}{
		"of the user's files":   {pass.Request{Lineage: checkout{}}, "Api"},
		"a finish":              {pass.Request{Finishes: &pass.Unfinished{}}, "Api"},
		"as of an unknown run":  {pass.Request{Stored: &pass.Stored{MayBeHeld: true, AsOf: "pruned"}}, "Api"},
		"as of an earlier run":  {pass.Request{Stored: &pass.Stored{MayBeHeld: true, AsOf: "good"}}, ""},
		"as of the release":     {pass.Request{Stored: &pass.Stored{MayBeHeld: true, AsOf: "bad"}}, ""},
		"another stored source": {pass.Request{Stored: &pass.Stored{}}, ""},
	} {
		d := drafts.New(drafts.Update("Api"), drafts.Blocked(drafts.Delete("Api")))
		d.Request = c.request
		d.Runs = rolledBack
		d.Unmoved = history{view: historyView{runs: rolledBack}}
		if err := HoldRolledBack(t.Context(), d); err != nil {
			t.Fatal(err)
		}
		if got := drafts.IDsWhere(d, (*plan.Item).IsHeld); got != c.want {
			t.Errorf("%s: held %q, want %q", name, got, c.want)
		}
	}
}

// S97
func TestWhichChangesAreHeldAfterARollback(t *testing.T) {
	api, topic, cleanUp := drafts.Update("Api"), drafts.Update("Topic"), drafts.Delete("Old")
	movedFrom := func(stack string) plan.Item {
		return drafts.With(drafts.Update("Moved"), func(it *plan.Item) { it.MovedFrom = record.Address{Stack: stack, ID: "Api"} })
	}
	reverted := checkout{hasReverted: true}
	for name, c := range map[string]struct {
		items       []plan.Item
		only        []string
		files       pass.Lineage
		onlyDeleted bool // the rollback has restored no deploy
		want        string
	}{
		"a restored resource":         {items: []plan.Item{api, topic}, want: "Api"},
		"under a new ID":              {items: []plan.Item{movedFrom(fakes.Stack.Name), topic}, want: "Moved"},
		"only other resources":        {items: []plan.Item{topic, cleanUp}, want: "Topic Old"},
		"the restored one is blocked": {items: []plan.Item{drafts.Blocked(api), topic}, want: "Topic"},
		"--only another resource":     {items: []plan.Item{topic}, only: []string{"Topic"}},
		"--only another stack's Api":  {items: []plan.Item{movedFrom("shop")}, only: []string{"Moved"}},
		"clean-up after a revert":     {items: []plan.Item{cleanUp}, files: reverted},
		"clean-up without a revert":   {items: []plan.Item{cleanUp}, files: checkout{}, want: "Old"},
		"clean-up in a finish":        {items: []plan.Item{cleanUp}, want: "Old"},
		"no deploy to compare with":   {items: []plan.Item{cleanUp}, files: reverted, onlyDeleted: true, want: "Old"},
		"an update after a revert":    {items: []plan.Item{api}, files: reverted, want: "Api"},
		"--only after a revert":       {items: []plan.Item{drafts.Delete("Api")}, only: []string{"Api"}, files: reverted, want: "Api"},
	} {
		rejection := release.AllRejections(rolledBack)[0]
		if c.onlyDeleted {
			rejection.Span = nil
		}
		d := drafts.New(c.items...)
		d.Plan.Selected = c.only
		d.Request.Lineage = c.files
		addHold(t.Context(), d, takenBack{Rejection: rejection, restored: map[string]bool{"Api": true}})
		if got := strings.Join(d.Plan.Holds[0].IDs, " "); got != c.want {
			t.Errorf("%s: held %q, want %q", name, got, c.want)
		}
	}
}

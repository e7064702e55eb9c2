package approve

import (
	"context"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/enginetest/drafts"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/release"
	"reclaim/engine/state"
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

// S97
func TestAHotfixRunsWithoutAHeldChangeThatItDoesNotNeed(t *testing.T) {
	type items struct{ queue, worker *plan.Item }
	granted := exposure.Change{Area: exposure.Permissions, Effect: exposure.Wider, Actions: []string{"sqs:SendMessage"}}
	awaits := func(c exposure.Change) func(items) {
		return func(i items) {
			i.queue.Access = []exposure.Change{c}
			i.worker.Marks.AwaitsAccessOf = []string{"Queue"}
		}
	}
	inGroups := func(ofQueue, ofWorker string) func(items) {
		return func(i items) {
			i.queue.Group = ofQueue
			i.worker.Group = ofWorker
		}
	}
	newGrant := exposure.Change{Area: exposure.Permissions, Effect: exposure.Wider, Actions: []string{"s3:GetObject"}}
	plain := func(items) {}
	for name, c := range map[string]struct {
		uses   string
		change func(items)
		want   bool
	}{
		"a value that stays":      {"!Ref Queue", plain, true},
		"a value that changes":    {"!GetAtt Queue.Hash", plain, false},
		"a value that is new":     {"!GetAtt Queue.Arn", plain, false},
		"a value that is unknown": {"!GetAtt Queue.Id", plain, false},
		"a new object":            {"!Ref Queue", func(i items) { i.queue.Action = action.Replace }, false},
		"a move":                  {"!Ref Queue", func(i items) { i.queue.MovedFrom.ID = "Jobs" }, false},
		"no value of a new one":   {"none", func(i items) { i.queue.Action = action.Replace }, true},
		"nothing is held":         {"none", func(i items) { i.queue.Needs = nil }, false},
		"one group":               {"none", inGroups("Queue", "Queue"), false},
		"two groups":              {"none", inGroups("Queue", "Worker"), true},
		"the release's grant":     {"none", awaits(granted), true},
		"a new grant":             {"none", awaits(newGrant), false},
		"a grant for others":      {"none", func(i items) { i.queue.Access = []exposure.Change{newGrant} }, true},
	} {
		d := drafts.New(drafts.Update("Queue"), drafts.Update("Topic"), drafts.Update("Worker", "Queue", "Topic"))
		d.Graph = graphOf(t, "Queue: {Type: Test::Named}", "Worker: {Type: Test::Named, Properties: {Note: "+c.uses+"}}")
		d.Plan.Holds = []plan.Hold{{IDs: []string{"Queue"}, IsRestored: true, Access: []exposure.Change{granted}}}
		params := value.Map{"Name": value.Of("jobs")}
		recorded := value.Map{"Hash": value.Of("h1"), "Id": value.Of("U1")}
		d.State = state.New([]record.Record{{ID: "Queue", Gen: 1, Params: params, Output: recorded}}, nil)
		d.Known = plan.NewKnown()
		d.Known.Set("Queue", fakes.Named, params, value.Map{"Hash": value.Of("h2"), "Arn": value.Of("arn:u1")})
		i := items{queue: &d.Plan.Items[0], worker: &d.Plan.Items[2]}
		i.queue.Need(plan.GrantRedeploy)
		c.change(i)
		MarkRunsWithout(d)
		if got := slices.Equal(i.worker.Marks.RunsWithout, []string{"Queue"}); got != c.want {
			t.Errorf("%s: the worker runs without %q", name, i.worker.Marks.RunsWithout)
		}
	}
}

package runner

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"text/tabwriter"

	"reclaim/engine/app/workspace"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// A sample is one planned change of the resource X, which is the only part of the construct Part.
type sample struct {
	name string
	item plan.Item
}

func samples() []sample {
	change := func(a action.Kind, needs ...plan.Approval) plan.Item {
		return plan.Item{ID: "X", Gen: 1, Action: a, Needs: needs}
	}
	with := func(it plan.Item, edits ...func(*plan.Item)) plan.Item {
		for _, edit := range edits {
			edit(&it)
		}
		return it
	}
	deletion := removal("X")
	replacement := change(action.Replace, plan.ApprovalReplace)
	update := change(action.Update, plan.ApprovalChange)
	superseded := func(it *plan.Item) {
		it.Type = "version"
		it.Superseded = true
	}
	implied := func(it *plan.Item) { it.Marks.ImpliedByYes = true }
	overwrites := func(it *plan.Item) { it.Overwrites = &plan.Overwrite{} }
	ofMissingDeploy := func(it *plan.Item) { it.Marks.OfMissingDeploy = true }
	members := func(it *plan.Item) { it.Marks.LosesMembers = true }
	logs := func(it *plan.Item) { it.Type = "AWS::Logs::LogGroup" }
	return []sample{
		{"create", create("X")},
		{"update", update},
		{"retain", retained("X")},
		{"create beside retained data", with(create("X"), func(it *plan.Item) {
			it.Old = "orders"
			it.Marks.LacksRetainedData = true
		})},
		{"update over a colleague's", with(update, overwrites)},
		{"delete a superseded revision", with(deletion, superseded)},
		{"replace a superseded revision", with(replacement, superseded)},
		{"delete a colleague's revision", with(deletion, superseded, ofMissingDeploy)},
		{"delete a revision that is kept", with(deletion, superseded, func(it *plan.Item) { it.Marks.Revisions = plan.RevisionsKept })},
		{"implied delete", with(deletion, implied)},
		{"implied replacement", with(replacement, implied)},
		{"implied, over a colleague's", with(replacement, implied, overwrites)},
		{"implied, of a colleague's", with(replacement, implied, ofMissingDeploy)},
		{"implied, deleting first", with(change(action.Replace, plan.ApprovalReplace, plan.ApprovalDeleteFirst), implied)},
		{"delete", deletion},
		{"delete a colleague's", with(deletion, overwrites)},
		{"replace", replacement},
		{"replace, deleting first", change(action.Replace, plan.ApprovalReplace, plan.ApprovalDeleteFirst)},
		{"reclaim", change(action.Reclaim, plan.ApprovalReclaim)},
		{"let go", with(retained("X"), func(it *plan.Item) { it.Needs = []plan.Approval{plan.ApprovalLetGo} })},
		{"delete others' members", with(deletion, members)},
		{"replace others' members", with(replacement, members)},
		{"delete a suspected move", with(deletion, func(it *plan.Item) { it.MayHaveMoved = true })},
		{"replace, leaving data behind", with(replacement, func(it *plan.Item) { it.LeavesData = true })},
		{"skip signals", change(action.Update, plan.ApprovalChange, plan.ApprovalUnguarded)},
		{"pass a lifted guard", with(removal("X", plan.ApprovalUnguarded), func(it *plan.Item) { it.Lifted = record.Guards{{}} })},
		{"repeat a rolled-back release", change(action.Update, plan.ApprovalChange, plan.ApprovalRedeploy)},
		{"delete logs", with(removal("X", plan.ApprovalDataLoss), logs)},
		{"delete data", removal("X", plan.ApprovalDataLoss)},
		{"delete throwaway data", with(removal("X", plan.ApprovalDataLoss), func(it *plan.Item) { it.Disposable = true })},
		{"replace data", change(action.Replace, plan.ApprovalReplace, plan.ApprovalDataLoss)},
		{"update that loses data", change(action.Update, plan.ApprovalChange, plan.ApprovalDataLoss)},
		{"delete what retained data needs", with(removal("X", plan.ApprovalDataLoss), func(it *plan.Item) {
			it.Lose(words.LosesNeededByRetained.With("Orders"))
		})},
		{"take over", change(action.Adopt, plan.ApprovalAdopt)},
		{"delete what is probably yours", removal("X", plan.ApprovalPresumed)},
		{"overwrite in a rollback", change(action.Update, plan.ApprovalChange, plan.ApprovalOverwrite)},
	}
}

// The golden file has the answer of every channel for every kind of change, so that a review sees what an edit of the
// table means for users.
func TestGoldenFilesOfConsent(t *testing.T) {
	var out strings.Builder
	table := tabwriter.NewWriter(&out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "CHANGE\tFLAGS\tALLOW:\tTERMINAL\tUI\tWATCH\tDESTROY\tAUTOMATIC ROLLBACK\tORPHAN SCREEN")
	for _, s := range samples() {
		s.item.Construct = "shop/Part/X/Resource"
		p := &plan.Plan{Items: []plan.Item{s.item}}
		fmt.Fprintln(table, strings.Join([]string{s.name, leastFlags(t, p), allowedByFile(p), typedWord(p), keyInUI(p), watched(p),
			ofRemoval(p, plan.InDestroy), ofRemoval(p, plan.InAutomaticRollback), ofRemoval(p, plan.OnOrphanScreen)}, "\t"))
	}
	if err := table.Flush(); err != nil {
		t.Fatal(err)
	}
	testtool.Golden(t, "testdata/consent.txt", out.String())
}

// leastFlags returns the first of some ever more specific flags that approves the plan's item.
func leastFlags(t *testing.T, p *plan.Plan) string {
	t.Helper()
	pattern := func(text string, losses ...string) command.Allow {
		return command.Allow{Deletes: []string{text}, Replaces: []string{text}, Unguarded: []string{text}, Losses: losses}
	}
	for _, try := range []struct {
		name  string
		allow command.Allow
	}{
		{"--yes", command.Allow{}},
		{"--allow-revisions", command.Allow{Revisions: new(true)}},
		{"pattern", pattern("Part/*")},
		{"pattern=delete-first", command.Allow{Replaces: []string{"Part/*=delete-first"}}},
		{plan.RolledBack, command.Allow{RolledBack: true, OneRelease: []string{"e-5c6b32bd"}}},
		{"construct", command.Allow{Deletes: []string{"Part"}, Losses: []string{"Part"}}},
		{"pattern, data by name", pattern("Part/*", "X")},
	} {
		try.allow.Yes = true
		p := &plan.Plan{Items: slices.Clone(p.Items)}
		if try.name == "construct" && !p.Items[0].Removal {
			continue
		}
		if p.Items[0].Marks.Revisions == "" {
			p.ChooseRevisions(try.allow.Revisions)
		}
		try.allow = withConstructParts(p, try.allow)
		given, err := approvalsByName(p, command.Invocation{Allow: try.allow})
		if err != nil {
			t.Fatal(err)
		}
		given.Allow(p, allowanceOf(try.allow))
		if given.Covers(&p.Items[0]) {
			return try.name
		}
	}
	return "name"
}

func allowedByFile(p *plan.Plan) string {
	given := plan.Approvals{}
	given.GiveImplied(p, plan.ByFlags)
	given.Allow(p, plan.Allowance{Deletes: []string{"*"}, Replaces: []string{"*=delete-first"}, Unguarded: []string{"*"}})
	return yesOrNo(given.Covers(&p.Items[0]))
}

func typedWord(p *plan.Plan) string {
	beyond := (&Proposal{Plan: p}).BeyondYes([]*plan.Item{&p.Items[0]})
	if len(beyond) == 0 {
		return "yes"
	}
	return map[plan.Consent]string{plan.StackName: "stack", plan.OwnName: "name", plan.HoldWord: plan.RolledBack}[beyond[0].Consent(plan.OnTerminal)]
}

func keyInUI(p *plan.Plan) string {
	keys := map[plan.Consent]string{plan.Implied: "ticked", plan.BulkTick: "B", plan.OwnTick: "tick", plan.StackName: "tick, stack",
		plan.OwnName: "typed name"}
	return keys[p.Items[0].Consent(plan.InUI)]
}

// ofRemoval returns the answer of a channel that only removes resources, and does not depend on a checkout.
func ofRemoval(p *plan.Plan, c plan.Channel) string {
	it := &p.Items[0]
	if !it.Removal || it.OverwritesDeploy() {
		return "-"
	}
	return map[plan.Consent]string{plan.Implied: "yes", plan.BulkTick: "A", plan.OwnTick: "tick", plan.OwnName: "name", plan.Never: "no"}[it.Consent(c)]
}

func watched(p *plan.Plan) string {
	ws := &workspace.Workspace{}
	ws.Types.Lookup = func(typ string) (*resource.Schema, bool) {
		return &resource.Schema{RevisionTraits: resource.RevisionTraits{Revision: typ == "version"}}, true
	}
	return yesOrNo((&Runner{Workspace: ws}).watchApprovals(p).Covers(&p.Items[0]))
}

func yesOrNo(isApproved bool) string {
	if isApproved {
		return "yes"
	}
	return "no"
}

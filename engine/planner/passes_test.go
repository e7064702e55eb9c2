package planner

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
)

// personalPasses depend on who plans. They follow all that is in the fingerprint, and so all else.
var personalPasses = []string{"approve.ChooseRevisions", "approve.MarkOverwrites"}

func indexOf(name string) int {
	return slices.IndexFunc(passes, func(p pass.Pass) bool { return p.Name() == name })
}

func TestOnlyPersonalPassesFollowTheDisclosure(t *testing.T) {
	later := lists.Map(passes[indexOf("note.Disclose")+1:], pass.Pass.Name)
	if d := cmp.Diff(personalPasses, later); d != "" {
		t.Errorf("note.Disclose decides what public text may show of a finished plan, so list a pass with + before it:\n%s", d)
	}
}

// A pass that changes an approval belongs before every pass that reads approvals. Otherwise the reader has ordered,
// grouped or described the items by an answer that no longer holds.
func TestNoPassChangesAnApprovalThatAnEarlierOneHasRead(t *testing.T) {
	exceptions := []string{
		"guard.AddDepartures",           // Its items are added whole, and nothing waits for them.
		"approve.RepeatUnfinishedMarks", // In a finish, it stands for the personal passes.
		"guard.ShowVersionsOfDeleted",   // It changes only what the plan shows, and every rule must still see a retained version.
		"approve.MarkUndoneCreates",     // It approves deletes if --yes approves the rest of the rollback, so it needs all other answers.
	}
	var found []string
	shared := passes[:indexOf("note.Disclose")]
	for i, p := range shared {
		hasRead := func(reader pass.Pass) bool { return reader.ReadsApprovals && reader.Verbs&p.Verbs != 0 }
		if p.Phase.ChangesApprovals() && slices.ContainsFunc(shared[:i], hasRead) {
			found = append(found, p.Name())
		}
	}
	if d := cmp.Diff(exceptions, found); d != "" {
		t.Errorf("list a pass with + before the first row of its verbs that is ReadingApprovals:\n%s", d)
	}
}

// order.AwaitPermissions adds an edge only if that closes no cycle, so it must see all other edges.
func TestNoPassOrdersItemsAfterThePermissions(t *testing.T) {
	exceptions := []string{
		"guard.AddDepartures",         // It adds no edge.
		"order.AwaitNewAccess",        // It needs the holds, and itself omits an edge that would close a cycle.
		"order.AwaitNewIndexes",       // It has the same check for cycles.
		"guard.ShowVersionsOfDeleted", // It adds no edge.
	}
	var found []string
	for _, p := range passes[indexOf("order.AwaitPermissions"):] {
		if p.Phase.ChangesOrder() && p.Name() != "order.AwaitPermissions" {
			found = append(found, p.Name())
		}
	}
	if d := cmp.Diff(exceptions, found); d != "" {
		t.Errorf("list a pass with + before order.AwaitPermissions, or as a Mark if it adds no edge:\n%s", d)
	}
}

// A block that comes later would not reach the dependents of its item.
func TestEveryBlockPrecedesTheBlockOfDependents(t *testing.T) {
	blockNothing := []string{"guard.SettleSharedMembers", "guard.AddDepartures", "guard.ShowVersionsOfDeleted"}
	for verb := pass.Deploy; verb < pass.Leave; verb <<= 1 {
		var last string
		for _, p := range passes {
			if p.Phase == pass.PhaseBlock && p.Verbs&verb != 0 && !slices.Contains(blockNothing, p.Name()) {
				last = p.Name()
			}
		}
		if last != "guard.BlockDependents" {
			t.Errorf("%s must come before guard.BlockDependents", last)
		}
	}
}

func TestEachPassFollowsThoseThatItNeeds(t *testing.T) {
	for _, c := range []struct{ first, then, why string }{
		{"guard.BlockDeletesOfKeptTargets", "guard.HideKeptVariables", "the first reads the values that the second hashes"},
		{"order.PlanEarlyDeletes", "guard.BlockClaimed", "an early delete frees a name"},
		{"order.PutAliasesFirst", "guard.BlockDependents", "an alias may return although its function is blocked"},
		{"guard.BlockDependents", "approve.MarkImpliedByYes", "a block clears the marks"},
		{"guard.SettleSharedMembers", "note.RelateAccess", "a rule that another resource keeps is not revoked"},
		{"cause.Trace", "approve.GuardHotfixes", "what only follows another change needs no approval of its own"},
		{"cause.Trace", "order.MarkSupportingResources", "only a resource with an edit of its own is served"},
		{"order.GroupChanges", "order.DeploymentsAfterRoutes", "a deployment would be tied to all that its routes used"},
		{"order.DeploymentsAfterRoutes", "order.GroupWithUsers", "a deployment's unit has the routes that it deletes first"},
		{"order.AwaitPermissions", "note.WaitingRoutes", "the note names the changes that wait"},
		{"note.MarkMovedItems", "note.Moves", "a moved resource that is replaced gets a note"},
		{"note.MarkMovedItems", "approve.HoldRolledBack", "a hold follows a resource to its new address"},
		{"approve.HoldRolledBack", "note.LeftByRollback", "the note is about the holds that a revert ends"},
		{"approve.HoldRolledBack", "approve.MarkRevert", "--yes must not delete what is held"},
		{"order.MarkKeepableData", "approve.MarkUndoneCreates", "an update that may stay keeps no release live"},
		{"guard.StopIfNotFinal", "crossstack.CheckRestoredImports", "a plan that is discarded must not be refused"},
		{"guard.StopIfNotFinal", "approve.MarkOverwrites", "git is asked only about the final plan"},
	} {
		if first := indexOf(c.first); first < 0 || indexOf(c.then) < first {
			t.Errorf("%s must come before %s: %s", c.first, c.then, c.why)
		}
	}
}

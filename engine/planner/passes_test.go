package planner

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/planner/pass"
)

// A pass that changes an approval belongs before every pass that reads approvals. Otherwise the reader has ordered or
// grouped the items by an answer that no longer holds. The exceptions name the last reader that each of them follows.
func TestNoPassChangesAnApprovalThatAnEarlierOneHasRead(t *testing.T) {
	exceptions := map[string]string{
		// An alias must get free of its blocked function before that block spreads, so it is judged by its own decision.
		"guard.BlockDependents":     "order.PutAliasesFirst",
		"guard.KeepWhole":           "order.PutAliasesFirst",
		"approve.MarkImpliedByYes":  "order.PutAliasesFirst",
		"guard.SettleSharedMembers": "order.PutAliasesFirst",
		"approve.GuardHotfixes":     "order.PutAliasesFirst",

		// These items are added whole, and nothing waits for them.
		"guard.AddDepartures": "order.AwaitPermissions",

		// These need the finished order or the moves. A deploy's groups do not depend on what --yes approves; see
		// order.mayLackApproval.
		"approve.HoldRolledBack":        "order.AwaitPermissions",
		"approve.MarkRevert":            "order.AwaitPermissions",
		"approve.RepeatUnfinishedMarks": "approve.MarkRevert",

		// The note on groups is in the fingerprint, which must not depend on who plans.
		"approve.ChooseRevisions": "note.WaitingGroups",
		"approve.MarkOverwrites":  "note.WaitingGroups",

		// These come after all the passes that a rollback shares with a deploy, and only that note misses them.
		"guard.ShowVersionsOfDeleted": "note.WaitingGroups",
		"approve.MarkUndoneCreates":   "note.WaitingGroups",
	}
	found := map[string]string{}
	for i, p := range passes {
		for _, reader := range passes[:i] {
			if p.Phase.ChangesApprovals() && reader.ReadsApprovals && reader.Verbs&p.Verbs != 0 {
				found[p.Name()] = reader.Name()
			}
		}
	}
	if d := cmp.Diff(exceptions, found); d != "" {
		t.Errorf("a pass with + changes approvals that the second one has read, so list it earlier:\n%s", d)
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
		{"order.GroupWithUsers", "order.AwaitPermissions", "the last edges must close no cycle"},
		{"order.RulesBeforeGroups", "order.AwaitPermissions", "the last edges must close no cycle"},
		{"note.MarkMovedItems", "approve.HoldRolledBack", "a hold follows a resource to its new address"},
		{"approve.HoldRolledBack", "note.LeftByRollback", "the note is about the holds that a revert ends"},
		{"approve.HoldRolledBack", "order.AwaitNewAccess", "--only must not bring a held policy along"},
		{"order.AwaitNewAccess", "approve.MarkRunsWithout", "a hotfix waits for no held grant"},
		{"approve.HoldRolledBack", "approve.MarkRevert", "--yes must not delete what is held"},
		{"order.MarkKeepableData", "approve.MarkUndoneCreates", "an update that may stay keeps no release live"},
		{"guard.StopIfNotFinal", "crossstack.CheckRestoredImports", "a plan that is discarded must not be refused"},
		{"guard.StopIfNotFinal", "approve.MarkOverwrites", "git is asked only about the final plan"},
	} {
		indexOf := func(name string) int {
			return slices.IndexFunc(passes, func(p pass.Pass) bool { return p.Name() == name })
		}
		if first := indexOf(c.first); first < 0 || indexOf(c.then) < first {
			t.Errorf("%s must come before %s: %s", c.first, c.then, c.why)
		}
	}
}

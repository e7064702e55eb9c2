package prepare

import (
	"slices"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/input/assembly"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file stops a pipeline's deploy of an older commit (S100); release.OvertakenBy has the rule for one stack. A deploy
// stores no run in a stack that it leaves unchanged, so one stack that has the newer commit stops all stacks of the command.

// An OlderCommit is the reason why a pipeline's deploy is refused.
type OlderCommit struct {
	release.Overtaken
	Commit string // of the refused plan
	stage  string // of the stack that has the newer commit
}

// OlderCommitOf returns why a plan must not follow its stack's runs, or nil. A throwaway stack follows its branch, wherever
// that is pushed.
func OlderCommitOf(p *plan.Plan, runs []record.Run) *OlderCommit {
	if !p.DeploysFiles() || p.IsThrowaway {
		return nil
	}
	overtaken := release.OvertakenBy(p.Basis.Checkout, runs)
	if overtaken == nil {
		return nil
	}
	return &OlderCommit{Overtaken: *overtaken, Commit: p.Basis.Checkout.Commit(), stage: assembly.StageOfRuns(runs)}
}

// OlderCommit returns why the plans must not be deployed, or nil.
func (r *PlanSet) OlderCommit() *OlderCommit {
	return OlderCommitAmong(lists.Map(r.Planned(), func(s *Step) *Change { return s.Change }))
}

// OlderCommitAmong returns the newest reason to refuse the changes of one command, or nil. They may pass if they would
// change nothing.
func OlderCommitAmong(changes []*Change) *OlderCommit {
	found := lists.Without(lists.Map(changes, func(c *Change) *OlderCommit { return OlderCommitOf(c.Plan, c.runs) }), nil)
	if len(found) == 0 || !slices.ContainsFunc(changes, (*Change).changesStack) {
		return nil
	}
	return slices.MaxFunc(found, func(a, b *OlderCommit) int { return a.By.Began.Compare(b.By.Began) })
}

func (c *Change) changesStack() bool {
	return !c.Plan.Unchanged() || c.Plan.ChangesGuards() || stackinfo.ChangesOnlyOutputs(c.Plan, c.runs)
}

// Why returns the reason in one sentence.
func (o *OlderCommit) Why() words.Message {
	why := words.OlderCommit
	if o.RolledBack {
		why = words.OlderCommitRolledBack
	}
	return why.With(record.Git{Commit: o.Commit}.Short(), o.By.Stack.Name, release.Label(o.By))
}

// Refusal returns the error of the deploy, with the commands that go back on purpose.
func (o *OlderCommit) Refusal(ws *workspace.Workspace) error {
	var ways words.Messages
	if !o.RolledBack {
		ways = append(ways, words.OlderCommitRollBack.With(ws.Command(command.StageRollback(o.By.ID, o.stage))))
	}
	if o.AsOf != nil {
		asOf := command.Invocation{Verb: command.Deploy, Inputs: command.Inputs{AsOf: o.AsOf.ID}}
		ways = append(ways, words.OlderCommitAsOf.With(o.AsOf.Stack.Name, release.Label(o.AsOf), ws.Command(asOf)))
	}
	return words.OlderCommitStops.With(o.Why(), ways.Lines()).AsRefusal()
}

package app

import (
	"context"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/resource"
	"reclaim/ui/text"
	"reclaim/ui/tui/screen"
	"reclaim/ui/tui/screen/orphans"
)

// StackSummary is one line of the stacks screen, from the store alone.
type StackSummary = screen.StackSummary

// Backend is what the screens ask for. Methods that look at the cloud say so; the others read the store alone and need
// no network and no credentials. All that read or write are called from commands, never from Update.
type Backend interface {
	StorePath() string
	// Now is the local clock. It is the only method that Update calls itself.
	Now() time.Time
	Stacks(ctx context.Context) ([]StackSummary, error)
	// Counts counts what is blocked and orphaned in a stack.
	Counts(ctx context.Context, s record.StackID) (screen.Counts, error)
	// Watch gives sink the events of the execution that holds a stack in another process, from its beginning until it is over,
	// and returns what its last event says. Where its process dies before that, the error is a *text.DiedError, and the
	// outcome names what to do next. It costs the run nothing; the end of ctx ends it.
	Watch(ctx context.Context, h record.Hold, sink event.Sink) (deploy.Outcome, error)
	// History is what ran in a stack; Journal what is written of one run.
	History(ctx context.Context, s record.StackID) (screen.History, error)
	Journal(ctx context.Context, s record.StackID, execution string) (screen.Journal, error)
	// Recorded are the events that a run left so far; none where they are not kept any more.
	Recorded(ctx context.Context, execution string) ([]event.Envelope, error)
	// Rollback looks at the cloud and plans to take back what a run made. The plan is kept, as the stack's last one, unless
	// it is empty.
	Rollback(ctx context.Context, s record.StackID, execution string) (*plan.Plan, error)
	// Types are the registered types, by name.
	Types() []*resource.Schema
	// Line is a command of this program to copy, with the flags that say which store and which cloud.
	Line(words ...string) string
	// LastPlan returns the newest plan kept for the stack, nil when there is none.
	LastPlan(ctx context.Context, s record.StackID) (*plan.Plan, error)
	// Findings judges the stack's uncertain records. look false: from the store alone (a record then reads as not looked
	// at); true: looks at the cloud.
	Findings(ctx context.Context, s record.StackID, look bool) ([]recovery.Finding, error)
	// Enter looks an ID up that an operator typed for an uncertain record, and judges the record with that object as the
	// candidate (SAFETY S15). It changes nothing.
	Enter(ctx context.Context, s record.StackID, id string, gen int, physical string) (recovery.Finding, error)
	// Replan looks at the cloud and makes a new plan from the stack's template (deploy), or from its records (destroy). Template
	// and parameters are those of the plan that is shown; without one, those of the last deploy.
	Replan(ctx context.Context, s record.StackID, verb plan.Verb, shown *plan.Plan) (*plan.Plan, error)
	// Lifetime says, before what was approved is carried out, when the credentials run out earlier than that is likely to be
	// done; "" when there is nothing to say.
	Lifetime(ctx context.Context, p *plan.Plan, approvals []deploy.Approval) string
	// Deploy runs a plan with the approvals given. The end of ctx drains the run: no new change is started, and it returns
	// once the calls under way have come back and are recorded.
	Deploy(ctx context.Context, p *plan.Plan, approvals []deploy.Approval, sink event.Sink) (deploy.Outcome, error)
	// Orphans lists what nobody looks after, over all stacks, from the store alone.
	Orphans(ctx context.Context) ([]text.Orphan, error)
	// Sight asks the cloud about orphans and returns them with what it said. It changes nothing.
	Sight(ctx context.Context, list []recovery.Orphan) ([]text.Orphan, error)
	// Removal looks at the cloud and makes the plan that removes recorded generations of a stack and nothing else.
	Removal(ctx context.Context, s record.StackID, refs []record.Ref) (*plan.Plan, error)
	// Resolve carries decisions on orphans of one stack out, each looked at again first. The end of ctx drains.
	Resolve(ctx context.Context, s record.StackID, list []orphans.Resolve, sink event.Sink) (deploy.Outcome, error)
	// Recover carries decisions out; the hold of a dead execution is taken as the request says. The end of ctx drains.
	Recover(ctx context.Context, r deploy.RecoverRequest, sink event.Sink) (deploy.Outcome, error)
	// Decide keeps a decision in the store before it is carried out.
	Decide(ctx context.Context, d record.Decision) error
	// Who is the operator's name for decisions.
	Who() string
}

package pass

import (
	"context"
	"sync"

	"reclaim/engine/decide"
	"reclaim/engine/input/template"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// A Draft is a plan that is not finished yet, together with what the planner has learnt while making it.
//
// The planner first chooses an action for each resource on its own. The passes then look at several resources together. For
// example, one blocks the delete of a queue that another stack's function still uses. A pass changes Plan, and only reads
// the other fields, unless their comments say otherwise.
//
// In these comments, an item is the plan's entry for one resource, a record is the store's entry for one resource in AWS,
// and an ID is a logical ID. A move keeps a resource although its logical ID or its stack changes.
type Draft struct {
	// Plan has the items of the template's resources, each after those that it depends on, and then the removals.
	Plan *plan.Plan

	// What is planned.
	Verb       Verbs // deploy, destroy or rollback
	Stack      record.StackID
	Graph      *template.Graph // the evaluated template; nil if there is none, as in a destroy
	Request    Request         // the command's options; an early pass may add to Request.Notes
	DriftFlags DriftFlags      // --keep-drift and --undo-drift
	Rollback   *Rollback       // nil unless the verb is a rollback

	// What the store has. Env.Store and State pretend that the plan's moves have already happened.
	Env     decide.Env
	Unmoved record.Store   // the store as it really is
	State   *state.Stack   // the stack's records
	History *state.History // what became of the resources that have left the stack; nil for a destroy
	Runs    []record.Run   // the stack's earlier runs; set only for a deploy
	Guards  *StackGuards   // the stack's protections, such as never: and alarms:

	// What the planner found while it chose each resource's action.
	Decisions *decide.Shared
	Subjects  map[record.Ref]*decide.Subject // for each existing resource that changes: its record, and what AWS showed
	// Decided has the items of the template's resources, by ID, as they were first chosen. They may lack the changes of
	// earlier passes, so use WantedByID to get the plan's own items.
	Decided       map[string]*plan.Item
	Known         *plan.Known             // what Ref and GetAtt will return for the Referenced resources
	Referenced    map[string]bool         // the IDs that another resource or an output refers to
	MemberTypes   map[string]bool         // the types that AWS offers both inline and apart, as with a group's rules
	Desired       map[string]value.Map    // by ID: the properties of the resources of MemberTypes
	Staying       sync.Map                // by ID: the properties that the template has dropped, but AWS keeps
	Returning     []DeclaredGroup         // data that a Retain policy has left in AWS, and the template declares again
	ImportAliases func() exposure.Aliases // the names and ARNs of imported resources that their stacks replace
	SearchNotes   words.Messages          // about resources that exist in AWS, but have no record
	SkipsReads    bool                    // some resources were not read from AWS, as with --no-refresh

	// What moves. A pass may add to Moves.Matches, and may change the Departures.
	Moves      move.Choice                 // the moves to apply, and those to suggest
	Departures []plan.Item                 // the items of resources that move to other stacks
	Orphans    map[string]move.OrphanMatch // by a new resource's ID: the retained resources that it may be meant to be
	Stuck      map[string]StuckMove        // by former ID: the moves that a rollback cannot reverse

	// What a pass leaves for a later pass, or for the planner. If Confirmed or Implied gains a move, the planner starts
	// again with it. Both are about revisions: the CDK can give a Lambda version a new ID although its function is
	// unchanged, and Lambda refuses to publish the same version twice.
	Outputs       []template.ResolvedOutput
	WaitingRoutes map[string][]string // by a new Lambda permission's ID: the API's changes that wait for it
	Confirmed     []record.Move       // such moves that a --move pattern has matched
	Implied       []record.Move       // such moves that nobody has asked for

	// AwaitNamesake reports whether CloudFormation has a stack of the same name, whose resources a deploy would duplicate.
	// It waits for a call that is already under way. It is nil unless this may be the stack's first deploy.
	AwaitNamesake func() (bool, error)
	// CheckIsFinal returns an error if the planner is going to discard this draft and start again, so that the remaining
	// passes can be skipped. It may be nil.
	CheckIsFinal func(context.Context) error

	hasReadApprovals bool // the current pass has called NeedsOnlyYes
}

// RestoresTemplate reports whether the plan is a rollback to the template of an earlier deploy.
func (d *Draft) RestoresTemplate() bool { return d.Verb == Restore }

// NeedsOnlyYes reports whether --yes alone approves an item. The answer is wrong if a later pass adds an approval. So a pass
// must ask through this method, and be marked ReadingApprovals in the table of passes, whose test checks that order.
func (d *Draft) NeedsOnlyYes(it *plan.Item) bool {
	d.hasReadApprovals = true
	return it.NeedsOnlyYes()
}

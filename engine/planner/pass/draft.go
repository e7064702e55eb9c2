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

// A Draft is a plan whose resources are decided, with what the planner has learnt while it decided them. A pass changes
// Plan, and only reads the other fields unless their comments say otherwise.
type Draft struct {
	// Plan has the template's items in dependency order, and then the removals.
	Plan *plan.Plan

	// What is planned.
	Verb       Verbs
	Stack      record.StackID
	Graph      *template.Graph // nil without a template
	Request    Request         // a pass that precedes the plan's first notes adds its own to Request.Notes
	DriftFlags DriftFlags
	Rollback   *Rollback // nil unless the verb is a rollback

	// What the store has. Env.Store and State show the moves as done.
	Env     decide.Env
	Unmoved record.Store // the real store
	State   *state.Stack
	History *state.History // nil for a destroy
	Runs    []record.Run   // of the stack; only a deploy reads them
	Guards  *StackGuards

	// What the decisions have found.
	Decisions *decide.Shared
	Subjects  map[record.Ref]*decide.Subject // of the items that change a recorded resource
	// Decided has the items of the template's resources, by logical ID. They may be copies that lack the changes of the
	// passes; WantedByID has the plan's own.
	Decided       map[string]*plan.Item
	Known         *plan.Known             // the planned values of the Referenced resources
	Referenced    map[string]bool         // the IDs that another resource or an output refers to
	MemberTypes   map[string]bool         // the types that can also be declared inline, and those that contain them
	Desired       map[string]value.Map    // by ID: the params of MemberTypes, which most items omit
	Staying       sync.Map                // by ID: see decide.Subject.ValuesThatStay
	Returning     []DeclaredGroup         // the retained data that the template declares
	ImportAliases func() exposure.Aliases // the imported values of what earlier stacks replace
	SearchNotes   words.Messages          // about objects without a record
	SkipsReads    bool                    // some resources are planned from their records

	// What moves. A pass may add to Moves.Matches, and may change the Departures.
	Moves      move.Choice
	Departures []plan.Item                 // the items of resources that move to other stacks
	Orphans    map[string]move.OrphanMatch // by logical ID
	Stuck      map[string]StuckMove        // by target ID: the reverse moves that are impossible

	// What a pass leaves for a later one, or for the planner.
	Outputs    []template.ResolvedOutput
	HeldRoutes map[string][]string // by the ID of a new permission: the changes that put its routes live
	Confirmed  []record.Move       // tentative moves that were confirmed, which requires planning again
	Implied    []record.Move       // these also require planning again; see movecheck.Input.ImpliedMoves

	// AwaitNamesake waits for CloudFormation to say whether it has a stack of this name. It is nil unless this may be the
	// stack's first deploy.
	AwaitNamesake func() (bool, error)
	// CheckIsFinal returns an error if the planner is going to discard this draft, and to plan again. It may be nil.
	CheckIsFinal func(context.Context) error

	hasReadApprovals bool // in the current pass
}

// RestoresTemplate reports whether the plan is a rollback to the template of an earlier deploy.
func (d *Draft) RestoresTemplate() bool { return d.Verb == Restore }

// NeedsOnlyYes reports whether --yes alone approves an item, as far as the passes have come. A pass may ask that in no
// other way, and its row must say ReadingApprovals.
func (d *Draft) NeedsOnlyYes(it *plan.Item) bool {
	d.hasReadApprovals = true
	return it.NeedsOnlyYes()
}

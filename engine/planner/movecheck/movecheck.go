// Package movecheck flags plan items that may be renames or moves, or whose dependents would leave data behind. It
// delays the changes that would lose that data (S67, S74). It uses only its [Input], and reads neither AWS nor the
// store.
//
// Start at [Input.MarkSuspectedMoves] in moves.go, which suggests moves and delays their removals and creates.
// starts_empty.go handles dependents that switch to a new resource, and switched_settings.go handles switches that show
// only in individual properties. jobs.go handles schedules and subscriptions, revisions.go handles revisions, such as
// Lambda versions, and imported.go handles trials.
package movecheck

import (
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
)

// Input is what the planner knows once all items are decided.
type Input struct {
	Stack      record.StackID
	Graph      *template.Graph
	Items      map[string]*plan.Item // the items of the template's resources, by logical ID
	Referenced map[string]bool       // the IDs that another resource or an output refers to
	Provider   func(typ string) (resource.Provider, bool)
	Flags      command.Flags

	State     *state.Stack
	History   *state.History
	Runs      []record.Run
	AppStacks []string
	Earlier   plan.Earlier // the plans of the stacks that are deployed before this one

	Moves    *move.Choice
	Orphans  map[string]move.OrphanMatch // by ID
	Stuck    []string                    // the target IDs of reverse moves that are impossible
	Withheld map[string]string           // see release.Withheld

	NothingMoved    bool // the user passed --move none
	IsEarlierSource bool // the template is that of an earlier deploy, as for a rollback or --as-of
	IsRollback      bool
	IsImport        bool
	IsThrowaway     bool
}

// maxNamed is the maximum number of objects that a message lists.
const maxNamed = 10

// MoveFlag returns the --move flag that requests mv.
func MoveFlag(moves *move.Choice, mv record.Move) string {
	return command.Shell("--move", moves.Typed(mv).String())
}

// RollbackLine returns the command that rolls back a run, including its updates.
func RollbackLine(flags command.Flags, run string) string {
	return flags.Line("rollback", run)
}

func (in *Input) address(id string) record.Address {
	return record.Address{Stack: in.Stack.Name, ID: id}
}

func (in *Input) inTemplate(id string) bool { return in.Graph.Resource(id) != nil }

// schemaOf returns a type's schema. The type must be supported, as that of a match or a switch always is.
func (in *Input) schemaOf(typ string) *resource.Schema {
	p, _ := in.Provider(typ)
	return p.Schema()
}

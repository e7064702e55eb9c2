// Package movecheck marks the items of a plan that may only have moved, or whose users would leave data behind, and holds back what would
// lose it (S67, S74). It reads nothing: all that it knows is in its [Input].
//
// Start with [Input.Question] in moves.go, which suggests moves and holds both their ends. starts_empty.go is about users that switch to a
// new resource, and switched_settings.go about the switches that only single settings show. revisions.go and imported.go have the cases
// of versions and of trials.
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
	Items      map[string]*plan.Item // of the template's resources, by ID
	Referenced map[string]bool       // the IDs that another resource or an output refers to
	Provider   func(typ string) (resource.Provider, bool)
	Flags      command.Flags

	State     *state.Stack
	History   *state.History
	Runs      []record.Execution
	AppStacks []string
	Earlier   plan.Earlier // the plans of the stacks that go first

	Moves    *move.Choice
	Orphans  map[string]move.OrphanMatch // by ID
	Stuck    []string                    // the IDs to which an object cannot move back
	Withheld map[string]string           // see release.Withheld

	NothingMoved    bool // the user has said so
	IsEarlierSource bool // the template is that of an earlier deploy, as for a rollback or --as-of
	IsRollback      bool
	IsImport        bool
}

// maxNamed is how many objects a sentence names.
const maxNamed = 10

// MoveFlag is the flag that asks for a move.
func MoveFlag(moves *move.Choice, mv record.Move) string {
	return command.Shell("--move", moves.Typed(mv).String())
}

// RollbackLine is the command that rolls a run back with its updates.
func RollbackLine(flags command.Flags, run string) string {
	return flags.Line("rollback", run, "--undo-updates")
}

func (in *Input) address(id string) record.Address {
	return record.Address{Stack: in.Stack.Name, ID: id}
}

func (in *Input) inTemplate(id string) bool { return in.Graph.Resource(id) != nil }

// schemaOf is for the type of a match or a switch, which is always known.
func (in *Input) schemaOf(typ string) *resource.Schema {
	p, _ := in.Provider(typ)
	return p.Schema()
}

package prepare

import (
	"reclaim/engine/app/ledger"
	"reclaim/engine/app/workspace"
)

// A Planner makes and reopens the plans of a selection, and orders them.
type Planner struct {
	*workspace.Workspace
	ledger   *ledger.Ledger
	selector *Selector
}

// NewPlanner builds on a workspace and the lower layers on it.
func NewPlanner(ws *workspace.Workspace, lg *ledger.Ledger, sl *Selector) *Planner {
	return &Planner{Workspace: ws, ledger: lg, selector: sl}
}

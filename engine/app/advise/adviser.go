package advise

import (
	"reclaim/engine/app/ledger"
	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
)

// An Adviser chooses the commands to suggest.
type Adviser struct {
	*workspace.Workspace
	ledger   *ledger.Ledger
	selector *prepare.Selector
	planner  *prepare.Planner
}

// New builds on a workspace and the lower layers on it.
func New(ws *workspace.Workspace, lg *ledger.Ledger, sl *prepare.Selector, pl *prepare.Planner) *Adviser {
	return &Adviser{Workspace: ws, ledger: lg, selector: sl, planner: pl}
}

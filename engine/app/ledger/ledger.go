package ledger

import "reclaim/engine/app/workspace"

// A Ledger answers questions about stacks from the store.
type Ledger struct {
	*workspace.Workspace
}

// New builds on a workspace.
func New(ws *workspace.Workspace) *Ledger {
	return &Ledger{Workspace: ws}
}

package advise

import (
	"reclaim/engine/app/prepare"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
)

// An Adviser chooses the commands to suggest.
type Adviser struct {
	*workspace.Workspace
	stackInfo *stackinfo.Reader
	selector  *prepare.Selector
	planner   *prepare.Planner
}

// New returns an Adviser that uses the given workspace and lower layers.
func New(ws *workspace.Workspace, si *stackinfo.Reader, sl *prepare.Selector, pl *prepare.Planner) *Adviser {
	return &Adviser{Workspace: ws, stackInfo: si, selector: sl, planner: pl}
}

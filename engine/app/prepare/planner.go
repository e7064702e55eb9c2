package prepare

import (
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
)

// A Planner makes and reopens the plans of a selection, and orders them.
type Planner struct {
	*workspace.Workspace
	stackInfo *stackinfo.Reader
	selector  *Selector
	uploader  Uploader
}

// NewPlanner returns a Planner that uses the given workspace, stack reader and selector.
func NewPlanner(ws *workspace.Workspace, si *stackinfo.Reader, sl *Selector) *Planner {
	return &Planner{Workspace: ws, stackInfo: si, selector: sl, uploader: Uploader{ws}}
}

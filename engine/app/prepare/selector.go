package prepare

import (
	"sync"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/support/filewatch"
)

// A Selector turns what was typed into stacks with bound templates.
type Selector struct {
	*workspace.Workspace
	stackInfo *stackinfo.Reader

	// Reading is told of each file or folder before a plan reads it, from any goroutine. It may be nil.
	Reading func(filewatch.Source)

	supplied     sync.Map  // parameterKey → value
	movedChecked sync.Once // see checkMovedTargets
}

// NewSelector builds on a workspace and the lower layers on it.
func NewSelector(ws *workspace.Workspace, si *stackinfo.Reader) *Selector {
	return &Selector{Workspace: ws, stackInfo: si}
}

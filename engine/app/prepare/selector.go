package prepare

import (
	"sync"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/support/filewatch"
)

// A Selector resolves command-line arguments to stacks, and loads and binds their templates.
type Selector struct {
	*workspace.Workspace
	stackInfo *stackinfo.Reader

	// Reading, if not nil, is called with each file or folder before a plan reads it. It may be called from any
	// goroutine.
	Reading func(filewatch.Source)

	supplied     sync.Map  // parameterKey → value
	movedChecked sync.Once // see checkMovedTargets
}

// NewSelector returns a Selector that uses the given workspace and stack reader.
func NewSelector(ws *workspace.Workspace, si *stackinfo.Reader) *Selector {
	return &Selector{Workspace: ws, stackInfo: si}
}

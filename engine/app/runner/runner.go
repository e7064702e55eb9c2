package runner

import (
	"sync"

	"reclaim/engine/app/advise"
	"reclaim/engine/app/prepare"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
)

// A Runner collects approvals and runs the approved changes.
type Runner struct {
	*workspace.Workspace
	stackInfo *stackinfo.Reader
	selector  *prepare.Selector
	planner   *prepare.Planner
	uploader  prepare.Uploader
	adviser   *advise.Adviser

	turns     deploy.Turns // shared by all runs
	outputs   outputsFiles
	backingUp sync.Mutex // stacks that run together must not pick the same name for their backups
}

// New returns a Runner that uses the given workspace and lower layers.
func New(ws *workspace.Workspace, si *stackinfo.Reader, sl *prepare.Selector, pl *prepare.Planner, a *advise.Adviser) *Runner {
	return &Runner{Workspace: ws, stackInfo: si, selector: sl, planner: pl, uploader: prepare.Uploader{Workspace: ws}, adviser: a}
}

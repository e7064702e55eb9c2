package runner

import (
	"sync"

	"reclaim/engine/app/advise"
	"reclaim/engine/app/prepare"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
)

// A Runner gathers consent, and runs what is approved.
type Runner struct {
	*workspace.Workspace
	stackInfo *stackinfo.Reader
	selector  *prepare.Selector
	planner   *prepare.Planner
	adviser   *advise.Adviser

	turns     deploy.Turns // shared by all runs
	outputs   outputsFiles
	backingUp sync.Mutex // stacks that run together must not pick the same name for their backups
}

// New builds on a workspace and the lower layers on it.
func New(ws *workspace.Workspace, si *stackinfo.Reader, sl *prepare.Selector, pl *prepare.Planner, a *advise.Adviser) *Runner {
	return &Runner{Workspace: ws, stackInfo: si, selector: sl, planner: pl, adviser: a}
}

package repair

import (
	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
)

// Repair checks and fixes records outside a deploy.
type Repair struct {
	*workspace.Workspace
	stackInfo *stackinfo.Reader
	selector  *prepare.Selector
	planner   *prepare.Planner
	runner    *runner.Runner
}

// New returns a Repair that uses the given workspace and lower layers.
func New(ws *workspace.Workspace, si *stackinfo.Reader, sl *prepare.Selector, pl *prepare.Planner, rn *runner.Runner) *Repair {
	return &Repair{Workspace: ws, stackInfo: si, selector: sl, planner: pl, runner: rn}
}

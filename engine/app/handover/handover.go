package handover

import (
	"reclaim/engine/app/advise"
	"reclaim/engine/app/prepare"
	"reclaim/engine/app/repair"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
)

// Handover takes stacks from CloudFormation and gives them to it.
type Handover struct {
	*workspace.Workspace
	stackInfo *stackinfo.Reader
	selector  *prepare.Selector
	planner   *prepare.Planner
	adviser   *advise.Adviser
	runner    *runner.Runner
	repair    *repair.Repair
}

// New builds on a workspace and the lower layers on it.
func New(ws *workspace.Workspace, si *stackinfo.Reader, sl *prepare.Selector, pl *prepare.Planner, a *advise.Adviser, rn *runner.Runner, rp *repair.Repair) *Handover {
	return &Handover{Workspace: ws, stackInfo: si, selector: sl, planner: pl, adviser: a, runner: rn, repair: rp}
}

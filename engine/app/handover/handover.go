package handover

import (
	"reclaim/engine/app/advise"
	"reclaim/engine/app/prepare"
	"reclaim/engine/app/repair"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
)

// Handover imports stacks from CloudFormation and exports stacks to CloudFormation.
type Handover struct {
	*workspace.Workspace
	stackInfo *stackinfo.Reader
	selector  *prepare.Selector
	planner   *prepare.Planner
	adviser   *advise.Adviser
	runner    *runner.Runner
	repair    *repair.Repair
}

// New returns a Handover that uses the given workspace and lower layers.
func New(ws *workspace.Workspace, si *stackinfo.Reader, sl *prepare.Selector, pl *prepare.Planner, a *advise.Adviser, rn *runner.Runner, rp *repair.Repair) *Handover {
	return &Handover{Workspace: ws, stackInfo: si, selector: sl, planner: pl, adviser: a, runner: rn, repair: rp}
}

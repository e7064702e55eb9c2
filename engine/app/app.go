package app

import (
	"reclaim/engine/app/advise"
	"reclaim/engine/app/ci"
	"reclaim/engine/app/handover"
	"reclaim/engine/app/prepare"
	"reclaim/engine/app/repair"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
)

// App serves one invocation of the program. All its layers share the one workspace.
type App struct {
	*workspace.Workspace

	StackInfo *stackinfo.Reader
	Selector  *prepare.Selector
	Planner   *prepare.Planner
	Adviser   *advise.Adviser
	Runner    *runner.Runner
	Repair    *repair.Repair
	Handover  *handover.Handover
	CI        *ci.CI
}

// New builds all layers on a workspace. The caller must close the workspace.
func New(ws *workspace.Workspace) *App {
	a := &App{Workspace: ws}
	a.StackInfo = stackinfo.New(ws)
	a.Selector = prepare.NewSelector(ws, a.StackInfo)
	a.Planner = prepare.NewPlanner(ws, a.StackInfo, a.Selector)
	a.Adviser = advise.New(ws, a.StackInfo, a.Selector, a.Planner)
	a.Runner = runner.New(ws, a.StackInfo, a.Selector, a.Planner, a.Adviser)
	a.Repair = repair.New(ws, a.StackInfo, a.Selector, a.Planner, a.Runner)
	a.Handover = handover.New(ws, a.StackInfo, a.Selector, a.Planner, a.Adviser, a.Runner, a.Repair)
	a.CI = ci.New(ws, a.Selector)
	return a
}

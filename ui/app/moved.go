package app

import (
	"reclaim/engine/assembly"
	"reclaim/engine/asset"
	"reclaim/engine/deploy"
	"reclaim/engine/params"
	"reclaim/engine/plan"
	"reclaim/engine/project"
	"reclaim/engine/template"
)

// These names have moved. They stay until their callers follow.
type (
	Grants       = deploy.Grants
	CDKStack     = assembly.Stack
	TemplateFile = project.Template
)

var (
	Usable, BlockedExit, BlockedReason          = deploy.Usable, deploy.BlockedExit, deploy.BlockedReason
	Select, HasChanges, NotInPlan               = (*plan.Plan).Select, (*plan.Plan).HasChanges, (*plan.Plan).NoSuchItem
	IsPlanFile, IsParameter, DidYouMean         = asset.IsPlanFile, params.IsArgument, template.DidYouMean
	ImporterFirst, AssemblyStacks, ScopeMatches = assembly.ImporterFirst, project.AssemblyStacks, project.ScopeMatches
)

func CheckCDK(stacks []CDKStack) error {
	var selected []*assembly.Stack
	for _, s := range stacks {
		selected = append(selected, &s)
	}
	return stacks[0].Assembly.Check(selected...)
}

func (a *App) FindCDK(args []string) (string, []string, bool) {
	file, _ := a.Project()
	return file.FindCDK(args)
}

func (a *App) ConfiguredStacks() (map[string]string, error) {
	file, err := a.Project()
	templates := map[string]string{}
	for name, s := range file.Stacks {
		templates[name] = s.Template
	}
	return templates, err
}

package app

import (
	"cmp"
	"context"

	"reclaim/engine/input/project"
	"reclaim/engine/inspect"
	"reclaim/engine/plan"
)

// Inspector opens the cloud for package inspect, so that it refuses all but reads. It uses neither a store nor reclaim.yaml.
func (a *App) Inspector(ctx context.Context) (inspect.Env, error) {
	cloud, err := a.openCloud(ctx, project.Stack{}, "", a.Types.anyCloudType())
	if err != nil {
		return inspect.Env{}, err
	}
	return inspect.Env{Stacks: cloud.ReadOnly(), Cloud: cloud, Schemas: a.Types.Lookup, Profile: a.Profile,
		Parallel: cmp.Or(a.Parallel, plan.DefaultParallel), Now: a.Now}, nil
}

// DryImportLine is the command that shows what an import of a stack would do.
func (a *App) DryImportLine(stack string) string {
	return a.Line("import", "--from-cloudformation", stack, "--dry-run")
}

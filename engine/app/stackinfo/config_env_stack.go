package stackinfo

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/samconfig"
	"reclaim/engine/model/record"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// StackOfConfigEnv returns the stack of an environment in the working folder's samconfig.toml. A name other than ""
// overrides the file's stack_name. Environments that differ only by their account are told apart by their deploys.
func (si *Reader) StackOfConfigEnv(ctx context.Context, name, env string) (none record.StackID, _ error) {
	path := samconfig.In(fileutil.WorkingDir())
	if path == "" {
		return none, words.ConfigMissing.With()
	}
	c, err := samconfig.Read(path, env)
	if err != nil {
		return none, err
	}
	name = cmp.Or(name, c.Stack)
	all, err := si.StackIDs(ctx)
	if err != nil {
		return none, err
	}
	matches := lists.Filter(all, func(id record.StackID) bool {
		hasName := name == "" || id.Matches(name)
		isInRegion := cmp.Or(si.Region, c.Region, id.Scope.Region) == id.Scope.Region
		return hasName && isInRegion && si.InThisCloud(id)
	})
	if name == "" || len(matches) > 1 {
		matches, err = si.deployedWith(ctx, matches, env)
	}
	switch {
	case err != nil:
		return none, err
	case len(matches) == 0:
		return none, words.ConfigEnvNotDeployed.With(env, fileutil.Relative(path), si.Line("status"))
	case len(matches) > 1:
		return none, workspace.SeveralStacks(cmp.Or(name, env), matches)
	}
	return matches[0], nil
}

// deployedWith returns those of some stacks that have a run with a samconfig.toml environment.
func (si *Reader) deployedWith(ctx context.Context, stacks []record.StackID, env string) ([]record.StackID, error) {
	usedEnv := func(run record.Run) bool { return run.Request != nil && run.Request.ConfigEnv == env }
	return si.Read(ctx, func(v record.View) (found []record.StackID, _ error) {
		for _, id := range stacks {
			runs, err := v.Runs(id)
			if err := record.SkipDamaged(err); err != nil {
				return nil, err
			}
			if slices.ContainsFunc(runs, usedEnv) {
				found = append(found, id)
			}
		}
		return found, nil
	})
}

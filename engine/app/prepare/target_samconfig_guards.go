package prepare

import (
	"context"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/samconfig"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Some settings of samconfig.toml are safeguards: no_execute_changeset, kms_key_id and signing_profiles. A command that
// ignores the file, or uses another environment, must not bypass these. This file finds the
// environments that belong to a stack, and enforces their safeguards.

// samGuards returns the merged samconfig.toml safeguards that apply to the target, or nil. Even if the file is not in
// use, the safeguards of the stack's own environments apply, as do those of [default] if it names the stack. Otherwise
// they would stop applying after the first deploy.
func (t *Target) samGuards() *samconfig.Config {
	if t.sam != nil && !t.isConfigKept {
		return joinedGuards(append(t.configsBeside(t.sam), t.sam))
	}
	all := t.unusedConfigs()
	isDefault := func(c *samconfig.Config) bool { return c.Env == samconfig.DefaultEnv && c.Stack == t.Name }
	return joinedGuards(slices.Concat(t.ownConfigs(all), lists.Filter(all, isDefault), lists.Without([]*samconfig.Config{t.sam}, nil)))
}

// joinedGuards merges the safeguards of several samconfig.toml environments. It returns nil if there are no
// environments.
func joinedGuards(holding []*samconfig.Config) *samconfig.Config {
	if len(holding) == 0 {
		return nil
	}
	guards := &samconfig.Config{Path: holding[0].Path}
	for _, c := range holding {
		guards.OnlyPlans = guards.OnlyPlans || c.OnlyPlans
		guards.Code.Encrypts = guards.Code.Encrypts || c.Code.Encrypts
		guards.Code.Signed = append(guards.Code.Signed, c.Code.Signed...)
	}
	return guards
}

// deploysOnlySaved reports whether samconfig.toml requires planning and deploying as separate commands. A saved plan
// then corresponds to sam's unexecuted change set.
func (t *Target) deploysOnlySaved() bool {
	c := t.samGuards()
	return c != nil && c.OnlyPlans
}

// checkMayDeployUnsaved rejects a direct deploy if samconfig.toml allows only saved plans. same is the invocation from
// which the suggested plan command is built.
func (sl *Selector) checkMayDeployUnsaved(t *Target, r Request, same command.Invocation) error {
	if !deploys(r.Invocation) || !t.deploysOnlySaved() {
		return nil
	}
	inv := same.As(command.Plan)
	inv.Only = r.Only
	inv.Moves = r.Moves
	return workspace.BlockedBy(words.ConfigOnlyPlans.With(fileutil.Relative(t.samGuards().Path), sl.Command(inv)))
}

// warnOfIdleSigning warns about signing_profiles names that match no resource, because a typo there would silently
// deploy unsigned code.
func (sl *Selector) warnOfIdleSigning(t *Target, g *template.Graph) {
	c := t.samGuards()
	if c == nil {
		return
	}
	for _, name := range slices.Compact(slices.Sorted(slices.Values(c.Code.Signed))) {
		fits := slices.ContainsFunc(g.Resources, func(r *template.Resource) bool { return r.SignedAs(name) })
		isDeclared := t.Template.Line(name) > 0 // A condition may leave it out of this stack.
		if !fits && !isDeclared {
			sl.Tell(words.ConfigSignsNothing.With(fileutil.Relative(c.Path), name))
		}
	}
}

// findOwnEnvs sets t.usedEnvs to the samconfig.toml environments that the stack's past runs used. It is called for a
// target whose command has not chosen an environment.
func (sl *Selector) findOwnEnvs(ctx context.Context, t *Target) error {
	if samconfig.Beside(fileutil.Absolute(t.File)) == "" {
		return nil
	}
	ids, err := sl.StacksNamed(ctx, t.Name)
	if err != nil {
		return err
	}
	for _, id := range ids {
		if !t.recorded.IsZero() && id != t.recorded {
			continue
		}
		runs, err := sl.Runs(ctx, id)
		if err := record.SkipDamaged(err); err != nil { // This may be a stack of the same name in another account.
			return err
		}
		for i := range runs {
			if asked := runs[i].Request; asked != nil && asked.ConfigEnv != "" {
				t.usedEnvs = append(t.usedEnvs, asked.ConfigEnv)
			}
		}
	}
	return nil
}

// ownConfigs returns the samconfig.toml environments that belong to the target's stack: those with its stack_name, or
// else those that it was deployed with. If environments for several accounts have that stack_name, it prefers those
// that past deploys used.
func (t *Target) ownConfigs(all []*samconfig.Config) []*samconfig.Config {
	wasUsed := func(c *samconfig.Config) bool { return slices.Contains(t.usedEnvs, c.Env) }
	naming := lists.Filter(all, func(c *samconfig.Config) bool { return c.Stack == t.Name })
	switch {
	case len(naming) == 0:
		return lists.Filter(all, wasUsed)
	case slices.ContainsFunc(naming, wasUsed):
		return lists.Filter(naming, wasUsed)
	}
	return naming
}

// unusedConfigs returns all environments of the samconfig.toml next to the target's template.
func (t *Target) unusedConfigs() []*samconfig.Config {
	if t.CDK != nil || t.File == "" {
		return nil
	}
	path := samconfig.Beside(fileutil.Absolute(t.File))
	if path == "" {
		return nil
	}
	return samconfig.ReadAll(path)
}

// configsBeside returns the other samconfig.toml environments whose stack_name is the target's stack. It returns nil if
// used, the environment in use, has that stack_name itself.
func (t *Target) configsBeside(used *samconfig.Config) []*samconfig.Config {
	if used.Stack == t.Name {
		return nil
	}
	return lists.Filter(samconfig.ReadAll(used.Path), func(c *samconfig.Config) bool { return c.Stack == t.Name })
}

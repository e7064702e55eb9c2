package app

import (
	"cmp"
	"context"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// Suggester builds the commands that are offered to the user as the next step.
type Suggester struct{ app *App }

// Suggest returns the suggester for this invocation.
func (a *App) Suggest() Suggester { return Suggester{a} }

// requestArgs repeat a request in the same folder, after "plan" or "deploy".
func (sg Suggester) requestArgs(t *target, bound value.Map, takeOver map[string]string) []string {
	return slices.Concat(
		t.args,
		command.Each("--parameters", t.params.GivenArgs(bound, filepath.Clean)),
		settingArgs(t.tagArgs, t.configEnv()),
		command.Each("--reset-parameter", t.params.Reset),
		takeOverArgs(takeOver),
		sg.cloudFormationArgs(t.expansions),
		sg.declareArgs(),
		refreshArgs(sg.app.NoRefresh),
		sg.parallelArgs(),
	)
}

func (sg Suggester) parallelArgs() []string {
	if sg.app.Parallel == 0 || sg.app.Parallel == plan.DefaultParallel {
		return nil
	}
	return []string{"--parallel", strconv.Itoa(sg.app.Parallel)}
}

func settingArgs(tags []string, configEnv string) []string {
	return append(command.Each("--tags", tags), command.Optional("--config-env", configEnv)...)
}

func takeOverArgs(takeOver map[string]string) []string {
	return command.Each("--take-over", takeOverValues(takeOver))
}

func takeOverValues(takeOver map[string]string) (values []string) {
	for _, id := range slices.Sorted(maps.Keys(takeOver)) {
		values = append(values, strings.TrimSuffix(id+"="+takeOver[id], "="))
	}
	return values
}

// withoutRenamed drops the take-overs that cannot work while the old logical ID has its record.
func withoutRenamed(takeOver map[string]string, p *plan.Plan) map[string]string {
	takeOver = maps.Clone(takeOver)
	maps.DeleteFunc(takeOver, func(id, _ string) bool {
		it := p.Item(id, 0)
		return it != nil && len(it.LooksMoved) > 0 && it.Action == action.Blocked
	})
	return takeOver
}

func fileArgs(file, stack string) []string {
	if stem(file) == stack {
		return []string{file}
	}
	return []string{file, "--stack", stack}
}

// regionArgs name a stack's region if the shell is set to another one.
func (sg Suggester) regionArgs(scope resource.Scope) []string {
	if scope.IsLocal() || sg.app.Region != "" || cmp.Or(sg.app.Getenv("AWS_REGION"), sg.app.Getenv("AWS_DEFAULT_REGION")) == scope.Region {
		return nil
	}
	return []string{"--region", scope.Region}
}

// sourceArgs name a plan's template and parameters. They leave out what reclaim.yaml or samconfig.toml provides.
func (sg Suggester) sourceArgs(p *plan.Plan) (source, params []string) {
	if p.Basis.AsOf != "" {
		return []string{"--as-of", p.Basis.AsOf}, p.Template.Given
	}
	p = sg.app.savedPlans().inThisCheckout(p)
	if listed, _ := sg.app.listed(p.Stack.Name); listed.Template == p.Template.Path {
		return []string{p.Stack.Name}, p.Template.Given
	}
	if ref := appOf(p); ref != nil {
		return appArgs(ref), p.Template.Given
	}
	if p.Template.ConfigEnv != "" {
		return []string{p.Template.Path, "--stack", p.Stack.Name}, p.Template.Given
	}
	return fileArgs(p.Template.Path, p.Stack.Name), slices.Concat(p.Template.Listed, p.Template.Given)
}

// planArgs make a deploy plan again, from any folder.
func (sg Suggester) planArgs(p *plan.Plan) []string {
	source, params := sg.sourceArgs(p)
	return slices.Concat(
		[]string{"plan"},
		source,
		command.Each("--parameters", params),
		settingArgs(p.Template.Tags, p.Template.ConfigEnv),
		command.Each("--reset-parameter", p.Template.Reset),
		takeOverArgs(p.TakeOvers()),
		command.Each("--move", p.MoveValues()),
		command.Each("--only", p.Selected),
		sg.regionArgs(p.Stack.Scope),
		sg.cloudFormationArgs(p.Template.Expansions),
		declaredArgs(p),
		refreshArgs(p.NoRefresh),
		sg.parallelArgs(),
	)
}

func refreshArgs(noRefresh bool) []string {
	if noRefresh {
		return []string{"--no-refresh"}
	}
	return nil
}

// verbArgs run a plan that has no template.
func (sg Suggester) verbArgs(p *plan.Plan) []string {
	if p.Verb == plan.VerbRollback {
		return append(deploy.RollbackArgs(p.RolledBackRun, p.HasTemplate()), command.Each("--parameters", p.Template.Given)...)
	}
	args := []string{string(p.Verb), p.Stack.String()}
	if sg.app.Throwaway {
		args = slices.Insert(args, 1, "--throwaway")
	}
	return append(args, sg.protectionArgs()...)
}

func (sg Suggester) protectionArgs() []string {
	if sg.app.IgnoreProtection {
		return []string{"--ignore-protection"}
	}
	return nil
}

// applyArgs run a change. file is where its plan was written, or "".
func (sg Suggester) applyArgs(c *Change, file string) []string {
	p := c.Plan
	switch {
	case p.Verb != plan.VerbDeploy:
		return sg.verbArgs(p)
	case file == "" && c.args != nil:
		return append([]string{"deploy"}, c.args...)
	}
	_, params := sg.sourceArgs(p)
	return slices.Concat([]string{"deploy", "--plan", cmp.Or(file, words.Short(p.Fingerprint))},
		command.Each("--parameters", p.Secrets(params)), takeOverArgs(p.TakeOvers()))
}

// lineAllowing formats a command with the flags that the items of p need. args must already have --take-over.
func (sg Suggester) lineAllowing(args []string, p *plan.Plan) string {
	given := deploy.Grants{}
	given.GiveAll(p, plan.GrantAdopt)
	if sg.app.Throwaway {
		given.GiveThrowaway(p)
	}
	return strings.TrimSpace(sg.app.Line(args...) + " " + given.MissingFlags(p))
}

// NextAfterPlan returns the commands to run after reading a plan. file is where the plan was written, or "".
func (sg Suggester) NextAfterPlan(ctx context.Context, c *Change, file string) []string {
	part, err := c.Plan.Select(nil)
	if err != nil {
		part = c.Plan // it is already a part
	}
	next := sg.recoverCommands(ctx, part)
	if moves, looksMoved := sg.moveCommands(c, part); looksMoved {
		return append(next, moves...)
	}
	switch {
	case part.LeavesUpdates:
		next = append(next, sg.wholeRollbackCommand(part))
	case part.HasChanges() || c.OnlyOutputs:
		next = append(next, sg.lineAllowing(sg.applyArgs(c, file), part))
	}
	return append(next, sg.recreateCommands(part)...)
}

// wholeRollbackCommand finishes a rollback that leaves updates: it undoes those too, and has the approvals that the plan needs.
func (sg Suggester) wholeRollbackCommand(p *plan.Plan) string {
	return sg.lineAllowing(deploy.RollbackArgs(p.RolledBackRun, true), p)
}

// recreateCommands is nil unless a rollback is blocked because it creates nothing. Only a deploy of its target gets further then.
func (sg Suggester) recreateCommands(p *plan.Plan) []string {
	needsNewOne := func(it *plan.Item) bool {
		creates := it.Intended() == action.Create || it.Intended() == action.Replace
		return creates && it.Action == action.Blocked && it.Reason == verdict.NotRolledBack
	}
	if !p.Any(needsNewOne) {
		return nil
	}
	return []string{sg.app.Line("deploy", "--as-of", p.Basis.AsOf)}
}

// recoverCommands is nil unless a plan is blocked by uncertain resources.
func (sg Suggester) recoverCommands(ctx context.Context, p *plan.Plan) []string {
	if !p.Any(func(it *plan.Item) bool { return it.Action == action.Blocked && it.Reason == verdict.Uncertain }) {
		return nil
	}
	return []string{sg.app.Line("recover", sg.app.ShortName(ctx, p.Stack))}
}

// ApplyCommand returns the command that does the same as Apply with these approvals. It does no I/O.
func (sg Suggester) ApplyCommand(c *Change, approvals []deploy.Approval) string {
	p := c.Plan
	find := p.Finder()
	if len(approvals) == 0 {
		return sg.app.Line("show", words.Short(p.Fingerprint))
	}
	line := func(args []string, items ...plan.Item) string {
		args = slices.Concat(args, []string{"--yes"}, ScopeArgs(p.Stack.Scope))
		return strings.TrimSpace(sg.app.Line(args...) + " " + deploy.Grants{}.MissingFlags(&plan.Plan{Items: items}))
	}
	table := p.Names()
	var only, removals []string
	var risky []plan.Item
	for _, approval := range approvals {
		it := *find(approval.ID, approval.Gen)
		it.Needs = approval.Grants
		only = append(only, table.Typed(it.ID))
		if len(p.Only) > 0 {
			removals = append(removals, line(new(OrphanQuery).resolveArgs(p.Stack, record.Ref{ID: it.ID, Gen: it.Gen}, action.Delete), it))
		} else if it.Approvals(nil) != nil {
			risky = append(risky, it)
		}
	}
	if len(removals) > 0 {
		return strings.Join(removals, " && ")
	}
	args := sg.verbArgs(p)
	if p.Verb == plan.VerbDeploy {
		secrets := p.Secrets(slices.Concat(p.Template.Listed, p.Template.Given))
		args = append([]string{"deploy", "--plan", words.Short(p.Fingerprint)}, command.Each("--parameters", secrets)...)
	}
	approved := deploy.GrantsOf(approvals)
	yesRunsMore := p.Any(func(it *plan.Item) bool { return it.CanRun() && approved[it.ID] == nil && it.Approvals(nil) == nil })
	if yesRunsMore || p.SplitBy(approved.Covers) {
		args = append(args, "--only", strings.Join(only, ","))
	}
	return line(args, risky...)
}

// ScopeArgs returns the --scope flag that a change needs when there is no terminal.
func ScopeArgs(scope resource.Scope) []string {
	if scope.IsLocal() {
		return nil
	}
	return []string{"--scope", scope.String()}
}

// cloudFormationArgs repeat the flags about CloudFormation in a suggested command.
func (sg Suggester) cloudFormationArgs(expansions map[string][]byte) (args []string) {
	if sg.app.Transform && len(expansions) > 0 {
		args = append(args, "--transform")
	}
	if sg.app.IgnoreCloudFormation {
		args = append(args, "--ignore-cloudformation")
	}
	return args
}

// DryImportLine is the command that shows what an import of a stack would do.
func (sg Suggester) DryImportLine(stack string) string {
	return sg.app.Line("import", "--from-cloudformation", stack, "--dry-run")
}

// declareArgs repeat the declaration in a suggested command, since no later deploy could make up for it.
func (sg Suggester) declareArgs() []string { return command.Optional("--throwaway", sg.app.Declare) }

// declaredArgs is declareArgs for a command that makes a plan again.
func declaredArgs(p *plan.Plan) []string {
	if !p.Basis.Throwaway {
		return nil
	}
	return []string{"--throwaway", p.Stack.Name}
}

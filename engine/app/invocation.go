package app

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/project"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
)

// This file has the only ways from a request, a plan or a run to the invocation that asks for it again. None has a secret (S32).

// Command formats an invocation for the user to copy.
func (a *App) Command(inv command.Invocation) string { return a.Line(inv.Args()...) }

// repeated returns the typed flags that hold for any source.
func (a *App) repeated(verb string) command.Invocation {
	inv := command.Invocation{Verb: verb, Run: a.Asked.Run}
	inv.IgnoreCloudFormation = a.Asked.IgnoreCloudFormation
	inv.IgnoreProtection = a.Asked.IgnoreProtection
	inv.NoRefresh = a.Asked.NoRefresh
	inv.Throwaway = a.Asked.Throwaway
	return inv
}

// invocationOfTarget repeats a request for one template, in the same folder.
func (a *App) invocationOfTarget(t *target, w *workspace, takeOver map[string]string) command.Invocation {
	inv := a.repeated(command.Deploy)
	inv.Targets = t.typed
	inv.Stack = t.typedStack
	inv.Parameters = t.params.GivenArgs(w.graph.Parameters, filepath.Clean)
	inv.Tags = t.tagArgs
	inv.ConfigEnv = t.configEnv()
	inv.Reset = t.params.Reset
	inv.TakeOver = takeOverValues(takeOver)
	inv.Transform = a.Asked.Transform && len(t.expansions) > 0
	return inv
}

// invocationOfRequest repeats the request that a plan of a template was just made for.
func (a *App) invocationOfRequest(c *Change, moves []string) command.Invocation {
	p := c.Plan
	inv := a.invocationOfTarget(c.target, c.workspace, withoutRenamed(c.takeOver, p))
	inv.Only = p.Selected
	inv.Moves = moves
	if ref := p.Template.App; ref != nil {
		nameStackOfApp(&inv, ref, fileutil.Relative(ref.Dir))
	}
	if a.acceptsSource(p.Stack, p.Template.App) {
		nameByFlag(&inv, p)
	}
	return inv
}

// invocationOf makes a plan again, from any folder.
func (a *App) invocationOf(p *plan.Plan) command.Invocation {
	inv := a.repeated(string(p.Verb))
	switch p.Verb {
	case plan.VerbRollback:
		inv.Targets = []string{p.RolledBackRun}
		inv.UndoUpdates = p.HasTemplate()
		inv.Parameters = p.Template.Given
	case plan.VerbDestroy:
		if a.DestroysThrowaway() {
			inv.Throwaway = p.Stack.String()
		} else {
			inv.Targets = []string{p.Stack.String()}
		}
	default:
		return a.invocationOfDeploy(p)
	}
	return inv
}

// invocationOfDeploy deploys the template of a plan again, whatever that plan's own verb.
func (a *App) invocationOfDeploy(p *plan.Plan) command.Invocation {
	inv := a.repeated(command.Deploy)
	a.nameSource(&inv, p)
	inv.Tags = p.Template.Tags
	inv.ConfigEnv = p.Template.ConfigEnv
	inv.Once = command.Once{Reset: p.Template.Reset, TakeOver: takeOverValues(p.TakeOvers()), Only: p.Selected, Moves: p.MoveValues()}
	inv.Region = a.regionToName(p.Stack.Scope)
	inv.Transform = a.Asked.Transform && len(p.Template.Expansions) > 0
	inv.NoRefresh = p.NoRefresh
	inv.Throwaway = ""
	if p.Basis.Throwaway { // No later deploy could make up for the declaration.
		inv.Throwaway = p.Stack.Name
	}
	return inv
}

// planCommand is the command that makes the plan of a deploy again.
func (a *App) planCommand(p *plan.Plan) string {
	return a.Command(a.invocationOfDeploy(p).As(command.Plan))
}

// nameSource names a plan's template and parameters. It leaves out what reclaim.yaml or samconfig.toml provides.
func (a *App) nameSource(inv *command.Invocation, p *plan.Plan) {
	inv.Parameters = p.Template.Given
	if p.Basis.AsOf != "" {
		inv.AsOf = p.Basis.AsOf
		return
	}
	p = a.inThisCheckout(p)
	inv.Parameters = p.Template.Given
	listed, _ := a.listed(p.Stack.Name)
	switch ref := appOf(p); {
	case listed.Template == p.Template.Path:
		inv.Targets = []string{p.Stack.Name}
	case ref != nil:
		nameStackOfApp(inv, ref, ref.Dir)
	case p.Template.ConfigEnv != "":
		inv.Targets = []string{p.Template.Path}
		inv.Stack = p.Stack.Name
	default:
		inv.Targets = []string{p.Template.Path}
		inv.Parameters = slices.Concat(p.Template.Listed, p.Template.Given)
		if fileutil.Stem(p.Template.Path) != p.Stack.Name {
			inv.Stack = p.Stack.Name
		}
	}
}

// nameStackOfApp names one stack of a CDK app, so that the command runs the app again.
func nameStackOfApp(inv *command.Invocation, ref *plan.AppRef, dir string) {
	inv.Targets = []string{dir, ref.Stack}
	inv.Stack = ""
	inv.Exclusively = ref.HasNeeds
	inv.Context = ref.Context
}

// nameByFlag names a plan's stack with --stack, which accepts its source.
func nameByFlag(inv *command.Invocation, p *plan.Plan) {
	if inv.Stack != "" {
		return
	}
	if ref := p.Template.App; ref != nil {
		inv.Stack = ref.Stack
		inv.Targets = inv.Targets[:1] // the app's folder, which may have the stack's name
		return
	}
	inv.Stack = p.Stack.Name
	inv.Targets = slices.DeleteFunc(slices.Clone(inv.Targets), func(word string) bool { return word == inv.Stack })
}

// regionToName is "" unless the shell is set to another region than a stack's.
func (a *App) regionToName(scope resource.Scope) string {
	if scope.IsLocal() || a.Region != "" || a.shellRegion() == scope.Region {
		return ""
	}
	return scope.Region
}

func (a *App) shellRegion() string {
	return cmp.Or(a.Getenv("AWS_REGION"), a.Getenv("AWS_DEFAULT_REGION"))
}

// invocationOfSaved deploys a saved plan. name is its file or its fingerprint.
func (a *App) invocationOfSaved(p *plan.Plan, name string) command.Invocation {
	inv := command.Invocation{Verb: command.Deploy, Run: a.Asked.Run}
	inv.SavedPlan = name
	inv.Parameters = p.Secrets(a.invocationOf(p).Parameters)
	inv.TakeOver = takeOverValues(p.TakeOvers())
	return inv
}

// invocationOfRollout repeats the request for an app, in the same folder. For a plan file it asks for new plans of the same stacks.
func (a *App) invocationOfRollout(r *Rollout) command.Invocation {
	inv := r.Selection.named()
	plans := plansOf(r.Steps)
	if r.Selection.File != "" {
		inv = a.nameSavedStacks(r)
	}
	typed := a.repeated(command.Deploy)
	inv.Verb = command.Deploy
	if len(plans) > 0 {
		inv.Verb = string(plans[0].Verb)
	}
	inv.Run = typed.Run
	inv.UndoUpdates = inv.UndoUpdates || inv.Verb == command.Rollback // No other rollback is of several stacks.
	inv.IgnoreCloudFormation = typed.IgnoreCloudFormation
	inv.IgnoreProtection = typed.IgnoreProtection
	inv.NoRefresh = typed.NoRefresh
	inv.Throwaway = cmp.Or(typed.Throwaway, inv.Throwaway)
	inv.Transform = a.Asked.Transform && slices.ContainsFunc(plans, func(p *plan.Plan) bool { return len(p.Template.Expansions) > 0 })
	inv.Context = printableContext(inv.Context, r.conceals)
	inv.Parameters = r.each(func(s *Step) []string { return s.Change.Plan.Template.Given })
	inv.Reset = r.each(func(s *Step) []string { return r.leftOf(s.Change.Plan).Template.Reset })
	inv.TakeOver = r.each(func(s *Step) []string { return takeOverValues(s.Change.takeOversIn(r.leftOf(s.Change.Plan))) })
	inv.Only = r.each(func(s *Step) []string { return lists.Or(s.request.Only, s.Change.Plan.Selected) })
	return inv
}

// nameSavedStacks names the stacks of a plan file as their app does, with the moves and tags of their plans.
func (a *App) nameSavedStacks(r *Rollout) command.Invocation {
	first := a.invocationOf(r.Steps[0].Saved)
	var inv command.Invocation
	inv.Context = first.Context
	inv.Tags = first.Tags
	if appOf(r.Steps[0].Saved) != nil {
		inv.Targets = []string{first.Targets[0]}
	}
	for _, s := range r.Steps {
		inv.Targets = append(inv.Targets, s.Path)
		for _, m := range s.Saved.Moves {
			inv.Moves = append(inv.Moves, plan.Qualified(m.From.Stack, m.From.ID)+"="+plan.Qualified(m.To.Stack, m.To.ID))
		}
		if s.Saved.NothingElseMoved {
			inv.Moves = append(inv.Moves, plan.MoveNone)
		}
	}
	inv.Throwaway = throwawayPattern(r.Steps)
	inv.Moves = slices.Compact(slices.Sorted(slices.Values(inv.Moves)))
	return inv
}

// throwawayPattern matches the saved plans that declare their stacks throwaway, by what their names begin with. It is "" if they have
// nothing in common, since '*' would declare every stack.
func throwawayPattern(steps []*Step) string {
	var names []string
	for _, s := range steps {
		if s.Saved.Basis.Throwaway {
			names = append(names, s.Saved.Stack.Name)
		}
	}
	if len(names) < 2 {
		return strings.Join(names, "")
	}
	prefix := slices.Min(names)
	for !strings.HasPrefix(slices.Max(names), prefix) {
		prefix = prefix[:len(prefix)-1]
	}
	if prefix == "" {
		return ""
	}
	return prefix + "*"
}

// conceals reports whether a text is a secret of one of the stacks.
func (r *Rollout) conceals(text string) bool {
	return slices.ContainsFunc(r.Planned(), func(s *Step) bool {
		w := s.Change.workspace
		return w != nil && w.graph != nil && w.graph.Conceals(text)
	})
}

// each returns the values of a flag for all planned steps, with the step's name in each.
func (r *Rollout) each(valuesOf func(*Step) []string) (values []string) {
	for _, s := range r.Planned() {
		for _, v := range valuesOf(s) {
			values = append(values, plan.Qualified(s.Path, v))
		}
	}
	return values
}

// invocation repeats a change: with its whole app, as it was asked for, or else from its plan alone.
func (a *App) invocation(c *Change) command.Invocation {
	switch {
	case c.rollout != nil:
		return a.invocationOfRollout(c.rollout)
	case c.asked.Verb != "":
		return c.asked
	}
	return a.invocationOf(c.Plan)
}

// storedRequest is what a run keeps of its invocation, for status. Where other stacks are concerned too, that names them all.
// Otherwise it lacks the source, which the plan has for any checkout, and is nil unless the run is a deploy.
func (a *App) storedRequest(c *Change) *command.Invocation {
	inv := a.invocation(c)
	switch {
	case c.Plan.Verb == plan.VerbRollback: // Its run says all that is needed to resume it.
	case c.rollout != nil, movesBetweenStacks(c.Plan):
		inv.Targets = a.withAppFolder(inv)
		inv.Region = cmp.Or(inv.Region, a.Region, a.shellRegion()) // Whoever reads the status may have another shell.
		return &inv
	case c.Plan.Verb == plan.VerbDeploy:
		rest := &command.Invocation{Verb: inv.Verb, Once: command.Once{Moves: inv.Moves}, Run: inv.Run}
		rest.ConfigEnv = c.Plan.Template.ConfigEnv // The guards of that environment outlast the plan; see findOwnEnvs.
		return rest
	}
	return nil
}

// withAppFolder returns the targets of an invocation. Those of a CDK app begin with its folder, also where that was not typed.
func (a *App) withAppFolder(inv command.Invocation) []string {
	file, _ := a.Project() // selecting has read it
	dir, stacks, isCDK := file.FindCDK(inv.Targets)
	namesNoApp := inv.AsOf != "" || (inv.Verb == command.Destroy && inv.Throwaway != "")
	if !isCDK || namesNoApp {
		return inv.Targets
	}
	return slices.Concat([]string{dir}, stacks)
}

// invocationOfRun repeats the stored request of a run, in this checkout. It has no verb if that takes a plan which is gone.
func (a *App) invocationOfRun(v record.View, run *record.Execution) command.Invocation {
	inv := *run.Request
	asked := run.Stack.Scope
	asked.Region = inv.Region // The stack may have a region of its own, which is not for the others.
	inv.Region = a.regionToName(asked)
	p := deployPlanOf(v, run)
	lacksSource := len(inv.Targets) == 0 && inv.AsOf == "" && inv.Verb == command.Deploy
	switch {
	case lacksSource && p == nil:
		return command.Invocation{}
	case lacksSource:
		inv = a.invocationOfDeploy(openTakeOvers(v, p))
		inv.Moves = run.Request.Moves
		inv.Run = run.Request.Run
	case len(inv.Targets) == 0:
	case filepath.Base(inv.Targets[0]) == project.FileName:
		file, _ := a.Project() // the command reports its problems
		inv.Targets = slices.Concat([]string{fileutil.Relative(cmp.Or(file.Path, inv.Targets[0]))}, inv.Targets[1:])
	case p != nil && appOf(p) != nil:
		inv.Targets = slices.Concat([]string{fileutil.Relative(appOf(a.inThisCheckout(p)).Dir)}, inv.Targets[1:])
	}
	return inv
}

// deployPlanOf returns the plan of a run or, if that is no deploy, of its stack's last one. It is nil if the store no longer has it.
func deployPlanOf(v record.View, run *record.Execution) *plan.Plan {
	if run.Verb != command.Deploy {
		runs, _ := v.Executions(run.Stack) // the caller has read them
		run = cmp.Or(record.LastDeploy(runs), run)
	}
	p, _ := plan.Load(v, run.Plan) // "state check" reports an unreadable one
	if p == nil {
		return nil
	}
	return withItsApp(p)
}

// takeOversIn returns the take-overs that a part of the change's plan needs. One may name an object that has turned out to be ours.
func (c *Change) takeOversIn(part *plan.Plan) map[string]string {
	needed := part.TakeOvers()
	for id, physical := range c.takeOver {
		if it := part.Item(id, 0); it != nil && (it.Action == action.Reclaim || it.TakesBack) {
			needed[id] = physical
		}
	}
	return needed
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

// ScopeArgs returns the --scope flag that a change needs when there is no terminal.
func ScopeArgs(scope resource.Scope) []string {
	if scope.IsLocal() {
		return nil
	}
	return []string{"--scope", scope.String()}
}

package prepare

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// This file reconstructs the command line (command.Invocation) that repeats a target, a change or a plan set. The
// results never contain secrets (S32).

// InvocationOfTarget returns the deploy command that repeats the request for one template from the same folder.
func (sl *Selector) InvocationOfTarget(t *Target, w *workspace.Stack, takeOver map[string]string) command.Invocation {
	inv := sl.stackInfo.Repeated(command.Deploy)
	inv.Targets = t.typed
	inv.Stack = t.typedStack
	inv.Parameters = t.Params.GivenArgs(w.Graph.Parameters, filepath.Clean)
	inv.Tags = t.TagArgs
	inv.ConfigEnv = t.typedConfigEnv()
	inv.Reset = t.Params.Reset
	inv.TakeOver = stackinfo.TakeOverValues(takeOver)
	inv.Transform = sl.Asked.Transform && len(t.Expansions) > 0
	return inv
}

// invocationOfRequest returns the command that repeats a newly planned change, including its --only and --move flags.
func (pl *Planner) invocationOfRequest(c *Change, moves []string) command.Invocation {
	p := c.Plan
	inv := pl.selector.InvocationOfTarget(c.Target, c.Stack, withoutRenamed(c.takeOver, p))
	inv.Only = p.Selected
	inv.Moves = moves
	inv.DriftFlags = p.Drift.DriftFlags
	if ref := p.Template.App; ref != nil {
		stackinfo.NameStackOfApp(&inv, ref, fileutil.Relative(ref.Dir))
	}
	if pl.selector.acceptsSource(p.Stack, p.Template.App) {
		nameByFlag(&inv, p)
	}
	return inv
}

// nameByFlag rewrites inv to name the plan's stack with --stack. That flag also approves deploying the stack from a
// different template or app.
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

// InvocationOfPlanSet returns the command that repeats a plan set from the same folder. If the set came from a plan
// file, the command makes new plans for the same stacks.
func (pl *Planner) InvocationOfPlanSet(r *PlanSet) command.Invocation {
	if r.Selection.Asked.Finish != "" {
		return pl.invocationOfFinish(r.Selection.Asked)
	}
	inv := r.Selection.named()
	plans := plansOf(r.Steps)
	if r.Selection.File != "" {
		inv = pl.nameSavedStacks(r)
	}
	typed := pl.stackInfo.Repeated(command.Deploy)
	inv.Verb = command.Deploy
	if len(plans) > 0 {
		inv.Verb = string(plans[0].Verb)
	}
	inv.Run = typed.Run
	if inv.Verb == command.Rollback { // A multi-stack rollback always undoes updates.
		inv.UndoUpdates = new(true)
	}
	inv.IgnoreCloudFormation = typed.IgnoreCloudFormation
	inv.IgnoreProtection = typed.IgnoreProtection
	inv.NoRefresh = typed.NoRefresh
	inv.Throwaway = cmp.Or(typed.Throwaway, inv.Throwaway)
	inv.Transform = pl.Asked.Transform && slices.ContainsFunc(plans, func(p *plan.Plan) bool { return len(p.Template.Expansions) > 0 })
	inv.Context = stackinfo.PrintableContext(inv.Context, r.conceals)
	inv.Parameters = r.FlagValues(func(s *Step) []string { return s.Change.Plan.Template.Given })
	inv.Reset = r.FlagValues(func(s *Step) []string { return r.LeftOf(s.Change.Plan).Template.Reset })
	inv.TakeOver = r.FlagValues(func(s *Step) []string { return stackinfo.TakeOverValues(s.Change.TakeOversIn(r.LeftOf(s.Change.Plan))) })
	inv.Only = r.FlagValues(func(s *Step) []string { return lists.Or(s.Request.Only, s.Change.Plan.Selected) })
	inv.DriftFlags = r.driftFlags()
	return inv
}

// driftFlags collects --keep-drift and --undo-drift in the form STACK:VALUE. It includes the stacks that have no plan
// yet, because a command without their flags would undo what the user wants kept.
func (r *PlanSet) driftFlags() (all command.DriftFlags) {
	for _, s := range r.Steps {
		own := s.Request.DriftFlags
		if s.Change != nil {
			own = s.Change.Plan.Drift.DriftFlags
		}
		withPath := func(value string) string { return plan.Qualified(s.Path, value) }
		all.KeepDrift = append(all.KeepDrift, lists.Map(own.KeepDrift, withPath)...)
		all.UndoDrift = append(all.UndoDrift, lists.Map(own.UndoDrift, withPath)...)
	}
	return all
}

// nameSavedStacks returns an invocation that selects a plan file's stacks by their paths in the app, with the context,
// moves and tags of their plans.
func (pl *Planner) nameSavedStacks(r *PlanSet) command.Invocation {
	here := r.Steps[0].Saved
	if c := r.Steps[0].Change; c != nil { // The bound plan has the paths of this checkout.
		here = c.Plan
	}
	first := pl.stackInfo.InvocationOf(here)
	var inv command.Invocation
	inv.Context = first.Context
	inv.Tags = first.Tags
	if stackinfo.AppOf(r.Steps[0].Saved) != nil {
		inv.Targets = []string{first.Targets[0]}
	}
	for _, s := range r.Steps {
		inv.Targets = append(inv.Targets, s.Path)
		for _, m := range lists.Filter(s.Saved.Moves, func(m record.Move) bool { return !m.Implied }) {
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

// throwawayPattern returns a --throwaway pattern for the stacks whose saved plans declare them throwaway, based on
// their common name prefix. It returns "" if there is no common prefix, because '*' would match every stack.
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

// conceals reports whether text is a secret of any stack in the plan set.
func (r *PlanSet) conceals(text string) bool {
	return slices.ContainsFunc(r.Planned(), func(s *Step) bool {
		w := s.Change.Stack
		return w != nil && w.Graph != nil && w.Graph.Conceals(text)
	})
}

// FlagValues collects a flag's values from all planned steps, each in the form STACK:VALUE.
func (r *PlanSet) FlagValues(valuesOf func(*Step) []string) (values []string) {
	for _, s := range r.Planned() {
		for _, v := range valuesOf(s) {
			values = append(values, plan.Qualified(s.Path, v))
		}
	}
	return values
}

// UnnamedIn returns the values that --only lacks for the selected parts of some plans; see plan.Plan.Unnamed.
func UnnamedIn(parts plan.Bundle, withStack bool) (values []string) {
	for _, e := range parts {
		for _, name := range e.Plan.Unnamed() {
			if withStack {
				name = plan.Qualified(e.Path, name)
			}
			values = append(values, name)
		}
	}
	return values
}

// Invocation returns the command that repeats a change. It uses the change's plan set if there is one, then the
// original request, and otherwise the plan alone.
func (pl *Planner) Invocation(c *Change) command.Invocation {
	switch {
	case c.PlanSet != nil:
		return pl.InvocationOfPlanSet(c.PlanSet)
	case c.Asked.Verb != "":
		return c.Asked
	}
	return pl.stackInfo.InvocationOf(c.Plan)
}

// StoredRequest returns the invocation to store with a run, so that status can suggest how to retry it. If several
// stacks are involved, that is the full invocation. For a single-stack deploy, it omits the template, which the plan
// can locate in any checkout. It returns nil for a rollback and for other single-stack runs.
func (pl *Planner) StoredRequest(c *Change) *command.Invocation {
	inv := pl.Invocation(c)
	switch {
	case c.finishes != nil:
		return c.finishes.first.Request
	case c.Plan.Verb == plan.VerbRollback: // The run itself stores everything needed to resume a rollback.
	case c.PlanSet != nil, MovesBetweenStacks(c.Plan):
		inv.Targets = pl.selector.withAppFolder(inv)
		inv.Region = cmp.Or(inv.Region, pl.Region, pl.ShellRegion()) // The retry may run with another default Region.
		return &inv
	case c.Plan.Verb == plan.VerbDeploy:
		rest := &command.Invocation{Verb: inv.Verb, Once: command.Once{Moves: inv.Moves}, Run: inv.Run}
		rest.ConfigEnv = c.Plan.Template.ConfigEnv // Later deploys keep this environment; see keepConfigEnv.
		if t := c.Target; t != nil && t.sam != nil && t.sam.Stack != t.Name {
			rest.Stack = t.Name
		}
		return rest
	}
	return nil
}

// withAppFolder returns the targets of an invocation. For a CDK app, the result starts with the app's folder, even if
// the user omitted it.
func (sl *Selector) withAppFolder(inv command.Invocation) []string {
	file := optional.Value(sl.Project())
	dir, stacks, isCDK := file.FindCDK(inv.Targets)
	namesNoApp := inv.AsOf != "" || (inv.Verb == command.Destroy && inv.Throwaway != "")
	if !isCDK || namesNoApp {
		return inv.Targets
	}
	return slices.Concat([]string{dir}, stacks)
}

// TakeOversIn returns the take-overs that a part of the change's plan needs. It includes requested take-overs of
// objects that turned out to belong to the stack already.
func (c *Change) TakeOversIn(part *plan.Plan) map[string]string {
	needed := part.TakeOvers()
	for id, physical := range c.takeOver {
		if it := part.Item(id, 0); it != nil && (it.Action == action.Reclaim || it.ReclaimsRetained) {
			needed[id] = physical
		}
	}
	return needed
}

// withoutRenamed removes the take-overs of blocked resources that look renamed. Those cannot succeed while the old
// logical ID still has a record.
func withoutRenamed(takeOver map[string]string, p *plan.Plan) map[string]string {
	takeOver = maps.Clone(takeOver)
	maps.DeleteFunc(takeOver, func(id, _ string) bool {
		it := p.Item(id, 0)
		return it != nil && len(it.LooksMoved) > 0 && it.Action == action.Blocked
	})
	return takeOver
}

// ScopeArgs returns the --scope flag, which an unattended command needs in order to change a stack in AWS. It returns
// nil for a local stack.
func ScopeArgs(scope resource.Scope) []string {
	if scope.IsLocal() {
		return nil
	}
	return []string{"--scope", scope.String()}
}

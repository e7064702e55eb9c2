package prepare

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/assembly"
	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// The stacks listed in a reclaim.yaml form an app, like the stacks of a CDK app. The file declares neither dependencies
// nor removed stacks, so this code infers both from the templates and the store.
//
// For example, api imports a value from data, and the user deploys only api. If data was never deployed, the plan of
// api fails for lack of that value. withExporters then finds the listed template that declares it, and adds data to the
// command. If data is deployed but lacks the output, the user gets an error that names data instead.
//
// In the other direction, unlistedStacks warns about a deployed stack that the file no longer lists.

// withExporters returns a wider selection that adds the undeployed reclaim.yaml stacks whose exports the plan set is
// missing, or nil if there are none. It runs after planning, because only a plan can tell whether CloudFormation
// already provides an export.
func (pl *Planner) withExporters(ctx context.Context, r *PlanSet) (*Selection, error) {
	file := r.Selection.Project
	inv := r.Selection.Asked
	if !namesListedStacks(inv, file) {
		return nil, nil
	}
	var brought []string
	for _, s := range lists.Filter(r.Steps, func(s *Step) bool { return LacksValue(s.Err) }) {
		importer := cmp.Or(s.Name, s.Request.Target)
		lacked, err := pl.lackedOutputs(ctx, file, s)
		if err != nil {
			return nil, err
		}
		undeployed, behind := lackingExporters(lacked)
		s.Err = errors.Join(s.Err, pl.checkExportersAsked(inv, importer, behind))
		for _, exporter := range undeployed {
			if !slices.Contains(inv.Targets, exporter) && !slices.Contains(brought, exporter) {
				pl.Tell(words.StacksBrought.With(exporter, importer))
				brought = append(brought, exporter)
			}
		}
	}
	if len(brought) == 0 {
		return nil, nil
	}
	inv.Targets = slices.Concat(brought, inv.Targets)
	return pl.selector.Select(ctx, inv, Use{Build: true, OnlyPlan: r.Selection.use.OnlyPlan, built: r.Selection.built})
}

// checkExportersAsked returns an error that lists the deployed exporters that lack a needed output and are not
// selected. They are not added automatically, because their templates may have edits that the user does not want to
// release.
func (pl *Planner) checkExportersAsked(inv command.Invocation, importer string, exporters []string) error {
	outside := lists.Filter(lists.Unique(exporters), func(stack string) bool { return !slices.Contains(inv.Targets, stack) })
	if len(outside) == 0 {
		return nil
	}
	planning := command.Invocation{Verb: command.Plan, Targets: outside}
	return words.ExporterBehind.With(importer, workspace.ShortList(outside), pl.Command(planning))
}

// namesListedStacks reports whether all targets are stacks in reclaim.yaml, and no flag or verb restricts the command
// to exactly those stacks.
func namesListedStacks(inv command.Invocation, file project.File) bool {
	isUnlisted := func(name string) bool { return file.Stacks[name].Name == "" }
	isLimited := inv.Stack+inv.AsOf+inv.Finish+inv.ConfigEnv+inv.Throwaway != "" || len(inv.Only) > 0 || inv.Verb == command.Watch
	return len(inv.Targets) > 0 && !slices.ContainsFunc(inv.Targets, isUnlisted) && !isLimited
}

// lackingExporters sorts the stacks that should provide the missing values into those that were never fully deployed,
// and those that are deployed without the output.
func lackingExporters(lacked []lackedOutput) (undeployed, behind []string) {
	for _, lack := range lacked {
		use := state.Use{Lookup: lack.lookup}
		_, hasOutput := use.In(record.LastOutputs(lack.runs))
		switch {
		case record.CustodyOf(lack.runs).IsLeftToCloudFormation(): // Its deploy would be refused.
		case record.LastWhole(lack.runs, len(lack.runs)) < 0:
			undeployed = append(undeployed, lack.exporter.Name)
		case !hasOutput:
			behind = append(behind, lack.exporter.Name)
		}
	}
	return undeployed, behind
}

// hintAtExportersInCFN replaces the hint on a missing-import error if the providing stack has been exported to
// CloudFormation, where Reclaim cannot deploy it.
func (pl *Planner) hintAtExportersInCFN(ctx context.Context, file project.File, s *Step) {
	problems, hasProblems := errors.AsType[template.Problems](s.Err)
	if !hasProblems {
		return
	}
	for _, lack := range optional.Value(pl.lackedOutputs(ctx, file, s)) {
		for i := range problems {
			if problems[i].Lookup == lack.lookup && record.CustodyOf(lack.runs).IsLeftToCloudFormation() {
				problems[i].Hint = words.CFNExportHasExporter.With(lack.exporter.Name).String()
			}
		}
	}
}

// A lackedOutput is an export or output that a plan could not find, and that another stack in reclaim.yaml declares.
type lackedOutput struct {
	lookup   resource.Lookup
	exporter record.StackID
	runs     []record.Run // of the exporter
}

// mayLack reports whether err may be caused by a missing value for lookup q. An error without template problems does
// not identify the lookup, so any lookup qualifies.
func mayLack(err error, q resource.Lookup) bool {
	problems, hasProblems := errors.AsType[template.Problems](err)
	return !hasProblems || slices.ContainsFunc(problems, func(p template.Problem) bool { return p.Lookup == q })
}

// lackedOutputs returns the step's missing values that exactly one other stack in reclaim.yaml declares. Several stacks
// that declare the same value are separate environments, and guessing could deploy the wrong one.
func (pl *Planner) lackedOutputs(ctx context.Context, file project.File, s *Step) (lacked []lackedOutput, _ error) {
	importer := cmp.Or(s.Name, s.Request.Target)
	if !LacksValue(s.Err) || file.Stacks[importer].Name == "" {
		return nil, nil
	}
	_, own, err := pl.Locate(ctx, importer, "", pl.Types.AnyCloudType())
	if err != nil {
		return nil, err
	}
	var lookups []resource.Lookup
	offers := map[resource.Lookup][]string{}
	for _, t := range listedTargets(file) {
		g := pl.selector.bindLoosely(t, own.Scope)
		switch {
		case g == nil, file.Stacks[t.Name].CheckScope(own.Scope) != nil:
		case t.Name == importer:
			lookups = g.Lookups
		default:
			for _, q := range lookupsAnsweredBy(t.Name, g) {
				offers[q] = append(offers[q], t.Name)
			}
		}
	}
	for _, q := range lookups {
		if len(offers[q]) != 1 || !mayLack(s.Err, q) {
			continue
		}
		exporter := record.StackID{Name: offers[q][0], Scope: own.Scope}
		runs, err := pl.Runs(ctx, exporter)
		if err != nil {
			return nil, err
		}
		lacked = append(lacked, lackedOutput{lookup: q, exporter: exporter, runs: runs})
	}
	return lacked, nil
}

// bindLoosely binds a template without resolving lookups or requiring all parameters. It returns nil if the template is
// invalid.
func (sl *Selector) bindLoosely(t *Target, scope resource.Scope) *template.Graph {
	if sl.Binder.LoadTemplate(t) != nil {
		return nil
	}
	in := sl.Binder.Binding(t, scope)
	in.MayLackParameters = true
	g, err := t.Template.Bind(in)
	if err != nil {
		return nil
	}
	return g
}

func lookupsAnsweredBy(stack string, g *template.Graph) (lookups []resource.Lookup) {
	outputs := optional.Value(g.ResolveOutputs(nil))
	for _, o := range outputs {
		lookups = append(lookups, resource.Lookup{Kind: resource.LookupOutput, Name: stack, Output: o.Name})
		if o.Export != "" {
			lookups = append(lookups, resource.Lookup{Kind: resource.LookupExport, Name: o.Export})
		}
	}
	return lookups
}

// appStacks returns the names of all stacks in the target's CDK app or reclaim.yaml, for record.Basis.AppStacks.
func (t *Target) appStacks() []string {
	if t.CDK != nil {
		return lists.Map(t.CDK.Assembly.Stacks, func(s *assembly.Stack) string { return s.Name })
	}
	if _, inApp := StackOfApp(t, t.project); inApp {
		return t.project.Names()
	}
	return nil
}

// unlistedStacks returns a warning for each deployed stack that was removed from reclaim.yaml. It does so only if the
// plan set covers every stack in the file.
func (pl *Planner) unlistedStacks(ctx context.Context, r *PlanSet) (notes []words.Message) {
	file := r.Selection.Project
	isPlanned := func(name string) bool {
		return slices.ContainsFunc(r.Planned(), func(s *Step) bool { return s.Name == name })
	}
	if len(file.Stacks) == 0 || len(lists.Filter(file.Names(), isPlanned)) < len(file.Stacks) {
		return nil
	}
	ids := optional.Value(pl.StackIDs(ctx))
	for _, id := range ids {
		if pl.selector.IsUnlisted(ctx, id) {
			notes = append(notes, words.StackRemoved.With(id.Name, pl.Line("destroy", pl.ShortName(ctx, id))))
		}
	}
	return notes
}

// IsUnlisted reports whether a deployed stack was removed from reclaim.yaml and is obsolete. IsDroppedFrom is the
// equivalent for a CDK app.
func (sl *Selector) IsUnlisted(ctx context.Context, id record.StackID) bool {
	return optional.Value(sl.Read(ctx, func(v record.View) (bool, error) {
		_, isObsolete, err := sl.stackInfo.HasLeftList(ctx, v, id)
		return isObsolete, err
	}))
}

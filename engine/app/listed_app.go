package app

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A reclaim.yaml is an app as a CDK app is. But it states neither what its stacks need nor which ones it once had, so the templates and
// the store must tell.

// withExporters selects the stacks of a rollout again, with the undeployed ones of their reclaim.yaml that have the values which they
// lack. It returns nil if there are none. Only a plan can tell that a value is lacking, because CloudFormation may have it.
func (a *App) withExporters(ctx context.Context, r *Rollout) (*Selection, error) {
	file, _ := a.Project() // the plans have reported its problems
	inv := r.Selection.asked
	if !namesListedStacks(inv, file) {
		return nil, nil
	}
	var brought []string
	for _, s := range lists.Filter(r.Steps, func(s *Step) bool { return lacksValue(s.Err) }) {
		importer := cmp.Or(s.Name, s.request.target)
		undeployed, behind := a.lackingExporters(ctx, file, s)
		s.Err = errors.Join(s.Err, a.checkExportersAsked(inv, importer, behind))
		for _, exporter := range undeployed {
			if !slices.Contains(inv.Targets, exporter) && !slices.Contains(brought, exporter) {
				a.notify(words.StacksBrought.With(exporter, importer))
				brought = append(brought, exporter)
			}
		}
	}
	if len(brought) == 0 {
		return nil, nil
	}
	inv.Targets = slices.Concat(brought, inv.Targets)
	return a.Select(ctx, inv, Use{})
}

// checkExportersAsked only names deployed stacks, since their templates may have edits that nobody has asked to release.
func (a *App) checkExportersAsked(inv command.Invocation, importer string, exporters []string) error {
	outside := lists.Filter(lists.Unique(exporters), func(stack string) bool { return !slices.Contains(inv.Targets, stack) })
	if len(outside) == 0 {
		return nil
	}
	planning := command.Invocation{Verb: command.Plan, Targets: outside}
	return words.ExporterBehind.With(importer, ShortList(outside), a.Command(planning))
}

// namesListedStacks reports whether an invocation names stacks of a reclaim.yaml, with no flag that is meant for those alone.
func namesListedStacks(inv command.Invocation, file project.File) bool {
	isUnlisted := func(name string) bool { return file.Stacks[name].Name == "" }
	isLimited := inv.Stack+inv.AsOf+inv.ConfigEnv+inv.Throwaway != "" || len(inv.Only) > 0 || inv.Verb == command.Watch
	return len(inv.Targets) > 0 && !slices.ContainsFunc(inv.Targets, isUnlisted) && !isLimited
}

// lackingExporters returns the listed stacks that would give a step its values, but are not deployed, or not with that output.
func (a *App) lackingExporters(ctx context.Context, file project.File, s *Step) (undeployed, behind []string) {
	for _, lack := range a.lackedOutputs(ctx, file, s) {
		use := state.Use{Lookup: lack.lookup}
		_, hasOutput := use.In(record.LastOutputs(lack.runs))
		switch {
		case record.CustodyOf(lack.runs).IsLeftToCloudFormation(): // Its deploy would be refused.
		case record.CompleteBefore(lack.runs, len(lack.runs)) < 0:
			undeployed = append(undeployed, lack.exporter.Name)
		case !hasOutput:
			behind = append(behind, lack.exporter.Name)
		}
	}
	return undeployed, behind
}

// hintAtLeftExporters replaces the advice to deploy a listed exporter, if that was left to CloudFormation.
func (a *App) hintAtLeftExporters(ctx context.Context, s *Step) {
	problems, hasProblems := errors.AsType[template.Problems](s.Err)
	if !hasProblems {
		return
	}
	file, _ := a.Project() // the plan has reported its problems
	for _, lack := range a.lackedOutputs(ctx, file, s) {
		for i := range problems {
			if problems[i].Lookup == lack.lookup && record.CustodyOf(lack.runs).IsLeftToCloudFormation() {
				problems[i].Hint = words.LeaveHasExporter.With(lack.exporter.Name).String()
			}
		}
	}
}

// A lackedOutput is a value that a plan has not found, and that the template of a listed stack has.
type lackedOutput struct {
	lookup   resource.Lookup
	exporter record.StackID
	runs     []record.Execution // of the exporter
}

// mayLack reports whether planning may have failed for want of a lookup's value. A partly read template does not say which it lacks.
func mayLack(err error, q resource.Lookup) bool {
	problems, hasProblems := errors.AsType[template.Problems](err)
	return !hasProblems || slices.ContainsFunc(problems, func(p template.Problem) bool { return p.Lookup == q })
}

// lackedOutputs passes over a lookup that several stacks would answer, since those are environments, and a guess could deploy the wrong one.
func (a *App) lackedOutputs(ctx context.Context, file project.File, s *Step) (lacked []lackedOutput) {
	importer := cmp.Or(s.Name, s.request.target)
	if !lacksValue(s.Err) || file.Stacks[importer].Name == "" {
		return nil
	}
	_, own, err := a.locate(ctx, importer, "", a.Types.anyCloudType())
	if err != nil { // the plan reports it
		return nil
	}
	var lookups []resource.Lookup
	offers := map[resource.Lookup][]string{}
	for _, t := range listedTargets(file) {
		g := a.bindLoosely(t, own.Scope)
		switch {
		case g == nil, file.Stacks[t.name].CheckScope(own.Scope) != nil:
		case t.name == importer:
			lookups = g.Lookups
		default:
			for _, q := range lookupsAnsweredBy(t.name, g) {
				offers[q] = append(offers[q], t.name)
			}
		}
	}
	for _, q := range lookups {
		if len(offers[q]) != 1 || !mayLack(s.Err, q) {
			continue
		}
		exporter := record.StackID{Name: offers[q][0], Scope: own.Scope}
		runs, err := a.runs(ctx, exporter)
		if err == nil { // "state check" reports what cannot be read
			lacked = append(lacked, lackedOutput{lookup: q, exporter: exporter, runs: runs})
		}
	}
	return lacked
}

// bindLoosely binds a template without its lookups, and with the parameters that the file gives. It returns nil for a broken one.
func (a *App) bindLoosely(t *target, scope resource.Scope) *template.Graph {
	if a.loadTemplate(t) != nil {
		return nil
	}
	in := a.binding(t, scope)
	in.MayLackParameters = true
	g, err := t.template.Bind(in)
	if err != nil {
		return nil
	}
	return g
}

func lookupsAnsweredBy(stack string, g *template.Graph) (lookups []resource.Lookup) {
	outputs, _ := g.ResolveOutputs(nil) // that stack's own plan reports its problems
	for _, o := range outputs {
		lookups = append(lookups, resource.Lookup{Kind: resource.LookupOutput, Name: stack, Output: o.Name})
		if o.Export != "" {
			lookups = append(lookups, resource.Lookup{Kind: resource.LookupExport, Name: o.Export})
		}
	}
	return lookups
}

// appStacks returns record.Basis.AppStacks.
func (a *App) appStacks(t *target) []string {
	file, _ := a.Project() // the plan reports its problems
	if _, inApp := stackOfApp(t, file); inApp && t.cdk == nil {
		return file.Names()
	}
	return t.appStacks()
}

// hasLeftList reports whether a stack was deployed or planned as one of the reclaim.yaml, and is no longer listed. isObsolete is set if
// it has resources, and no listed stack seems to be the same one under a new name, or wants one of them back.
func (a *App) hasLeftList(ctx context.Context, v record.View, id record.StackID) (hasLeft, isObsolete bool) {
	file, _ := a.Project() // a plan reports its problems
	if len(file.Stacks) == 0 || file.Stacks[id.Name].Name != "" {
		return false, false
	}
	last := lastDeployedOrPlanned(v, id)
	wasListed := last != nil && last.Basis.CDK.Stack == "" && slices.Contains(last.Basis.AppStacks, id.Name)
	if !wasListed {
		return false, false
	}
	isNeeded := false
	for _, name := range file.Names() {
		s := stackOfProject(file, name, file.Stacks[name].Template)
		// Another reclaim.yaml may lie in a folder below this one, and have no stack in common with it.
		isSameApp := slices.Contains(last.Basis.AppStacks, s.name) && s.hasLeft(ctx, last)
		hasLeft = hasLeft || isSameApp
		isNeeded = isNeeded || s.succeeds(ctx, v, id) || s.wantsBack(v, id)
	}
	records, _, _ := v.Records(id)
	return hasLeft, hasLeft && len(records) > 0 && !isNeeded
}

// lastDeployedOrPlanned returns a stack's last deploy, or nil. For a stack that never ran, its last plan stands in.
// What cannot be read is left for "state check" to report.
func lastDeployedOrPlanned(v record.View, id record.StackID) *record.Execution {
	runs, _ := v.Executions(id)
	if len(runs) > 0 {
		return record.LastDeploy(runs)
	}
	p, _ := plan.Last(v, id)
	if p == nil {
		return nil
	}
	return &record.Execution{Stack: id, Template: p.Template.Path, Basis: p.Basis}
}

// unlistedStacks names the stacks that have left a reclaim.yaml, if a rollout has all that it lists.
func (a *App) unlistedStacks(ctx context.Context, r *Rollout) (notes []words.Fact) {
	file, _ := a.Project() // the plans have reported its problems
	isPlanned := func(name string) bool {
		return slices.ContainsFunc(r.Planned(), func(s *Step) bool { return s.Name == name })
	}
	if len(file.Stacks) == 0 || len(lists.Filter(file.Names(), isPlanned)) < len(file.Stacks) {
		return nil
	}
	ids, _ := a.StackIDs(ctx) // the plans have reported an unreadable store
	for _, id := range ids {
		if a.isUnlisted(ctx, id) {
			notes = append(notes, words.StackRemoved.With(id.Name, a.Line("destroy", a.ShortName(ctx, id))))
		}
	}
	return notes
}

// isUnlisted is isDroppedFrom for a reclaim.yaml.
func (a *App) isUnlisted(ctx context.Context, id record.StackID) bool {
	unlisted, _ := read(ctx, a, func(v record.View) (bool, error) { // the plans have reported an unreadable store
		_, isObsolete := a.hasLeftList(ctx, v, id)
		return isObsolete, nil
	})
	return unlisted
}

// markUnlisted is markRemoved for a stack that has left a reclaim.yaml.
func (a *App) markUnlisted(v record.View, s *Status) {
	hasLeft, isObsolete := a.hasLeftList(context.Background(), v, s.ID)
	s.Removed = s.Removed || hasLeft
	s.Unlisted = hasLeft
	if isObsolete {
		s.destroy = new(command.Words(command.Destroy, shortName(v, s.ID)))
	}
}

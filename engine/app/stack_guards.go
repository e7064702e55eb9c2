package app

import (
	"cmp"
	"context"
	"encoding/csv"
	"errors"
	"slices"
	"strings"

	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// listedGuards returns what reclaim.yaml says about a stack's guards.
func (a *App) listedGuards(id record.StackID) (none record.GivenGuards, _ error) {
	listed, err := a.listed(id.Name)
	if err != nil || listed.CheckScope(id.Scope) != nil { // Then it describes another stack of this name.
		return none, err
	}
	problems := a.Types.patternProblems(listed.Never, plan.GrantDelete)
	switch {
	case len(problems) > 0:
		return none, problems
	case id.Scope.IsLocal() && len(listed.Guards.Guards.Under(record.GuardAlarms)) > 0:
		return none, words.AlarmsNeedAWS.With(id.Name)
	}
	return listed.Guards, nil
}

// givenGuards returns decide.Env.Guards. It adds what only the workspace's own stack has: its CDK app's setting, or an import's guards.
func (a *App) givenGuards(w *workspace) func(record.StackID) (record.GivenGuards, error) {
	return func(id record.StackID) (record.GivenGuards, error) {
		given, err := a.listedGuards(id)
		if id == w.stack {
			given.Keys = slices.Concat(given.Keys, w.guards.Keys)
			given.Guards = given.Guards.And(w.guards.Guards...)
		}
		return given, err
	}
}

// cdkGuards has a CDK app's termination protection, which counts as given also where the app does not mention it.
func (t *target) cdkGuards() (given record.GivenGuards) {
	if t.cdk == nil {
		return given
	}
	return given.WithProtection(t.cdk.Protected)
}

// checkUnprotected refuses to destroy a stack whose termination protection is stored, or stands in reclaim.yaml.
func (a *App) checkUnprotected(ctx context.Context, id record.StackID) error {
	if a.Asked.IgnoreProtection || a.halfImported(ctx, id) { // The end of a trial deletes nothing, and CloudFormation keeps its guards.
		return nil
	}
	runs, err := a.runs(ctx, id)
	if err != nil || record.CustodyOf(runs).Holder == record.Leaving { // The plan refuses a stack that is being exported, whatever the flags.
		return err
	}
	given, err := a.listedGuards(id)
	if a.isEmpty(ctx, id) { // Or a stack that is destroyed already would hold up the rest of its app.
		return err
	}
	if record.StoredGuards(runs).Protect() || given.Guards.Protect() {
		way := "run " + a.Line("destroy", a.ShortName(ctx, id), "--ignore-protection")
		if a.Asked.Verb == command.Destroy { // It may name more stacks, without which this one cannot go.
			way = "add --ignore-protection"
		}
		return words.StackProtected.With(id.Name, way).AsRefusal()
	}
	last := record.LastDeploy(runs)
	if err != nil || last == nil {
		return err
	}
	return a.checkNoGuardUnused(id, last.Template, record.StoredGuards(runs), record.Protection.Key, record.NeverDelete)
}

// isEmpty is false if the records cannot be read.
func (a *App) isEmpty(ctx context.Context, id record.StackID) bool {
	isEmpty, _ := read(ctx, a, func(v record.View) (bool, error) {
		records, unusable, err := v.Records(id)
		return len(records)+len(unusable) == 0 && err == nil, nil
	})
	return isEmpty
}

// checkGuardsKnown refuses a saved plan if the store or reclaim.yaml has gained a guard since.
func (a *App) checkGuardsKnown(ctx context.Context, p *plan.Plan, w *workspace) error {
	given, err := a.listedGuards(p.Stack)
	if err != nil {
		return err
	}
	if added := given.Guards.Without(p.Basis.Wanted()); len(added) > 0 {
		return a.stalePlan(p, words.GuardIsNew.With(p.Stack.Name, added[0].Key))
	}
	if err := a.checkPlanLacksNoGuard(p); err != nil {
		return err
	}
	err = w.store.Read(ctx, func(v record.View) error { return deploy.CheckGuards(v, p) })
	if why, _ := errors.AsType[words.Fact](err); words.IsRefusal(err) {
		return a.stalePlan(p, why)
	}
	return err
}

// meansAlarm reports whether a value of --allow-unguarded is the exact name of what an entry under alarms stands for.
func meansAlarm(typed, entry string) bool {
	name, _ := resource.AlarmName(entry)
	return typed == entry || typed == name
}

// isCloudWatchName reports whether a value is the name or the ARN that one of the stack's own alarms has in CloudWatch.
func isCloudWatchName(typed, physical string, scope resource.Scope) bool {
	return physical != "" && meansAlarm(typed, scope.AlarmARN(physical))
}

// splitAlarms divides the values of --allow-unguarded into the entries under alarms that they name, and the rest, which is for resources.
func splitAlarms(p *plan.Plan, values []string) (alarms, rest []string) {
	if len(p.Watch.Alarms) == 0 {
		return nil, values
	}
	table := p.Names()
	for _, typed := range values {
		ids := table.Lookup(typed)
		named := lists.Filter(p.Watch.Alarms, func(a plan.Alarm) bool {
			hasName := func(it *plan.Item) bool {
				return it.ID == a.ID && isCloudWatchName(typed, cmp.Or(it.Old, it.Physical), p.Stack.Scope)
			}
			return meansAlarm(typed, a.Name) || slices.Contains(ids, a.ID) || p.Any(hasName)
		})
		alarms = append(alarms, lists.Map(named, func(a plan.Alarm) string { return a.Name })...)
		isForResource := p.Any(func(it *plan.Item) bool { return slices.Contains(ids, it.ID) && it.MayUse(plan.GrantUnguarded) })
		if len(named) == 0 || isForResource {
			rest = append(rest, typed)
		}
	}
	return alarms, rest
}

// hasOrHadAlarm reports whether a stack has an alarm by reclaim.yaml, or had it in any run. So a command works again once it is lifted.
func (a *App) hasOrHadAlarm(ctx context.Context, stack, typed string) bool {
	listed, _ := a.listed(stack) // The plan reports a broken file, and an unreadable store.
	entries := listed.Guards.Guards.Values(record.GuardAlarms)
	for _, id := range a.named(ctx, stack) {
		runs, _ := a.runs(ctx, id)
		for i := range runs {
			entries = append(entries, runs[i].Basis.Guards.Values(record.GuardAlarms)...)
		}
		if a.listsOwnAlarm(ctx, id, entries, typed) {
			return true
		}
	}
	return slices.ContainsFunc(entries, func(entry string) bool { return meansAlarm(typed, entry) })
}

// listsOwnAlarm reports whether one of the entries means the recorded alarm that has a name or an ARN in CloudWatch.
func (a *App) listsOwnAlarm(ctx context.Context, id record.StackID, entries []string, typed string) bool {
	found, _ := a.Records(ctx, id) // The plan reports an unreadable stack.
	table := record.Names(found.Records)
	return slices.ContainsFunc(found.Records, func(r record.Record) bool {
		meansIt := func(entry string) bool { return entry == r.Physical || slices.Contains(table.Lookup(entry), r.ID) }
		return resource.IsAlarm(r.Type) && isCloudWatchName(typed, r.Physical, id.Scope) && slices.ContainsFunc(entries, meansIt)
	})
}

// adviseOnEarlyAlarm continues after alarms have stopped a deploy before its first write. A new plan would lead to the same stop.
func (a *App) adviseOnEarlyAlarm(ctx context.Context, stop *deploy.AlarmStop, at *attempt) (advice command.Suggestions) {
	c := at.change
	runs, _ := a.runs(ctx, c.Plan.Stack) // The other way on does without them.
	if suspect := record.Unwatched(runs); suspect != nil {
		advice = a.adviseOnOwnRollback(ctx, c, undoing(suspect.ID))
	}
	if len(stop.Passable) == 0 {
		if c.rollout != nil {
			c.rollout.awaitsMending.Store(true)
		}
		return advice
	}
	alarms := slices.Concat(at.passedAlarms, stop.Passable)
	p := prospectOf(a.invocationOf(at.part), c, at.part)
	p.inv.Only = at.only
	p.inv.Moves = a.openMoves(ctx, a.invocation(c).Moves, c)
	flags := lists.Map(alarms, csvField)
	if c.rollout != nil {
		p = a.prospectOfRollout(c.rollout, nil)
		flags = c.rollout.alarmValues(c, alarms)
	}
	canNamePlans := c.rollout == nil || c.rollout.Selection.File != ""
	if p.deploysOnlySaved() && canNamePlans {
		p.inv = a.invocationOfSamePlans(c)
	}
	passing := a.allowing(p.inv, p.parts.Merged())
	passing.Approvals = words.Join(" ", passing.Approvals, command.Shell(plan.GrantUnguarded.Flag(), strings.Join(flags, ",")))
	advice.Add(passing.Losing(words.Join(", ", passing.Loses, "the watch of "+ShortList(alarms))))
	return advice
}

// invocationOfSamePlans deploys a saved plan again, with the others in its file.
func (a *App) invocationOfSamePlans(c *Change) command.Invocation {
	inv := a.invocationOfSaved(c.Plan, words.Short(c.Plan.Fingerprint))
	inv.Only = a.Asked.Only
	if r := c.rollout; r != nil {
		inv.SavedPlan = r.Selection.File
		inv.TakeOver = a.invocationOfRollout(r).TakeOver
		inv.Parameters = r.each(func(s *Step) []string { return a.invocationOfSaved(s.Change.Plan, inv.SavedPlan).Parameters })
	}
	return inv
}

// alarmValues returns the values of --allow-unguarded that pass some alarms of one stack, and those that were passed for the others.
func (r *Rollout) alarmValues(c *Change, alarms []string) (values []string) {
	for _, s := range r.Planned() {
		passed, _ := splitAlarms(s.Change.Plan, s.request.Unguarded)
		if s.Change.Plan.Stack == c.Plan.Stack {
			passed = alarms
		}
		for _, name := range passed {
			values = append(values, csvField(plan.Qualified(s.Path, name)))
		}
	}
	return values
}

// csvField quotes a value for a flag that takes a list, since an alarm's name may have a comma.
func csvField(value string) string {
	var b strings.Builder
	_ = csv.NewWriter(&b).WriteAll([][]string{{value}}) // A builder cannot fail.
	return strings.TrimSuffix(b.String(), "\n")
}

// addIgnoringProtection adds the destroy that goes past never.delete. Its plan then says which approvals the rest needs.
func (a *App) addIgnoringProtection(advice *command.Suggestions, inv command.Invocation, p *plan.Plan) {
	inv.IgnoreProtection = true
	table := p.Names()
	guarded := lists.Map(lists.Where(p.Items, (*plan.Item).Forbidden), func(it *plan.Item) string { return table.Typed(it.ID) })
	advice.Add(inv.Suggest().Losing(ShortList(slices.Compact(guarded)) + " (" + string(record.NeverDelete) + ")"))
}

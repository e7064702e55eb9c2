package prepare

import (
	"cmp"
	"context"
	"encoding/csv"
	"errors"
	"slices"
	"strings"

	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/invariant"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// AppGuards returns the guards of a Serverless package, or a CDK stack's termination protection. If a CDK app does not
// set protection, it is treated as explicitly off.
func (t *Target) AppGuards(g *template.Graph) (given record.GivenGuards) {
	if t.Package() != nil {
		return t.packageGuards(g)
	}
	if t.CDK == nil {
		return given
	}
	return given.WithProtection(t.CDK.Protected)
}

// checkUnprotected returns an error if the stack to destroy has termination protection, either in the store or in
// reclaim.yaml.
func (sl *Selector) checkUnprotected(ctx context.Context, id record.StackID) error {
	if sl.Asked.IgnoreProtection {
		return nil
	}
	runs, err := sl.Runs(ctx, id)
	if err != nil {
		return err
	}
	switch custody := record.CustodyOf(runs); {
	case custody.IsOnTrial(): // The end of a trial deletes nothing, and CloudFormation keeps its guards.
		return nil
	case custody.Holder == record.Exporting: // The plan refuses a stack that is being exported, whatever the flags.
		return nil
	}
	found, err := sl.Records(ctx, id)
	if err != nil {
		return err
	}
	given, err := sl.ListedGuards(id)
	if len(found.Records)+len(found.Unreadable) == 0 { // A stack that is destroyed already must not hold up the rest of its app.
		return err
	}
	if record.StoredGuards(runs).Protect() || given.Guards.Protect() {
		remedy := "run " + sl.Line("destroy", sl.ShortName(ctx, id), "--ignore-protection")
		if sl.Asked.Verb == command.Destroy { // Keep the user's command, which may name other stacks that must be destroyed too.
			remedy = "add --ignore-protection"
		}
		return words.StackProtected.With(id.Name, remedy).AsRefusal()
	}
	last := record.LastDeploy(runs)
	if err != nil || last == nil {
		return err
	}
	return sl.checkNoGuardUnused(id, last.Template, record.StoredGuards(runs), record.Protection.Key, record.NeverDelete)
}

// checkGuardsKnown rejects a saved plan if a guard was added to the store or reclaim.yaml after the plan was made. It
// also applies checkPlanLacksNoGuard.
func (sl *Selector) checkGuardsKnown(ctx context.Context, p *plan.Plan, w *workspace.Stack) error {
	given, err := sl.ListedGuards(p.Stack)
	if err != nil {
		return err
	}
	if added := given.Guards.Without(p.Basis.Wanted()); len(added) > 0 {
		return sl.stackInfo.StalePlan(p, words.GuardIsNew.With(p.Stack.Name, added[0].Key))
	}
	if err := sl.checkPlanLacksNoGuard(p); err != nil {
		return err
	}
	err = w.Store.Read(ctx, func(v record.View) error { return deploy.CheckGuards(v, p) })
	if why, _ := errors.AsType[words.Message](err); words.IsRefusal(err) {
		return sl.stackInfo.StalePlan(p, why)
	}
	return err
}

// meansAlarm reports whether an --allow-unguarded value equals an entry of the alarms list, or the alarm name in that
// entry's ARN.
func meansAlarm(typed, entry string) bool {
	name, _ := resource.AlarmName(entry)
	return typed == entry || typed == name
}

// isCloudWatchName reports whether a value is the name or the ARN that one of the stack's own alarms has in CloudWatch.
func isCloudWatchName(typed, physical string, scope resource.Scope) bool {
	return physical != "" && meansAlarm(typed, scope.AlarmARN(physical))
}

// SplitAlarms splits the --allow-unguarded values into the monitored alarms that they name, and the remaining values,
// which apply to resources.
func SplitAlarms(p *plan.Plan, values []string) (alarms, rest []string) {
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

// HasOrHadAlarm reports whether typed names an alarm that guards the stack in reclaim.yaml, or did in any past run.
// Including past runs keeps a command valid after the alarm is removed.
func (sl *Selector) HasOrHadAlarm(ctx context.Context, stack, typed string) (bool, error) {
	listed, err := sl.Listed(stack)
	if err != nil {
		return false, err
	}
	entries := listed.Guards.Guards.Values(record.GuardAlarms)
	isOwnAlarm, err := sl.anyStackNamed(ctx, stack, func(id record.StackID) (bool, error) {
		runs, runErr := sl.Runs(ctx, id)
		for i := range runs {
			entries = append(entries, runs[i].Basis.Guards.Values(record.GuardAlarms)...)
		}
		found, recordErr := sl.Records(ctx, id)
		return listsOwnAlarm(found.Records, entries, typed), cmp.Or(record.SkipDamaged(runErr), recordErr)
	})
	return isOwnAlarm || slices.ContainsFunc(entries, func(entry string) bool { return meansAlarm(typed, entry) }), err
}

// listsOwnAlarm reports whether typed is the CloudWatch name or ARN of an alarm resource of the stack that one of the
// entries refers to.
func listsOwnAlarm(records []record.Record, entries []string, typed string) bool {
	table := record.Names(records)
	return slices.ContainsFunc(records, func(r record.Record) bool {
		meansIt := func(entry string) bool { return entry == r.Physical || slices.Contains(table.Lookup(entry), r.ID) }
		return resource.IsAlarm(r.Type) && isCloudWatchName(typed, r.Physical, r.Stack.Scope) && slices.ContainsFunc(entries, meansIt)
	})
}

// AlarmValues returns the --allow-unguarded values that skip the given alarms in c's stack, plus the alarms that the
// user already skips in the other stacks.
func (r *PlanSet) AlarmValues(c *Change, alarms []string) (values []string) {
	for _, s := range r.Planned() {
		passed, _ := SplitAlarms(s.Change.Plan, s.Request.Unguarded)
		if s.Change.Plan.Stack == c.Plan.Stack {
			passed = alarms
		}
		for _, name := range passed {
			values = append(values, CSVField(plan.Qualified(s.Path, name)))
		}
	}
	return values
}

// CSVField quotes a value for a flag that takes a list, since an alarm's name may have a comma.
func CSVField(value string) string {
	var b strings.Builder
	invariant.Check(csv.NewWriter(&b).WriteAll([][]string{{value}}))
	return strings.TrimSuffix(b.String(), "\n")
}

// AddIgnoringProtection suggests the destroy command with --ignore-protection, which overrides never.delete guards.
// That command's plan then shows which further approvals are needed.
func (sl *Selector) AddIgnoringProtection(advice *command.Suggestions, inv command.Invocation, p *plan.Plan) {
	inv.IgnoreProtection = true
	table := p.Names()
	guarded := lists.Map(lists.Where(p.Items, (*plan.Item).Forbidden), func(it *plan.Item) string { return table.Typed(it.ID) })
	advice.Add(inv.Suggest().Losing(workspace.ShortList(slices.Compact(guarded)) + " (" + string(record.NeverDelete) + ")"))
}

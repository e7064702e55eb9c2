package prepare

import (
	"context"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file keeps --only from putting code live without its new index (S98). For example, a commit adds the index
// byStatus to the table Orders, and lets the function Report query it. "--only Report" brings Orders along as a
// dependency, unless Report has only the table's name, or Orders is in another stack. Then the command is refused.
//
// Reclaim does not read code. So a function "may query" an index if it or one of its dependencies, such as its role,
// names the table and the index. A wildcard for the table's indexes counts only between stacks, because only there can
// the user send the code anyway, by naming just its stack.
//
// The rollback of one run can leave out an index too; see checkNoIndexDropped.

// checkNoIndexLeftOut refuses an --only that selects code, but not a new index which that code may query.
func (pl *Planner) checkNoIndexLeftOut(ctx context.Context, r *PlanSet) error {
	s := r.Selection
	members := slices.Concat(s.Members, s.skipped)
	if len(s.Asked.Only) == 0 || s.IsLaterRound() {
		return nil
	}
	selected := r.Selected()
	for i, step := range r.Planned() {
		stack := step.PlannedStack()
		runners, err := pl.runnersIn(ctx, step.Change, selected[i].Plan)
		if err != nil {
			return err
		}
		mayHaveTable := func(m *Member) bool { return len(runners) > 0 && m.CheckScope(stack.Scope) == nil }
		for _, m := range lists.Filter(members, mayHaveTable) {
			records, err := pl.currentRecords(ctx, record.StackID{Name: m.Name, Scope: stack.Scope})
			if err != nil {
				return err
			}
			for _, table := range lists.Filter(records, step.Change.isTable) {
				if err := pl.checkIndexesOf(r, m, table, step, runners); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// checkIndexesOf is checkNoIndexLeftOut for one table of the stack owner, and the runners of the stack user.
func (pl *Planner) checkIndexesOf(r *PlanSet, owner *Member, table *record.Record, user *Step, runners []runner) error {
	users := lists.Filter(runners, func(code runner) bool { return state.Mentions(code.values, table) })
	if len(users) == 0 {
		return nil
	}
	for _, index := range pl.indexesLeftOut(r, owner, table) {
		for _, code := range users {
			namesIndex := state.MentionsID(code.values, index)
			switch isOwn := owner == user.Member; {
			case isOwn && namesIndex:
				return workspace.BlockedBy(words.IndexLeftOut.With(code.name, index, r.Qualify(user, table.ID)))
			case !isOwn && (namesIndex || code.hasWildcardFor(table.Physical)):
				leftOut := words.IndexLeftOut.With(code.name, index, plan.Qualified(owner.Path, table.ID))
				return workspace.BlockedBy(words.IndexIsElsewhere.With(leftOut, user.Path))
			}
		}
	}
	return nil
}

// checkNoIndexDropped refuses the rollback of one run, if the earlier code would lack an index of another stack.
func (pl *Planner) checkNoIndexDropped(ctx context.Context, r *PlanSet) error {
	restoresAny := func(s *Step) bool {
		return s.Change.Plan.Any(func(it *plan.Item) bool { return it.CanRun() && !it.Removal })
	}
	if r.Selection.Asked.Release || !slices.ContainsFunc(r.Steps, restoresAny) {
		return nil
	}
	stacks := lists.Map(r.Steps, (*Step).PlannedStack)
	_, err := pl.Read(ctx, func(v record.View) (struct{}, error) {
		return struct{}{}, release.CheckNoIndexDropped(release.WithinStageOf(v, stacks[0]), pl.Flags(), stacks, r.Steps[0].Change.Plan.RolledBackRun)
	})
	return err
}

// A runner is a selected change of a resource that runs code.
type runner struct {
	name   string
	values value.Value // the recorded and the new values of the resource and its dependencies
}

func (r runner) hasWildcardFor(table string) bool {
	return slices.ContainsFunc(state.Scalars(r.values), func(text string) bool { return resource.CoversAllIndexes(text, table) })
}

// runnersIn returns the runners in the selected part of a change's plan.
func (pl *Planner) runnersIn(ctx context.Context, c *Change, part *plan.Plan) (runners []runner, _ error) {
	records, err := pl.currentRecords(ctx, c.Plan.Stack)
	if err != nil {
		return nil, err
	}
	values := map[string][]value.Value{}
	for _, r := range records {
		values[r.ID] = append(values[r.ID], value.OfMap(r.Params))
	}
	for _, it := range lists.Where(part.Items, (*plan.Item).CanRun) {
		values[it.ID] = append(values[it.ID], value.OfMap(it.Desired))
		for _, f := range it.Fields {
			values[it.ID] = append(values[it.ID], f.Desired)
		}
	}
	runsCode := func(it *plan.Item) bool { return it.CanRun() && !it.Removal && len(c.schemaOf(it.Type).Code) > 0 }
	for _, it := range lists.Where(part.Items, runsCode) {
		needed, _ := c.Plan.WithDependencies([]string{it.ID})
		ids := slices.Concat(lists.SortedKeys(needed), it.DependsOn) // A held dependency is not selected.
		all := slices.Concat(lists.Map(ids, func(id string) []value.Value { return values[id] })...)
		runners = append(runners, runner{name: c.Plan.Names().Typed(it.ID), values: value.ListOf(all...)})
	}
	return runners, nil
}

// indexesLeftOut names the indexes that a member would add to a table without --only. A skipped stack has no plan, so its
// template is compared with the table's record.
func (pl *Planner) indexesLeftOut(r *PlanSet, m *Member, table *record.Record) []string {
	whole := m.knownPlan()
	for _, step := range lists.Filter(r.Planned(), func(step *Step) bool { return step.Member == m }) {
		whole = step.Change.Plan
		if selected, _ := whole.WithDependencies(m.Request.Only); selected[table.ID] {
			return nil
		}
	}
	if whole != nil {
		var added []string
		if it := whole.Item(table.ID, 0); it != nil {
			added, _ = it.IndexEdits()
		}
		return added
	}
	if m.Template() == nil {
		return nil
	}
	g := pl.selector.offlineGraph(m)
	if g == nil || g.Resource(table.ID) == nil {
		return nil
	}
	recorded := resource.IndexNames(table.Params[resource.IndexesParam])
	declared := resource.IndexNames(g.Resource(table.ID).Sketch(nil)[resource.IndexesParam])
	return lists.Filter(declared, func(name string) bool { return !slices.Contains(recorded, name) })
}

func (pl *Planner) currentRecords(ctx context.Context, stack record.StackID) ([]*record.Record, error) {
	records, err := pl.Read(ctx, func(v record.View) ([]record.Record, error) {
		return record.UsableRecords(v, stack)
	})
	return lists.Where(records, (*record.Record).Current), err
}

// isTable reports whether a record is of a type with indexes.
func (c *Change) isTable(r *record.Record) bool {
	keeping := c.schemaOf(r.Type).Keeping
	return keeping != nil && keeping.For == resource.WholeStack
}

// schemaOf returns an empty schema for a type that the change's cloud does not know.
func (c *Change) schemaOf(typ string) *resource.Schema {
	if provider, isKnown := c.Stack.Cloud.Provider(typ); isKnown {
		return provider.Schema()
	}
	return &resource.Schema{}
}

package past

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
)

// An Plan is the stored plan of a run that a rollback undoes.
type Plan struct {
	run    record.Run
	Stored *plan.Plan // nil if the plan is pruned or damaged
}

// Plans are the plans of the runs that a rollback undoes, oldest first.
type Plans []Plan

// Read loads the plans of some runs. It leaves out the runs that had no plan, such as a move.
func Read(ctx context.Context, st record.Store, runs []record.Run) (Plans, error) {
	var plans Plans
	err := st.Read(ctx, func(v record.View) error {
		for _, run := range runs {
			if run.Plan == "" {
				continue
			}
			p, err := plan.LoadUsable(v, run.Plan)
			if err != nil {
				return err
			}
			plans = append(plans, Plan{run: run, Stored: p})
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("read the plans of the runs to undo: %w", err)
	}
	return plans, nil
}

// IsLost reports whether the plan is pruned or damaged.
func (u Plan) IsLost() bool { return u.Stored == nil }

// HaveItem reports whether one of the plans has a matching item for a resource.
func (plans Plans) HaveItem(id string, matches func(*plan.Plan, *plan.Item) bool) bool {
	return slices.ContainsFunc(plans, func(u Plan) bool {
		return !u.IsLost() && u.Stored.Any(func(it *plan.Item) bool { return it.ID == id && matches(u.Stored, it) })
	})
}

// A Object identifies an item's object across plans. The logical ID does not, because a move changes it.
type Object struct{ Type, Physical string }

// Updates returns the deploys' updates of each object, oldest first. It stops at a plan that is pruned or damaged, because
// that plan's run may have sent anything.
func (plans Plans) Updates(wasStarted func(run, id string) bool) map[Object][]*plan.Item {
	mayUpdate := func(it *plan.Item) bool { return pass.IsUpdate(it) || it.Action == action.Wait }
	updates := map[Object][]*plan.Item{}
	for _, u := range plans {
		if u.run.Refused || u.run.Verb != record.VerbDeploy {
			continue
		}
		if u.IsLost() {
			break
		}
		for _, it := range lists.Where(u.Stored.Items, mayUpdate) {
			if wasStarted(u.run.ID, it.ID) {
				object := Object{it.Type, it.Physical}
				updates[object] = append(updates[object], it)
			}
		}
	}
	return updates
}

// FirstWrites returns the first field that some items send or record at each path. Later ones show nothing, because the
// live value may by then be the work of an undone run.
func FirstWrites(items []*plan.Item) (first []diff.Field) {
	for _, it := range items {
		isFirst := func(f diff.Field) bool {
			isWrite := f.Changes() || (f.Verdict == diff.Match && f.Edited)
			return isWrite && !slices.ContainsFunc(first, func(earlier diff.Field) bool { return earlier.Path.Overlaps(f.Path) })
		}
		first = append(first, lists.Filter(it.Fields, isFirst)...)
	}
	return first
}

package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"reclaim/engine/action"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
)

// CheckedOrphan is an orphan with all that an answer for it depends on.
type CheckedOrphan struct {
	recovery.Orphan
	Seen    recovery.Sighting
	Removal *plan.Item    // what deleting it would do
	Users   []string      // live resources that still depend on it
	Allowed []action.Kind // the answers that it takes
}

// Name is its name or ID in AWS.
func (o *CheckedOrphan) Name() string { return cmp.Or(o.Seen.Physical, o.Physical) }

// Facts change when an earlier answer must no longer count (S17).
func (o *CheckedOrphan) Facts() string {
	return fmt.Sprintln(o.Seen.State, o.Name(), cmp.Or(o.Record, &record.Record{}).Rev,
		cmp.Or(o.Seen.Finding, &recovery.Finding{}).Facts, cmp.Or(o.Removal, &plan.Item{}).Needs)
}

func (o *CheckedOrphan) ref() record.Ref { return record.Ref{ID: o.ID, Gen: o.Gen} }

// AllOrphans lists the orphans of all stacks. Without check it reads only the store, and allows no answer.
func (a *App) AllOrphans(ctx context.Context, check bool) (all []*CheckedOrphan, _ error) {
	list, err := a.Orphans(ctx, OrphanQuery{})
	if err == nil && check {
		err = a.CheckOrphans(ctx, list, nil)
	}
	if errors.Is(err, record.ErrNoStore) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	byStack := map[record.StackID][]*CheckedOrphan{}
	for _, listed := range list.Orphans {
		o := &CheckedOrphan{Orphan: listed.Orphan}
		all = append(all, o)
		if listed.Seen != nil {
			o.Seen, byStack[o.Stack] = *listed.Seen, append(byStack[o.Stack], o)
		}
	}
	for id, orphans := range byStack {
		state, err := a.State(ctx, id)
		if err != nil {
			return nil, err
		}
		a.planRemovals(ctx, id, orphans)
		allowAnswers(orphans, state.Records)
	}
	return all, nil
}

// planRemovals finds out what deleting each orphan of a stack would cost. A note cannot be planned, so its type decides.
func (a *App) planRemovals(ctx context.Context, id record.StackID, orphans []*CheckedOrphan) {
	records := map[record.Ref]*CheckedOrphan{}
	for _, o := range orphans {
		if o.Record != nil {
			records[o.ref()] = o
			continue
		}
		o.Removal = &plan.Item{ID: o.ID, Physical: o.Name(), Needs: []plan.Grant{plan.GrantChange, plan.GrantDelete}}
		if a.Types.Data(o.Type) != "" {
			o.Removal.Needs = append(o.Removal.Needs, plan.GrantDataLoss)
		}
	}
	if len(records) == 0 {
		return
	}
	c, err := a.PlanRemoval(ctx, id, slices.Collect(maps.Keys(records))...)
	for _, o := range records {
		if err != nil {
			o.Removal = &plan.Item{Action: action.Blocked, Detail: err.Error()}
		} else {
			o.Removal = c.Plan.Item(o.ID, o.Gen)
		}
	}
}

// allowAnswers narrows what each orphan offers by what the rest of its stack needs.
func allowAnswers(orphans []*CheckedOrphan, records []record.Record) {
	orphaned, noteStays, current := map[record.Ref]*CheckedOrphan{}, map[record.Ref]bool{}, map[string]bool{}
	for _, o := range orphans {
		o.Allowed = append(o.Resolutions(&o.Seen), action.Noop, action.Later)
		if o.Record != nil {
			orphaned[o.ref()] = o
		} else if !slices.Contains(o.Allowed, action.Forget) {
			noteStays[o.ref()] = true
		}
	}
	for i := range records {
		r := &records[i]
		current[r.ID] = current[r.ID] || r.Current()
		for _, ref := range r.DependsOn {
			if o := orphaned[ref]; o != nil && orphaned[r.Ref()] == nil {
				o.Users = append(o.Users, r.ID)
			}
		}
	}
	for _, o := range orphans {
		refused := map[action.Kind]bool{
			action.Delete:  o.Removal == nil || !o.Removal.CanRun() || len(o.Users) > 0,
			action.Reclaim: o.Tombstone != nil && current[o.ID],
			action.Forget:  noteStays[o.ref()], // the notes of one version go together
		}
		o.Allowed = slices.DeleteFunc(o.Allowed, func(to action.Kind) bool { return refused[to] })
	}
}

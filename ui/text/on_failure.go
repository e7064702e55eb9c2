package text

import (
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/redact"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// This file tells the user, before "deploy --on-failure rollback" starts, what the rollback would delete and keep.
//
// For example, a deploy creates the security group App, and updates the group Db with a rule that names App. With
// --undo-updates=false, a rollback leaves that update, so it cannot delete App either. The preview lists App under "may
// stay", together with the other new resources that are tied to App.

// OnFailure previews an automatic rollback. losses are the IDs in --allow-data-loss. updatedEarlier are the resources
// that earlier attempts have updated, and that the rollback would revert too.
func (pg Page) OnFailure(p *plan.Plan, schemaOf func(typ string) (*resource.Schema, bool), losses, updatedEarlier []string,
	undoesUpdates bool) string {
	p = redact.Apply(pg.Mask, p)
	mayLose := p.UnusedLosses(losses)
	var deleted, kept, undone []string
	var keptData []*plan.Item
	recreated, leavesGap := deletedFirst(p, undoesUpdates)
	for _, it := range lists.Where(p.Items, (*plan.Item).MayCreate) {
		schema, known := schemaOf(it.Type)
		partOf := slices.IndexFunc(keptData, func(data *plan.Item) bool {
			return known && slices.Contains(it.DependsOn, data.ID) && plan.IsPartOf(schema, it.Access, data.ID, data.Type)
		})
		switch {
		case it.PolicyDelete == record.PolicyRetain:
			kept = append(kept, it.ID+" (DeletionPolicy: Retain)")
		case leavesGap[it]:
			kept = append(kept, it.ID+" (the original is deleted first, so the replacement and its dependencies stay)")
		case partOf >= 0: // It belongs to a resource whose data stays.
			kept = append(kept, it.ID+" (stays with "+keptData[partOf].ID+")")
		case it.PublishesFor() != "" && undoesUpdates: // The plan has no row for it either. It goes with the update.
		case !known || !schema.DeleteLosesData(desiredParams(it)) || slices.Contains(mayLose, it.ID):
			deleted = append(deleted, it.ID)
		case resource.IsCustom(it.Type) || (schema.Revision && undoesUpdates): // only the rollback's own plan can tell
			deleted = append(deleted, it.ID+" (unless that loses data)")
		case it.Asks(plan.ApprovalDataLoss): // A replacement of a resource with data.
			kept = append(kept, it.ID+" (the replacement may have "+schema.Data+")")
			keptData = append(keptData, it)
		default:
			kept = append(kept, it.ID+" (has "+schema.Data+": "+command.Shell(it.FlagsFor(plan.ApprovalDataLoss)...)+")")
			keptData = append(keptData, it)
		}
	}
	for i := range p.Items {
		if it := &p.Items[i]; undoesUpdates && it.Action == action.Update && slices.Contains(mayLose, it.ID) {
			undone = append(undone, it.ID+" (even if the old values lose data)")
		}
	}
	for _, id := range recreated {
		undone = append(undone, id+" (deleted first, so it is created again)")
	}
	for _, id := range updatedEarlier {
		undone = append(undone, id+" (updated by an earlier attempt)")
	}
	table := p.Names()
	w := pg.open()
	w.line(warn, "if a resource fails: rollback"+fateOfUpdates(p, undoesUpdates))
	fates := w.labelledLines(2, len("would be deleted  "))
	fates.add("would be deleted", table.In(strings.Join(deleted, ", ")))
	if tied := tiedToUpdates(p); len(tied) > 0 && !undoesUpdates {
		fates.add("may stay", strings.Join(table.OfEach(tied), ", ")+" (if an updated resource already uses one of them)")
	}
	fates.add("would be kept", table.In(strings.Join(kept, ", ")))
	fates.add("would be undone", table.In(strings.Join(undone, ", ")))
	if !p.Any((*plan.Item).MayCreate) {
		w.para(2, plain, "nothing is deleted: this plan creates nothing")
	}
	return w.String()
}

// deletedFirst returns the logical IDs of the resources that a plan deletes early, and that the rollback creates again.
// leavesGap has the items whose predecessor does not come back, because it had data, or because the rollback only deletes.
func deletedFirst(p *plan.Plan, undoesUpdates bool) (recreated []string, leavesGap map[*plan.Item]bool) {
	leavesGap = map[*plan.Item]bool{}
	neededBy := p.EarlyDeletes()
	for _, it := range lists.Where(p.Items, func(it *plan.Item) bool { return it.CanRun() && neededBy[it] != nil }) {
		if undoesUpdates && !it.Asks(plan.ApprovalDataLoss) {
			recreated = append(recreated, it.ID)
			continue
		}
		leavesGap[it] = true
		leavesGap[neededBy[it]] = leavesGap[neededBy[it]] || neededBy[it].NeedsRoom()
	}
	return recreated, leavesGap
}

// fateOfUpdates says what an automatic rollback does with a plan's updates. It is "" if the plan has none.
func fateOfUpdates(p *plan.Plan, undoesUpdates bool) string {
	switch {
	case !p.Any(func(it *plan.Item) bool { return it.Action == action.Update }):
		return ""
	case undoesUpdates:
		return ", including updates"
	}
	return "; updates stay, because undo-updates is false"
}

// tiedToUpdates returns the new resources that an updated resource depends on, and all new resources that are connected
// to those by dependencies in either direction. A rollback that leaves the update deletes none of them (S24).
func tiedToUpdates(p *plan.Plan) []string {
	created := lists.Where(p.Items, (*plan.Item).BringsNew)
	isNew := map[string]bool{}
	links := map[string][]string{}
	for _, it := range created {
		isNew[it.ID] = it.MayCreate()
		for _, used := range it.DependsOn {
			links[it.ID] = append(links[it.ID], used)
			links[used] = append(links[used], it.ID)
		}
	}
	var reached []string
	for _, it := range lists.Where(p.Items, func(it *plan.Item) bool { return it.Action == action.Update }) {
		reached = append(reached, it.DependsOn...)
	}
	tied := map[string]bool{}
	for i := 0; i < len(reached); i++ {
		if id := reached[i]; isNew[id] && !tied[id] {
			tied[id] = true
			reached = append(reached, links[id]...)
		}
	}
	ids := lists.Map(created, func(it *plan.Item) string { return it.ID })
	return lists.Filter(ids, func(id string) bool { return tied[id] })
}

// desiredParams returns the template's values for an item's new object. The item of a replacement has them only in its fields.
func desiredParams(it *plan.Item) value.Map {
	params := it.Desired
	for _, f := range it.Fields {
		if name := f.Path.Top(); name == string(f.Path) {
			params = params.With(name, f.Desired)
		}
	}
	return params
}

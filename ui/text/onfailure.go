package text

import (
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// OnFailure previews an automatic rollback. losses are the IDs in --allow-data-loss.
func (pg Page) OnFailure(p *plan.Plan, schemaOf func(typ string) (*resource.Schema, bool), losses []string, undoesUpdates bool) string {
	mayLose := p.UnusedLosses(losses)
	var deleted, kept, lossy []string
	for _, it := range lists.Where(p.Items, (*plan.Item).MayCreate) {
		schema, known := schemaOf(it.Type)
		switch {
		case it.PolicyDelete == record.PolicyRetain:
			kept = append(kept, it.ID+" (DeletionPolicy: Retain)")
		case it.Order == plan.DeleteFirst || len(it.DeletesFirst) > 0:
			kept = append(kept, it.ID+" (its old one is deleted first, so it stays with all that it uses)")
		case !known || !schema.DataBearing || slices.Contains(mayLose, it.ID):
			deleted = append(deleted, it.ID)
		case resource.IsCustom(it.Type) || (schema.Revision && undoesUpdates): // only the rollback's own plan can tell
			deleted = append(deleted, it.ID+" (unless that loses data)")
		case it.Asks(plan.GrantDataLoss):
			kept = append(kept, it.ID+" (the new one may have "+schema.Data+")")
		default:
			kept = append(kept, it.ID+" (has "+schema.Data+": "+command.Shell(it.Approval(plan.GrantDataLoss)...)+")")
		}
	}
	for i := range p.Items {
		if it := &p.Items[i]; undoesUpdates && it.Action == action.Update && slices.Contains(mayLose, it.ID) {
			lossy = append(lossy, it.ID+" (even if the old values lose data)")
		}
	}
	w := pg.open()
	w.line(warn, "if a resource fails: rollback")
	w.facts(2, 10).add("deleted", strings.Join(deleted, ", "))
	w.facts(2, 10).add("kept", strings.Join(kept, ", "))
	w.facts(2, 10).add("undone", strings.Join(lossy, ", "))
	if len(deleted)+len(kept) == 0 {
		w.para(2, plain, "nothing is deleted: this plan creates nothing")
	}
	return w.String()
}

// HowRollbacksWork follows the last OnFailure of a deploy.
func (pg Page) HowRollbacksWork(undoesUpdates bool) string {
	w := pg.open()
	updates := "Updates stay, unless you add --undo-updates."
	if undoesUpdates {
		updates = "It also undoes this run's updates, unless that needs an approval of its own. " +
			"It skips what an earlier run has also changed since the last complete deploy."
	}
	w.para(2, plain, "A rollback deletes what this run has created, newest first, and goes back to replaced resources that nothing has left yet. "+updates)
	return w.String()
}

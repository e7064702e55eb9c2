package text

import (
	"slices"
	"strings"

	"reclaim/engine/command"
	"reclaim/engine/plan"
)

// OnFailure previews an automatic rollback. dataOf names a type's data, or "". losses are the IDs whose data may be deleted.
func (pg Page) OnFailure(p *plan.Plan, dataOf func(typ string) string, losses []string) string {
	w := pg.open()
	var made, kept []string
	for i := range p.Items {
		it := &p.Items[i]
		if it.Action != plan.Create && it.Action != plan.Replace && it.Action != plan.Wait {
			continue
		}
		if data := dataOf(it.Type); data != "" && !slices.Contains(losses, it.ID) {
			kept = append(kept, it.ID+" (has "+data+": "+command.Shell(it.Approval(plan.GrantDataLoss)...)+")")
		} else {
			made = append(made, it.ID)
		}
	}
	w.line(w.paint(warn, "if a resource fails: rollback"))
	say := func(label string, list []string) {
		if len(list) > 0 {
			w.labelled(2, 10, label, strings.Join(list, ", "), plain)
		}
	}
	say("deleted", made)
	say("kept", kept)
	if len(made)+len(kept) == 0 {
		w.line("  nothing: this plan creates nothing")
	}
	w.para(2, plain, "A rollback deletes what this run has created, newest first, and goes back to replaced resources that still exist. "+
		"It does not undo updates or deletions.")
	return w.String()
}

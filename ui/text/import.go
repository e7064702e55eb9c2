package text

import (
	"strings"

	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/words"
	"reclaim/ui/text/clean"
)

// Import is the review of a take-over. p is the plan of the first deploy after it, or nil if the resources are recorded already.
func (pg Page) Import(stack record.StackID, p *plan.Plan, files []string, letsGo bool) string {
	w := pg.open()
	w.para(0, bold, "import "+stack.String()+" from CloudFormation")
	if p == nil {
		w.line("Its resources are already recorded.")
	} else {
		w.labelled(0, 10, "template", strings.Join(files, ", "), plain)
		w.imported(p)
	}
	if letsGo {
		w.para(0, plain, "CloudFormation's stack will be deleted. All its resources stay.")
	}
	w.line()
	return w.String()
}

func (w *page) imported(p *plan.Plan) {
	var rows [][]string
	for _, it := range p.Items {
		rows = append(rows, []string{clean.Clean(it.ID), clean.Clean(words.Noun(it.Type)), clean.Clean(it.There())})
	}
	w.line()
	w.table(2, rows)
	w.line()
	if p.Counts()[plan.Noop] < len(p.Items) {
		w.line("The next deploy would do this:")
		w.line(w.Plan(p, nil))
		return
	}
	for _, note := range p.Notes {
		w.para(0, warn, note)
	}
	w.line(Plural(len(rows), "resource", "resources") + " to take over. A deploy would change nothing.")
}

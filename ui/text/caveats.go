package text

import (
	"fmt"

	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// listedCaveats is how many caveats a result lists before it only counts the rest.
const listedCaveats = 5

// caveats lists what a run leaves to do. stack is "" unless the command has several stacks.
func (w *page) caveats(stack string, caveats []plan.Caveat) {
	listed := caveats
	if !w.All {
		listed = caveats[:min(len(caveats), listedCaveats)]
	}
	for _, c := range listed {
		w.remark("caveat: " + words.Join(": ", stack, w.Names.In(words.Join(": ", c.ID, c.Message))))
	}
	if rest := len(caveats) - len(listed); rest > 0 {
		w.remark(fmt.Sprintf("caveat: and %d more; --json lists all", rest))
	}
}

// storedCaveats lists the caveats of a past run. p is its plan, and may be nil.
func (w *page) storedCaveats(caveats []record.Caveat, p *plan.Plan) {
	if len(caveats) == 0 {
		return
	}
	var table *names.Table
	if p != nil {
		table = p.Names()
	}
	w.section(plain, "caveats")
	for _, c := range caveats {
		w.para(2, warn, table.In(words.Join(": ", c.ID, c.Message)))
	}
}

// unlessCaveats returns the tone of a line that counts caveats: t if there are none.
func unlessCaveats(t tone, caveats int) tone {
	if caveats > 0 {
		return warn
	}
	return t
}

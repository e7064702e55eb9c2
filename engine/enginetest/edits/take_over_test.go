//go:build long

package edits

import (
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/repair"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// takeOverAgain drops the record of one resource, and deploys the same template with --take-over. The number chooses
// the resource. It does nothing unless the last deploy was whole.
func (pl *player) takeOverAgain(number int) {
	if len(pl.tried) != 1 || pl.stack.IsZero() {
		return
	}
	t := pl.tried[0]
	records := pl.records(pl.stack)
	fitting := lists.Filter(records, func(rec record.Record) bool {
		r := t.find(rec.ID)
		isUsed := slices.ContainsFunc(t, func(user resource) bool { return slices.Contains(user.uses(0), rec.ID) })
		return r != nil && r.kind.name != "Custom" && !r.isPublication() && !isUsed
	})
	hasOnlyCurrent := len(records) == len(t)
	if len(fitting) == 0 || !hasOnlyCurrent {
		return
	}
	chosen := fitting[number%len(fitting)]
	pl.note("  %s is forgotten, and taken over", chosen.ID)
	pl.forget(chosen.ID)
	pl.good = nil
	pl.takeOvers = []string{chosen.ID + "=" + chosen.Physical}
	pl.deploy(t, mishap{}, nil, nil)
	pl.takeOvers = nil
}

func (w *world) forget(id string) {
	p := w.start()
	defer p.end()
	forgetting := must(p.Repair.PrepareForget(p.ctx, repair.ForgetRequest{Stack: w.stack, ID: id}))
	w.noteResult(must(p.Repair.Forget(p.ctx, forgetting, prepare.Control{})))
}

package deploy

import (
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// relabel gives the records of unchanged resources their construct paths, in one commit. Whatever works without a template needs
// them: names on the screens, and what reclaim.yaml ignores by path.
func (d *deployment) relabel(ctx context.Context) {
	if !d.journal.wrote.Load() && !d.req.Plan.Unchanged() {
		return // A run that was refused leaves the records as they are.
	}
	var changes []change
	for i := range d.part.Items {
		it := &d.part.Items[i]
		if it.Construct == "" {
			continue
		}
		if r := d.records.Generation(it.Ref()); r != nil && it.Relabels(r) {
			r.Construct = it.Construct
			changes = append(changes, change{rec: r, step: record.StepPersist(r.ID), why: words.ItsConstruct.With().String()})
		}
	}
	if len(changes) > 0 && d.halt.stopped() == nil {
		_ = d.journal.commit(ctx, changes...) // A failure halts the run, which reports it.
	}
}

// needsRelabel reports whether relabel would write a record.
func needsRelabel(v record.View, p *plan.Plan) (bool, error) {
	if !p.Any(func(it *plan.Item) bool { return it.Construct != "" }) {
		return false, nil
	}
	records, _, err := v.Records(p.Stack)
	find := p.Finder()
	return slices.ContainsFunc(records, func(r record.Record) bool {
		it := find(r.ID, r.Gen)
		return it != nil && it.Relabels(&r)
	}), err
}

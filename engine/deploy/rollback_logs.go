package deploy

import (
	"context"
	"fmt"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// A release has raised a log group's retention from 3 to 90 days. Undoing that would delete logs, so without
// --allow-data-loss the rollback leaves the group as it is, and continues (S91). If the release has also given the
// group a new KMS key from another stack, that stack's rollback must not delete the key. This file finds such objects.

// findUsedByLogs finds the generations, such as keys, that the clean-up must keep for the log groups of the release's
// other stacks. It searches the records for ARNs, because the stored uses lack the values that pass through SSM.
func (d *deployment) findUsedByLogs(ctx context.Context) error {
	leaving := d.leaving()
	d.others.usedByLogs = map[record.Ref]string{}
	return d.env.Store.Read(ctx, func(v record.View) error {
		for _, name := range d.req.Others {
			records, _, err := v.Records(record.StackID{Name: name, Scope: d.stack.Scope})
			if err != nil {
				return fmt.Errorf("read the log groups of %s: %w", name, err)
			}
			groups := lists.Where(records, d.isLogGroup)
			for _, r := range leaving {
				if group := firstWithARNOf(groups, r); group != nil {
					d.others.usedByLogs[r.Ref()] = plan.Qualified(name, group.ID)
				}
			}
		}
		return nil
	})
}

func (d *deployment) isLogGroup(r *record.Record) bool {
	provider, isKnown := d.env.Cloud.Provider(r.Type)
	return isKnown && provider.Schema().ContainsLogs
}

// firstWithARNOf returns the first of the records whose params contain an ARN of used, or nil.
func firstWithARNOf(records []*record.Record, used *record.Record) *record.Record {
	arns := state.Identifiers(state.IdentifiersOf(used).ARNs())
	for _, r := range records {
		if arns.In(value.OfMap(r.Params)) {
			return r
		}
	}
	return nil
}

package approve

import (
	"context"

	"reclaim/engine/planner/pass"
)

// This file has the approvals that depend on who plans, and so are outside the fingerprint (S94). For example, ana has
// published a version from her branch. In her checkout --yes removes that version, and in yours it does not.

// ChooseRevisions applies the user's setting to the superseded revisions.
func ChooseRevisions(d *pass.Draft) { d.Plan.ChooseRevisions(d.Request.Revisions) }

// MarkOverwrites marks the items that would overwrite a run which the user's checkout lacks.
func MarkOverwrites(ctx context.Context, d *pass.Draft) error {
	if d.Request.Lineage == nil {
		return nil
	}
	notes, err := d.Request.Lineage.MarkOverwrites(ctx, d.Plan)
	d.Plan.Note(notes...)
	return err
}

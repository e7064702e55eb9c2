package planner

import "context"

// This file has the approvals that depend on who plans, and so are outside the fingerprint (S94). For example, ana has
// published a version from her branch. In her checkout --yes removes that version, and in yours it does not.

// chooseRevisions applies the user's setting to the superseded revisions.
func (m *maker) chooseRevisions() { m.plan.ChooseRevisions(m.opts.Revisions) }

// markOverwrites marks the items that would overwrite a run which the user's checkout lacks.
func (m *maker) markOverwrites(ctx context.Context) error {
	if m.opts.Lineage == nil {
		return nil
	}
	notes, err := m.opts.MarkOverwrites(ctx, m.plan)
	m.plan.Note(notes...)
	return err
}

package app

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/action"
	"reclaim/engine/deploy"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/ui/text"
)

// A note (record.Tombstone) is what the store keeps of a resource that the user let go.

// NoteCheck says what AWS has for the notes of one version of a resource.
type NoteCheck struct {
	Notes     []text.Orphan
	Found     *recovery.Orphan // the note whose resource exists, or nil
	Droppable bool             // no note has a resource that is known to be ours
	Stranger  bool             // a resource that is not proven to be ours has the name now
}

// CheckNotes asks AWS about the notes of one version of a resource.
func (a *App) CheckNotes(ctx context.Context, notes []text.Orphan) (*NoteCheck, error) {
	w, err := a.connect(ctx, notes[0].Stack)
	if err != nil {
		return nil, err
	}
	c := &NoteCheck{Notes: notes, Droppable: true}
	for i := range notes {
		note := &notes[i]
		if err := a.checkOrphan(ctx, w, note, &OrphanQuery{}); err != nil {
			return nil, err
		}
		offered := note.Resolutions(note.Seen)
		if slices.Contains(offered, action.Reclaim) {
			c.Found = &note.Orphan
		}
		c.Droppable = c.Droppable && slices.Contains(offered, action.Forget)
		c.Stranger = c.Stranger || note.Seen.State == recovery.SightAnother
	}
	return c, nil
}

// Refuse returns the error for a choice that the check does not allow.
func (c *NoteCheck) Refuse(to action.Kind) error {
	note, next := c.Notes[0], ""
	if len(note.Next) > 0 {
		next = ". Next: " + note.Next[0]
	}
	return Blocked("cannot %s %s: %s. Nothing was changed%s", to, note.ID, strings.TrimSuffix(note.Seen.Summary, "."), next)
}

// Drop prepares the notes for Forget.
func (c *NoteCheck) Drop() *Forgetting {
	var notes []record.Tombstone
	for _, note := range c.Notes {
		notes = append(notes, *note.Tombstone)
	}
	f := forgettingNotes(c.Notes[0].Stack, notes)
	f.request.Why = "checked: it is gone"
	if c.Stranger {
		f.request.Why = "checked: nothing proves that the resource with its name is yours"
	}
	return f
}

// CheckKeepable fails if the stack has a newer resource with the note's logical ID.
func (a *App) CheckKeepable(ctx context.Context, note *recovery.Orphan) error {
	state, err := a.Records(ctx, note.Stack)
	if r := (&plan.State{Records: state.Records}).Index().Current(note.ID); r != nil {
		return Blocked("the stack has a newer %s (version %d), so this one can only be deleted. Nothing was changed", note.ID, r.Gen)
	}
	return err
}

// Restore turns a note back into a record.
func (a *App) Restore(ctx context.Context, note *recovery.Orphan, ctl Control) (Result, error) {
	w, err := a.connect(ctx, note.Stack)
	if err != nil {
		return Result{}, err
	}
	return execute(ctx, a, w, ctl, deploy.Restore, deploy.RestoreRequest{Tombstone: *note.Tombstone, Who: a.Who()})
}

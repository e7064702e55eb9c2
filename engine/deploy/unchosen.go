package deploy

import (
	"context"
	"slices"

	"reclaim/engine/action"
	"reclaim/engine/event"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/verdict"
)

// keepUnchosen leaves a tombstone for each object with our marks that the operator passed over, so that orphans lists it.
// It runs before the reclaim, because no verdict names these objects afterwards.
func (t *task) keepUnchosen(ctx context.Context) ending {
	d := t.decision
	if d == nil || d.Choice != action.Reclaim || d.Physical == "" ||
		d.Verdict != string(verdict.Ambiguous) && d.Verdict != string(verdict.OtherAttempt) || !t.provider.Schema().Taggable() {
		return proceed
	}
	if end := t.mayContinue(ctx, 0); end.ended() {
		return end
	}
	s, err := t.observe(ctx)
	if err != nil {
		return failed(err)
	}
	f := s.Finding
	if f != nil && f.Verdict == verdict.Unknown {
		return ending{event.Unsure, f.Summary}
	}
	if f == nil || f.Rev != d.Rev || f.Facts != d.Facts {
		return proceed // reconcile reports the void decision
	}
	if _, offered := f.Option(d.Choice, d.Physical); !offered {
		return proceed
	}
	for _, c := range f.Candidates {
		nonce := c.Owner[resource.TagNonce]
		marked := c.Owner[resource.TagStore] == t.stores[0] || nonce != "" && slices.Contains(s.Record.Nonces(), nonce)
		if !marked || c.Physical == d.Physical || c.Strike != "" || c.Observation == nil {
			continue
		}
		tomb := record.Tombstone{Stack: t.stack, ID: f.ID, Type: f.Type, Nonces: []string{}, Key: c.Observation.Key, Identity: c.Identity,
			Nonce: nonce, Why: record.WhyNotChosen, Who: d.Who, At: t.env.Clock.Now().UTC()}
		if err := t.journal.addTombstone(ctx, tomb, t.step(record.StepPersist(f.ID)+":unchosen", c.Physical)); err != nil {
			return t.writeFailed(err)
		}
	}
	return proceed
}

// addTombstone writes a tombstone unless its object has one. It gets its own generation, so that --gen can name it.
func (j *journal) addTombstone(ctx context.Context, tomb record.Tombstone, step record.Step) error {
	if slices.ContainsFunc(j.tombstones(), func(t record.Tombstone) bool { return t.ID == tomb.ID && t.Key.Equal(tomb.Key) }) {
		return nil
	}
	tomb.Gen = j.lastGen(tomb.ID) + 1
	if err := j.st.Write(ctx, j.fence, func(tx record.Tx) error { return tx.PutTombstone(tomb, step) }); err != nil {
		return err
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	j.tombs, j.last[tomb.ID] = append(j.tombs, tomb), tomb.Gen
	return nil
}

package deploy

import (
	"context"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/event"
	"reclaim/engine/model/value"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// A security group admits a contractor from {{resolve:secretsmanager:address}}, and the template drops that rule. The
// record has only the reference, so the update resolves it to learn which rule to revoke. If the secret has been rotated
// or deleted since, no live rule matches. Reclaim must not guess (S26), so the user has to revoke the rule.

// resolveDroppedEntries finds the live entries of shared lists that came from references which the template has
// dropped, and makes the update remove them. It blocks the update if such an entry may exist but cannot be identified.
func (t *task) resolveDroppedEntries(ctx context.Context, s *decide.Subject, u *preparedUpdate) ending {
	for _, e := range s.ReferencedEntries() {
		name := e.List.Name
		if !e.IsDropped && !slices.Contains(u.written, name) {
			continue
		}
		u.trustRemovalsFrom(name)
		resolved, err := t.withSecrets(ctx, value.Map{name: e.Recorded})
		entry := resolved[name]
		if err == nil && s.HasEntry(e.List, entry) {
			if e.IsDropped && !s.IsEntryOfOthers(e.List, entry) {
				u.dropped = u.dropped.With(name, value.ListOf(append(slices.Clip(u.dropped[name].Items()), entry)...))
				u.written = union(u.written, []string{name})
			}
			continue
		}
		switch {
		case t.isUnrotated(ctx, s, name), !s.HasStrayEntry(e, u.resolved):
			// Somebody has removed the entry already.
		case !e.IsDropped:
			u.caveats = slices.CompactFunc(append(u.caveats, words.RotatedEntryStays.With(name)), words.Message.Equal)
		case !s.IsKeptByFlag():
			why := words.Messages{words.DroppedEntryUnknown.With(name, command.Shell(command.DriftKeep.Flag(), s.ID))}
			if err != nil {
				why = append(why, words.DroppedEntryUnread.With(err))
			}
			return ends(event.Blocked, why)
		}
	}
	return proceed
}

// isUnrotated reports whether the references in a recorded param still resolve to the values that were sent.
func (t *task) isUnrotated(ctx context.Context, s *decide.Subject, param string) bool {
	resolved, err := t.withSecrets(ctx, value.Map{param: s.Record.Params[param]})
	return err == nil && s.Record.Resolved[param] == t.secretHash(resolved[param])
}

// trustRemovalsFrom keeps the read after the write from judging the removal of referenced entries from a list. A
// comparison pairs a reference with any similar entry, so somebody else's entry would look like one that has stayed.
func (u *preparedUpdate) trustRemovalsFrom(list string) {
	u.Fields = slices.Clone(u.Fields)
	for i := range u.Fields {
		f := &u.Fields[i]
		if f.Verdict == diff.Removed && f.Path.Top() == list && f.Recorded.HasSecret() {
			f.IfUnchanged = diff.Harmless
		}
	}
}

// withDropped returns the recorded params of a change with the resolved entries that the update removes.
func (u *preparedUpdate) withDropped(recorded value.Map) value.Map {
	for name, entries := range u.dropped {
		recorded = recorded.With(name, value.ListOf(slices.Concat(recorded[name].Items(), entries.Items())...))
	}
	return recorded
}

package deploy

import (
	"context"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A security group admits a contractor from {{resolve:secretsmanager:address}}, and the template drops that rule. The
// record has only the reference, so the update resolves it to learn which rule to revoke. If the secret has been rotated
// or deleted since, the hash in Record.SentEntries identifies the rule. If that fails too, as with the record of an earlier
// version, Reclaim must not guess (S26), so the user has to revoke the rule.

// resolveDroppedEntries finds the live entries of shared lists that came from references which the template has
// dropped, and makes the update remove them. It blocks the update if such an entry may exist but cannot be identified.
func (t *task) resolveDroppedEntries(ctx context.Context, s *decide.Subject, u *preparedUpdate) ending {
	for _, e := range s.ReferencedEntries() {
		name := e.List.Name
		if !e.IsDropped && !slices.Contains(u.written, name) {
			continue
		}
		u.trustRemovalsFrom(name)
		u.drop(s, e.List, s.RotatedEntries(e.List, u.resolved)...)
		resolved, err := t.withSecrets(ctx, value.Map{name: e.Recorded})
		entry := resolved[name]
		if err == nil && s.HasEntry(e.List, entry) {
			if e.IsDropped && !s.IsEntryOfOthers(e.List, entry) {
				u.drop(s, e.List, entry)
			}
			continue
		}
		switch {
		case t.isUnrotated(ctx, s, name), !s.HasStrayEntry(e, u.withDropped(u.resolved)):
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

// drop makes the update remove entries of a list.
func (u *preparedUpdate) drop(s *decide.Subject, list *resource.Field, entries ...value.Value) {
	for _, entry := range entries {
		dropped := u.dropped[list.Name].Items()
		if !diff.HasMember(list, dropped, entry, s.Sealer) {
			u.dropped = u.dropped.With(list.Name, value.ListOf(append(slices.Clip(dropped), entry)...))
			u.written = union(u.written, []string{list.Name})
		}
	}
}

// noteSentSecrets stores the hashes of the referenced secrets in the params that a write has sent.
func (t *task) noteSentSecrets(rec *record.Record, desired, resolved value.Map, written []string) {
	rec.Resolved = t.secretHashes(desired, resolved, written, rec.Resolved)
	entries := value.Map{}
	for name := range rec.Resolved {
		list := t.provider.Schema().Param(name)
		switch {
		case list == nil || !list.Shared:
		case slices.Contains(written, name):
			entries[name] = t.env.Sealer.Seal(value.ListOf(lists.Filter(resolved[name].Items(), value.Value.HasSecret)...))
		case rec.SentEntries[name].IsSet():
			entries[name] = rec.SentEntries[name]
		}
	}
	rec.SentEntries = entries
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

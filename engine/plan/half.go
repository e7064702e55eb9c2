package plan

import (
	"slices"

	"reclaim/engine/action"
	"reclaim/engine/command"
	"reclaim/engine/diff"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

// incomplete offers both ways to finish a half-made object: an update, or an approved replacement.
func (s Subject) incomplete(it *Item, why string) {
	if why == "" || it.Action == action.Blocked {
		return
	}
	it.Incomplete = why
	if !it.Why.Has(words.HalfMadeKept) {
		it.explain(slices.Concat(words.Facts{words.HalfMade.With(why)}, it.Why)...)
	}
	if it.Action != action.Update {
		return
	}
	flags := it.Approval(GrantDeleteFirst)
	if s.Loss() != "" {
		flags = append(flags, it.Approval(GrantDataLoss)...)
	}
	it.also(words.HalfMadeAgain.With(command.Shell(flags...)))
}

// marks returns the ownership tags that a half-made object lacks, or nil if it has them or no call can add them.
func (s Subject) marks(obs *resource.Observation) resource.Tags {
	schema, r := s.Provider.Schema(), s.Record
	if r == nil || r.Incomplete == "" || r.Intent == nil || obs.Owner == nil || obs.Owner[resource.TagNonce] == r.Intent.Nonce {
		return nil
	}
	if f := schema.Param(schema.TagParam); f == nil || f.Mode != resource.Mutable {
		return nil
	}
	return recovery.Marks(s.Stores[0], s.Stack, s.ID, r.Intent.Nonce)
}

// AsFound returns the sent params as a half-made object has them. They identify it until it is complete.
func AsFound(in *record.Intent, obs *resource.Observation) value.Map {
	out := value.Map{}
	for name, sent := range in.Params {
		if v, ok := obs.Params[name]; ok {
			//seed:half-made-secret
			if sent.HasHash() || sent.HasReference() { // the read has the secret in plain text
				v = sent
			}
			out[name] = v
		}
	}
	return out
}

// perhaps lists the changed fields for which only the service knows whether they need a replacement.
func perhaps(schema *resource.Schema, fields []diff.Field) []value.Path {
	maybe := maybeMutable("", schema.Params)
	var out []value.Path
	for _, f := range fields {
		written := f.Verdict == diff.Differs || f.Verdict == diff.Changed || f.Verdict == diff.Removed || f.Verdict == diff.Unknown
		if written && !f.Immutable && slices.ContainsFunc(maybe, func(p value.Path) bool { return f.Path.Within(p) || p.Within(f.Path) }) {
			out = append(out, f.Path)
		}
	}
	return out
}

func maybeMutable(at value.Path, fields []resource.Field, above ...*resource.Field) []value.Path {
	var out []value.Path
	for i := range fields {
		f := &fields[i]
		if f.Mode == resource.MaybeMutable {
			out = append(out, at.Child(f.Name))
		} else if f.Type == resource.TObject && !slices.Contains(above, f) { // a type may contain itself
			out = append(out, maybeMutable(at.Child(f.Name), f.Fields, append(above, f)...)...)
		}
	}
	return out
}

// Perhaps says why the item may turn out to be a replacement. It is zero otherwise.
func (i *Item) Perhaps() words.Fact {
	if len(i.MaybeReplace) == 0 {
		return words.Fact{}
	}
	if resource.IsCustom(i.Type) {
		return words.CustomMaybeNew.With()
	}
	if slices.ContainsFunc(i.Fields, func(f diff.Field) bool { return f.Verdict == diff.Unknown && slices.Contains(i.MaybeReplace, f.Path) }) {
		return words.MaybeUnknown.With(paths(i.MaybeReplace))
	}
	return words.MaybeRefused.With(paths(i.MaybeReplace))
}

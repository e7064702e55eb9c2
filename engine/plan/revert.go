package plan

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
)

// dropRefusedCreate drops a create that the service always refused and that the template no longer asks for. It becomes Void.
// The generation that it was to replace becomes the subject again. Without one, a new name or type starts from no record.
func (s *Subject) dropRefusedCreate(ctx context.Context, env Env) error {
	r, schema := s.Record, s.Provider.Schema()
	if !s.Wanted || !r.Refused() || s.Finding.Verdict != verdict.NotCreated ||
		value.DigestMap(r.Intent.Params) == value.DigestMap(s.Sealer.SealMap(s.Desired)) {
		return nil
	}
	moved := s.changedSinceIntent() != ""
	back := *s
	back.Void, back.Record, back.Finding = r, nil, nil
	if i := slices.IndexFunc(s.Retired, func(o record.Record) bool { return o.Gen == r.Intent.Replaces && o.Status == record.Retired }); i >= 0 {
		old := s.Retired[i]
		back.Record, back.Retired = &old, slices.Delete(slices.Clone(s.Retired), i, i+1)
		if name := PinnedName(&old, schema); s.Generated && name != "" {
			back.rename(name)
		}
	} else if !moved {
		return nil
	}
	if err := Observe(ctx, env, &back); err != nil {
		return err
	}
	if it := Decide(back); moved || back.Look.Err != nil || it.Action == action.Update && len(it.MaybeReplace) == 0 {
		*s = back
	}
	return nil
}

// replacedAtKey returns the replaced generation whose key the template names, or nil.
func (s Subject) replacedAtKey() *record.Record {
	key, ok := s.Provider.Schema().KeyOf(s.Desired, s.Look.Machine)
	if !ok || s.Generated {
		return nil
	}
	i := slices.IndexFunc(s.Retired, func(r record.Record) bool { return r.Type == s.Provider.Schema().Type && key.Equal(r.Key) })
	if i < 0 {
		return nil
	}
	return &s.Retired[i]
}

// replacedAtNewKey returns the replaced generation whose object has the new key, or nil.
func (s Subject) replacedAtNewKey() *record.Record {
	obs, schema := s.Next.Obs, s.Provider.Schema()
	i := slices.IndexFunc(s.Retired, func(r record.Record) bool {
		return r.Type == schema.Type && r.Physical == schema.Physical(obs.Key) && !r.Identity.Differs(obs.Identity)
	})
	if i < 0 {
		return nil
	}
	return &s.Retired[i]
}

// rollbackAdvice explains how to return to a replaced generation. A create would collide with it (S23).
func (s Subject) rollbackAdvice(old *record.Record) words.Fact {
	if old.Status == record.Deleting {
		return words.OldOneHalfDeleted.With(old.Physical)
	}
	run := "RUN"
	if in := s.Record.Made(); in != nil {
		run = cmp.Or(in.Maker(), run)
	}
	if s.State != nil && s.State.outlasts(run, s.Record, map[record.Ref]bool{}) {
		return s.forgetAdvice(old)
	}
	return words.OldOneInTheWay.With(old.Physical, s.Flags.Line("rollback", run))
}

// outlasts reports whether a rollback of run would leave a record, or something that uses it (S23, S24).
func (s *State) outlasts(run string, r *record.Record, seen map[record.Ref]bool) bool {
	seen[r.Ref()] = true
	for i := range s.Records {
		o := &s.Records[i]
		if o.ID == r.ID || seen[o.Ref()] || !s.Uses(o, r.Ref()) {
			continue
		}
		in, u := o.Made(), UndoOf(run, o, s.Records)
		if in == nil || in.Maker() != run || u.Later > 0 || o.DeletionPolicy == record.PolicyRetain ||
			in.Replaces > 0 && (u.Old == nil || u.Old.Status == record.Deleting) || s.outlasts(run, o, seen) {
			return true
		}
	}
	return r.Origin == record.Presumed
}

// forgetAdvice is the way back once dependents have moved: without the new record, the replaced one is current again.
func (s Subject) forgetAdvice(old *record.Record) words.Fact {
	return words.BackByForgetting.With(old.Physical, s.forgetCommand(), s.Record.Physical)
}

package plan

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

// goBack gives up a create that the service refused each time, so that nothing was made, where config does not want that object any more. Void
// is what is given up then. A generation that it was to replace is the subject again, and whether config wants that as it is, or yet
// another, is for the decision to say. Where there is none, and config names another place or type, nothing is recorded any more.
func (s *Subject) goBack(ctx context.Context, env Env) error {
	r, schema := s.Record, s.Provider.Schema()
	if !s.Wanted || !r.Refused() || s.Finding.Verdict != recovery.VerdictNotCreated || value.DigestMap(r.Intent.Params) == value.DigestMap(s.Sealer.SealMap(s.Desired)) {
		return nil
	}
	moved := s.movedIntent() != ""
	back := *s
	back.Void, back.Record, back.Finding = r, nil, nil
	if i := slices.IndexFunc(s.Retired, func(o record.Record) bool { return o.Gen == r.Intent.Replaces && o.Status == record.Retired }); i >= 0 {
		old := s.Retired[i]
		back.Record, back.Retired = &old, slices.Delete(slices.Clone(s.Retired), i, i+1)
		if name := PinnedName(&old, schema); s.Generated && name != "" {
			back.Name, back.Desired = name, s.Desired.With(schema.Name.Param, value.Of(name))
		}
	} else if !moved {
		return nil
	}
	if err := Observe(ctx, env, &back); err != nil {
		return err
	}
	if it := Decide(back); moved || back.Look.Err != nil || it.Action == Update && len(it.MaybeReplace) == 0 {
		*s = back
	}
	return nil
}

// wantsBack is the replaced generation at the place that config names, nil when there is none.
func (s Subject) wantsBack() *record.Record {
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

// formerly is the retired generation whose object is at the place that a new one would have; nil when the object is another's.
func (s Subject) formerly() *record.Record {
	obs, schema := s.Next.Obs, s.Provider.Schema()
	i := slices.IndexFunc(s.Retired, func(r record.Record) bool {
		same, known := r.Identity.Same(obs.Identity)
		return r.Type == schema.Type && r.Physical == schema.Physical(obs.Key) && (same || !known)
	})
	if i < 0 {
		return nil
	}
	return &s.Retired[i]
}

// wayBack says how to go back to a generation that was replaced: not by making it anew beside itself, but by the rollback that
// makes it current again (SAFETY S23); or it goes, as the replacement meant it to. One whose deletion was begun only goes.
func (s Subject) wayBack(old *record.Record) words.Fact {
	if old.Status == record.Deleting {
		return words.OldOneHalfDeleted.With(old.Physical)
	}
	run := "RUN"
	if in := s.Record.Made(); in != nil {
		run = cmp.Or(in.Maker(), run)
	}
	return words.OldOneInTheWay.With(old.Physical, s.Flags.Line("rollback", run))
}

package deploy

import (
	"context"
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// observe resolves the desired params and reads the object.
func (t *task) observe(ctx context.Context) (plan.Subject, error) {
	rec := t.record()
	s, err := t.subject(ctx, rec)
	if err != nil {
		return s, err
	}
	t.phase("look", "", time.Time{})
	s.Prefetched, t.lastRead = t.lastRead, nil
	err = t.refresh(ctx, &s)
	if rec != nil && rec.CreatedBy != t.lock.Execution {
		t.withSlot(func() { s.CheckParents(ctx, t.env.forPlan(), t.recordedHere) })
	}
	broken := s.Look.Obs != nil && s.Look.Obs.Failed && t.planned.Incomplete != "" && !t.acted // a new one that fails too is kept
	s.Remake = rec != nil && (rec.Incomplete != "" || broken) && slices.Contains(t.grants, plan.GrantDeleteFirst)
	t.drainExpired(s.Look.Err)
	if s.Void != nil {
		s.Inside = t.keptChildren(s.Record)
	}
	return s, err
}

// recordedHere reports whether this run created, took over or changed the object that now has an earlier record's key.
func (t *task) recordedHere(earlier *record.Record) bool {
	r := t.journal.current(earlier.ID)
	return r != nil && r.Seq != earlier.Seq && r.Claim == earlier.Claim
}

// subject returns what is wanted and recorded now.
func (t *task) subject(ctx context.Context, rec *record.Record) (plan.Subject, error) {
	s := plan.NewSubject(t.env.forPlan(), t.stack, t.atStart, t.planned.ID, t.provider)
	s.Record, s.LastGen, s.Retired = rec, t.journal.lastGen(s.ID), t.journal.replacedGenerations(s.ID)
	s.NewName, s.Adopt, s.Fixed, s.Preflight = t.newName, t.adopt, t.fixed, true
	if c := t.journal.current(t.planned.ID); c != nil && rec != nil {
		s.Current = c.Gen == rec.Gen
	}
	if t.undo != "" && rec != nil {
		s.Undo = plan.UndoOf(t.undo, rec, t.journal.generations(rec.ID))
	}
	if t.wanted != nil {
		res, err := t.wanted.resolve(ctx, rec)
		if err != nil {
			return s, err
		}
		if !t.recovers {
			s.Template = t.lock.Template
		}
		s.Wanted, s.Resolved, s.InPlace = true, res, t.wanted.inPlace
		s.DependsOn, s.Policies, s.Refs = t.wanted.dependsOn, t.wanted.policies, t.refs(t.wanted.dependsOn)
	}
	s.Inside, s.Nests = t.keptChildren(rec), t.nests
	s.RemovedFirst = func(child *record.Record) bool { return t.journal.generation(child.ID, child.Gen) == nil }
	if t.decision != nil {
		s.Entered = t.decision.Entered
	}
	return s, nil
}

func (t *task) keptChildren(rec *record.Record) []string {
	return t.nests.Kept(rec, t.journal.all, t.journal.tombstones, func(string) bool { return false }) // replaced ones are already retired
}

// refresh reads the object. It retries while reads lag: they show a new object without its parts, or a deleted one (S44).
func (t *task) refresh(ctx context.Context, s *plan.Subject) (err error) {
	initial, retries := *s, &retrier{t: t, rec: s.Record}
	for n := 0; ; n++ {
		s.Now, s.DeleteLags = t.now(), false
		t.withSlot(func() { err = plan.Observe(ctx, t.env.forPlan(), s) })
		partial := initial.Record != nil && resource.Is(s.Look.Err, resource.NotReady) && retries.recent(initial.Record.TouchedAt)
		switch {
		case err != nil:
			return err
		//seed:await-deleted
		case s.DeleteLags:
			t.phase("wait", words.DeleteLags.With().String(), time.Time{})
			if !t.poll(ctx, n) {
				return context.Canceled
			}
		case !partial || !retries.pause(ctx, s.Look.Err):
			return nil
		}
		*s = initial
		s.Prefetched = nil
	}
}

func (t *task) refs(ids []string) []record.Ref {
	var out []record.Ref
	for _, id := range ids {
		if r := t.journal.current(id); r != nil {
			out = append(out, r.Ref())
		}
	}
	return out
}

// reuseRead lets the next round decide on a read that has just found the object.
func (t *task) reuseRead(obs *resource.Observation) {
	t.lastRead = &plan.Prefetched{Key: obs.Key, Began: t.now(), Look: plan.Look{Obs: obs, At: obs.ServedAt, Machine: t.env.Cloud.Machine()}}
}

func (t *task) read(ctx context.Context, key resource.Key) (l plan.Look) {
	t.withSlot(func() { l = plan.At(ctx, t.env.Cloud, t.provider, t.stack.Scope, key) })
	return l
}

func (t *task) reader() resource.Reader {
	return resource.Reader{Cloud: t.env.Cloud, Provider: t.provider, Scope: t.stack.Scope}
}

package deploy

import (
	"context"
	"errors"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/planner"
	"reclaim/engine/planner/custody"
	"reclaim/engine/state"
	"reclaim/engine/support/trace"
	"reclaim/engine/words"
)

// This file is the first half of "reclaim import": it records the resources of a CloudFormation stack, which still
// exists afterwards. import_finish.go then deletes that stack. With --keep-stack, the user stops in between, and the
// stack is "on trial": Reclaim can deploy it, and a destroy gives the resources back to CloudFormation instead of
// deleting them.

// Import records the resources of a CloudFormation stack in one transaction, tags them, and proves that a deploy would
// change nothing. Only a successful run allows LetGo (S50). The error is non-nil only if nothing was recorded.
func Import(ctx context.Context, env Env, im *planner.Import, parallel int) (Outcome, error) {
	p := im.Plan
	// Taking the lock records the stack's ID, so a stack that must be refused is refused before that too.
	if err := errors.Join(im.Check(p), custody.CanImport(ctx, env.Store, p.Stack, p.Basis.StackID)); err != nil {
		return Outcome{}, err
	}
	lock := env.newLock(p.Stack, record.VerbImport)
	ctx = trace.WithRun(ctx, lock.RunID)
	lock.Template = p.Template.Path
	lock.Basis = p.Basis
	lock.Basis.ImportedObjects = im.Objects()
	env.addSource(&lock, im.Graph)
	lock, err := env.Store.Acquire(ctx, lock)
	if err != nil {
		return Outcome{}, err
	}
	s, err := begin(ctx, env, lock, nil, parallel)
	if err == nil {
		err = s.recordImport(ctx, im)
	}
	if err != nil {
		return Outcome{}, abort(ctx, env, lock, err)
	}
	defer s.watchDrain(ctx)()
	var access writeAccess
	items := s.tagImport(ctx, im.Records, &access)
	if err := im.Prove(ctx, s.env.forPlan()); err != nil {
		s.out.emit(event.Warning{Text: err.Error()})
		items = append(items, ItemResult{ID: p.Stack.Name, Action: record.VerbImport, Result: event.Stale, Reason: err.Error()})
	}
	s.noteOutputSources(unresolvedOutputs(im.Graph))
	outcome := s.finish(ctx, items, p.Outputs)
	outcome.WritesDenied = access.refusal(s.stack)
	return outcome, nil
}

// recordImport commits the imported records, and drops those of any earlier import of the stack.
func (s *activeRun) recordImport(ctx context.Context, im *planner.Import) error {
	if err := custody.CanImport(ctx, s.env.Store, s.stack, s.lock.Basis.StackID); err != nil {
		return err
	}
	s.stackSecrets.add(im.Graph.Parameters)
	var changes []change
	for _, old := range s.records.Records() {
		changes = append(changes, change{rec: &old, step: record.StepDropped(old.ID), drop: true})
	}
	for _, r := range im.Records {
		r.CreatedBy = s.lock.RunID
		if r.Custom != nil {
			p, _ := s.env.Cloud.Provider(r.Type)
			secrets := decide.NewSecrets(p.(resource.Handler), s.env.Sealer)
			r.Params = secrets.Seal(r.Params)
			r.Custom = new(*r.Custom)
			s.stackSecrets.add(r.Output)
			secrets.SealOutput(&r)
			if err := secrets.Save(ctx, &r); err != nil {
				return err
			}
		}
		changes = append(changes, change{rec: &r, step: record.StepPersist(r.ID), why: words.ImportRecorded.With().String()})
	}
	if len(changes) == 0 {
		return nil
	}
	return s.journal.commit(ctx, changes...)
}

// tombstoneAfterTrial builds a tombstone with the params that a trial deployed to an object and the address that it moved
// the object to, because CloudFormation's template has neither. It returns nil for a custom resource, and if the trial
// did not change the object.
func (t *task) tombstoneAfterTrial(ctx context.Context, rec *record.Record) *record.Tombstone {
	hasMoved := len(rec.MovesSinceImport()) > 0
	isChanged := hasMoved || t.writtenSinceImport(ctx, rec)
	if rec.Custom != nil || !isChanged {
		return nil
	}
	tombstone := t.handoverTombstone(rec, "")
	tombstone.Params = state.SentParams(rec)
	// A hash shows later whether the code is still the trial's. For code in S3, only a read has one.
	schema := t.provider.Schema()
	for name := range schema.Derived {
		if tombstone.Params[name].IsSet() {
			continue
		}
		look := t.read(ctx, rec.Key)
		if look.Obs != nil && look.Obs.Params[name].IsSet() {
			shown := schema.Conceal(look.Obs.Params, tombstone.Params)
			tombstone.Params = tombstone.Params.With(name, t.env.Sealer.Seal(shown[name]))
		}
	}
	return tombstone
}

// writtenSinceImport reports whether a later run than the import may have changed a record's object.
func (t *task) writtenSinceImport(ctx context.Context, rec *record.Record) bool {
	var runs []record.Run
	err := t.env.Store.Read(ctx, func(v record.View) (err error) {
		runs, err = v.Runs(t.stack)
		return err
	})
	i := slices.IndexFunc(runs, func(run record.Run) bool { return run.ID == rec.CreatedBy && run.BeginsTrial() })
	return err != nil || i < 0 || rec.TouchedAt.After(runs[i].Ended)
}

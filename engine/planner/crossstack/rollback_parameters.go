package crossstack

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/movecheck"
	"reclaim/engine/planner/pass"
	"reclaim/engine/release"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file keeps a rollback from sending an SSM value that names a deleted object (S24). A rollback uses the SSM
// values that the earlier deploy read, and unlike an import, such a value does not protect its resource from deletion.
//
// For example, the stack base (the "writer") puts a layer version's ARN in /layer, and api (the "reader") uses it. A
// release publishes version 2 and deletes version 1, so the value that api's earlier deploy read is "dead":
//   - If base is rolled back too, it publishes the layer again, and api gets that ARN (withRevisionsInParameters).
//   - Otherwise api's rollback is refused, and the message says to roll back base first (CheckSendsNoDeleted).
//
// FindDeadValues finds such values in the writer's plans and journal.

// withRevisionsInParameters returns an earlier deploy's basis with updated SSM values. A value is updated if it refers to
// a deleted revision that the rollback of the parameter's stack has recreated or will recreate.
func withRevisionsInParameters(ctx context.Context, env decide.Env, stack record.StackID, basis record.Basis) (record.Basis, error) {
	dead, err := FindDeadValues(ctx, env, stack, basis)
	if err != nil {
		return basis, err
	}
	basis.Answers = slices.Clone(basis.Answers)
	for _, d := range lists.Filter(dead, func(d pass.DeadValue) bool { return d.IsUndone }) {
		now, err := answer(ctx, env, stack, []resource.Lookup{d.Lookup})
		if err != nil {
			return basis, err
		}
		isRecreated, err := namesRecreatedRevision(ctx, env, d.Writer, now[d.Lookup].Value)
		if err != nil {
			return basis, err
		}
		if isRecreated {
			basis.Answers[slices.IndexFunc(basis.Answers, d.IsLookupOf)].Answer = now[d.Lookup]
		}
	}
	return basis, nil
}

// WithoutDeadParameters returns an earlier deploy's basis without the SSM values that name a deleted object, so that a new deploy of
// the same source reads those parameters again.
func WithoutDeadParameters(ctx context.Context, env decide.Env, stack record.StackID, basis record.Basis) (record.Basis, error) {
	dead, err := FindDeadValues(ctx, env, stack, basis)
	for _, d := range dead {
		basis.Answers = slices.DeleteFunc(slices.Clone(basis.Answers), d.IsLookupOf)
	}
	return basis, err
}

// CheckSendsNoDeleted refuses a rollback that would send an SSM value which refers to a deleted object. A resource that
// already has the value may keep it.
func CheckSendsNoDeleted(_ context.Context, d *pass.Draft) error {
	for _, dead := range d.Rollback.DeadValues {
		if !d.Plan.Any(dead.IsSentBy) {
			continue
		}
		provider, isKnown := d.Env.Cloud.Provider(dead.Deleted.Type)
		if isKnown && dead.IsRecreatedByRollback(provider.Schema()) {
			first := movecheck.RollbackLine(d.Env.Flags, dead.Run.ID)
			return words.RollbackParameterNeedsWriter.With(dead.Lookup, dead.Writer.Name, dead.Deleted.ID, first).AsRefusal()
		}
		return words.RollbackParameterDeleted.With(dead.Lookup, dead.Writer.Name, dead.Deleted.ID).AsRefusal()
	}
	return nil
}

// FindDeadValues calls deadValuesIn in a read transaction, unless the basis has no SSM values.
func FindDeadValues(ctx context.Context, env decide.Env, reader record.StackID, basis record.Basis) (dead []pass.DeadValue, _ error) {
	if !slices.ContainsFunc(basis.Answers, isParameterValue) {
		return nil, nil
	}
	err := env.Store.Read(ctx, func(v record.View) (err error) {
		dead, err = deadValuesIn(v, reader, basis, env.Earlier)
		return err
	})
	return dead, err
}

// isParameterValue reports whether an answer is the value of an SSM parameter that another stack may have written.
// Skipping those of AWS and of "cdk bootstrap" spares most rollbacks a search of all stacks.
func isParameterValue(a resource.Answered) bool {
	isProvided := strings.HasPrefix(a.Name, "/aws/") || strings.HasPrefix(a.Name, "/cdk-bootstrap/")
	return a.Kind == resource.LookupParameter && a.Value.IsScalar() && !isProvided
}

// A parameterWriter is a stack that may write SSM parameters which another stack reads.
type parameterWriter struct {
	id      record.StackID
	records []record.Record
}

// otherStacksOf returns the other stacks in the reader's scope.
func otherStacksOf(v record.View, reader record.StackID) (writers []parameterWriter, _ error) {
	stacks, err := v.Stacks()
	for _, id := range lists.Filter(stacks, func(s record.StackID) bool { return s.Scope == reader.Scope && s != reader }) {
		records, err := record.UsableRecords(v, id)
		if err != nil {
			return nil, err
		}
		writers = append(writers, parameterWriter{id: id, records: records})
	}
	return writers, err
}

func (w parameterWriter) parameterOf(read resource.Answered) resource.Parameter {
	return resource.Parameter{Region: w.id.Scope.Region, Name: read.Name}
}

func (w parameterWriter) valueOf(read resource.Answered) (_ value.Value, isWritten bool) {
	return release.RecordedParameter(w.records, w.parameterOf(read))
}

// hasPlannedDelete reports whether the plan of one of the stack's runs deletes the parameter.
func (w parameterWriter) hasPlannedDelete(v record.View, read resource.Answered) (bool, error) {
	runs, err := v.Runs(w.id)
	for _, run := range runs {
		p, err := plan.LoadUsable(v, run.Plan)
		if err != nil {
			return false, err
		}
		if p != nil && release.DeletesParameter([]*plan.Plan{p}, w.parameterOf(read)) {
			return true, nil
		}
	}
	return false, record.SkipDamaged(err)
}

// deadValue returns nil unless the stack has changed or deleted a parameter, and has deleted the object that the old
// value names. The value is not dead if an object of that name exists again, or if an earlier plan creates one.
func (w parameterWriter) deadValue(v record.View, old resource.Answered, earlier plan.Earlier) (*pass.DeadValue, error) {
	now, isWritten := w.valueOf(old)
	comesBack := func(p *plan.Plan) bool { return p.Stack == w.id && len(release.RecreatedIn(p, old.Value)) > 0 }
	if value.Equal(now, old.Value) || slices.ContainsFunc(earlier, comesBack) {
		return nil, nil
	}
	if !isWritten {
		wasOurs, err := w.hasPlannedDelete(v, old)
		if !wasOurs {
			return nil, err
		}
	}
	d, err := findDelete(v, w.id, old, earlier)
	hasItsName := func(r record.Record) bool {
		return r.Type == d.Deleted.Type && r.Physical == removedPhysicalID(d.Deleted)
	}
	if d == nil || slices.ContainsFunc(w.records, hasItsName) {
		return nil, err
	}
	d.IsRemoved = !isWritten
	return d, nil
}

// deadValuesIn returns the SSM values in basis that refer to objects which other stacks have deleted.
func deadValuesIn(v record.View, reader record.StackID, basis record.Basis, earlier plan.Earlier) (dead []pass.DeadValue, _ error) {
	stacks, err := otherStacksOf(v, reader)
	for _, old := range lists.Filter(basis.Answers, isParameterValue) {
		writers := lists.Filter(stacks, func(w parameterWriter) bool {
			_, isWritten := w.valueOf(old)
			return isWritten
		})
		for _, writer := range lists.Or(writers, stacks) { // Any stack may have deleted a parameter that none has now.
			d, err := writer.deadValue(v, old, earlier)
			if err != nil {
				return nil, err
			}
			if d != nil {
				dead = append(dead, *d)
			}
		}
	}
	return dead, err
}

// findDelete searches a stack's history for the delete of an object that a value names. It returns nil if there is none.
// The journal proves the delete and has the object's ARNs, and the run's plan has its physical ID.
func findDelete(v record.View, writer record.StackID, old resource.Answered, earlier plan.Earlier) (*pass.DeadValue, error) {
	runs, err := v.Runs(writer)
	if err != nil {
		return nil, err
	}
	steps, err := v.Steps(writer, 0, 0)
	if err != nil {
		return nil, err
	}
	deletes := lists.Filter(steps, record.Step.Deletes)
	for i := range runs {
		p, err := plan.LoadUsable(v, runs[i].Plan)
		if err != nil {
			return nil, err
		}
		if p == nil || runs[i].Refused { // A plan that is pruned or damaged shows nothing.
			continue
		}
		since := pass.RunIDs(runs[i:])
		for _, it := range lists.Where(p.Items, func(it *plan.Item) bool { return removedPhysicalID(it) != "" }) {
			at := slices.IndexFunc(deletes, func(s record.Step) bool { return isDeleteOf(it, s) && slices.Contains(since, s.RunID) })
			if at < 0 {
				continue
			}
			ids := append(state.Identifiers{removedPhysicalID(it)}, deletes[at].ARNs...)
			if ids.In(old.Value) {
				return &pass.DeadValue{Answered: old, Writer: writer, Deleted: it, IDs: ids, Run: &runs[i], IsUndone: isUndone(runs, i, earlier)}, nil
			}
		}
	}
	return nil, nil
}

// removedPhysicalID returns the physical ID of the object that an item replaces or deletes, or "".
func removedPhysicalID(it *plan.Item) string {
	switch it.Action {
	case action.Replace:
		return it.Old
	case action.Delete:
		return it.Physical
	}
	return ""
}

// isDeleteOf reports whether a delete step is for the object that an item deletes or replaces. A replacement's item
// carries the new generation, so its step has a lower one.
func isDeleteOf(it *plan.Item, s record.Step) bool {
	if it.Action == action.Replace {
		return s.ID == it.ID && s.Gen < it.Gen
	}
	return s.ID == it.ID && s.Gen == it.Gen
}

// isUndone reports whether a later or a planned rollback returns to a deploy before runs[i].
func isUndone(runs []record.Run, i int, earlier plan.Earlier) bool {
	before := pass.RunIDs(runs[:i])
	hasUndone := func(run record.Run) bool {
		return run.Verb == record.VerbRollback && !run.Refused && slices.Contains(before, run.Basis.AsOf)
	}
	willUndo := func(p *plan.Plan) bool { return slices.Contains(p.Undone, runs[i].ID) }
	return slices.ContainsFunc(runs[i+1:], hasUndone) || slices.ContainsFunc(earlier, willUndo)
}

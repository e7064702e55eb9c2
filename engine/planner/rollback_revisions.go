package planner

import (
	"cmp"
	"context"
	"slices"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file handles a requested rollback that publishes a deleted revision again (S24). For example, a release replaced
// a function's Version1 with Version2, so the rollback restores the function and publishes Version1 again.
//
// A version copies the function as it is at that moment, including a console hotfix that the earlier deploy never had.
// So the rollback overwrites such drift (driftToOverwrite), or needs approval to publish it (guardLastingDrift).
//
// A recreated revision also has a new ARN, which withRevisionsInImports passes on to the stacks that imported the old
// one.

// createsObject reports whether an item creates a new object, rather than restoring an earlier one.
func createsObject(it *plan.Item) bool {
	return it.MayCreate() && it.Action != action.Wait
}

// noteLeftDrift remembers the paths of a resource that have drifted and that the rollback leaves as they are.
func (m *maker) noteLeftDrift(id string, paths []value.Path) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.back.leftDrift[id] = append(m.back.leftDrift[id], paths...)
}

// driftToOverwrite returns the resources whose drift a new publication would copy, each with what that publication copies. A
// rollback leaves all other drift alone.
func (m *maker) driftToOverwrite(ctx context.Context) map[string]resource.Copies {
	drifted := map[string]resource.Copies{}
	for _, r := range m.graph.Resources {
		if !createsObject(m.items[r.ID]) {
			continue
		}
		for _, id := range m.decisions.PartsBefore(r.ID) {
			isLeft := slices.ContainsFunc(m.back.leftDrift[id], r.Schema.Copies.Includes)
			if isLeft || len(m.unpublishedDrift(ctx, m.items[r.ID], id)) > 0 {
				drifted[id] = r.Schema.Copies
			}
		}
	}
	return drifted
}

// guardLastingDrift asks for an approval by name before a new publication copies drift that no update removes, such as a property that
// the template does not set.
func (m *maker) guardLastingDrift(publication *plan.Item, schema *resource.Schema) {
	if !createsObject(publication) {
		return
	}
	for _, id := range m.decisions.PartsBefore(publication.ID) {
		if m.items[id].KeepsDrift() { // A deploy would publish the drift too; see notePublishedDrift.
			continue
		}
		for _, f := range m.items[id].Fields {
			stays := f.Outside && !f.Changes() && f.ManagedBy == ""
			if stays && schema.Copies.Includes(f.Path) {
				publication.Need(plan.GrantOverwrite)
				publication.Also(words.RollbackPublishesDrift.With(id, f.Path))
			}
		}
	}
}

// withRevisionsInImports returns an earlier deploy's basis with updated imports. An import is updated if it refers to a
// deleted revision, such as a layer version, that the exporting stack recreates in this rollback or has recreated in an
// earlier one.
func withRevisionsInImports(ctx context.Context, env decide.Env, stack record.StackID, basis record.Basis) (record.Basis, error) {
	basis.Answers = slices.Clone(basis.Answers)
	for i := range basis.Answers {
		imported := &basis.Answers[i]
		if imported.Kind != resource.LookupExport {
			continue
		}
		coming, err := exportAfterRollback(ctx, env, stack.Scope, *imported)
		if err != nil {
			return basis, err
		}
		if value.Equal(coming.Value, imported.Value) {
			continue
		}
		isRecreated, err := namesRecreatedRevision(ctx, env, record.StackID{Name: coming.From, Scope: stack.Scope}, coming.Value)
		if err != nil {
			return basis, err
		}
		if isRecreated {
			imported.Answer = coming
		}
	}
	return basis, nil
}

// exportAfterRollback returns the value that an export will have after its stack's planned rollback. Without such a plan, it returns
// the present value if the exporter has been rolled back to a deploy that had the old value, and otherwise the old value.
func exportAfterRollback(ctx context.Context, env decide.Env, scope resource.Scope, old resource.Answered) (resource.Answer, error) {
	if coming, isComing := env.Earlier.Answer(scope, old.Lookup); isComing {
		return coming, nil
	}
	answer := old.Answer
	err := env.Store.Read(ctx, func(v record.View) error {
		runs, err := v.Executions(record.StackID{Name: old.From, Scope: scope})
		use := state.Use{Lookup: old.Lookup}
		present, isExported := use.In(record.LastOutputs(runs))
		if !isExported || err != nil {
			return err
		}
		origin := release.OriginOf(plan.LastWithOutputs(runs), runs)
		hadOldValue := func(e record.Execution) bool {
			return release.HasOutput(&e, old) && release.OriginOf(&e, runs).ID == origin.ID
		}
		if slices.ContainsFunc(runs, hadOldValue) {
			answer.Value = present.Value
			answer.Encrypted = present.Encrypted
		}
		return nil
	})
	return answer, err
}

// namesRecreatedRevision reports whether an exported value names a revision that the exporter's rollback is going to create, or that an
// earlier attempt of the rollback has created. A revision that has moved stands in for a recreated one.
func namesRecreatedRevision(ctx context.Context, env decide.Env, exporter record.StackID, exported value.Value) (found bool, _ error) {
	// A killed rollback may have left the create unfinished. The record then lacks the ID that the plan has found.
	finishesRevision := func(it *plan.Item) bool {
		return it.Status == record.Creating && !it.Removal && it.CanRun() && isRevision(env, it.Type)
	}
	if awaited := plan.Awaited(exported); len(awaited) > 0 {
		isNoNewRevision := func(id string) bool {
			source := env.Earlier.Source(id)
			if source == nil || !isRevision(env, source.Type) {
				return true
			}
			return !createsObject(source) && !finishesRevision(source)
		}
		return !slices.ContainsFunc(awaited, isNoNewRevision), nil
	}
	hasKnownID := func(it *plan.Item) bool {
		hasPredictedName := it.Name != "" && createsObject(it) && isRevision(env, it.Type) // as a launch configuration has
		isMoved := it.MovedFrom.ID != "" && isRevision(env, it.Type)
		return hasPredictedName || isMoved || finishesRevision(it)
	}
	for _, it := range lists.Where(env.Earlier.ItemsOf(exporter), hasKnownID) {
		ids := state.Identifiers{it.Physical, it.Name}
		if ids.In(exported) {
			return true, nil
		}
	}
	err := env.Store.Read(ctx, func(v record.View) error {
		made, err := madeByRollbacks(v, exporter, time.Time{})
		records, _, recordErr := v.Records(exporter)
		moved := lists.Filter(records, func(r record.Record) bool { return len(r.MovedFrom) > 0 })
		isNamed := func(r record.Record) bool { return isRevision(env, r.Type) && state.Mentions(exported, &r) }
		found = slices.ContainsFunc(slices.Concat(made, moved), isNamed)
		return cmp.Or(err, recordErr)
	})
	return found, err
}

func isRevision(env decide.Env, typ string) bool {
	p, isKnown := env.Cloud.Provider(typ)
	return isKnown && p.Schema().Revision
}

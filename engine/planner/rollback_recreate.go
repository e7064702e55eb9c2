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

// This file completes a rollback that creates again what the undone runs deleted (S24). Package
// decide marks those items. For example, a release swapped the schedule Daily for Hourly. If the rollback created Daily
// while Hourly's delete was not approved, both would run. So Daily waits for that approval, and Hourly is its "rival"
// (fitRecreated). Two roles do no harm, so a role waits for nothing.
//
// A recreated resource may also get a new ID. WithRecreatedValues passes that on to the stacks that imported the old
// ID.

// readDeleted finds the resources that the rollback may create again.
func (b *rollbackPlanner) readDeleted(ctx context.Context, st record.Store, stack record.StackID) error {
	return st.Read(ctx, func(v record.View) (err error) {
		b.deleted, err = release.DeletedBy(v, stack, runIDs(b.Undone))
		return err
	})
}

// fitRecreated completes the items that create a resource again.
func (m *maker) fitRecreated() {
	items := m.plan.Items
	deletes := lists.Where(items, m.isDeleteWithoutData)
	for i := range items {
		it := &items[i]
		it.MarkRestoredAccess()
		addsObject := it.Action == action.Create || it.Action == action.Wait
		if addsObject && it.Marks.Recreates {
			it.Succeeds = lists.Map(m.deletesOfRivals(it, deletes), (*plan.Item).Ref)
		}
	}
}

// noteRecreated adds a plan note about the resources that are created again. For each that comes back empty, it names the
// final snapshot in the journal of the undone runs.
func (m *maker) noteRecreated() {
	p := m.plan
	if p.Recreates() {
		p.Note(words.RollbackCreatesSome.With())
	}
	oldest := map[string]string{} // by logical ID; a later snapshot is of an object that the undone runs created
	for _, step := range slices.Backward(m.undo.steps) {
		if snapshot, found := words.FinalSnapshotIn(step.Detail); found {
			oldest[step.ID] = snapshot
		}
	}
	for _, it := range lists.Where(p.Items, (*plan.Item).MayCreateAgain) {
		if snapshot := oldest[it.ID]; snapshot != "" && it.Marks.ComesBackEmpty {
			it.Also(words.RollbackFinalSnapshot.With(snapshot))
		}
	}
}

// isDeleteWithoutData reports whether an item deletes a resource that is no revision and has no data, or would if it
// were not blocked.
func (m *maker) isDeleteWithoutData(it *plan.Item) bool {
	p, isKnown := m.env.Cloud.Provider(it.Type)
	switch {
	case !it.Removal, !isKnown, p.Schema().Revision:
		return false
	case it.Action == action.Blocked:
		r := m.state.Generation(it.Ref())
		return it.Intended() == action.Delete && r != nil && !p.Schema().DeleteLosesData(r.Params)
	}
	return it.Asks(plan.GrantDelete) && !it.Asks(plan.GrantDataLoss)
}

// deletesOfRivals returns the deletes of a recreated resource's rivals, and the deletes that those wait for. It omits a
// part, such as a bucket policy (parts.go). A part may stay with its data, and the recreated data would then serve
// without its own policy.
func (m *maker) deletesOfRivals(recreated *plan.Item, deletes []*plan.Item) []*plan.Item {
	deletes = lists.Filter(deletes, func(it *plan.Item) bool { return !it.IsPart() })
	rivals := lists.Filter(deletes, func(it *plan.Item) bool { return m.areRivals(recreated, it) })
	return lists.Postorder(rivals, func(used *plan.Item) []*plan.Item {
		return lists.Filter(deletes, func(user *plan.Item) bool { return user.ID != used.ID && slices.Contains(used.DependsOn, user.ID) })
	})
}

// areRivals reports whether a recreated resource and one that the rollback removes may do the same work twice.
func (m *maker) areRivals(recreated, removal *plan.Item) bool {
	if removal.Type != recreated.Type || m.schemaOf(recreated.Type).Passive {
		return false
	}
	return !m.readOtherSources(recreated, m.state.Generation(removal.Ref()))
}

// readOtherSources reports whether a recreated resource and a record, which may be nil, are consumers of different
// sources, so that no message reaches both.
func (m *maker) readOtherSources(recreated *plan.Item, other *record.Record) bool {
	consumer := m.schemaOf(recreated.Type).Consumer
	if other == nil || !consumer.Applies(recreated.Desired) || !consumer.Applies(state.SentParams(other)) {
		return false
	}
	wanted := recreated.Desired[consumer.Source]
	read := state.SentParams(other)[consumer.Source]
	if awaited := plan.Awaited(wanted); len(awaited) > 0 { // A source that is created again may get its old name.
		return !slices.ContainsFunc(other.DependsOn, func(used record.Ref) bool { return slices.Contains(awaited, used.ID) })
	}
	wantedID, isWantedPlain := wanted.Str()
	readID, isReadPlain := read.Str()
	return isWantedPlain && isReadPlain && state.OwnName(wantedID) != state.OwnName(readID) // One may be an ARN, and one a name.
}

// WithRecreatedValues returns an earlier deploy's basis in which imports and SSM values refer to the resources and
// revisions that other stacks' rollbacks create again. deployed is the time at which that deploy began.
func WithRecreatedValues(ctx context.Context, env decide.Env, stack record.StackID, basis record.Basis, deployed time.Time) (record.Basis, error) {
	basis.Answers = slices.Clone(basis.Answers)
	for i, old := range basis.Answers {
		coming, err := valueAfterRollback(ctx, env, stack, old)
		if err != nil {
			return basis, err
		}
		if coming.From == "" {
			continue
		}
		isRecreated, err := namesCreatedAgain(ctx, env, stack.Scope, old.Value, coming, deployed)
		if err != nil {
			return basis, err
		}
		if isRecreated {
			basis.Answers[i].Answer = coming
		}
	}
	basis, err := withRevisionsInImports(ctx, env, stack, basis)
	if err != nil {
		return basis, err
	}
	return withRevisionsInParameters(ctx, env, stack, basis)
}

// valueAfterRollback returns what an import or SSM parameter will be once the earlier stacks are rolled back. The
// answer's From is "" unless another stack provides the value.
func valueAfterRollback(ctx context.Context, env decide.Env, reader record.StackID, old resource.Answered) (resource.Answer, error) {
	if old.Kind == resource.LookupExport {
		return exportAfterRollback(ctx, env, reader.Scope, old)
	}
	if !isParameterValue(old) {
		return resource.Answer{}, nil
	}
	coming, isComing := env.Earlier.Answer(reader.Scope, old.Lookup)
	if isComing {
		return coming, nil
	}
	err := env.Store.Read(ctx, func(v record.View) error {
		writers, err := otherStacksOf(v, reader)
		for _, writer := range writers {
			if written, isWritten := writer.valueOf(old); isWritten {
				coming = resource.Answer{Value: written, From: writer.id.Name}
			}
		}
		return err
	})
	return coming, err
}

// namesCreatedAgain reports whether another stack's value refers to a resource, other than a revision, that an earlier
// plan creates again, or that a rollback has created since the reader was deployed with the old value.
func namesCreatedAgain(ctx context.Context, env decide.Env, scope resource.Scope, old value.Value, coming resource.Answer, since time.Time,
) (found bool, _ error) {
	if slices.ContainsFunc(env.Earlier, func(p *plan.Plan) bool { return len(release.RecreatedIn(p, coming.Value)) > 0 }) {
		return true, nil
	}
	if value.Equal(old, coming.Value) {
		return false, nil
	}
	err := env.Store.Read(ctx, func(v record.View) error {
		made, err := madeByRollbacks(v, record.StackID{Name: coming.From, Scope: scope}, since)
		found = slices.ContainsFunc(made, func(r record.Record) bool {
			attributes := state.Identifiers(state.Scalars(value.OfMap(r.Output))) // such as an endpoint
			return !isRevision(env, r.Type) && (state.Mentions(coming.Value, &r) || attributes.In(coming.Value))
		})
		return err
	})
	return found, err
}

// madeByRollbacks returns the records that a stack's rollbacks have created since a time.
func madeByRollbacks(v record.View, stack record.StackID, since time.Time) ([]record.Record, error) {
	runs, runErr := v.Executions(stack)
	records, _, recordErr := v.Records(stack)
	isRollback := func(e record.Execution) bool { return e.Verb == record.VerbRollback && !e.Began.Before(since) }
	rollbacks := runIDs(lists.Filter(runs, isRollback))
	made := lists.Filter(records, func(r record.Record) bool { return slices.Contains(rollbacks, r.CreatedBy) })
	return made, cmp.Or(runErr, recordErr)
}

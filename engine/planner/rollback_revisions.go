package planner

import (
	"context"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/guard"
	"reclaim/engine/planner/pass"
	"reclaim/engine/words"
)

// This file handles a requested rollback that publishes a deleted revision again (S24). For example, a release replaced
// a function's Version1 with Version2, so the rollback restores the function and publishes Version1 again.
//
// A version copies the function as it is at that moment, including a console hotfix that the earlier deploy never had.
// So the rollback overwrites such drift (driftToOverwrite), or needs approval to publish it (guardLastingDrift).
//
// A recreated revision also has a new ARN, which crossstack.withRevisionsInImports passes on to the stacks that imported the old
// one.

// noteLeftDrift remembers the paths of a resource that have drifted and that the rollback leaves as they are.
func (m *maker) noteLeftDrift(id string, paths []value.Path) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.restoration.leftDrift[id] = append(m.restoration.leftDrift[id], paths...)
}

// driftToOverwrite returns the resources whose drift a new publication would copy, each with what that publication copies. A
// rollback leaves all other drift alone.
func (m *maker) driftToOverwrite(ctx context.Context) map[string]resource.Copies {
	drifted := map[string]resource.Copies{}
	for _, r := range m.Graph.Resources {
		if !pass.CreatesObject(m.Decided[r.ID]) {
			continue
		}
		for _, id := range m.Decisions.PartsBefore(r.ID) {
			isLeft := slices.ContainsFunc(m.restoration.leftDrift[id], r.Schema.Copies.Includes)
			if isLeft || len(guard.UnpublishedDrift(ctx, m.Draft, m.Decided[r.ID], id)) > 0 {
				drifted[id] = r.Schema.Copies
			}
		}
	}
	return drifted
}

// guardLastingDrift asks for an approval by name before a new publication copies drift that no update removes, such as a property that
// the template does not set.
func (m *maker) guardLastingDrift(publication *plan.Item, schema *resource.Schema) {
	if !pass.CreatesObject(publication) {
		return
	}
	for _, id := range m.Decisions.PartsBefore(publication.ID) {
		if m.Decided[id].KeepsDrift() { // A deploy would publish the drift too; see notePublishedDrift.
			continue
		}
		for _, f := range m.Decided[id].Fields {
			stays := f.Outside && !f.Changes() && f.ManagedBy == ""
			if stays && schema.Copies.Includes(f.Path) {
				publication.Need(plan.ApprovalOverwrite)
				publication.Also(words.RollbackPublishesDrift.With(id, f.Path))
			}
		}
	}
}

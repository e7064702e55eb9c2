package decide

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// A snapshot is a revision that copies other resources when it is created, as a Lambda version copies its function. Its
// params do not say what it has copied, so equal params do not make it current. Start at outdatedBy.
//
// For example, a release publishes Version2 of a function with a mistyped URL, and fails at the alias. The user
// corrects the URL, and the version keeps its logical ID. The CDK and SAM assume that a rollback has discarded that
// version, but Reclaim has kept it, so the alias would serve the typo. The snapshot of an unfinished release is
// therefore "provisional", and is replaced once what it copies has changed (S23). The snapshot of a finished release
// stays, as in CloudFormation.
//
// An API deployment's record says what it has copied; see deployment_contents.go. Other snapshots are judged by the
// times of writes.

// CopiedBy returns the logical IDs of the resources that a snapshot of the template copies. Only its dependencies count, however
// indirect, because nothing else is certain to be deployed before the snapshot is created.
func (sh *Shared) CopiedBy(id string) (copied []string) {
	snapshot := sh.graph.Resource(id)
	schema := snapshot.Schema
	if !schema.Captures {
		return nil
	}
	of := snapshot.Sketch(sh.deployedAttribute)[schema.RevisionOf]
	belongs := func(r *template.Resource) bool {
		recorded := sh.atStart.Peek(r.ID)
		return recorded == nil || state.Mentions(of, recorded) || value.Equal(state.SentParams(recorded)[schema.RevisionOf], of)
	}
	seen := map[string]bool{}
	for todo := slices.Clone(snapshot.DependsOn); len(todo) > 0; todo = todo[1:] {
		r := sh.graph.Resource(todo[0])
		if seen[r.ID] {
			continue
		}
		seen[r.ID] = true
		todo = append(todo, r.DependsOn...)
		if slices.Contains(schema.Copies.Types, r.Type) && belongs(r) {
			copied = append(copied, r.ID)
		}
	}
	return copied
}

// changedSource returns a resource that differs, or is going to differ, from what a snapshot has copied of it. It returns "" if none does.
func (s *Subject) changedSource(snapshot *record.Record) string {
	if snapshot.Contents != nil {
		return s.differingPart(snapshot)
	}
	taken := snapshot.FirstSend()
	for _, id := range s.shared.CopiedBy(s.ID) {
		willChange := s.planned != nil && changesCopy(s.planned(id), s.Provider.Schema().Copies)
		if willChange || s.wasWrittenSince(id, taken) {
			return id
		}
	}
	return ""
}

// changesCopy reports whether an item may change anything that a snapshot would copy of its resource.
func changesCopy(it *plan.Item, copies resource.Copies) bool {
	if it.Action != action.Update {
		return it.Action != action.Noop
	}
	return slices.ContainsFunc(it.Fields, func(f diff.Field) bool { return f.Changes() && copies.Includes(f.Path) })
}

// wasWrittenSince reports whether a resource was written after a snapshot was taken. A write of only tags does not count, because no
// snapshot copies tags. taken is nil if the snapshot's time is unknown.
func (s *Subject) wasWrittenSince(id string, taken *record.Attempt) bool {
	source := s.shared.records.Peek(id)
	if source == nil || taken == nil {
		return true
	}
	if s.run != nil && taken.Execution == s.run.Execution {
		return false
	}
	// An earlier run may have had another machine's clock, so a write of this run counts whatever the times say.
	before := s.shared.atStart.Peek(id)
	writtenByThisRun := before == nil || !before.EditedAt().Equal(source.EditedAt())
	return writtenByThisRun || source.EditedAt().After(taken.SentAt)
}

// outdatedBy returns the logical ID of the resource whose change requires a new snapshot instead of the subject's, or
// "". A run creates a snapshot only if its plan showed that.
func (s *Subject) outdatedBy() string {
	isSnapshot := s.Provider.Schema().Captures && s.Record != nil && s.oldProvider == nil
	if !isSnapshot || !s.Wanted || s.shared.graph == nil {
		return ""
	}
	if s.run != nil && !s.run.Publishes {
		return ""
	}
	//seed:provisional
	if !s.isDiscarded() && !s.isRevertedTo() {
		return ""
	}
	// The snapshot of an unfinished rollback is provisional, but has exactly what a return to that rollback restores.
	if !s.shared.MadeByUndone(s.Record) && s.shared.atStart.WasRecreatedFor(s.Record, s.shared.target) {
		return ""
	}
	return s.changedSource(s.Record)
}

// isDiscarded reports whether the subject's revision is from a release that did not finish, or is being rolled back.
func (s *Subject) isDiscarded() bool {
	return s.shared.atStart.IsProvisional(s.Record) || s.shared.MadeByUndone(s.Record)
}

// whyNewSnapshot returns the reason to replace the subject's snapshot. source is the result of outdatedBy.
func (s *Subject) whyNewSnapshot(source string) words.Messages {
	switch {
	case s.Record.Contents == nil:
		return words.Messages{words.SnapshotOutdated.With(source)}
	case s.isDiscarded():
		return words.Messages{words.SnapshotOutdated.With(source), words.DeletesOnlyDeployment.With()}
	}
	return words.Messages{words.DeploymentOutdated.With(source), words.DeletesOnlyDeployment.With()}
}

// explainNewSnapshot explains the replacement of an outdated snapshot. If either policy retains the old snapshot, as in SAM, the
// replacement deletes nothing and is an ordinary change.
func (s *Subject) explainNewSnapshot(it *plan.Item, source string) {
	it.Explain(s.whyNewSnapshot(source)...)
	it.Marks.RenewsDeployment = s.Record.Contents != nil
	policies := []string{s.Policies.Deletion, s.Policies.UpdateReplace, s.Record.DeletionPolicy, s.Record.UpdateReplacePolicy}
	if slices.ContainsFunc(policies, state.Keeps) {
		it.PolicyReplace = record.PolicyRetain
		it.Needs = []plan.Grant{plan.GrantChange}
	}
}

// foreseeNewSnapshot asks for the approval of a replacement if an interrupted create has left, or may return, an outdated snapshot.
// The run first finishes that create and then replaces the snapshot, so that no alias is moved to it.
func (s *Subject) foreseeNewSnapshot(it *plan.Item) {
	mayGetOldOne := s.Finding != nil && (it.Action == action.Reclaim || s.Finding.Verdict == verdict.Replayable)
	if !mayGetOldOne || !it.CanRun() || s.run != nil {
		return
	}
	source := s.outdatedBy()
	if source == "" {
		return
	}
	it.Need(plan.GrantReplace)
	if s.Finding.Verdict == verdict.Presumed {
		it.Need(plan.GrantPresumed)
	}
	it.Also(s.whyNewSnapshot(source)...)
}

// isStaleSnapshot reports whether a replaced generation is a snapshot that may differ from what a new one would copy.
// A run does not ask again, since it returns only to the generation that its plan has chosen.
func (s *Subject) isStaleSnapshot(old *record.Record) bool {
	return s.Provider.Schema().Captures && s.run == nil && s.shared.graph != nil && s.changedSource(old) != ""
}

package decide

import (
	"reflect"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// This file computes the Contents of a snapshot's record: at its create, and before a run edits one of its parts. For
// example, a run gives a function a new variable, and is killed before it publishes a version. The next plan has no edit
// left, and only the old version's record shows that its alias lacks the variable (S89).

// ContentsNow returns the Contents to commit with the next attempt to create a record's object. It returns nil unless
// that is a snapshot. planned returns the run's item for a logical ID, or nil.
func (sh *Shared) ContentsNow(snapshot *record.Record, schema *resource.Schema, planned func(id string) *plan.Item) *record.Contents {
	if !schema.Captures {
		return nil
	}
	original := sh.originalOf(snapshot, schema, ownRecords(sh.records))
	parts := slices.Concat(lists.Map(original.records, original.part), sh.copiedElsewhere(snapshot, schema))
	before := snapshot.Contents
	now := &record.Contents{Parts: parts}
	switch {
	case sh.inTemplate(snapshot.ID):
		now.Definition = sh.definitionOf(sh.graph.Resource(snapshot.ID))
		now.Follows = sh.standings()[snapshot.ID] == following
		now.Drift = sh.keptDriftOf(snapshot.ID, planned)
		if sh.IsPinned(snapshot.ID) {
			now.Uses = sh.referredToBy(original.records, snapshot, schema)
		}
	case before != nil: // A recovery has no template.
		*now = *before
		now.Parts = parts
		if !slices.Equal(before.Parts, parts) {
			now.Definition = ""
		}
	}
	if !snapshot.Intent.MaybeExecuted() {
		return now
	}
	return eitherOf(before, now)
}

// eitherOf returns the contents of a snapshot that one of two attempts has created. A repeated request returns the
// first result, if there was one. before is nil if an earlier Reclaim version sent the first attempt.
func eitherOf(before, now *record.Contents) *record.Contents {
	if before == nil {
		return nil
	}
	inDoubt := slices.Concat(partsNotIn(before.Parts, now.Parts), partsNotIn(now.Parts, before.Parts))
	either := *now
	either.Parts = lists.Filter(now.Parts, func(p record.Part) bool { return !slices.Contains(inDoubt, p) })
	for _, p := range inDoubt {
		p.Digest = ""
		if !slices.Contains(either.Parts, p) {
			either.Parts = append(either.Parts, p)
		}
	}
	if before.Definition != now.Definition {
		either.Definition = ""
	}
	return &either
}

// ContentsBeforeRun returns the Contents that a snapshot's record must get before a run makes its changes, or nil if it
// needs none. isUpToDate says that the records are no newer than the stack's snapshots, as after a complete run.
func (sh *Shared) ContentsBeforeRun(snapshot *record.Record, schema *resource.Schema, changes []*plan.Item, isUpToDate bool) *record.Contents {
	editsPart := slices.ContainsFunc(changes, func(it *plan.Item) bool {
		recorded := sh.atStart.Peek(it.ID)
		isNewPart := recorded == nil && schema.Copies.IsOfAPI() && slices.Contains(schema.Copies.Types, it.Type)
		return isNewPart || (recorded != nil && isPartOf(recorded, snapshot, schema))
	})
	isWanted := sh.inTemplate(snapshot.ID) && sh.atStart.IsCurrent(snapshot.Ref())
	if !editsPart && !(isWanted && sh.StopsFollowing(snapshot.ID)) {
		return nil
	}
	isPublished := slices.ContainsFunc(changes, func(it *plan.Item) bool { return it.ID == snapshot.ID && it.Marks.Publishes })
	if snapshot.Contents == nil && !isUpToDate && !isPublished {
		return nil
	}
	if !isWanted && snapshot.Contents == nil {
		return sh.assumedContents(snapshot, schema)
	}
	copied := sh.contentsOf(snapshot, schema)
	if !isWanted || copied == nil {
		return nil
	}
	next := withUndoneDrift(*copied, func(id string) []value.Path {
		return slices.Concat(lists.Map(lists.Filter(changes, func(it *plan.Item) bool { return it.ID == id }), undonePaths)...)
	})
	// An older difference must wait for a new edit, so that an upgrade or the removal of a test stage publishes nothing.
	isCurrent := len(sh.compareContents(snapshot, copied, sh.atStart.Peek))+len(partsNotIn(sh.partsElsewhere(snapshot, schema), copied.Parts)) == 0
	next.Follows = sh.standings()[snapshot.ID] == following && (copied.Follows || isPublished || isCurrent)
	if sh.IsPinned(snapshot.ID) {
		next.Uses = sh.UsesOf(snapshot.ID)
	}
	if reflect.DeepEqual(next, snapshot.Contents) {
		return nil
	}
	return next
}

// contentsOf returns what a snapshot has copied, or the best guess if it was imported or an earlier Reclaim version has
// created it. It returns nil if there is no good guess. snapshot may be nil.
func (sh *Shared) contentsOf(snapshot *record.Record, schema *resource.Schema) *record.Contents {
	switch {
	case snapshot == nil:
		return nil
	case snapshot.Contents != nil:
		return sh.withResponsesAsRoutes(*snapshot.Contents, schema)
	case !sh.MadeByUndone(snapshot) && sh.atStart.WasRecreatedFor(snapshot, sh.target):
		// The snapshot of an unfinished rollback has exactly what a return to that rollback restores.
		return nil
	case sh.isDiscarded(snapshot) || !snapshot.Current():
		return sh.contentsByTime(snapshot, schema)
	case sh.mayAssumeContents(snapshot, schema):
		return sh.assumedContents(snapshot, schema)
	}
	return nil
}

// assumedContents returns a snapshot's parts as they were recorded before the plan or run. It returns nil if a part's record
// does not have its params yet.
func (sh *Shared) assumedContents(snapshot *record.Record, schema *resource.Schema) *record.Contents {
	lacksParams := func(r *record.Record) bool { return r.Uncompared() && slices.Contains(schema.Copies.Types, r.Type) }
	if sh.atStart.Any(lacksParams) {
		return nil
	}
	original := sh.originalOf(snapshot, schema, ownRecords(sh.atStart))
	parts := lists.Map(original.records, original.lastWritten)
	for i, r := range original.records {
		if sh.isLeftUnpublished(r, snapshot) {
			parts[i].Digest = ""
		}
	}
	return &record.Contents{Parts: parts}
}

// contentsByTime is like assumedContents, but doubts each part that may have been written after the snapshot was created.
func (sh *Shared) contentsByTime(snapshot *record.Record, schema *resource.Schema) *record.Contents {
	sent := snapshot.FirstSend()
	original := sh.originalOf(snapshot, schema, ownRecords(sh.atStart))
	isOlder := func(r *record.Record) bool { return sent != nil && !r.EditedAt().After(sent.SentAt) }
	return &record.Contents{Parts: lists.Map(lists.Filter(original.records, isOlder), original.lastWritten)}
}

// mayAssumeContents reports whether the records from before the plan or run are the best guess at a snapshot's contents.
// They are not if the stack did not have the snapshot then, or if they are those of a release that is being undone.
func (sh *Shared) mayAssumeContents(snapshot *record.Record, schema *resource.Schema) bool {
	before := sh.atStart.Peek(snapshot.ID)
	wasCurrent := before != nil && before.Physical == snapshot.Physical
	isOfUndoneRelease := func(dropped *record.Record) bool {
		return sh.atStart.IsProvisional(dropped) || (sh.IsPinned(snapshot.ID) && wasCreatedAfter(dropped, snapshot))
	}
	return wasCurrent && !sh.isRollback() && !slices.ContainsFunc(sh.droppedBeside(snapshot, schema), isOfUndoneRelease)
}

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

// This file computes the Contents of a publication's record: at its create, and before a run edits one of its parts. For
// example, a run gives a function a new variable, and is killed before it publishes a version. The next plan has no edit
// left, and only the old version's record shows that its alias lacks the variable (S89).

// ContentsNow returns the Contents to commit with the next attempt to create a record's object. It returns nil unless
// that is a publication. planned returns the run's item for a logical ID, or nil.
func (sh *Shared) ContentsNow(publication *record.Record, schema *resource.Schema, planned func(id string) *plan.Item) *record.Contents {
	if !schema.Captures {
		return nil
	}
	original := sh.originalOf(publication, schema, ownRecords(sh.records))
	parts := slices.Concat(lists.Map(original.records, original.part), sh.copiedElsewhere(publication, schema))
	before := publication.Contents
	now := &record.Contents{Parts: parts}
	switch {
	case sh.inTemplate(publication.ID):
		now.Definition = sh.definitionOf(sh.graph.Resource(publication.ID))
		now.Follows = sh.standings()[publication.ID] == following
		now.Drift = sh.keptDriftOf(publication.ID, planned)
		if sh.IsPinned(publication.ID) {
			now.Uses = sh.referredToBy(original.records, publication, schema)
		}
	case before != nil: // A recovery has no template.
		*now = *before
		now.Parts = parts
		if !slices.Equal(before.Parts, parts) {
			now.Definition = ""
		}
	}
	if !publication.Intent.MaybeExecuted() {
		return now
	}
	return eitherOf(before, now)
}

// eitherOf returns the contents of a publication that one of two attempts has created. A repeated request returns the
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

// ContentsBeforeRun returns the Contents that a publication's record must get before a run makes its changes, or nil if it
// needs none. isUpToDate says that the records are no newer than the stack's publications, as after a complete run.
func (sh *Shared) ContentsBeforeRun(publication *record.Record, schema *resource.Schema, changes []*plan.Item, isUpToDate bool) *record.Contents {
	editsPart := slices.ContainsFunc(changes, func(it *plan.Item) bool {
		recorded := sh.atStart.Peek(it.ID)
		isNewPart := recorded == nil && schema.Copies.IsOfAPI() && slices.Contains(schema.Copies.Types, it.Type)
		return isNewPart || (recorded != nil && isPartOf(recorded, publication, schema))
	})
	isWanted := sh.inTemplate(publication.ID) && sh.atStart.IsCurrent(publication.Ref())
	if !editsPart && !(isWanted && sh.StopsFollowing(publication.ID)) {
		return nil
	}
	isPublished := slices.ContainsFunc(changes, func(it *plan.Item) bool { return it.ID == publication.ID && it.Marks.Publishes })
	if publication.Contents == nil && !isUpToDate && !isPublished {
		return nil
	}
	if !isWanted && publication.Contents == nil {
		return sh.assumedContents(publication, schema)
	}
	copied := sh.contentsOf(publication, schema)
	if !isWanted || copied == nil {
		return nil
	}
	next := withUndoneDrift(*copied, func(id string) []value.Path {
		return slices.Concat(lists.Map(lists.Filter(changes, func(it *plan.Item) bool { return it.ID == id }), undonePaths)...)
	})
	// An older difference must wait for a new edit, so that an upgrade or the removal of a test stage publishes nothing.
	isCurrent := len(sh.compareContents(publication, copied, sh.atStart.Peek))+len(partsNotIn(sh.partsElsewhere(publication, schema), copied.Parts)) == 0
	next.Follows = sh.standings()[publication.ID] == following && (copied.Follows || isPublished || isCurrent)
	if sh.IsPinned(publication.ID) {
		next.Uses = sh.UsesOf(publication.ID)
	}
	if reflect.DeepEqual(next, publication.Contents) {
		return nil
	}
	return next
}

// contentsOf returns what a publication has copied, or the best guess if it was imported or an earlier Reclaim version has
// created it. It returns nil if there is no good guess. publication may be nil.
func (sh *Shared) contentsOf(publication *record.Record, schema *resource.Schema) *record.Contents {
	switch {
	case publication == nil:
		return nil
	case publication.Contents != nil:
		return sh.withResponsesAsRoutes(*publication.Contents, schema)
	case !sh.MadeByUndone(publication) && sh.atStart.WasRecreatedFor(publication, sh.target):
		// The publication of an unfinished rollback has exactly what a return to that rollback restores.
		return nil
	case sh.isDiscarded(publication) || !publication.Current():
		return sh.contentsByTime(publication, schema)
	case sh.mayAssumeContents(publication, schema):
		return sh.assumedContents(publication, schema)
	}
	return nil
}

// assumedContents returns a publication's parts as they were recorded before the plan or run. It returns nil if a part's record
// does not have its params yet.
func (sh *Shared) assumedContents(publication *record.Record, schema *resource.Schema) *record.Contents {
	lacksParams := func(r *record.Record) bool { return r.Uncompared() && slices.Contains(schema.Copies.Types, r.Type) }
	if sh.atStart.Any(lacksParams) {
		return nil
	}
	original := sh.originalOf(publication, schema, ownRecords(sh.atStart))
	parts := lists.Map(original.records, original.lastWritten)
	for i, r := range original.records {
		if sh.isLeftUnpublished(r, publication) {
			parts[i].Digest = ""
		}
	}
	return &record.Contents{Parts: parts}
}

// contentsByTime is like assumedContents, but doubts each part that may have been written after the publication was created.
func (sh *Shared) contentsByTime(publication *record.Record, schema *resource.Schema) *record.Contents {
	sent := publication.FirstSend()
	original := sh.originalOf(publication, schema, ownRecords(sh.atStart))
	isOlder := func(r *record.Record) bool { return sent != nil && !r.EditedAt().After(sent.SentAt) }
	return &record.Contents{Parts: lists.Map(lists.Filter(original.records, isOlder), original.lastWritten)}
}

// mayAssumeContents reports whether the records from before the plan or run are the best guess at a publication's contents.
// They are not if the stack did not have the publication then, or if they are those of a release that is being undone.
func (sh *Shared) mayAssumeContents(publication *record.Record, schema *resource.Schema) bool {
	before := sh.atStart.Peek(publication.ID)
	wasCurrent := before != nil && before.Physical == publication.Physical
	isOfUndoneRelease := func(dropped *record.Record) bool {
		return sh.atStart.IsProvisional(dropped) || (sh.IsPinned(publication.ID) && wasCreatedAfter(dropped, publication))
	}
	return wasCurrent && !sh.isRollback() && !slices.ContainsFunc(sh.droppedBeside(publication, schema), isOfUndoneRelease)
}

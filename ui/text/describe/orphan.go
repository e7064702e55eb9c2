package describe

import (
	"cmp"
	"fmt"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/recovery"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file words the state of an orphan: a resource that a stack has created, or may have, and that no template
// manages now. The store says why it is an orphan, such as "not in the template" or "kept on purpose". A check in AWS
// may replace that text, for example with "gone" or "probably not yours".
//
// An orphan has either a record, or a tombstone, which the store keeps after dropping the record. Start at Orphan.

var orphanRows = map[recovery.OrphanKind]string{
	recovery.OrphanUnfinished: "uncertain",
	recovery.OrphanDeleting:   "delete not finished",
	recovery.OrphanReplaced:   "replaced, not deleted",
	recovery.OrphanUnnamed:    "not in the template",
	recovery.OrphanLeft:       "left by a destroy",
	recovery.OrphanTombstone:  "let go",
}

// sightRows has the text for each result of a check in AWS.
var sightRows = map[verdict.Kind]string{
	verdict.OrphanSeveral: "several match",
	verdict.OrphanClaimed: "used again",
	verdict.OrphanAnother: words.ProbablyNotYours.With("").Row(),
	verdict.NotVisible:    "not visible yet",
	verdict.OrphanAbsent:  "gone",
	verdict.Unknown:       "cannot tell",
}

// Orphan says why something is an orphan, and what a check found. seen is nil before the check.
//
// The old table of a replacement has the same display name as the live table. Any text about its delete therefore says
// which is meant: "earlier table: delete not finished".
func Orphan(o *recovery.Orphan, seen *recovery.OrphanCheck) Text {
	t := orphanText(o, seen)
	wasDeleted := o.Tombstone != nil && o.Tombstone.Deleted()
	isGone := seen != nil && seen.State == verdict.OrphanAbsent
	speaksOfDelete := wasDeleted || isGone || o.Kind == recovery.OrphanDeleting
	if o.Superseded && speaksOfDelete {
		t.Row = "earlier " + Noun(o.Type) + ": " + t.Row
		t.Full = fmt.Sprintf("This is an earlier %s, not the current %s. %s", Noun(o.Type), o.Label(), t.Full)
	}
	return t
}

func orphanText(o *recovery.Orphan, seen *recovery.OrphanCheck) Text {
	t := Text{cmp.Or(orphanRows[o.Kind], string(o.Kind)), o.Why}
	if o.Refused() {
		t.Row = "create refused"
	}
	if o.Tombstone != nil && o.Tombstone.Why == record.WhyRetained {
		t.Row = words.WhyDropped(record.WhyRetained)
	}
	if o.IsOldDefaultID() {
		t.Row = words.WhyDropped(record.WhyOldDefaultID)
	}
	if o.AddedInTrial {
		t.Row = "added in a trial"
	}
	wasNotFound := o.Tombstone != nil && o.Tombstone.Why == record.WhyNotFound
	if wasNotFound {
		t.Row = notFound
	}
	deleted := o.Tombstone != nil && o.Tombstone.Deleted()
	if deleted {
		t.Row = "deleted"
	}
	// A check overrides the store's text.
	switch {
	case seen == nil:
		return t
	case seen.Finding != nil && seen.Finding.Verdict == verdict.Ours: // "Yours" alone would not say that AWS has it.
		t.Row = "exists, " + Finding(seen.Finding).Row
	case seen.Finding != nil:
		t.Row = Finding(seen.Finding).Row
	case seen.Duplicate:
		t.Row = "duplicate"
	case wasGivenUp(o.Tombstone) && seen.FoundNothing():
		t.Row = notFound
	case wasNotFound && seen.State == verdict.OrphanFound:
		t.Row = "created late"
	case deleted && seen.State == verdict.OrphanFound:
		t.Row = "exists after its delete"
	case deleted && seen.State == verdict.NotVisible: // "deleted" still holds
	case deleted && seen.State == verdict.OrphanClaimed && o.Superseded: // Its successor has the same name.
	case o.Kind == recovery.OrphanDeleting && seen.State == verdict.NotVisible:
		t.Row = "being deleted"
	case o.StaysWith != "" && (seen.Unproven || seen.State == verdict.OrphanFound):
		t.Row = "kept with " + o.Names.Of(o.StaysWith)
	case !seen.Unproven:
		t.Row = cmp.Or(seen.Whose, sightRows[seen.State], t.Row)
	}
	summary := seen.Summary
	if summary != "" && !strings.HasSuffix(summary, ".") { // A failed check has an error as its summary.
		summary += "."
	}
	t.Full = words.Join(" ", summary, o.Why)
	return t
}

// SaysMaybeYours reports whether a check has those words for the resource that has an orphan's name.
func SaysMaybeYours(seen *recovery.OrphanCheck) bool {
	return seen.Whose == words.MaybeYours.With("").Row()
}

// CreatingRecord defines that term for an orphan that is one.
func CreatingRecord(o *recovery.Orphan) string {
	const stored = "A creating record: Reclaim stored this create before sending it, and "
	if intent := o.Record.Intent; intent != nil && intent.Unanswered() {
		return stored + "has no response."
	}
	return stored + "has not seen it finish."
}

// CountCreatingRecords says "3 creating records", or is "" if none of the orphans is one.
func CountCreatingRecords(orphans []*recovery.Orphan) string {
	count := len(lists.Filter(orphans, (*recovery.Orphan).IsCreatingRecord))
	if count == 0 {
		return ""
	}
	return words.Count(count, "creating record")
}

// Resolution says what an answer does to an orphan.
func Resolution(r action.Kind) Text {
	return map[action.Kind]Text{
		action.Reclaim: {"reclaim it", "The resource becomes a part of its stack again."},
		action.Abandon: {words.LetsGo.With().Row(), words.LetsGo.With().String()},
		action.Delete:  {"delete it", "Deletes the resource. This cannot be undone."},
		action.Noop:    {words.LetsGo.With().Row(), "The resource stays in AWS, unchanged."},
		action.Later:   {"later", "The resource stays on this list."},
		action.Forget:  {"forget it", "Drops the tombstone and deletes nothing. Reclaim stops searching for this resource."},
	}[r]
}

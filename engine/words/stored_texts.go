package words

import "strings"

// The journal, runs and tombstones store these facts only as text. The functions compare with what releases have stored,
// not with today's sentences, so rewording a message cannot change how an earlier run is judged. If you reword one of
// these messages, accept both texts here.

// SaysInSync reports whether the detail of a journal entry records that an object matches its template.
func SaysInSync(detail string) bool { return detail == "matches the template" }

// SaysHandlerDeleted reports whether the detail of a journal entry records a custom resource's successful Delete.
func SaysHandlerDeleted(detail string) bool {
	return detail == "The handler responded to the Delete with SUCCESS."
}

// FinalSnapshotIn returns the ID of the final snapshot that the detail of a journal entry records.
func FinalSnapshotIn(detail string) (id string, found bool) {
	return strings.CutPrefix(detail, "its final snapshot is ")
}

// SaysDeleteIgnored reports whether a tombstone's note records that the object outlived an accepted delete.
func SaysDeleteIgnored(note string) bool {
	return note == "AWS accepted the delete request, but the resource still exists, so it is listed as an orphan"
}

// SaysInterrupted reports whether the summary of a run records that somebody stopped the run.
func SaysInterrupted(summary string) bool {
	return strings.Contains(summary, "; stopped early: interrupted")
}

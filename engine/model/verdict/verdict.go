// Package verdict names what was found out about a resource: from the answer to its create, in a recovery, in a plan that it blocks,
// or in a search for drift or orphans.
package verdict

import "reclaim/engine/model/resource"

// Outcome says whether one try of a create was executed (S10). Stores keep these values, so they never change.
//
// It is no event.Result, because a create that failed may still have made something. Nor is it a Kind: a try that may have run
// says nothing yet about whose an object is.
type Outcome string

const (
	Sent         Outcome = "going"        // committed before it was sent, and no answer is recorded
	Rejected     Outcome = "rejected"     // certainly not executed
	Exists       Outcome = "exists"       // answered "already exists"
	MaybeRun     Outcome = "uncertain"    // a timeout, a reset, a 5xx or an unknown error
	Acknowledged Outcome = "acknowledged" // answered with success
)

// Kind is what a read has found. Stores, plans and events keep these values, so they never change.
//
// Recovery, plans, drift and orphans share the one type, because they pass verdicts on to each other: Foreign in a recovery blocks a plan,
// and any of them can find NotVisible.
type Kind string

// Whose an object is, with the rows of the table in docs/dev/rules.md.
const (
	Unknown      Kind = "unknown"               // 0
	Adopting     Kind = "adopting"              // 1
	Changed      Kind = "changed"               // 1b
	Ours         Kind = "ours"                  // 2
	Ambiguous    Kind = "ambiguous"             // 3, 6
	OtherAttempt Kind = "ours, other attempt"   // 4
	HalfMade     Kind = "half made"             // 4h
	Presumed     Kind = "presumed ours"         // 5
	Unproven     Kind = "unproven"              // 7
	NotCreated   Kind = "not created"           // 8, 12
	Unreadable   Kind = "exists but unreadable" // 9
	NotVisible   Kind = "not visible yet"       // 5w, 7w, 10, 10r; also in drift
	Gone         Kind = "gone since"            // 11
	Replayable   Kind = "replayable"            // 13
	Uncertain    Kind = "uncertain"             // 14; also blocks a plan
	Foreign      Kind = "foreign"               // a, b, c; also blocks a plan
	Deleting     Kind = "deletion pending"      // d
)

// Why a plan or a search for drift could not read an object. A recovery calls all three Unknown.
const (
	Denied      Kind = "access denied"
	InvalidRead Kind = "invalid read"
	ReadFailed  Kind = "read failed"
)

// What else blocks a plan.
const (
	DependencyBlocked Kind = "dependency blocked"
	DependencyAbsent  Kind = "dependency absent" // S38
	ClaimedTwice      Kind = "claimed twice"
	NotRolledBack     Kind = "not rolled back" // S23, S24
	StillUsed         Kind = "still used"      // S24
	Unsupported       Kind = "unsupported"
	Forbidden         Kind = "forbidden" // by a guard of the stack (S80)
)

// How an object compares with its record.
const (
	DriftNone       Kind = "as recorded"
	DriftDiffers    Kind = "differs"
	DriftOutside    Kind = "set outside" // as recorded, and somebody set what the template does not
	DriftGone       Kind = "gone"
	DriftAnother    Kind = "another object" // something else is at the recorded key
	DriftOwesWork   Kind = "not rolled out" // its last request, or the work that follows its write, has not succeeded
	DriftUnchecked  Kind = "not checked"    // an emulator's Cloud Control cannot tell
	DriftUnfinished Kind = "unfinished"     // its create is uncertain and needs recovery
)

// What is left of an orphan. A check may also find NotVisible or Unknown.
const (
	OrphanFound   Kind = "found"   // one object that fits
	OrphanSeveral Kind = "several" // more than one that carries its nonce
	OrphanClaimed Kind = "claimed" // a live record has the object
	OrphanAnother Kind = "another" // an object is at the key, without proof of ownership
	OrphanAbsent  Kind = "absent"  // in the verified scope, after the window (S2, S21)
)

// OfError classifies a failed read.
func OfError(err error) Kind {
	switch resource.KindOf(err) {
	case resource.AccessDenied:
		return Denied
	case resource.ReadInvalid:
		return InvalidRead
	}
	return ReadFailed
}

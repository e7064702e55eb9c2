package words

// How a resource differs from its record, or from what a plan saw.
var (
	DriftRefused     = define("drift.refused", "AWS refused to create it. The next deploy tries again.")
	DriftUnfinished  = define("drift.unfinished", "Its create is uncertain. Recover it first.")
	DriftNoID        = define("drift.no-id", "The store does not know its ID.")
	DriftUnread      = define("drift.unread", "It could not be read: %1.")
	DriftEarly       = define("drift.early", "It is not visible yet. Check again after %1.")
	DriftGone        = define("drift.gone", "Somebody deleted it. The next deploy creates it again.")
	DriftBroken      = define("drift.broken", "It has failed: %1.")
	DriftImpossible  = define("drift.impossible", "AWS returned a value that is not possible. That is not drift.")
	DriftChanged     = define("drift.changed", "%1 changed since the last deploy.")
	DriftHalfUpdated = define("drift.half-updated", "An interrupted update may be the cause.")
	Moved            = define("drift.moved", "%1 was %2, is %3")
	SecretMoved      = define("drift.secret-moved", "%1 (sensitive) has another value now")
)

package words

// Asynchronous requests to AWS Cloud Control.
var (
	StillRunning   = define("still-running", "it is still running as request %1; the next run asks what became of it")
	RequestLost    = define("request-not-known", "AWS does not know request %1 any more; check whether the resource exists")
	NoRequest      = define("no-request", "the answer names no request")
	NoIdentifier   = define("no-identifier", "it succeeded, and AWS does not say what it made")
	GoneSince      = define("gone-since", "this request was carried out before, and what it created has been deleted since")
	Cancelled      = define("request-cancelled", "somebody cancelled request %1")
	HookRefused    = define("hook-refused", "the hook %1 refused it: %2")
	NoReason       = define("no-reason", "AWS does not say why")
	DeniedByAction = define("denied-by-action", "%1. The caller also needs what the type's handler calls: %2")
	NoSnapshot     = define("no-snapshot",
		"its policy asks for a snapshot, which cannot be taken of %1 here: take it yourself, then set the policy to Delete")
	SnapshotTaken      = define("snapshot-taken", "its final snapshot is %1")
	SnapshotUnasked    = define("snapshot-unasked", "AWS took the snapshot %1 unasked, which is billed until you delete it")
	SnapshotUnlisted   = define("snapshot-unlisted", "AWS takes a final snapshot unasked, which is billed until you delete it; the list of snapshots could not be read")
	SnapshotNotWhole   = define("snapshot-not-whole", "the snapshot %1 is not available yet, so nothing was deleted: %2")
	NotAsRecorded      = define("not-as-recorded", "it has no tags of this stack and differs from its record; nothing was deleted")
	DataWithoutConsent = define("data-without-consent", "deleting it destroys %1, which was not approved; nothing was deleted")
)

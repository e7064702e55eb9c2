package words

// Why a field's outside change is kept or lost.
var (
	FieldKept      = define("field.kept", "changed outside Reclaim, and kept")
	FieldMayBeKept = define("field.may-be-kept",
		"changed outside Reclaim, and kept unless the deploy resolves this property to a new value; a rollback could "+
			"not restore it")
	FieldOverwrites  = define("field.overwrites", "somebody changed it since the last deploy")
	FieldLostWithOld = define("field.lost-with-old", "changed outside Reclaim; the replacement gets the template's value")
	FieldUnconfirmed = define("field.unconfirmed", "not kept, because AWS may never have applied the template's value")
)

// What kept drift means for a plan's item.
var (
	KeptOpensAccess = define("keep.opens-access", "The outside change of %1 opens access or drops a protection, and stays.")
	KeptIsLost      = define("keep.lost", "The replacement gets the template's values, so the outside changes of %1 are lost.")
	KeptMayBeLost   = define("keep.may-be-lost", "If the resource is replaced, the outside changes of %1 are lost.")
	KeptIsPublished = defineRow("keep.published", "copies drift: %2",
		"This revision copies values of %1 that were changed outside Reclaim: %2.")
	SecretNotKept = define("keep.not-secrets",
		"The update resolves the secret in %1 again, so an outside change of that value may not be kept.")
	UnreadableNotKept = define("keep.not-write-only",
		"AWS does not return %1, so this update cannot keep a value that was set there outside Reclaim. To keep such "+
			"a value, add it to the template.")
	KeptRefersToDeleted = defineRow("keep.refers-to-deleted", "drift of %1 refers to it",
		"%2 of %1 was changed outside Reclaim, and now refers to this resource. Change that value, or pass %3.")
	KeptStopsRevision = define("keep.holds-revision",
		"%1 is superseded, but is not deleted, because %3 of %2 was changed outside Reclaim and refers to it. To undo "+
			"that change, deploy with %4.")
	DeleteIsKept = defineRow("keep.deleted", "deleted outside Reclaim",
		"The resource was deleted outside Reclaim. Restore it, or remove it from the template.")
	CreateAgainWith      = define("keep.create-again", "To create it again, without any data that it had, pass %1.")
	RevisionStaysDeleted = define("keep.revision-stays-deleted",
		"%1 was deleted outside Reclaim. It stays deleted, because a new revision would undo the outside release of "+
			"%2. To create it again and undo that release, pass %3.")
	NeedsDeletedRevision = defineRow("keep.needs-deleted-revision", "%1 was deleted",
		"This change refers to %1, which was deleted outside Reclaim after an outside release. To create %1 again, "+
			"pass %2. That also undoes the outside release.")
	RunLosesKept = define("keep.run-would-lose",
		"The deploy would lose the outside change of %1, which the plan did not announce. Plan again.")
	RunPublishesOther = define("keep.run-would-publish",
		"%1 has changed since the plan, and a new revision would copy that value. Plan again.")
)

// Notes and errors about the choice between keeping and undoing drift.
var (
	DriftStays = define("keep.stays",
		"These outside changes stay, and differ from the template: %1. To undo one, deploy with --undo-drift and the "+
			"resource's name.")
	KeptValueOpens = define("keep.value-opens-access", "%1 (opens access)")
	DriftIsUndone  = define("keep.undoes",
		"This deploy undoes outside changes of %1. A rollback cannot restore them, except in properties that you have edited.")
	CreatesDeletedAgain = define("keep.creates-again", "%1  # creates %2 again, without any data")
	DriftNowKept        = define("keep.now-set", "it undoes an outside change of %1, and this stack's deploys now keep drift")
	DriftFlagUnknown    = define("keep.unknown-resource", "%1 %2: the template has no such resource%3")
	DriftFlagIdle       = define("keep.idle-pattern", "%1 %2 matches no resource.")
	DriftFlagsOverlap   = define("keep.flags-overlap",
		"--keep-drift and --undo-drift both match %1. Pass its exact name to only one of them")
)

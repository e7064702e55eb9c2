package words

// Asynchronous requests to AWS Cloud Control.
var (
	StillRunning = define("still-running", "AWS is still processing request %1; the next run checks its result")
	RequestLost  = define("request-not-known",
		"AWS no longer has the status of request %1, so its result is unknown. Check whether the resource exists")
	NoRequest    = define("no-request", "the response contains no request ID")
	NoIdentifier = define("no-identifier", "the request succeeded, but AWS did not return the resource's identifier")
	GoneSince    = define("gone-since",
		"AWS already ran this request, and the resource that it created has since been deleted")
	Cancelled      = define("request-cancelled", "request %1 was cancelled")
	HookRefused    = define("hook-refused", "the hook %1 rejected the request: %2")
	NoReason       = define("no-reason", "AWS does not say why")
	DeniedByAction = define("denied-by-action",
		"%1. You also need the permissions that the type's Cloud Control handler uses: %2")
	NoSnapshot = define("no-snapshot",
		"the deletion policy asks for a snapshot, but Reclaim cannot take one of %1: take the snapshot yourself, "+
			"then set the policy to Delete")
	SnapshotTaken   = define("snapshot-taken", "its final snapshot is %1")
	SnapshotUnasked = define("snapshot-unasked",
		"AWS automatically took the snapshot %1, which is billed until you delete it")
	SnapshotUnlisted = define("snapshot-unlisted",
		"AWS automatically takes a final snapshot, which is billed until you delete it; Reclaim could not list the "+
			"snapshots")
	SnapshotNotWhole = define("snapshot-not-whole", "the snapshot %1 is not available yet, so nothing was deleted: %2")
	NotAsRecorded    = define("not-as-recorded",
		"the resource does not have this stack's tags and differs from what Reclaim deployed, so nothing was "+
			"deleted")
	DeleteMissesResource = define("delete.misses-resource",
		"AWS responds to the delete with \"not found\", but the resource still exists. Delete the resource in AWS, and "+
			"then run the command again. AWS's response: %1")
	DataWithoutConsent = define("data-without-consent",
		"deleting the resource destroys %1. That data loss was not approved, so nothing was deleted")
)

// Updates that may have less effect than the template suggests.
var (
	RemovalMayBeIgnored = define("removal.may-be-ignored",
		"AWS may keep %1 although the template no longer sets it, and Reclaim cannot read that property. Check the resource in "+
			"AWS after the deploy.")
	StillReplica = defineRow("removal.promote-replica", "still a read replica",
		"The template no longer sets %1, but that does not promote the read replica, which would stay read-only. Undo the "+
			"edit, or promote the replica, which is permanent, and deploy again when it is available. To promote it, run: %2")
	NeedsReboot = define("parameter-group.needs-reboot",
		"If the edit of %1 changes a static parameter, reboot the databases that use this group after the deploy. The "+
			"parameter takes effect only then, and Reclaim does not reboot them.")
	NeverPatched = define("cloud-control.never-updates",
		"%1 cannot be changed, because Cloud Control refuses every update of %2, for lack of its write-only %3. Make the "+
			"change with the service's own CLI or console, and deploy again to record it, or undo the edit")
	UpdateReboots = defineRow("database.update-reboots", "uptime during a reboot",
		"A static parameter awaits a reboot of this database, so RDS reboots it in any update, even of a tag. Approve "+
			"that outage, or first reboot the database at a time that you choose.")
	UpdateMayReboot = defineRow("database.reboot-unknown", "uptime, if it reboots",
		"RDS reboots this database in any update if a static parameter awaits that, and Reclaim cannot tell whether one does: %1")
	UpdateAttachesGroup = defineRow("database.attaches-group", "uptime during a reboot",
		"RDS reboots a database that gets another parameter group. Approve that outage, or set ApplyImmediately to false "+
			"and reboot it later.")
	UpdateAfterGroup = define("database.update-after-group",
		"If the edit of %1 changes a static parameter of this database, its update would reboot it, and so waits unless "+
			"you pass %2.")
)

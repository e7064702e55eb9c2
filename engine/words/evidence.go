package words

// The signs for and against an object being yours.
var (
	SignLateReport = define("evidence.sign-late-report",
		"run %1 reported that it created %2, but could not save that result in the store")
	SignOldID      = define("evidence.sign-old-id", "it has the ID of the old resource, which was replaced")
	SignSameID     = define("evidence.sign-same-id", "it has the ID that AWS returned to your deploy")
	SignUntaggable = define("evidence.sign-untaggable", "this resource type has no tags that could prove ownership")
	SignTagsUnread = define("evidence.sign-tags-unread", "its tags could not be read")
	SignNoTag      = define("evidence.sign-no-tag", "it has no one-time tag (reclaim:nonce)")
	SignSameTag    = define("evidence.sign-same-tag", "its one-time tag %1 matches your deploy's request")
	SignEarlierTag = define("evidence.sign-earlier-tag",
		"its one-time tag (reclaim:nonce), %1, matches an earlier create request for this resource")
	SignLetGoTag = define("evidence.sign-let-go-tag",
		"its one-time tag (reclaim:nonce), %1, matches a resource that you stopped managing (let go)")
	SignOtherTag = define("evidence.sign-other-tag",
		"its one-time tag (reclaim:nonce), %1, matches none of the create requests recorded for this resource")
	SignParentStore = define("evidence.sign-parent-store", "tagged by store %1, from which this store was copied")
	SignOtherStore  = define("evidence.sign-other-store", "tagged by another store, %1")
	SignTaggedFor   = define("evidence.sign-tagged-for", "tagged as %1 of stack %2")
	SignNoStackTags = define("evidence.sign-no-stack-tags", "it has no tags that identify a stack and a logical ID")
	SignOtherTool   = define("evidence.sign-other-tool", "tagged %1 by another tool")
	SignExtraTags   = define("evidence.sign-extra-tags", "tagged %1, which your deploy did not send")
	SignThereBefore = define("evidence.sign-there-before", "it existed before your deploy")
	SignNotListed   = define("evidence.sign-not-listed",
		"it was not among the resources that Reclaim listed before your deploy")
	SignAbsentBefore  = define("evidence.sign-absent-before", "it did not exist before your deploy")
	SignNoCheckBefore = define("evidence.sign-no-check-before",
		"the store does not say whether it existed before your deploy")
	SignClaimed       = define("evidence.sign-claimed", "it belongs to %1 of stack %2")
	SignRivals        = define("evidence.sign-rivals", "it also matches %1")
	SignUnclaimed     = define("evidence.sign-unclaimed", "it is not recorded under another logical ID")
	SignNoAge         = define("evidence.sign-no-age", "its creation time is not known")
	SignNoRequestTime = define("evidence.sign-no-request-time", "the time of your request is not recorded")
	SignOlder         = define("evidence.sign-older", "created %1 before your request")
	SignSameTime      = define("evidence.sign-same-time", "created within 5 min of your request")
	SignAtRetry       = define("evidence.sign-at-retry", "created within 5 min of your last retry")
	SignNewer         = define("evidence.sign-newer", "created %1 after your request")
	SignEqual         = define("evidence.sign-equal", "its properties match your deploy's request")
	SignUnequal       = define("evidence.sign-unequal", "differs from your deploy's request: %1")
	SignUncompared    = define("evidence.sign-uncompared", "cannot be compared with your deploy's request: %1")
	SignNotChecked    = define("evidence.sign-not-checked", "not checked yet")
	SignNoAnswer      = define("evidence.sign-no-answer", "no response: %1")
	SignRead          = define("evidence.sign-read", "%1")
	SignEarly         = define("evidence.sign-early", "AWS can take %1 to show a new resource (%2 left)")
	SignNoRequest     = define("evidence.sign-no-request", "no request is recorded")
	SignNotSent       = define("evidence.sign-not-sent",
		"the store does not show that the create request was sent")
	SignRefused       = define("evidence.sign-refused", "request %1 was rejected%2: nothing was created")
	SignExists        = define("evidence.sign-exists", "request %1 was rejected%2: the resource already exists")
	SignConfirmed     = define("evidence.sign-confirmed", "request %1 succeeded")
	SignConfirmedNoID = define("evidence.sign-confirmed-no-id", "request %1 succeeded, but no ID was recorded")
	SignUnsure        = define("evidence.sign-unsure", "AWS may have run request %1%2")
	SignUnanswered    = define("evidence.sign-unanswered", "request %1 was about to be sent; no response is recorded")
)

// What happened to a create, in order.
var (
	TimelineAnswered   = define("timeline.answered", "request %1: %2%3")
	TimelineUnanswered = define("timeline.unanswered", "request %1: no response recorded")
	TimelineEarlier    = define("timeline.earlier", "an earlier create with the one-time tag %1 was given up after %2")
	TimelineConfirmed  = define("timeline.confirmed", "confirmed as %1")
	TimelinePrepared   = define("timeline.prepared", "saved the request with the one-time tag %1")
	TimelineFree       = define("timeline.free", "found no such resource; saved the request with the one-time tag %1")
	TimelineOccupied   = define("timeline.occupied",
		"found an existing resource; saved the request with the one-time tag %1")
	TimelineOthers = define("timeline.others", "found %2 of the same kind; saved the request with the one-time tag %1")
	TimelineNamed  = define("timeline.named", "chose the name %1")
)

// What a check found.
var (
	CheckOtherMachine = define("check.on-other-machine", "the file is on machine %1, and this machine is %2")
	CheckAbsent       = define("check.absent", "%1 does not exist")
	CheckPresent      = define("check.present", "%1 exists")
)

package words

// Whose is it? What became of a create that got no answer.
var (
	OfOtherResource = defineRow("finding.of-other-resource", "in stack %3",
		"%1 belongs to the resource %2 of stack %3, so this stack cannot take it over.")
	OfOtherTool = defineRow("finding.of-other-tool", "managed by another tool",
		"%1 is tagged %2. If you take it over, two tools will manage the same resource.")
	OfOtherStore = defineRow("finding.of-other-store", "in another store",
		"%1 belongs to %2. If you have that store, open it with --store.")
	IsOldOne        = define("finding.is-old-one", "%1 is the old resource, which was replaced.")
	ExistedBefore   = defineRow("finding.existed-before", "not yours", "%1 existed before your deploy.")
	OlderThanDeploy = defineRow("finding.older-than-deploy", "not yours", "%1 was created %2 before your deploy.")
	OthersLeftAlone = define("finding.others-left-alone",
		"Reclaim also found %1 of the same kind, and changes only your resource.")
	TypeUnknown = defineRow("finding.type-unknown", "type not known",
		"This version of Reclaim does not know the type %1. Use the version that deployed it.")
	NotChecked = defineRow("finding.not-checked", "not checked yet",
		"AWS has not been checked yet. This information comes from the store.")
	WrongPlace  = defineRow("finding.wrong-place", "wrong account or host", "The resource cannot be checked from here: %1.")
	CheckDenied = defineRow("finding.check-denied", "may not read it",
		"AWS denied the read, so the resource may or may not exist. Allow %1, then check again.")
	CheckFailed = defineRow("finding.check-failed", "no response",
		"The check failed (%1), so the resource may or may not exist. Check again.")
	TagsDenied = defineRow("finding.tags-denied", "may not read its tags",
		"The resource exists, but its tags cannot be read, so its owner is unknown. Grant permission to read its "+
			"tags, then check again.")
	HalfTakenOver = defineRow("finding.half-taken-over", "half taken over",
		"The deploy stopped while it was taking over this resource. The resource still exists, and Reclaim can "+
			"finish taking it over.")
	TakeOverGone = defineRow("finding.take-over-gone", "deleted since",
		"The deploy was taking over this resource, which has since been deleted.")
	TakeOverSwapped = defineRow("finding.take-over-swapped", "another one now",
		"The deploy was taking over this resource. A different resource has since replaced it, and Reclaim does not "+
			"change that one.")
	OldOneHasName = defineRow("finding.old-one-has-name", "name still in use",
		"The old resource %1 was retained, as its template specifies, and still has this name. Choose another name.")
	OldOneBeingDeleted = defineRow("finding.old-one-being-deleted", "old one is going", "The old %1 is still being deleted.")
	OldOneOverdue      = defineRow("finding.old-one-overdue", "old one still there",
		"The old resource %1 was being deleted, but still exists. You can send the delete again.")
	YoursByTag = defineRow("finding.yours-by-tag", "yours",
		"Yours: it carries the one-time tag (reclaim:nonce) that your deploy sent.")
	YoursByID      = defineRow("finding.yours-by-id", "yours", "Yours: it has the ID that AWS returned to your deploy.")
	SeveralWithTag = defineRow("finding.several-with-tag", "%1 candidates",
		"%1 resources have the one-time tag (reclaim:nonce) that your deploy sent for a single resource, so "+
			"someone copied the tag. Choose your resource. Reclaim does not change the others.")
	YoursFromBefore = defineRow("finding.yours-from-before", "yours, from before",
		"The resource has your stack's tags, but a different deploy created it. Review its properties before you "+
			"add it to the stack (reclaim it).")
	SeveralFromBefore = defineRow("finding.several-from-before", "%1 candidates",
		"%1 resources have your stack's tags, but other deploys created them. Choose your resource. Reclaim does "+
			"not change the others.")
	ProbablyYours = defineRow("finding.probably-yours", "probably yours",
		"Probably yours: it did not exist before your deploy, and it exactly matches your deploy's request. There is "+
			"no proof, because this resource type has no tags.")
	TooEarly = defineRow("finding.too-early", "too early to say",
		"One matching resource exists. It is too early to say that it is yours, because a second match may not be "+
			"visible in AWS yet.")
	SeveralEqual = defineRow("finding.several-equal", "%1 candidates",
		"%1 resources exactly match your deploy's request, and this resource type has no tags. Choose your resource. "+
			"Reclaim does not change the others.")
	OneForSeveral = defineRow("finding.one-for-several", "one for %1",
		"One resource exists in AWS, and it matches %1 resources in the template. Choose the logical ID that it "+
			"belongs to.")
	Overwrote = defineRow("finding.overwrote", "was there before",
		"Your deploy overwrote a resource that already existed. The resource's previous properties may be lost.")
	MaybeYours = defineRow("finding.maybe-yours", "maybe yours",
		"%1 exists, but nothing proves that your deploy created it. Compare it with your request, then choose.")
	ProbablyNotYours = defineRow("finding.probably-not-yours", "probably not yours",
		"Probably not yours: %1 exists, but lacks the one-time tag that your deploy sent.")
	AllRefused = defineRow("finding.all-refused", "not created",
		"AWS rejected every create request, and the resource does not exist.")
	ExistsNotFound = defineRow("finding.exists-not-found", "exists, not found",
		"AWS says that the resource already exists (%1), but a read does not find it. Check the upper and lower case "+
			"in its name, then check again.")
	NothingYet = defineRow("finding.nothing-yet", "not visible yet",
		"The resource was not found, but may still appear: AWS can take %1 to show a new resource.")
	DeletedSince = defineRow("finding.deleted-since", "deleted since",
		"The resource was created, and has since been deleted. The next deploy creates it again.")
	NotCreated = defineRow("finding.not-created", "not created",
		"The resource does not exist. Creating it is safe, because AWS would reject a duplicate with the same name.")
	NotWritten = defineRow("finding.not-written", "not created",
		"The resource does not exist. Sending the request again is safe, because it would only overwrite the same "+
			"resource.")
	CannotTell = defineRow("finding.cannot-tell", "cannot tell",
		"Nothing was found, but the resource may still exist: AWS assigns the ID, so there is no name to search for. "+
			"If you create the resource again, you may get a duplicate.")
)

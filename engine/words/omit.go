package words

// Properties that the key omit: in reclaim.yaml takes out of a resource's updates.
var (
	Omits          = define("omit.planned", "omits %1 (now %2) from the update, so AWS may reset that value")
	OmitsWriteOnly = define("omit.planned-write-only",
		"omits the unedited %1 from the update. AWS does not return that value, so Reclaim cannot tell if AWS resets it")
	OmittedChanged = define("omit.changed", "AWS changed %1 from %2 to %3, after Reclaim omitted that property from the update")
	OmittedDiffers = define("omit.differs", "AWS changed %1, after Reclaim omitted that property from the update")
	NotRepeated    = define("omit.not-repeated",
		"AWS refused an update that repeated the unedited %1, so Reclaim sent the update without it. AWS does not return "+
			"that value, so check that it is still in effect")
	CorrectionNotUpdatable = define("omit.correction-not-updatable",
		"%1. The update omitted %2, which AWS had refused. That may have caused this error, so Reclaim does not propose a "+
			"replacement. Set that property in the template, to a value that fits the edit")
	OmitsUnlisted = define("omit.planned-unlisted", "omits %1, which Reclaim's schema lacks, from the update, so AWS may reset that value")
	OmitSuggested = define("omit.suggested",
		"%1. AWS's error mentions %2, which the template does not set, but which Cloud Control sends back from "+
			"the resource's current state. To leave that property out of the update, add this to reclaim.yaml: omit: "+
			"{%3: [%4]}")
	OmitNotUpdatable = define("omit.not-updatable",
		"%1. The update omitted %2, which may have caused this error, so Reclaim does not propose a replacement. To "+
			"plan a replacement, remove that entry under omit: from reclaim.yaml")
)

// What else an update through Cloud Control carries, and what its handler does beside the edit.
var (
	FieldSentAgain  = define("field.sent-again", "sends %1 again, because an update needs it and AWS never returns it")
	SecretSentAgain = define("update.secret-sent-again",
		"the update sent the unedited secret %1 again. If that secret was changed outside the template, AWS may have undone the change")
	CarriedListed = define("omit.carried",
		"%1. Besides the edit, the update sent %2. If AWS refuses one of those, leave it out by adding this to reclaim.yaml: omit: {%3: [PATH]}")
	ValuesVanished = define("update.values-vanished",
		"AWS dropped %1 during the update, although the template still sets that. The next deploy sends it again")
	LeftStopped = define("update.left-stopped", "%1. AWS stopped %2 for this update, and did not start it again. Start it yourself")
)

// Changes that a service accepts and then does not carry out.
var (
	DomainChangeFailed = define("domain.change-failed",
		"OpenSearch ended change %1 with the status %2. For the reason, run: aws opensearch describe-domain-change-progress --domain-name %3")
	DomainStillChanging = define("domain.still-changing", "OpenSearch is still changing the domain")
	ProxyTargetsPending = define("proxy.targets-pending", "RDS is still connecting the proxy to its database")
)

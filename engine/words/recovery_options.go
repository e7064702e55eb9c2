package words

// What each answer to an uncertain create does.
var (
	CreatesAnother = defineRow("answer.creates-another", "create another",
		"Sends a new create request. If the first request succeeded, you get a duplicate resource and pay for both.")
	RiskOfTwo     = define("answer.risk-of-two", "nothing now, but you may get a duplicate")
	RetriesSafely = defineRow("answer.retries-safely", "create it",
		"Sends the create request again. This cannot create a duplicate.")
	RetriesAfterCheck = defineRow("answer.retries-after-check", "create it",
		"Checks AWS once more, then sends a new create request.")
	FinishesTakeOver = defineRow("answer.finishes-take-over", "finish",
		"Sets the missing tags, then applies the template's properties.")
	KeepsAs    = defineRow("answer.keeps-as", "reclaim it", "Adds %1 to this stack as %2.")
	ReplacesIt = defineRow("answer.replaces-it", "replace it",
		"Deletes %1, then creates the resource again as your deploy requested. This cannot be undone.")
	NoReplaceSecrets = define("answer.no-replace-secrets",
		"Recovery cannot replace this resource, because its create request contained secrets, which are not stored. "+
			"Delete the resource, and the next deploy creates it again.")
	NoReplaceRequest = define("answer.no-replace-request",
		"Recovery cannot replace this resource, because the store does not have its create request.")
	NoReplaceDelete = define("answer.no-replace-delete",
		"This resource cannot be replaced, because AWS has no API call that deletes it.")
	NoReplaceSeveral = define("answer.no-replace-several",
		"Several resources match, so none can be replaced. Choose the resource to keep, with the answer reclaim. "+
			"The other resources are then listed as orphans (resources that no stack manages).")
	RunReplaceInUse = define("run.replace-in-use",
		"Reclaim did not replace this resource, because %1 uses it. To keep the resource in this stack, answer "+
			"reclaim instead.")
	RunReplaceNotCurrent = define("run.replace-not-current",
		"Reclaim did not replace this resource, because the stack now uses a different resource for the same "+
			"logical ID. To remove the unused resource, answer delete instead.")
	NeedsOtherName = define("answer.needs-other-name", "You must then change the resource's name in your template.")
	ThenBlocked    = define("answer.then-blocked",
		"Reclaim does not update the resource while AWS returns an invalid value for %1.")
	ThenStays = define("answer.then-stays",
		"Its %1 cannot be changed in place, and stays different from your template. Later plans list it as unverified.")
	ThenCompared = define("answer.then-compared", "The resource is then compared with your template.")
	ThenUpdated  = defineRow("answer.then-updated", "and sets %1",
		"Then sets the properties that your deploy requested: %1.")
	ThenLoses   = define("answer.then-loses", "The next deploy asks for approval before it deletes %1.")
	ThenNothing = define("answer.then-nothing", "Nothing is sent.")
	RiskOfOwner = define("answer.risk-of-owner",
		"nothing now, but the resource's owner may undo your changes, and a rollback does not delete the resource")
	TakesOverAs = defineRow("answer.takes-over-as", "take it over",
		"Adds %1 to this stack as %2, with your tags and properties, which its creator may undo.")
	DeletesIt = defineRow("answer.deletes-it", "delete it", "Deletes %1. This cannot be undone.")
	WithData  = define("answer.with-data", "%1 with %2")
	LetsGo    = defineRow("answer.lets-go", "let it go",
		"Deletes nothing. Reclaim stops managing the resource, and lists it as an orphan (a resource that no stack "+
			"manages).")
	NeedsSecrets = define("answer.needs-secrets",
		"Reclaim needs the template and its parameters again, because it does not store the secrets in the request.")
	TypesID = defineRow("answer.types-id", "type its ID",
		"If you know which resource your deploy created, type its ID. Reclaim checks that resource before using it.")
	ChecksAgain    = defineRow("answer.checks-again", "check again", "Checks AWS again, without changing anything.")
	StaysUncreated = defineRow("answer.stays-uncreated", "later", "Nothing happens. The next deploy tries again.")
	StaysUncertain = defineRow("answer.stays-uncertain", "later", "You decide later. Dependent resources have to wait.")
)

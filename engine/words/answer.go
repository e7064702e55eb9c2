package words

// What each answer to an uncertain create does.
var (
	CreatesAnother = defineRow("answer.creates-another", "create another",
		"Sends a new request. If the first one did work, there will be two, and you pay for both.")
	RiskOfTwo         = define("answer.risk-of-two", "nothing now, but there may be two")
	RetriesSafely     = defineRow("answer.retries-safely", "create it", "Sends the request again. There cannot be two.")
	RetriesAfterCheck = defineRow("answer.retries-after-check", "create it", "Checks once more, then sends a new request.")
	FinishesTakeOver  = defineRow("answer.finishes-take-over", "finish", "Sets the missing tags, then your settings.")
	KeepsAs           = defineRow("answer.keeps-as", "reclaim it", "Keeps %1 as %2 of this stack.")
	ReplacesIt        = defineRow("answer.replaces-it", "replace it", "Deletes %1, then creates it again as your deploy asked. This cannot be undone.")
	NoReplaceSecrets  = define("answer.no-replace-secrets",
		"It cannot be replaced here: its request has secrets, which are not stored. Delete it, and the next deploy creates it again.")
	NoReplaceRequest     = define("answer.no-replace-request", "It cannot be replaced here: the store does not have its request.")
	NoReplaceDelete      = define("answer.no-replace-delete", "It cannot be replaced: AWS has no call that deletes it.")
	NoReplaceSeveral     = define("answer.no-replace-several", "None can be replaced while several fit. Reclaim one; orphans then lists the others.")
	RunReplaceInUse      = define("run.replace-in-use", "It is not replaced, because %1 uses it. Reclaim it instead.")
	RunReplaceNotCurrent = define("run.replace-not-current", "It is not replaced, because the stack uses another version. Delete it instead.")
	NeedsOtherName       = define("answer.needs-other-name", "Your template then needs another name.")
	ThenBlocked          = define("answer.then-blocked", "Nothing is sent while AWS returns an impossible value for %1.")
	ThenCompared         = define("answer.then-compared", "Then it is compared with your template.")
	ThenUpdated          = defineRow("answer.then-updated", "and sets %1", "Then sets what your deploy asked for: %1.")
	ThenLoses            = define("answer.then-loses", "The next deploy asks before it deletes %1.")
	ThenNothing          = define("answer.then-nothing", "Nothing is sent.")
	RiskOfOwner          = define("answer.risk-of-owner", "nothing now, but its owner may change it back, and a rollback does not remove it")
	TakesOverAs          = defineRow("answer.takes-over-as", "take it over",
		"%1 becomes %2 of this stack, and gets your tags and settings. Whoever made it may change it back.")
	DeletesIt = defineRow("answer.deletes-it", "delete it", "Deletes %1. This cannot be undone.")
	WithData  = define("answer.with-data", "%1 with %2")
	LetsGo    = defineRow("answer.lets-go", "let it go",
		"Deletes nothing. What exists stays, and Reclaim does not manage it. A note stays under orphans.")
	NeedsSecrets = define("answer.needs-secrets", "Needs the template and its parameters again: secrets are not stored.")
	TypesID      = defineRow("answer.types-id", "type its ID",
		"If you know which one it is, type its ID. Reclaim checks it before it is used.")
	ChecksAgain    = defineRow("answer.checks-again", "check again", "Checks again. This only reads.")
	StaysUncreated = defineRow("answer.stays-uncreated", "later", "Nothing happens. The next deploy tries again.")
	StaysUncertain = defineRow("answer.stays-uncertain", "later", "Stays uncertain. What depends on it has to wait.")
)

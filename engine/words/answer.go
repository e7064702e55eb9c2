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
	KeepsThenReplaces = defineRow("answer.keeps-then-replaces", "reclaim, then replace",
		"Keeps %1, then replaces it. The replacement needs its own approval.")
	ThenBlocked  = define("answer.then-blocked", "Nothing is sent while AWS returns an impossible value for %1.")
	ThenCompared = define("answer.then-compared", "Then it is compared with your template.")
	ThenUpdated  = define("answer.then-updated", "Then sets what your deploy asked for: %1.")
	ThenLoses    = define("answer.then-loses", "The next deploy asks before it deletes %1.")
	ThenNothing  = define("answer.then-nothing", "Nothing is sent.")
	RiskOfOwner  = define("answer.risk-of-owner", "nothing now, but its owner may change it back, and a rollback does not remove it")
	TakesOverAs  = defineRow("answer.takes-over-as", "take it over",
		"%1 becomes %2 of this stack, and gets your tags and settings. Whoever made it may change it back.")
	DeletesIt = defineRow("answer.deletes-it", "delete it", "Deletes %1. This cannot be undone.")
	WithData  = define("answer.with-data", "%1 with %2")
	LetsGo    = defineRow("answer.lets-go", "let it go",
		"Deletes nothing. What exists stays, and Reclaim does not manage it. A note stays under orphans.")
	NeedsSecrets = define("answer.needs-secrets", "Needs the template and its parameters again: secrets are not stored.")
	TypesID      = defineRow("answer.types-id", "type its ID",
		"If you know which one it is, type its ID. Reclaim checks it before it is used.")
	ChecksAgain    = defineRow("answer.checks-again", "check again", "Checks again. This only reads.")
	StaysUncertain = defineRow("answer.stays-uncertain", "later", "Stays uncertain. What depends on it has to wait.")
)

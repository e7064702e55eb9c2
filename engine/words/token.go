package words

// What becomes of creates that go out under a token, and of those that AWS gives up on half way.
var (
	RequestRunning   = defineRow("request-running", "still being created", "AWS is still creating it (request %1). Nothing is sent meanwhile.")
	RequestMade      = define("request-made", "AWS says that request %1 created %2")
	RequestMadeIt    = defineRow("request-made-it", "yours", "Yours: AWS says that your request created it.")
	RequestFailed    = define("request-failed", "AWS says that request %1 failed: %2")
	RequestWorks     = define("request-works", "AWS is still carrying out request %1")
	RequestForgotten = define("request-forgotten", "AWS does not know request %1 any more")

	SendsAgain = defineRow("sends-again", "safe to retry",
		"It may exist or not. Until %1 it is safe to send the same request again: AWS never carries it out twice.")
	SendsAgainBy = defineRow("sends-again-by", "send it again", "Sends the same request again. There cannot be two.")
	TokenOver    = defineRow("token-over", "cannot tell",
		"Nothing was found, and AWS no longer remembers the request. If you create it again, there may be two.")
	TokenIdle = defineRow("token-idle", "needs its secrets",
		"Nothing was found. The request had a secret, which is not stored. To retry safely, deploy with the same parameters before %1.")
	TokenWaits = defineRow("token-waits", "cannot tell",
		"Nothing was found, and a removal never repeats a create. Until %1 a deploy or recover can safely find out.")
	TokenConflict = define("token-conflict", "only the identical request is safe to retry, and this one differs from the first")

	HalfMade     = defineRow("half-made", "half made", "It is half made: %1.")
	HalfMadeKept = defineRow("half-made-kept", "yours, half made",
		"Yours, but half made: %1. It is kept as %2. A deploy can finish it, or delete it and create it again.")
	HalfMadeReview = defineRow("half-made-review", "maybe yours, half made",
		"The create failed half way: %1. One exists now, without the one-time tag of your deploy. Compare it, then choose.")
	HalfMadeAgain = define("half-made-again", "To delete it and create it again instead: %1")

	MaybeUnknown     = define("maybe-unknown", "It may have to be replaced: %1 is not known yet.")
	MaybeRefused     = define("maybe-refused", "It may have to be replaced: only AWS can say whether %1 can be changed in place.")
	NeedsReplacement = define("needs-replacement", "AWS says that %1 cannot be changed in place.")
	DeletedFirst     = define("deleted-first", "%1 is deleted first. For a moment there is none.")
	KeptAndFirst     = defineRow("kept-and-first", "old one must stay",
		"It must be replaced (%1). AWS needs the old one gone first, and UpdateReplacePolicy keeps it. Delete it, or change the policy.")
)

package words

// What the read after a write has shown.
var (
	AwaitsEcho        = define("echo.awaited", "until AWS shows the new value of %1")
	ReadIsLate        = define("echo.late", "AWS may still show %1 as it was before the last deploy.")
	NotApplied        = define("echo.not-applied", "AWS accepted the change of %1, but still shows the old value. The next plan has the change again.")
	StoredDifferently = define("echo.stored-differently", "AWS stored %1 differently: the template has %2, and AWS has %3.")
	DriftAccepted     = define("echo.accepted", "accepted what was set outside the template: %1")
	AcceptNeedsKey    = define("echo.accept-needs-key", "the store's hash key is missing, so no value can be accepted. Nothing was changed")
)

package words

// Confirming a delete.
var (
	DeleteConfirmed  = define("delete.confirmed", "a read confirms that it is gone")
	DeleteSuperseded = define("delete.superseded", "another resource has its name now")
	DeleteIgnored    = define("delete.ignored", "AWS accepted its delete, but it is still there; it is listed as an orphan")
	DeleteLags       = define("delete.lags", "AWS still shows the one that was just deleted")
	BaselineRecorded = define("deploy.baseline", "recorded the values that AWS filled in")
)

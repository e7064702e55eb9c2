package words

// What a change destroys. These are parts of a sentence.
var (
	InsideToKeep     = define("loss.inside-to-keep", "%1 (%2), which the template keeps")
	InsideOfStack    = define("loss.inside-of-stack", "%1 (%2) of stack %3")
	InsideKept       = define("loss.inside-kept", "%1, which was kept")
	LosesCountedData = define("loss.loses-counted-data", "%1 (AWS last counted %2)")
	LosesData        = define("loss.loses-data", "%1")
	LosesInside      = defineRow("loss.loses-inside", "%2 inside it lost too", "%1")
	LosesByUpdate    = defineRow("loss.loses-by-update", "%1 lost", "%1")
	LosesAddress     = defineRow("loss.loses-address", "loses %1", "%1")
)

// SnapshotFirst stands beside a loss of data that a snapshot can make good.
var SnapshotFirst = define("loss.snapshot-first", "A final snapshot is taken before the delete, and stays.")

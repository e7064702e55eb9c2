package words

// These messages are about loading reclaim.yaml.
var (
	ProjectSkipped = define("project.skipped",
		"Continuing without %1, because the file has errors. The guards (protection settings) saved in the store "+
			"still apply. The first error is: %2")
)

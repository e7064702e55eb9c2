package words

// The line that replaces the output of a CDK app on a terminal, once the app has succeeded.
var (
	AppRan       = define("app.ran", "ran the app in %1")
	AppRanHiding = define("app.ran-hiding", "ran the app in %1; plan --all shows its %2 of output")
)

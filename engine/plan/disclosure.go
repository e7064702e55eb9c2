package plan

// Disclosure says which parts of a plan may appear in a pull request comment or a CI log.
//
// More people can read those than the AWS account. For example, a plan changes a function's variable from a password that
// somebody typed in the console to the template's "none". The comment may show "none", which is in the repository anyway,
// but not the password. So package redact splits each value into words, and shows it only if all are known to be public
// (S32).
//
// The plan has these lists because a later job may print it without the templates and the store. They do not affect what a
// deploy sends, so the plan's fingerprint ignores them.
type Disclosure struct {
	// Words are those words of the plan's values that are known to be public, sorted.
	Words []string `json:"words,omitempty"`
	// Withheld are the words that stay hidden although a template has them, sorted. A CDK app can copy an API key from its
	// environment into the template, and a job that lacks that variable could not recognize the key.
	Withheld []string `json:"withheld,omitempty"`
	// FailedRuns maps a resource's logical ID to the run in which it last failed. AWS's error can quote a private value, so
	// a comment names that run instead of repeating the error.
	FailedRuns map[string]string `json:"failedRuns,omitempty"`
}

package plan

// Disclosure says what a pull request comment or a CI log may show of a plan; see package redact. The fingerprint does
// not cover it.
type Disclosure struct {
	// Words are the public words that occur in the plan's values, sorted.
	Words []string `json:"words,omitempty"`
	// Withheld are the words of those values that may belong to a CDK app's new or replaced keys, sorted. They stay hidden
	// although a template has them, also in a job that lacks the keys.
	Withheld []string `json:"withheld,omitempty"`
	// FailedRuns has, by logical ID, the run that stored the failure which an item quotes.
	FailedRuns map[string]string `json:"failedRuns,omitempty"`
}

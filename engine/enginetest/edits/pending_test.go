package edits

import "regexp"

// pending matches the faults that are being mended.
var pending = regexp.MustCompile(`no read proves|unknown value is not|It was not approved|did not come last|comes first without|AWS says that it exists|record changes: outputs|EMPTY = |Parameter\d+.model.Value =|model.ListenerArn =|granting acl|mapping with event source|The handler replaced|QUEUE|needs \[change replace delete-first`)

func isPending(failed *failure, log string) bool {
	return pending.MatchString(failed.check + failed.detail + log)
}

package edits

import "regexp"

// pending matches the faults that are being mended.
var pending = regexp.MustCompile(`no read proves|unknown value is not|It was not approved|record changes: outputs|EMPTY = |Parameter\d+.model.Value =|granting acl|Machine\d+: Changes 1|QUEUE|needs \[change replace delete-first`)

func isPending(failed *failure, log string) bool {
	return pending.MatchString(failed.check + failed.detail + log)
}

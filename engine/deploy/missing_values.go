package deploy

import (
	"strings"

	"reclaim/engine/words"
)

// whyMissing says why a resource's params still wait for values, such as Api.RootResourceId. If the resource that
// should give such a value has finished, the value is not late: it will never come.
func (t *task) whyMissing(waits []string) words.Message {
	for _, awaited := range waits {
		id, _, isAttribute := strings.Cut(awaited, ".")
		if isAttribute && t.hasFinished(id) {
			return words.AttributeNotReturned.With(awaited, id)
		}
	}
	return words.RunMissingValue.With(waits)
}

// hasFinished reports whether a resource exists, and AWS has no work on it left.
func (s *activeRun) hasFinished(id string) bool {
	r := s.records.Peek(id)
	return r != nil && !r.IsStillChanging()
}

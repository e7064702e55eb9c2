package deploy

import (
	"testing"

	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/resource"
)

// S29: drift is judged against the first read, so that must show the whole new object.
func TestTheFirstReadOfANewObjectWaitsOnlyForWhatMayStillShow(t *testing.T) {
	untagged := showing(func(o *resource.Observation) { o.Owner = nil })
	records := safetyRule(t, func(s *situation) bool {
		s.recordFirstEcho(s.ctx, s.record(), fakes.Params())
		return s.journal.wrote.Load()
	}, ifRecorded("Orders"), ifType(ordersType, func(s *resource.Schema) { s.Params[2].Loose = true }))
	records("its tags show late", true, ifReads(untagged, showing()))
	records("they never show", false, ifReads(untagged))
	records("a read is denied", false, ifReads(reading{fails: resource.AccessDenied}, showing()))
}

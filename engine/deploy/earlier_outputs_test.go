package deploy_test

import (
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
)

// Cloud Control may have given an attribute that the type's own service does not give for this object.
func TestAnUnusedOutputThatOnlyTheRecordHasIsNoChange(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	text := stack("  Nat: {Type: AWS::EC2::NatGateway, Properties: {SubnetId: subnet-1, AllocationId: eipalloc-1}}\n")
	wantDone(t, w.deploy(text))
	w.tamper(func(r *record.Record) { r.Output = r.Output.With("AutoScalingIps", value.Of("disabled")) })
	w.wantNoop(text)
}

package catalog_test

import (
	"testing"

	"reclaim/engine/model/value"
	"reclaim/providers/providertest"
)

func TestStream(t *testing.T) {
	const typ = "AWS::Kinesis::Stream"
	b := providertest.Sim(t)
	c := fullCase(typ, "DescribeStreamSummary", func(n int) value.Map {
		return both(numbered("Name")(n), params("StreamModeDetails.StreamMode", "PROVISIONED"))
	})
	c.Changed["StreamModeDetails"] = object("StreamMode", "ON_DEMAND")
	c.With, c.Instead = map[string]value.Map{"StreamModeDetails": {"ShardCount": {}}}, map[string]value.Map{}
	c.Busy = "ResourceInUseException"
	runFull(t, b, typ, c)
}

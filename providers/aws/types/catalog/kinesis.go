package catalog

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

var kinesis = api.Service{
	ID:     "Kinesis",
	Host:   "kinesis",
	Speaks: api.JSON("1.1", "Kinesis_20131202"),
	Codes: map[string]resource.Kind{
		"ResourceNotFoundException": resource.NotFound,
		"ResourceInUseException":    resource.Busy,
		"LimitExceededException":    resource.Throttled,
	},
}

func init() { define("AWS::Kinesis::Stream", kinesis, streamSchema, native.Table(stream)) }

const shardMetrics = "DesiredShardLevelMetrics"

func streamSchema(s *resource.Schema) {
	s.Doc = "A stream of records."
	s.Data = "records"
	unchecked(s, "Tags.Value")
	s.Losses = []resource.Loss{{Param: "RetentionPeriodHours", What: "older records", When: resource.Shorter}}
	defaults(s, map[string]any{
		"MaxRecordSizeInKiB": 1024,
		"StreamModeDetails":  map[string]any{"StreamMode": "PROVISIONED"},
	})
	staying(s, "ShardCount", "WarmThroughputMiBps", "RecordDistributionStrategy")
	s.Param(shardMetrics).Set = true
	refuse(s, "it changes automatically while the stream scales; use WarmThroughputMiBps", "WarmThroughputObject")
}

func stream(*api.Client) native.Type {
	byARN := func(operation, param string) native.Write {
		return native.Write{Op: native.Op{Name: operation, By: "Arn"}, Params: []string{param}}
	}
	return native.Type{
		Renames: map[string]string{"Name": "StreamName", "Arn": "StreamARN"},
		Create:  native.Op{Name: "CreateStream"},
		Read:    native.Op{Name: "DescribeStreamSummary", In: "StreamDescriptionSummary"},
		Delete:  native.Op{Name: "DeleteStream"},
		Writes: []native.Write{
			byARN("UpdateStreamMode", "StreamModeDetails"),
			byARN("UpdateStreamRecordDistributionStrategy", "RecordDistributionStrategy"),
			byARN("UpdateMaxRecordSize", "MaxRecordSizeInKiB"),
			byARN("UpdateStreamWarmThroughput", "WarmThroughputMiBps"),
			{
				Op: native.Op{
					Name: "UpdateShardCount",
					Members: func(m value.Map) value.Map {
						return native.Rename("ShardCount", "TargetShardCount")(m).With("ScalingType", value.Of("UNIFORM_SCALING"))
					},
				},
				Params: []string{"ShardCount"},
			},
			{
				Op:          native.Op{Name: "IncreaseStreamRetentionPeriod"},
				Params:      []string{"RetentionPeriodHours"},
				AfterCreate: true,
				Steps:       retentionSteps,
			},
			{
				Op:          native.Op{Name: "StartStreamEncryption"},
				Params:      []string{"StreamEncryption"},
				AfterCreate: true,
				Steps:       encryptionSteps,
			},
			{
				Op:          native.Op{Name: "EnableEnhancedMonitoring"},
				Params:      []string{shardMetrics},
				AfterCreate: true,
				Steps:       metricSteps,
			},
		},
		// A stream has at most 50 tags.
		Tags: native.Tags{
			Read:   native.Op{Name: "ListTagsForStream", Items: "Tags", Members: with("Limit", 50)},
			Add:    native.Op{Name: "AddTagsToStream"},
			Remove: native.Op{Name: "RemoveTagsFromStream"},
		},
		SilentCreate: true,
		Identify:     true,
		ExistsCodes:  []string{"ResourceInUseException"},
		Created:      "StreamCreationTimestamp",
		FromAPI:      streamFromAPI,
		Normalize:    everyMetric,
		Ready:        func(m value.Map) (bool, string) { return m.Text("StreamStatus") == "ACTIVE", m.Text("StreamStatus") },
		Deleting:     func(m value.Map) bool { return m.Text("StreamStatus") == "DELETING" },
	}
}

func streamFromAPI(m value.Map) value.Map {
	if native.Get(m, "StreamModeDetails.StreamMode").Reveal() != "ON_DEMAND" { // on demand, Kinesis changes the count itself
		m["ShardCount"] = m["OpenShardCount"]
	}
	if m.Text("EncryptionType") == "KMS" {
		m["StreamEncryption"] = value.OfMap(wire.Pick(m, []string{"EncryptionType", "KeyId"}))
	}
	for _, e := range m["EnhancedMonitoring"].Items() {
		m[shardMetrics] = e.Get("ShardLevelMetrics")
	}
	return m
}

// everyMetric spells ALL out, as reads do.
func everyMetric(params value.Map) value.Map {
	if !slices.Contains(wire.Strings(params[shardMetrics]), "ALL") {
		return params
	}
	return params.With(shardMetrics, value.Of([]string{"IncomingBytes", "IncomingRecords", "OutgoingBytes", "OutgoingRecords",
		"WriteProvisionedThroughputExceeded", "ReadProvisionedThroughputExceeded", "IteratorAgeMilliseconds"}))
}

// retentionSteps chooses between the two operations that lengthen and shorten the retention.
func retentionSteps(c resource.Change, params []string) []native.Step {
	step := native.Step{Members: wire.Pick(c.Desired, params)}
	want, known := c.Desired["RetentionPeriodHours"].Int()
	if have, _ := c.Observed.Params["RetentionPeriodHours"].Int(); known && want < have {
		step.Op.Name = "DecreaseStreamRetentionPeriod"
	}
	return []native.Step{step}
}

// encryptionSteps starts encryption, or stops it. Stopping has to name the key that is in use.
func encryptionSteps(c resource.Change, _ []string) []native.Step {
	if want := c.Desired["StreamEncryption"]; wire.Set(want) {
		return []native.Step{{Members: want.Fields()}}
	}
	return []native.Step{{
		Op:      native.Op{Name: "StopStreamEncryption"},
		Members: c.Observed.Params["StreamEncryption"].Fields(),
	}}
}

// metricSteps enables the metrics that were added, and disables those that were removed.
func metricSteps(c resource.Change, _ []string) (steps []native.Step) {
	want := c.Desired[shardMetrics].Items()
	have := c.Observed.Params[shardMetrics].Items()
	if on := without(want, have); len(on) > 0 {
		steps = append(steps, native.Step{Members: value.Map{"ShardLevelMetrics": value.ListOf(on...)}})
	}
	if off := without(have, want); len(off) > 0 {
		steps = append(steps, native.Step{
			Op:      native.Op{Name: "DisableEnhancedMonitoring"},
			Members: value.Map{"ShardLevelMetrics": value.ListOf(off...)},
		})
	}
	return steps
}

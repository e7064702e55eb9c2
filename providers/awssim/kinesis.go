package awssim

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

const streamType = "AWS::Kinesis::Stream"

// streamTime is how long a change takes. The stream refuses other changes meanwhile.
const streamTime = 100 * time.Millisecond

func streamOperations() []operation {
	stream := []string{"StreamName", "StreamARN"}
	change := func(name string, apply func(model, sent map[string]any)) operation {
		return operation{name, stream, func(s *Server, c *call) (any, *failure) { return s.changeStream(c, apply) }}
	}
	set := func(name, property, param string) operation {
		return change(name, func(model, sent map[string]any) { model[property] = sent[param] })
	}
	return []operation{
		{"CreateStream", stream, (*Server).createStream},
		{"DescribeStreamSummary", stream, on((*Server).stream, (*Server).describeStream)},
		{"DescribeStream", stream, on((*Server).stream, (*Server).describeStream)},
		{"ListStreams", nil, (*Server).listStreams},
		{"DeleteStream", stream, on((*Server).idleStream, (*Server).deleteStream)},
		set("IncreaseStreamRetentionPeriod", "RetentionPeriodHours", "RetentionPeriodHours"),
		set("DecreaseStreamRetentionPeriod", "RetentionPeriodHours", "RetentionPeriodHours"),
		set("UpdateShardCount", "ShardCount", "TargetShardCount"),
		set("UpdateStreamMode", "StreamModeDetails", "StreamModeDetails"),
		set("UpdateStreamRecordDistributionStrategy", "RecordDistributionStrategy", "RecordDistributionStrategy"),
		set("UpdateMaxRecordSize", "MaxRecordSizeInKiB", "MaxRecordSizeInKiB"),
		set("UpdateStreamWarmThroughput", "WarmThroughputMiBps", "WarmThroughputMiBps"),
		change("StartStreamEncryption", func(model, sent map[string]any) {
			model["StreamEncryption"] = map[string]any{"EncryptionType": sent["EncryptionType"], "KeyId": sent["KeyId"]}
		}),
		change("StopStreamEncryption", func(model, _ map[string]any) { delete(model, "StreamEncryption") }),
		change("EnableEnhancedMonitoring", func(model, sent map[string]any) { monitor(model, sent, true) }),
		change("DisableEnhancedMonitoring", func(model, sent map[string]any) { monitor(model, sent, false) }),
		{"AddTagsToStream", stream, on((*Server).stream, (*Server).tagStream)},
		{"RemoveTagsFromStream", stream, on((*Server).stream, (*Server).tagStream)},
		{"ListTagsForStream", stream, on((*Server).stream, (*Server).listStreamTags)},
	}
}

func (s *Server) stream(c *call) (*Resource, *failure) {
	name := c.str("StreamName")
	if name == "" {
		name = c.str("StreamARN")[strings.LastIndex(c.str("StreamARN"), "/")+1:]
	}
	if name == "" {
		return nil, reject("InvalidArgumentException", "Either StreamName or StreamARN must be provided.")
	}
	r := s.resource(c, streamType, name)
	if r == nil || !c.finds(r.Birth) {
		return nil, noResource("Stream %s under account %s not found.", name, c.account)
	}
	return r, nil
}

// streamStatus is ACTIVE, or what Kinesis is doing with the stream.
func streamStatus(c *call, r *Resource) string { return cmp.Or(r.pendingWork(c.now), "ACTIVE") }

func (s *Server) createStream(c *call) (any, *failure) {
	name := c.need("StreamName", newShape(1, 128, `[a-zA-Z0-9_.-]+`))
	if f := c.violations(); f != nil {
		return nil, f
	}
	model := map[string]any{"Name": name}
	for _, key := range []string{"ShardCount", "StreamModeDetails", "MaxRecordSizeInKiB", "RecordDistributionStrategy"} {
		if v := c.params[key]; v != nil {
			model[key] = v
		}
	}
	r, f := s.createModel(c, streamType, model, reject("ResourceInUseException", "Stream %s under account %s already exists.", name, c.account))
	if f != nil {
		return nil, f
	}
	retag(r, asObject(c.params["Tags"]), nil)
	s.startWork(c, r, "CREATING", streamTime)
	return nil, nil
}

func (s *Server) describeStream(c *call, r *Resource) (any, *failure) {
	out := map[string]any{
		"StreamName":              r.ID,
		"StreamARN":               r.Model["Arn"],
		"StreamStatus":            streamStatus(c, r),
		"StreamCreationTimestamp": seconds(r.CreatedAt),
		"RetentionPeriodHours":    r.Model["RetentionPeriodHours"],
		"StreamModeDetails":       r.Model["StreamModeDetails"],
		"OpenShardCount":          max(number(r.Model["ShardCount"]), 1),
		"ConsumerCount":           0,
		"EnhancedMonitoring":      []any{map[string]any{"ShardLevelMetrics": r.Model["DesiredShardLevelMetrics"]}},
		"MaxRecordSizeInKiB":      r.Model["MaxRecordSizeInKiB"],
		"EncryptionType":          "NONE",
		"Shards":                  []any{},
		"HasMoreShards":           false,
	}
	if strategy := r.Model["RecordDistributionStrategy"]; strategy != nil {
		out["RecordDistributionStrategy"] = strategy
	}
	if encryption, ok := r.Model["StreamEncryption"].(map[string]any); ok {
		out["EncryptionType"] = encryption["EncryptionType"]
		out["KeyId"] = encryption["KeyId"]
	}
	return map[string]any{"StreamDescriptionSummary": out, "StreamDescription": out}, nil
}

func (s *Server) listStreams(c *call) (any, *failure) {
	names := []string{}
	for _, r := range s.visible(c, streamType) {
		names = append(names, r.ID)
	}
	return map[string]any{"StreamNames": names, "HasMoreStreams": false}, nil
}

// idleStream finds a stream with no pending change.
func (s *Server) idleStream(c *call) (*Resource, *failure) {
	r, f := s.stream(c)
	if f == nil && streamStatus(c, r) != "ACTIVE" {
		return nil, reject("ResourceInUseException", "Stream %s under account %s not ACTIVE, instead in state %s",
			r.ID, c.account, streamStatus(c, r))
	}
	return r, f
}

// monitor switches the named metrics of shards on or off.
func monitor(model, sent map[string]any, on bool) {
	have, _ := model["DesiredShardLevelMetrics"].([]any)
	named, _ := sent["ShardLevelMetrics"].([]any)
	have = slices.DeleteFunc(slices.Clone(have), func(metric any) bool { return slices.Contains(named, metric) })
	if on {
		have = append(have, named...)
	}
	model["DesiredShardLevelMetrics"] = have
}

func (s *Server) changeStream(c *call, apply func(model, sent map[string]any)) (any, *failure) {
	r, f := s.idleStream(c)
	if f != nil {
		return nil, f
	}
	apply(r.Model, c.params)
	s.startWork(c, r, "UPDATING", streamTime)
	return nil, nil
}

// deleteStream leaves the stream DELETING, with its name taken, for a while.
func (s *Server) deleteStream(c *call, r *Resource) (any, *failure) {
	s.startWork(c, r, "DELETING", streamTime)
	return nil, s.dropResource(c, r, c.now.Add(s.scaled(streamTime)))
}

func (s *Server) tagStream(c *call, r *Resource) (any, *failure) {
	retag(r, asObject(c.params["Tags"]), texts(c.params["TagKeys"]))
	return nil, nil
}

func (s *Server) listStreamTags(c *call, r *Resource) (any, *failure) {
	return map[string]any{"Tags": tagList(tagsOf(r), "Key", "Value"), "HasMoreTags": false}, nil
}

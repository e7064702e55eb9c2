package trigger

import (
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// consumers has the types without which the messages of a source are lost, or pile up until they expire.
var consumers = map[string]resource.Consumer{
	"AWS::Events::Rule":               {Source: "EventBusName", When: isOnCustomBus},
	"AWS::Lambda::EventSourceMapping": {Source: "EventSourceArn", Starts: []value.Path{"StartingPosition"}},
	"AWS::Lambda::Permission":         {Source: "SourceArn", When: isForTopic},
	"AWS::Pipes::Pipe":                {Source: "Source", Starts: pipeStarts},
	"AWS::SNS::Subscription":          {Source: "TopicArn"},
}

var pipeStarts = []value.Path{
	"SourceParameters.DynamoDBStreamParameters.StartingPosition",
	"SourceParameters.KinesisStreamParameters.StartingPosition",
	"SourceParameters.ManagedStreamingKafkaParameters.StartingPosition",
	"SourceParameters.SelfManagedKafkaParameters.StartingPosition",
}

// expiring has the sources that store their messages, but only for a retention period.
var expiring = map[string]bool{"AWS::Kinesis::Stream": true, "AWS::SQS::Queue": true}

func isOnCustomBus(rule value.Map) bool {
	bus, _ := rule["EventBusName"].Str()
	return bus != "default" && !strings.HasSuffix(bus, ":event-bus/default")
}

func isForTopic(permission value.Map) bool {
	principal, _ := permission["Principal"].Str()
	return principal == "sns.amazonaws.com"
}

package custom

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/wire"
)

// notificationsType is the CDK's custom resource behind Bucket.addEventNotification.
const notificationsType = "Custom::S3BucketNotifications"

var _ resource.Configurer = (*provider)(nil)

// notificationKinds pairs the names in S3's API, which the custom resource uses, with those of AWS::S3::Bucket.
var notificationKinds = []struct{ apiList, apiTarget, list, target string }{
	{"LambdaFunctionConfigurations", "LambdaFunctionArn", "LambdaConfigurations", "Function"},
	{"QueueConfigurations", "QueueArn", "QueueConfigurations", "Queue"},
	{"TopicConfigurations", "TopicArn", "TopicConfigurations", "Topic"},
}

// TargetParams implements resource.Configurer. A bucket's property has one entry for each event, where the API has a list of events.
func (p *provider) TargetParams(properties value.Map) value.Map {
	if p.schema.Type != notificationsType {
		return nil
	}
	declared := properties["NotificationConfiguration"]
	notifications := value.Map{}
	if declared.Get("EventBridgeConfiguration").IsSet() {
		notifications["EventBridgeConfiguration"] = wire.Object("EventBridgeEnabled", true)
	}
	for _, kind := range notificationKinds {
		var entries []value.Value
		for _, notification := range declared.Get(kind.apiList).Items() {
			entry := value.Map{kind.target: notification.Get(kind.apiTarget)}
			if rules := notification.Get("Filter").Get("Key").Get("FilterRules"); !wire.Empty(rules) {
				entry["Filter"] = wire.Object("S3Key", wire.Object("Rules", rules))
			}
			for _, event := range notification.Get("Events").Items() {
				entries = append(entries, value.OfMap(entry.With("Event", event)))
			}
		}
		notifications[kind.list] = value.ListOf(entries...)
	}
	return value.Map{"NotificationConfiguration": value.OfMap(notifications)}
}

package tui

import (
	"testing"
	"time"
)

// switchTopics deploys a sender and a subscription for the topic Old, and then moves both to the topic New. That
// release also adds some resources.
func (w *world) switchTopics(added ...string) {
	app := func(topic string) []string {
		return []string{"Old: {Type: AWS::SNS::Topic}", "New: {Type: AWS::SNS::Topic}", "Inbox: {Type: AWS::SQS::Queue}",
			"Archive: {Type: AWS::SQS::Queue}", role("Sender", "Description: !Ref "+topic), subscription("From"+topic, topic, "Inbox")}
	}
	for _, resources := range [][]string{app("Old"), append(app("New"), added...)} {
		w.deploy("shop.yaml", resources...)
		time.Sleep(time.Hour)
	}
}

func subscription(id, topic, queue string) string {
	return id + ": {Type: AWS::SNS::Subscription, Properties: {Protocol: sqs, Endpoint: !GetAtt " + queue + ".Arn, " +
		"TopicArn: !Ref " + topic + "}}"
}

// S24
func TestARollbackRestoresAConsumerBesideThatOfAnotherSource(t *testing.T) {
	inWorld(t, func(w *world) {
		w.switchTopics()
		u := w.open("").press("Z D").sees("+ FromOld", "- FromNew").seesNo("LEFT OUT")
		u.press("Y").finish().sent("Subscribe", "UpdateRole", "Unsubscribe").seesNo("in part")
	})
}

// S24
func TestARollbackNamesTheTickThatAConsumerNeeds(t *testing.T) {
	inWorld(t, func(w *world) {
		w.switchTopics(subscription("Rest", "Old", "Archive"))
		u := w.open("").wait(25 * time.Hour).press("Z").press("D").sees("because SenderRole").sees("delete Rest")
		u.press("esc").on("Rest").press("space").on("FromNew").press("space").press("D Y").finish().sees("rolled back").seesNo("in part")
	})
}

func TestARollbackRunsWithoutAConsumerThatIsUnticked(t *testing.T) {
	inWorld(t, func(w *world) {
		w.switchTopics()
		w.open("").press("Z").on("FromOld").press("space").press("D").seesNo("Nothing can be sent").press("Y").finish().sees("in part")
	})
}

func TestARollbackSaysThatItRestoresOutboundTraffic(t *testing.T) {
	inWorld(t, func(w *world) {
		for _, rules := range []string{"", ", SecurityGroupEgress: [{IpProtocol: udp, FromPort: 53, ToPort: 53, CidrIp: 10.0.0.2/32}]"} {
			w.deploy("shop.yaml", "Web: {Type: AWS::EC2::SecurityGroup, Properties: {GroupDescription: web"+rules+"}}")
			time.Sleep(time.Hour)
		}
		u := w.open("").size(100, 24).press("Z").on("Web").sees("OPENS ACCESS", "0.0.0.0/0", "restores the default rule")
		u.press("D Y").sent("AuthorizeSecurityGroupEgress", "RevokeSecurityGroupEgress")
	})
}

package tui

import (
	"testing"
	"time"
)

// switchTopics deploys a sender and a subscription for the topic Old, and then moves both to the topic New.
func (w *world) switchTopics() {
	for _, topic := range []string{"Old", "New"} {
		w.deploy("shop.yaml", "Old: {Type: AWS::SNS::Topic}", "New: {Type: AWS::SNS::Topic}", "Inbox: {Type: AWS::SQS::Queue}",
			role("Sender", "Description: !Ref "+topic),
			"From"+topic+": {Type: AWS::SNS::Subscription, Properties: {Protocol: sqs, Endpoint: !GetAtt Inbox.Arn, "+
				"TopicArn: !Ref "+topic+"}}")
		time.Sleep(time.Hour)
	}
}

// S24
func TestARollbackNamesTheTickThatAConsumerNeeds(t *testing.T) {
	inWorld(t, func(w *world) {
		w.switchTopics()
		u := w.open("").press("Z").press("D").sees("because SenderRole").sees("delete FromNew")
		u.press("esc").on("FromNew").press("space").press("D Y").finish().sees("rolled back").seesNo("in part")
	})
}

func TestARollbackRunsWithoutAConsumerThatIsUnticked(t *testing.T) {
	inWorld(t, func(w *world) {
		w.switchTopics()
		w.open("").press("Z").on("FromOld").press("space").press("D").seesNo("Nothing can be sent").press("Y").finish().sees("in part")
	})
}

func TestARollbackSaysHowToRestoreOutboundTraffic(t *testing.T) {
	inWorld(t, func(w *world) {
		for _, rules := range []string{"", ", SecurityGroupEgress: [{IpProtocol: udp, FromPort: 53, ToPort: 53, CidrIp: 10.0.0.2/32}]"} {
			w.deploy("shop.yaml", "Web: {Type: AWS::EC2::SecurityGroup, Properties: {GroupDescription: web"+rules+"}}")
			time.Sleep(time.Hour)
		}
		w.open("").size(100, 24).press("Z").on("Web").sees("would cut all traffic").sees("0.0.0.0/0")
	})
}

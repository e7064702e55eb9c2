package tui

import (
	"testing"
	"time"

	"reclaim/providers/awssim"
)

// S40
func TestAStopFinishesWhatHasBegunAndListsTheRestAsNotChanged(t *testing.T) {
	inWorld(t, func(w *world) {
		const (
			topic = "News: {Type: AWS::SNS::Topic}"
			queue = "Mail: {Type: AWS::SQS::Queue, Properties: {DelaySeconds: 5}}"
		)
		w.deploy("shop.yaml", "Mail: {Type: AWS::SQS::Queue}")
		w.write("shop.yaml", logs("Reports", 7), queue, topic)
		for _, operation := range []string{"PutRetentionPolicy", "SetQueueAttributes", "CreateTopic"} {
			w.fault(awssim.Throttled, operation, -1)
		}
		u := w.open("shop.yaml").press("D Y").wait(10 * time.Second)
		u.press("ctrl+c").wait(time.Minute)
		w.cloud.ClearFaults()
		u.finish().sees("deploy stopped", "2 not done").seesNo("failed")

		u = w.open("").press("R").sees("1 edit done, 2 not done", "topic not created not changed", "5 not changed")
		u.seesNo("FAILED", "failed")
	})
}

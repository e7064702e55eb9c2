package catalog_test

import (
	"fmt"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/providertest"
)

func testQueue(t *testing.T, b *providertest.Backend) {
	nobody := resource.Key{"QueueUrl": "http://127.0.0.1/123456789012/nobody"}
	dead := makeOne(t, b, "AWS::SQS::Queue", params("QueueName", "dead"))["Arn"]
	redrive := func(n int) value.Value { return object("deadLetterTargetArn", dead, "maxReceiveCount", n) }
	allow := func(how string) value.Value { return object("redrivePermission", how) }
	standard := params("DelaySeconds", 5, "MaximumMessageSize", 2048, "MessageRetentionPeriod", 86400, "ReceiveMessageWaitTimeSeconds", 3,
		"VisibilityTimeout", 45, "SqsManagedSseEnabled", false, "RedrivePolicy", redrive(3), "RedriveAllowPolicy", allow("denyAll"),
		"Tags", list(tag("team", "ledger"), tag("cost", "42")))
	fifo := params("FifoQueue", true, "ContentBasedDeduplication", true, "DeduplicationScope", "messageGroup",
		"FifoThroughputLimit", "perMessageGroupId", "KmsMasterKeyId", "alias/aws/sqs", "KmsDataKeyReusePeriodSeconds", 600)
	encryption := []string{"KmsMasterKeyId", "SqsManagedSseEnabled"}
	cases := []providertest.Case{{
		Name:   "standard",
		Sample: func(n int) value.Map { return standard.With("QueueName", value.Of(fmt.Sprintf("ledger-%03d", n))) },
		Changed: params("DelaySeconds", 0, "MaximumMessageSize", 4096, "MessageRetentionPeriod", 3600, "ReceiveMessageWaitTimeSeconds", 20,
			"VisibilityTimeout", 0, "SqsManagedSseEnabled", true, "RedrivePolicy", redrive(7), "RedriveAllowPolicy", allow("allowAll"),
			"Tags", list(tag("team", "audit"))),
		Stranger: params("Tags", list(tag("scanner", "seen"))),
		Absent:   nobody, ReadOp: "GetQueueAttributes", Together: encryption,
	}, {
		Name:   "FIFO",
		Sample: func(n int) value.Map { return fifo.With("QueueName", value.Of(fmt.Sprintf("ledger-%03d.fifo", n))) },
		Changed: params("ContentBasedDeduplication", false, "DeduplicationScope", "queue", "FifoThroughputLimit", "perQueue",
			"KmsMasterKeyId", "alias/orders", "KmsDataKeyReusePeriodSeconds", 60),
		Instead: map[string]value.Map{"KmsMasterKeyId": {"KmsDataKeyReusePeriodSeconds": value.Value{}}},
		Absent:  nobody, ReadOp: "GetQueueAttributes", Together: encryption,
	}}
	run(t, b, "AWS::SQS::Queue",
		lacks{"moto": {"RedriveAllowPolicy": "moto does not return it"}},
		lacks{"": {"second create": "a second queue with other attributes is refused, and only with the same is it the first"}}, cases...)
}

func TestAQueueMovesBetweenAllKindsOfEncryption(t *testing.T) {
	const key, managed = "KmsMasterKeyId", "SqsManagedSseEnabled"
	kinds := map[string]struct{ template, shown value.Map }{
		"none":    {params(managed, false), params(managed, false)},
		"default": {params(), params(managed, true)},
		"kms":     {params(key, "alias/orders"), params(key, "alias/orders", managed, false)},
	}
	b := providertest.Sim(t)
	for from, was := range kinds {
		for to, is := range kinds {
			got := edit(t, b, "AWS::SQS::Queue", params("QueueName", from+"-to-"+to), was.template, is.template).Params
			if !value.Equal(got[key], is.shown[key]) || !value.Equal(got[managed], is.shown[managed]) {
				t.Errorf("from %s to %s: key %v, managed %v; want %v", from, to, got[key], got[managed], is.shown)
			}
		}
	}
}

// policyCases are a policy on one, and one on two, of the objects that a list names. One operation writes, reads and deletes.
func policyCases(over, service, readOp string, objects []string) []providertest.Case {
	policy := func(action string) value.Value {
		return object("Version", "2012-10-17",
			"Statement", list(object("Sid", "ours", "Effect", "Allow", "Principal", object("Service", "events.amazonaws.com"),
				"Action", service+":"+action, "Resource", "*")))
	}
	on := func(name string, size int, from []string) providertest.Case {
		return providertest.Case{
			Name: name, ReadOp: readOp,
			Sample:  func(n int) value.Map { return params(over, from[size*n:size*n+size], "PolicyDocument", policy("One")) },
			Changed: params("PolicyDocument", policy("Two")),
			Absent:  resource.Key{over: objects[0]},
		}
	}
	two := on("on two", 2, objects[40:])
	two.Disagrees = map[string]string{
		"create":            "each object has a call of its own",
		"unanswered delete": "the call before the last is no delete",
	}
	return []providertest.Case{on("on one", 1, objects[1:]), two}
}

func testQueuePolicy(t *testing.T, b *providertest.Backend) {
	var urls []string
	for n := range 120 {
		urls = append(urls, makeOne(t, b, "AWS::SQS::Queue", params("QueueName", fmt.Sprintf("ledger-%03d", n))).Text("QueueUrl"))
	}
	cases := policyCases("Queues", "sqs", "GetQueueAttributes", urls)
	run(t, b, "AWS::SQS::QueuePolicy", nil, nil, cases...)
}

// A recovery shows this as the source of its evidence.
func TestAPolicyNamesTheReadThatFoundIt(t *testing.T) {
	const typ = "AWS::SQS::QueuePolicy"
	b := providertest.Sim(t)
	url := makeOne(t, b, "AWS::SQS::Queue", params("QueueName", "ledger")).Text("QueueUrl")
	key := parent(t, b, typ, params("Queues", []string{url}, "PolicyDocument", object("Statement", list())))
	if got := providertest.Read(t, b.Provider(t, typ, ""), key).Sources["object"]; got != "GetQueueAttributes" {
		t.Errorf("the source is %q, want GetQueueAttributes", got)
	}
}

package catalog_test

import (
	"fmt"
	"slices"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/awssim"
	"reclaim/providers/providertest"
)

func testTopic(t *testing.T, b *providertest.Backend) {
	nobody := resource.Key{"TopicArn": "arn:aws:sns:eu-west-1:123456789012:nobody"}
	logging := func(rate string) value.Value {
		return list(object("Protocol", "sqs", "SuccessFeedbackRoleArn", "arn:aws:iam::123456789012:role/log",
			"FailureFeedbackRoleArn", "arn:aws:iam::123456789012:role/log", "SuccessFeedbackSampleRate", rate))
	}
	queue := func(name string) value.Value {
		return object("Protocol", "sqs", "Endpoint", makeOne(t, b, "AWS::SQS::Queue", params("QueueName", name))["Arn"])
	}
	first, second, third := queue("first"), queue("second"), queue("third")
	cases := []providertest.Case{{
		Name: "standard",
		Sample: func(n int) value.Map {
			return params("TopicName", fmt.Sprintf("ledger-%03d", n), "DisplayName", "Ledger", "KmsMasterKeyId", "alias/orders",
				"SignatureVersion", "2", "MaximumMessageSize", 4096,
				"TracingConfig", "Active", "DeliveryStatusLogging", logging("50"), "Subscription", list(first), "Tags", list(tag("team", "ledger")))
		},
		Changed: params("DisplayName", "Audit", "KmsMasterKeyId", "alias/audit", "SignatureVersion", "1", "TracingConfig", "PassThrough",
			"MaximumMessageSize", 8192,
			"DeliveryStatusLogging", logging("70"), "Subscription", list(first, second), "Tags", list(tag("team", "audit"))),
		Stranger: params("Tags", list(tag("scanner", "seen")), "Subscription", list(third)),
		Absent:   nobody, ReadOp: "GetTopicAttributes",
	}, {
		Name: "FIFO",
		Sample: func(n int) value.Map {
			return params("TopicName", fmt.Sprintf("ledger-%03d.fifo", n), "FifoTopic", true,
				"ContentBasedDeduplication", true, "FifoThroughputScope", "MessageGroup",
				"ArchivePolicy", object(), // so that the suite can delete it
				"DataProtectionPolicy", object("Name", "p", "Version", "2021-06-01"))
		},
		Changed: params("ContentBasedDeduplication", false, "FifoThroughputScope", "Topic", "ArchivePolicy", object("MessageRetentionPeriod", "40"),
			"DataProtectionPolicy", object("Name", "q", "Version", "2021-06-01")),
		Absent: nobody, ReadOp: "GetTopicAttributes",
	}}
	run(t, b, "AWS::SNS::Topic", lacks{
		"moto": {"SignatureVersion": "moto does not return it", "TracingConfig": "moto does not return it",
			"DeliveryStatusLogging": "moto does not return it", "MaximumMessageSize": "moto does not return it",
			"FifoThroughputScope": "moto does not return it", "ArchivePolicy": "moto does not return it",
			"DataProtectionPolicy": "moto does not serve it"},
		"ministack": {"DataProtectionPolicy": "ministack does not serve it"},
		"awssim":    {"DataProtectionPolicy": "the simulated cloud keeps none"},
	}, lacks{"awssim": {"second create": "a second topic with other attributes is refused, and only with the same is it the first"}}, cases...)
}

func testSubscription(t *testing.T, b *providertest.Backend) {
	unkept := map[string]string{"Region": "emulators have one region", "ReplayPolicy": "emulators replay nothing"}
	topic := makeOne(t, b, "AWS::SNS::Topic", params("TopicName", "ledger"))["TopicArn"]
	dead := makeOne(t, b, "AWS::SQS::Queue", params("QueueName", "dead"))["Arn"]
	other := makeOne(t, b, "AWS::SQS::Queue", params("QueueName", "other"))["Arn"]
	cases := []providertest.Case{{
		Name: "to a queue",
		Sample: func(n int) value.Map {
			return params("TopicArn", topic, "Protocol", "sqs", "Endpoint", fmt.Sprintf("arn:aws:sqs:eu-west-1:123456789012:ledger-%03d", n),
				"FilterPolicy", object("kind", []string{"order"}), "FilterPolicyScope", "MessageBody", "RawMessageDelivery", true,
				"RedrivePolicy", object("deadLetterTargetArn", dead), "Region", "eu-west-1", "ReplayPolicy", object("PointType", "Timestamp"),
				"DeliveryPolicy", object("throttlePolicy", object("maxReceivesPerSecond", 5)),
				"SubscriptionRoleArn", "arn:aws:iam::123456789012:role/a")
		},
		Changed: params("FilterPolicy", object("kind", []string{"refund"}), "FilterPolicyScope", "MessageAttributes", "RawMessageDelivery", false,
			"RedrivePolicy", object("deadLetterTargetArn", other), "ReplayPolicy", object("PointType", "None"), "Region", "eu-west-2",
			"DeliveryPolicy", object("throttlePolicy", object("maxReceivesPerSecond", 7)), "SubscriptionRoleArn", "arn:aws:iam::123456789012:role/b"),
		Together: []string{"FilterPolicy", "FilterPolicyScope"},
		ReadOp:   "GetSubscriptionAttributes",
		Absent:   resource.Key{"Arn": "arn:aws:sns:eu-west-1:123456789012:ledger:00000000-0000-0000-0000-000000000000"},
	}}
	refusesRepeat := map[string]string{"second create": "a second subscription with other attributes is refused, and only with the same is it the first"}
	run(t, b, "AWS::SNS::Subscription", lacks{"moto": unkept, "ministack": unkept, "awssim": unkept}, lacks{
		"awssim":    refusesRepeat,
		"ministack": refusesRepeat,
		"":          {"another region": "a subscription is where its topic is, wherever it is called from"},
	}, cases...)
}

func testTopicPolicy(t *testing.T, b *providertest.Backend) {
	var arns []string
	for n := range 120 {
		arns = append(arns, makeOne(t, b, "AWS::SNS::Topic", params("TopicName", fmt.Sprintf("ledger-%03d", n))).Text("TopicArn"))
	}
	cases := policyCases("Topics", "sns", "GetTopicAttributes", arns)
	run(t, b, "AWS::SNS::TopicPolicy", nil, nil, cases...)
}

// S5: the console and AddPermission edit the default policy and keep its ID, and templates copy it.
func TestAnEditedDefaultTopicPolicyIsSeen(t *testing.T) {
	const typ = "AWS::SNS::TopicPolicy"
	b := providertest.Sim(t)
	p := native.Open(b.Session, typ)
	arn := makeOne(t, b, "AWS::SNS::Topic", params("TopicName", "ledger"))["TopicArn"]
	owner := params("Sid", "__default_statement_ID", "Effect", "Allow", "Principal", object("AWS", "*"), "Resource", arn,
		"Action", []string{"SNS:Publish", "SNS:Receive"}, "Condition", object("StringEquals", object("AWS:SourceOwner", "123456789012")))
	for name, statements := range map[string][]any{
		"a second statement": {owner, owner.With("Sid", value.Of("more"))},
		"no condition":       {owner.Without("Condition")},
		"fewer actions":      {owner.With("Action", value.Of("SNS:Publish"))},
	} {
		key := parent(t, b, typ, params("Topics", list(arn), "PolicyDocument", object("Id", "__default_policy_ID", "Statement", statements)))
		if _, err := p.Read(t.Context(), key); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestSubscriptionAttributesAreSetAsSNSAcceptsThem(t *testing.T) {
	p := native.Open(providertest.Sim(t).Session, "AWS::SNS::Subscription")
	filtered := &resource.Observation{Params: params("FilterPolicy", object("kind", []string{"refund"}))}
	for scope, want := range map[string][]string{
		"MessageBody":       {"FilterPolicyScope", "FilterPolicy"},
		"MessageAttributes": {"FilterPolicy", "FilterPolicyScope"},
	} {
		desired := params("FilterPolicyScope", scope, "FilterPolicy", object("kind", []string{"order"}))
		calls, err := p.Sync(resource.Change{Desired: desired, Write: []string{"FilterPolicy"}, Observed: filtered})
		var got []string
		for _, call := range calls {
			got = append(got, call.Detail)
		}
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("to %s: sets %q, want %q: %v", scope, got, want, err)
		}
	}
}

// S25
func TestATopicLosesDataByArchivingLess(t *testing.T) {
	s := native.Types["AWS::SNS::Topic"].Schema()
	days := func(n any) value.Value { return object("MessageRetentionPeriod", n) }
	for name, c := range map[string]struct {
		have, want value.Value
		loses      bool
	}{
		"turned on":       {value.Value{}, days(7), false},
		"longer":          {days("7"), days(30), false},
		"longer, as text": {days("7"), value.Of(`{"MessageRetentionPeriod": "30"}`), false},
		"shorter":         {days("30"), days(7), true},
		"turned off":      {days("30"), value.Value{}, true},
	} {
		if got := slices.ContainsFunc(s.Losses, func(l resource.Loss) bool { return l.When(c.have, c.want) }); got != c.loses {
			t.Errorf("%s: loses data: %v", name, got)
		}
	}
}

// S5: a topic of another account usually grants nothing but Subscribe.
func TestASubscriptionIsFoundWithoutListingItsTopic(t *testing.T) {
	const typ = "AWS::SNS::Subscription"
	b := providertest.Sim(t)
	b.Sim.AddFault(awssim.Fault{Operation: "ListSubscriptionsByTopic", Kind: awssim.Denied, Times: -1})
	to := func(topic string) value.Map {
		arn := parent(t, b, "AWS::SNS::Topic", params("TopicName", topic))["TopicArn"]
		return params("TopicArn", arn, "Protocol", "sqs", "Endpoint", "arn:aws:sqs:eu-west-1:111122223333:inbox")
	}
	elsewhere := b.Provider(t, typ, "us-west-2")
	find := func(like value.Map) []resource.Candidate {
		found, err := elsewhere.(resource.Finder).Find(t.Context(), resource.Query{Key: elsewhere.Schema().Place(like)})
		if err != nil {
			t.Fatal(err)
		}
		return found
	}
	news := to("news")
	key := parent(t, b, typ, news)
	if found := find(news); len(found) != 1 || !found[0].Key.Equal(key) {
		t.Errorf("found %v, want %v", found, key)
	}
	if found := find(to("sports")); len(found) > 0 {
		t.Errorf("found %v for another topic", found)
	}
}

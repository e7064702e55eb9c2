package catalog

import (
	"context"
	"strconv"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

var sqs = api.Service{
	ID:     "SQS",
	Host:   "sqs",
	Speaks: api.JSON("1.0", "AmazonSQS"),
	Codes: map[string]resource.Kind{
		"QueueDoesNotExist":                           resource.NotFound,
		"AWS.SimpleQueueService.NonExistentQueue":     resource.NotFound,
		"QueueNameExists":                             resource.AlreadyExists,
		"QueueAlreadyExists":                          resource.AlreadyExists,
		"QueueDeletedRecently":                        resource.Cooldown,
		"AWS.SimpleQueueService.QueueDeletedRecently": resource.Cooldown,
	},
}

var perQueue = resource.Serial{Of: "AWS::SQS::Queue", By: []string{"QueueUrl", "Queues"}}

func init() {
	define("AWS::SQS::Queue", sqs, queueSchema, native.Table(queue))
	define("AWS::SQS::QueuePolicy", sqs, policyOn("Queues", perQueue, "SetQueueAttributes",
		"Who may send to queues and receive from them. A queue has one policy."), queuePolicy.Open)
}

// queueSchema makes a queue an upsert, because a repeated, identical create returns the existing queue.
func queueSchema(s *resource.Schema) {
	s.Doc = "A message queue. Its name is unique in the account and region."
	s.Identity = resource.Upsert
	s.Natural = []string{"QueueName"}
	s.Parent = nil
	s.Name = &resource.NameRule{Param: "QueueName", Max: 80, NoDot: true, Ends: map[string]string{"FifoQueue": ".fifo"}}
	s.Data = "messages"
	s.Losses = []resource.Loss{{Param: "MessageRetentionPeriod", What: "older messages", When: resource.Shorter}}
	s.Serial = perQueue
	s.PolicyType = "AWS::SQS::QueuePolicy"
	documents(s, "RedrivePolicy", "RedriveAllowPolicy")
	defaults(s, map[string]any{
		"DelaySeconds":                  0,
		"MaximumMessageSize":            1048576,
		"MessageRetentionPeriod":        345600,
		"ReceiveMessageWaitTimeSeconds": 0,
		"VisibilityTimeout":             30,
		"KmsMasterKeyId":                "",
		"KmsDataKeyReusePeriodSeconds":  300,
		"SqsManagedSseEnabled":          true,
		"ContentBasedDeduplication":     false,
		"DeduplicationScope":            "queue",
		"FifoThroughputLimit":           "perQueue",
		"RedrivePolicy":                 "",
		"RedriveAllowPolicy":            "",
		"FifoQueue":                     false,
	})
}

func queue(c *api.Client) native.Type {
	return native.Type{
		Create: native.Op{Name: "CreateQueue", Members: newQueue},
		Read:   native.Op{Name: "GetQueueAttributes", Members: with("AttributeNames", []string{"All"})},
		Delete: native.Op{Name: "DeleteQueue"},
		Writes: []native.Write{{
			Op:       native.Op{Name: "SetQueueAttributes", Members: attributes("QueueUrl")},
			Together: []string{"KmsMasterKeyId", "SqsManagedSseEnabled"},
		}},
		Reset: map[string]func(value.Map) value.Value{"SqsManagedSseEnabled": withoutKey},
		Tags: native.Tags{
			Read:   native.Op{Name: "ListQueueTags"},
			Add:    native.Op{Name: "TagQueue"},
			Remove: native.Op{Name: "UntagQueue"},
		},
		FromAPI:  queueFromAPI,
		Adjust:   countMessages,
		Keyless:  true,
		Required: []string{"Arn"},
		Created:  "CreatedTimestamp",
		Lookup: func(ctx context.Context, q resource.Query) (resource.Key, error) {
			if q.Key["QueueName"] == "" {
				return nil, nil
			}
			got, _, err := c.Call(ctx, api.Request{
				Operation: "GetQueueUrl",
				Members:   value.Map{"QueueName": value.Of(q.Key["QueueName"])},
			})
			return resource.Key{"QueueUrl": got.Text("QueueUrl")}, err
		},
	}
}

// withoutKey is the default of SqsManagedSseEnabled. SQS refuses both kinds of encryption at once, and dropping the key alone leaves none.
func withoutKey(desired value.Map) value.Value {
	return value.Of(wire.Empty(desired["KmsMasterKeyId"]))
}

// attributes puts all members but those named into a map of strings, called Attributes.
func attributes(besides ...string) func(value.Map) value.Map {
	return func(m value.Map) value.Map {
		out := value.Map{}
		for _, name := range besides {
			if m[name].IsSet() {
				out[name] = m[name]
			}
		}
		if texts := native.Texts(m.Without(besides...)); len(texts) > 0 {
			out["Attributes"] = value.OfMap(texts)
		}
		return out
	}
}

// newQueue leaves out what only a FIFO queue has: the service refuses even "false".
func newQueue(m value.Map) value.Map {
	if !m["FifoQueue"].IsTrue() {
		m = m.Without("FifoQueue", "ContentBasedDeduplication", "DeduplicationScope", "FifoThroughputLimit")
	}
	m = attributes("QueueName", "Tags")(m)
	return native.Rename("Tags", "tags")(m)
}

// queueFromAPI unpacks a queue's attributes, and takes its name from its ARN.
func queueFromAPI(answer value.Map) value.Map {
	m := answer["Attributes"].Fields()
	if m == nil {
		return answer
	}
	arn := m.Text("QueueArn")
	if !m["FifoQueue"].IsSet() { // only a FIFO queue has the attribute
		m = m.With("FifoQueue", value.Of(strings.HasSuffix(arn, ".fifo")))
	}
	return m.With("Arn", m["QueueArn"]).With("QueueName", value.Of(arn[strings.LastIndexByte(arn, ':')+1:]))
}

// countMessages notes how many messages the queue holds, for the warning before a delete.
func countMessages(o *resource.Observation, answer value.Map) {
	if n := wire.Messages(answer["Attributes"].Fields()); n > 0 { // A count of zero may be older than the first message.
		o.Contents = strconv.FormatInt(n, 10)
	}
}

var queuePolicy = native.Spread{
	Get: func(at native.Place) api.Request {
		return api.Request{
			Operation: "GetQueueAttributes",
			Members:   value.Map{"QueueUrl": value.Of(at.Name), "AttributeNames": value.Of([]string{"Policy"})},
		}
	},
	Put:  putQueuePolicy,
	Drop: func(at native.Place) api.Request { return putQueuePolicy(at, "") },
	Document: func(_ native.Place, answer value.Map) (value.Value, error) {
		return document(answer["Attributes"].Get("Policy")), nil
	},
}

func putQueuePolicy(at native.Place, document string) api.Request {
	return api.Request{
		Operation: "SetQueueAttributes",
		Members:   value.Map{"QueueUrl": value.Of(at.Name), "Attributes": wire.Object("Policy", document)},
	}
}

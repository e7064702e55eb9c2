package catalog

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

var sns = api.Service{
	ID:     "SNS",
	Host:   "sns",
	Speaks: api.Query("2010-03-31"),
	Codes:  map[string]resource.Kind{"NotFound": resource.NotFound, "ResourceNotFound": resource.NotFound},
}

// withTopic sends calls to the topic's region, which may differ from the stack's.
func withTopic(s api.Service) api.Service {
	s.Region = func(m value.Map) string { return regionOf(m.Text("TopicArn") + m.Text("SubscriptionArn")) }
	return s
}

// regionOf returns the region in an ARN, or "".
func regionOf(text string) string {
	parsed, err := arn.Parse(text)
	if err != nil {
		return ""
	}
	return parsed.Region
}

func init() {
	define("AWS::SNS::Topic", sns, topicSchema, native.Table(topic))
	define("AWS::SNS::Subscription", withTopic(sns), subscriptionSchema, openSubscription)
	define("AWS::SNS::TopicPolicy", sns, policyOn("Topics", resource.Serial{}, "SetTopicAttributes",
		"Who may publish to topics and subscribe to them. It takes the place of a topic's default policy."), topicPolicy.Open)
}

// topicSchema makes a topic an upsert, because a repeated, identical create returns the existing topic.
func topicSchema(s *resource.Schema) {
	s.Doc = "A topic that sends published messages to its subscribers. Its name is unique in the account and region."
	s.Identity = resource.Upsert
	s.Natural = []string{"TopicName"}
	s.Parent = nil
	s.Name = &resource.NameRule{Param: "TopicName", Max: 256, NoDot: true, Ends: map[string]string{"FifoTopic": ".fifo"}}
	s.Data = ""
	s.Losses = []resource.Loss{{Param: "ArchivePolicy", What: "archived messages", When: archivesLess}}
	documents(s, "ArchivePolicy", "DataProtectionPolicy")
	defaults(s, map[string]any{
		"DisplayName":               "",
		"KmsMasterKeyId":            "",
		"MaximumMessageSize":        262144,
		"SignatureVersion":          "1",
		"TracingConfig":             "PassThrough",
		"ContentBasedDeduplication": false,
		"FifoThroughputScope":       "Topic",
		"FifoTopic":                 false,
	})
	s.Param("Subscription").Set = true
	s.Param("Subscription").Shared = true
	s.Param("Subscription").Lingers = true
}

// archivesLess reports whether an archive keeps messages for a shorter time. Turning it off counts, since that deletes it.
func archivesLess(have, want value.Value) bool { return archivedDays(want) < archivedDays(have) }

// archivedDays returns for how long an ArchivePolicy keeps messages, or 0 if the topic has no archive.
func archivedDays(policy value.Value) int64 {
	days, _ := wire.Parsed(policy).Get("MessageRetentionPeriod").Int()
	return days
}

func topic(c *api.Client) native.Type {
	resourceARN := native.Rename("TopicArn", "ResourceArn")
	return native.Type{
		Create: native.Op{Name: "CreateTopic", Members: newTopic},
		Read:   native.Op{Name: "GetTopicAttributes"},
		Delete: native.Op{Name: "DeleteTopic"},
		Parts: []native.Part{
			{
				Op:     native.Op{Name: "GetDataProtectionPolicy", Members: resourceARN},
				Params: []string{"DataProtectionPolicy"},
			},
			{Op: native.Op{Name: "ListSubscriptionsByTopic"}, Params: []string{"Subscription"}},
		},
		Writes: []native.Write{
			{Op: native.Op{Name: "SetTopicAttributes"}, Steps: setAttributes(topicAttributes)},
			{
				Op:     native.Op{Name: "PutDataProtectionPolicy", Members: resourceARN},
				Params: []string{"DataProtectionPolicy"},
			},
			{
				Op:          native.Op{Name: "Subscribe"},
				Params:      []string{"Subscription"},
				AfterCreate: true,
				Steps: func(change resource.Change, _ []string) []native.Step {
					return subscribers(c, change)
				},
			},
		},
		Tags: native.Tags{
			List:   true,
			Read:   native.Op{Name: "ListTagsForResource", Members: resourceARN},
			Add:    native.Op{Name: "TagResource", Members: resourceARN},
			Remove: native.Op{Name: "UntagResource", Members: resourceARN},
		},
		Reset:       resets(map[string]any{"ArchivePolicy": "{}", "DataProtectionPolicy": ""}),
		Outlives:    []string{"Subscription"}, // If the name returned, they would deliver beside the new ones.
		Protection:  "ArchivePolicy",
		Protects:    func(policy value.Value) bool { return archivedDays(policy) > 0 },
		FromAPI:     topicFromAPI,
		Normalize:   normalizeTopic,
		ExistsCodes: []string{"InvalidParameter"},
		Lookup: func(ctx context.Context, q resource.Query) (resource.Key, error) {
			arn, err := arnOf(ctx, c, q.Key["TopicName"])
			if err != nil || q.Key["TopicName"] == "" {
				return nil, err
			}
			return resource.Key{"TopicArn": arn}, nil
		},
	}
}

func normalizeTopic(m value.Map) value.Map {
	return withoutIdleLogging(native.Edit(m, "Subscription", lowerCaseProtocol))
}

// newTopic builds the members of CreateTopic, which takes most params as a map of attributes.
func newTopic(m value.Map) value.Map {
	out := value.Map{"Name": m["TopicName"]}
	out = out.With("Tags", m["Tags"])
	out = out.With("DataProtectionPolicy", m["DataProtectionPolicy"])
	if !m["FifoTopic"].IsTrue() {
		m = m.Without("FifoTopic", "ContentBasedDeduplication", "FifoThroughputScope")
	}
	if texts := topicAttributes(m.Without("TopicName", "Tags", "DataProtectionPolicy", "Subscription")); len(texts) > 0 {
		out["Attributes"] = api.Entries(texts)
	}
	return out
}

// attributePrefixes has, for each protocol whose deliveries can be logged, how the names of its attributes begin.
var attributePrefixes = map[string]string{
	"http/s":      "HTTP",
	"http":        "HTTP",
	"https":       "HTTP",
	"sqs":         "SQS",
	"lambda":      "Lambda",
	"firehose":    "Firehose",
	"application": "Application",
}

// topicAttributes converts params to string attributes, with one for each logging setting.
func topicAttributes(m value.Map) value.Map {
	out := native.Texts(m.Without("DeliveryStatusLogging"))
	for _, e := range m["DeliveryStatusLogging"].Items() {
		for name, v := range e.Fields().Without("Protocol") {
			out[attributePrefixes[wire.Name(e.Get("Protocol"))]+name] = value.Of(v.Reveal())
		}
	}
	return out
}

// topicFromAPI converts the responses of all of a topic's reads: its subscriptions, its attributes, or its policy.
func topicFromAPI(answer value.Map) value.Map {
	if list, ok := answer["Subscriptions"]; ok {
		return value.Map{"Subscription": value.ListOf(api.Items(list)...)}
	}
	m := answer["Attributes"].Fields()
	if m == nil {
		return answer
	}
	arn := m.Text("TopicArn")
	m = m.With("TopicName", value.Of(arn[strings.LastIndexByte(arn, ':')+1:]))
	if logging := deliveryLogging(m); len(logging) > 0 {
		m = m.With("DeliveryStatusLogging", value.ListOf(logging...))
	}
	return withoutIdleLogging(m)
}

// sampleRate is the one logging setting that SNS cannot unset. A removal sets it to 0.
const sampleRate = "SuccessFeedbackSampleRate"

// withoutIdleLogging drops the items of DeliveryStatusLogging that have nothing but a sample rate of 0.
func withoutIdleLogging(m value.Map) value.Map {
	all := m["DeliveryStatusLogging"].Items()
	active := slices.DeleteFunc(slices.Clone(all), func(item value.Value) bool {
		return item.Get(sampleRate).Reveal() == "0" && len(item.Fields().Without("Protocol", sampleRate)) == 0
	})
	switch len(active) {
	case len(all):
		return m
	case 0:
		return m.Without("DeliveryStatusLogging")
	}
	return m.With("DeliveryStatusLogging", value.ListOf(active...))
}

// deliveryLogging collects the items of DeliveryStatusLogging from attributes such as SQSFailureFeedbackRoleArn.
func deliveryLogging(m value.Map) []value.Value {
	var logging []value.Value
	for _, protocol := range []string{"http/s", "sqs", "lambda", "firehose", "application"} {
		one := value.Map{}
		for _, name := range []string{"SuccessFeedbackRoleArn", sampleRate, "FailureFeedbackRoleArn"} {
			if v := m[attributePrefixes[protocol]+name]; !wire.Empty(v) {
				one[name] = v
			}
		}
		if len(one) > 0 {
			logging = append(logging, value.OfMap(one.With("Protocol", value.Of(protocol))))
		}
	}
	return logging
}

// setAttributes returns one call per attribute. An empty value removes it.
func setAttributes(attributes func(value.Map) value.Map) func(resource.Change, []string) []native.Step {
	return func(c resource.Change, params []string) []native.Step {
		all := attributes(wire.Pick(c.Desired, params))
		// An attribute that is no longer wanted is sent without a value.
		for name := range attributes(wire.Pick(c.Recorded, params)) {
			if _, ok := all[name]; !ok {
				all[name] = value.Value{}
			}
		}
		for _, name := range params {
			if _, ok := all[name]; !ok && name != "DeliveryStatusLogging" {
				all[name] = value.Value{}
			}
		}
		var steps []native.Step
		for _, name := range all.Keys() {
			if strings.HasSuffix(name, sampleRate) && !all[name].IsSet() {
				all[name] = value.Of("0")
			}
			steps = append(steps, native.Step{
				Detail:  name,
				Members: value.Map{"AttributeName": value.Of(name), "AttributeValue": all[name]},
			})
		}
		return steps
	}
}

// subscribers returns the calls that add and remove a topic's inline subscriptions.
func subscribers(c *api.Client, change resource.Change) []native.Step {
	var steps []native.Step
	desired := change.Desired["Subscription"].Items()
	recorded := change.Recorded["Subscription"].Items()
	for _, s := range without(desired, change.Observed.Params["Subscription"].Items()) {
		steps = append(steps, native.Step{Detail: wire.Shown(s.Get("Endpoint")), Members: s.Fields()})
	}
	for _, s := range without(recorded, desired) {
		steps = append(steps, native.Step{
			Detail: wire.Shown(s.Get("Endpoint")),
			Op: native.Op{
				Name: "Unsubscribe",
				None: []string{"NotFound"},
				Fill: func(ctx context.Context, m value.Map) (value.Map, error) {
					arn, err := subscriptionARN(ctx, c, s.Fields().With("TopicArn", m["TopicArn"]))
					return value.Map{"SubscriptionArn": value.Of(arn)}, err
				},
			},
		})
	}
	return steps
}

// without returns the items of a that are not in b.
func without(a, b []value.Value) []value.Value {
	return slices.DeleteFunc(slices.Clone(a), func(v value.Value) bool {
		return slices.ContainsFunc(b, func(o value.Value) bool { return value.Equal(v, o) })
	})
}

// subscriptionARN finds a subscription by topic, protocol and endpoint, of which there is one at most.
// Another account's topic seldom lets us list its subscriptions, but our account's own list in that region has ours.
func subscriptionARN(ctx context.Context, c *api.Client, like value.Map) (string, error) {
	arn, err := listedSubscription(ctx, c, "ListSubscriptionsByTopic", value.Map{"TopicArn": like["TopicArn"]}, like)
	if resource.Is(err, resource.AccessDenied) {
		inTopicsRegion := sns
		inTopicsRegion.Region = func(value.Map) string { return regionOf(like.Text("TopicArn")) }
		arn, err = listedSubscription(ctx, api.Open(c.Session, inTopicsRegion), "ListSubscriptions", value.Map{}, like)
	}
	if err == nil && !strings.HasPrefix(arn, "arn:") { // an unconfirmed one has no ARN here, and expires by itself
		err = &resource.Error{
			Kind:     resource.NotFound,
			Code:     "NotFound",
			Op:       "ListSubscriptionsByTopic",
			Executed: resource.No,
			Err:      errors.New("the topic has no such subscription"),
		}
	}
	return arn, err
}

// listedSubscription searches all pages of a list. It returns "" if none is like the wanted one.
func listedSubscription(ctx context.Context, c *api.Client, operation string, in, like value.Map) (arn string, err error) {
	err = session.Pages(operation, "NextToken", in, func(in value.Map) (string, error) {
		answer, _, err := c.Call(ctx, api.Request{Operation: operation, Members: in})
		for _, s := range api.Items(answer["Subscriptions"]) {
			differs := func(name string) bool { return s.Get(name).Reveal() != like[name].Reveal() }
			if !slices.ContainsFunc(subscriptionKey, differs) {
				arn = s.Fields().Text("SubscriptionArn")
			}
		}
		return answer.Text("NextToken"), err
	})
	return arn, err
}

// subscriptionKey names the params that tell one subscription from all others.
var subscriptionKey = []string{"TopicArn", "Protocol", "Endpoint"}

// subscriptionSchema makes a subscription an upsert, because a repeated create returns the existing one.
func subscriptionSchema(s *resource.Schema) {
	s.Doc = "Sends a topic's messages to one endpoint. A topic has at most one for each protocol and endpoint. " +
		"AWS cannot delete an unconfirmed one: it becomes an orphan, and expires."
	s.Identity = resource.Upsert
	s.Natural = subscriptionKey
	s.Parent = []string{"TopicArn"}
	s.Expires = needsConfirmation
	s.Param("Region").NeedsNoCall = true // It only says where the topic is, and another topic is a replacement.
	documents(s, "DeliveryPolicy", "FilterPolicy", "RedrivePolicy", "ReplayPolicy")
	defaults(s, map[string]any{"FilterPolicyScope": "MessageAttributes", "RawMessageDelivery": false})
}

// needsConfirmation reports whether a subscription's endpoint must confirm it. SNS deletes it otherwise, after two days.
func needsConfirmation(params value.Map) bool {
	return slices.Contains([]string{"email", "email-json", "http", "https"}, strings.ToLower(params.Text("Protocol")))
}

func subscription(c *api.Client) native.Type {
	notAttributes := []string{"TopicArn", "Protocol", "Endpoint", "Region"}
	return native.Type{
		Renames:   map[string]string{"Arn": "SubscriptionArn"},
		Normalize: lowerCaseProtocol,
		Create: native.Op{
			Name: "Subscribe",
			Members: func(m value.Map) value.Map {
				out := wire.Pick(m, subscriptionKey).With("ReturnSubscriptionArn", value.Of(true))
				if texts := native.Texts(m.Without(notAttributes...)); len(texts) > 0 {
					out["Attributes"] = api.Entries(texts)
				}
				return out
			},
		},
		Read:   native.Op{Name: "GetSubscriptionAttributes"},
		Delete: native.Op{Name: "Unsubscribe"},
		// SNS keeps the scope of a subscription without a filter, but hides it. A later filter would get that scope.
		Hidden: []string{"FilterPolicyScope"},
		Writes: []native.Write{{
			Op:       native.Op{Name: "SetSubscriptionAttributes"},
			Together: []string{"FilterPolicy", "FilterPolicyScope"},
			Steps:    subscriptionSteps,
		}},
		FromAPI: func(answer value.Map) value.Map {
			if m := answer["Attributes"].Fields(); m != nil {
				answer = m
			}
			return answer.With("Arn", answer["SubscriptionArn"])
		},
		UniqueID: "Arn",
		InUse:    unconfirmed,
		Reset:    resets(map[string]any{"FilterPolicy": "{}", "ReplayPolicy": "{}"}),
		Lookup: func(ctx context.Context, q resource.Query) (resource.Key, error) {
			if q.Key["TopicArn"] == "" {
				return nil, nil
			}
			arn, err := subscriptionARN(ctx, c, native.KeyParams(q.Key))
			return resource.Key{"Arn": arn}, err
		},
	}
}

// lowerCaseProtocol spells a subscription's protocol as SNS returns it. SNS accepts any case.
func lowerCaseProtocol(params value.Map) value.Map {
	protocol, isKnown := params["Protocol"].Str()
	if !isKnown || params["Protocol"].Sensitive() {
		return params
	}
	return params.With("Protocol", value.Of(strings.ToLower(protocol)))
}

type subscriptionProvider struct{ *native.Provider }

func openSubscription(c *api.Client, s *resource.Schema) resource.Provider {
	return subscriptionProvider{native.New(c, s, subscription(c))}
}

// Read implements resource.Provider. A subscription exists only if its topic lists it. After a topic was deleted and
// created again, SNS shows the old subscriptions under their ARNs for hours, but delivers nothing to them.
func (p subscriptionProvider) Read(ctx context.Context, key resource.Key) (*resource.Observation, error) {
	o, answer, err := p.Head(ctx, key)
	if err != nil {
		return nil, err
	}
	attributes := answer["Attributes"].Fields()
	// The list has no ARN for a pending subscription. An HTTP endpoint confirms in the background, so the list may lag.
	mayLackARN := attributes.Text("PendingConfirmation") == "true" || strings.HasPrefix(attributes.Text("Protocol"), "http")
	if !mayLackARN && p.isUnlisted(ctx, attributes["TopicArn"], o.Key["Arn"]) {
		return nil, native.MissingAt(o.ServedAt, "ListSubscriptionsByTopic", "its topic does not list it")
	}
	return o, nil
}

// isUnlisted reports whether the complete list of a topic lacks a subscription. A list that cannot be read proves
// nothing, and another account's topic seldom allows that call.
func (p subscriptionProvider) isUnlisted(ctx context.Context, topicARN value.Value, arn string) bool {
	const operation = "ListSubscriptionsByTopic"
	isListed := false
	err := session.Pages(operation, "NextToken", value.Map{"TopicArn": topicARN}, func(in value.Map) (string, error) {
		answer, _, err := p.Client.Call(ctx, api.Request{Operation: operation, Members: in})
		if err != nil {
			return "", err
		}
		list, hasList := answer["Subscriptions"]
		if !hasList {
			return "", session.Invalid(operation, "the response has no Subscriptions")
		}
		isListed = native.First(list, func(s value.Map) bool { return s.Text("SubscriptionArn") == arn }) != nil
		if isListed {
			return "", nil
		}
		return answer.Text("NextToken"), nil
	})
	return err == nil && !isListed
}

// unconfirmed recognizes a subscription that cannot be deleted. The code is that of any bad value.
func unconfirmed(_ context.Context, err error, _ resource.Key) error {
	return native.Retype(err, "InvalidParameter", func(e *resource.Error) {
		if strings.Contains(e.Error(), "is pending confirmation") {
			e.Kind = resource.Expiring
		}
	})
}

// subscriptionSteps sets the scope MessageBody before the filter, because only that scope accepts a nested filter. It
// also sets the scope before a subscription's first filter, which would otherwise drop messages under a hidden scope.
func subscriptionSteps(c resource.Change, params []string) []native.Step {
	steps := setAttributes(native.Texts)(c, params)
	scope := slices.IndexFunc(steps, func(s native.Step) bool { return s.Detail == "FilterPolicyScope" })
	hasNoFilter := wire.Empty(wire.Parsed(c.Observed.Params["FilterPolicy"]))
	scopeGoesFirst := hasNoFilter || c.Desired.Text("FilterPolicyScope") == "MessageBody"
	if scope > 0 && scopeGoesFirst {
		steps[0], steps[scope] = steps[scope], steps[0]
	}
	return steps
}

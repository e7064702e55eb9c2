package awssim

import (
	"slices"
	"strconv"
	"strings"

	"reclaim/providers/awssim/models"
)

const queueType = "AWS::SQS::Queue"

func queueOperations() []operation {
	url := []string{"QueueUrl"}
	return []operation{
		{"CreateQueue", []string{"QueueName"}, (*Server).createQueue},
		{"GetQueueUrl", []string{"QueueName"}, (*Server).getQueueURL},
		{"GetQueueAttributes", url, on((*Server).queue, (*Server).getQueueAttributes)},
		{"SetQueueAttributes", url, on((*Server).queue, (*Server).setQueueAttributes)},
		{"DeleteQueue", url, on((*Server).queue, (*Server).deleteQueue)},
		{"SendMessage", url, on((*Server).queue, (*Server).sendMessage)},
		{"ListQueues", nil, (*Server).listQueues},
		{"TagQueue", url, on((*Server).queue, (*Server).tagQueue)},
		{"UntagQueue", url, on((*Server).queue, (*Server).tagQueue)},
		{"ListQueueTags", url, on((*Server).queue, (*Server).listQueueTags)},
	}
}

// sqsWire is awsJson 1.0, with the code that the older protocol had in a header.
type sqsWire struct{ jsonWire }

var olderCodes = map[string]string{
	"QueueDoesNotExist":     "AWS.SimpleQueueService.NonExistentQueue",
	"QueueDeletedRecently":  "AWS.SimpleQueueService.QueueDeletedRecently",
	"QueueNameExists":       "QueueAlreadyExists",
	"InvalidAttributeName":  "InvalidAttributeName",
	"InvalidAttributeValue": "InvalidAttributeValue",
}

func (w sqsWire) encodeFailure(f *failure, requestID string) answer {
	older, ok := olderCodes[f.Code]
	if !ok {
		return w.jsonWire.encodeFailure(f, requestID)
	}
	a := w.jsonWire.encodeFailure(&failure{
		Code:    "com.amazonaws.sqs#" + f.Code,
		Status:  f.Status,
		Message: f.Message,
	}, requestID)
	a.header["X-Amzn-Query-Error"] = older + ";Sender"
	return a
}

func (s *Server) queue(c *call) (*Resource, *failure) {
	url := c.need("QueueUrl", shape{min: 1})
	if f := c.violations(); f != nil {
		return nil, f
	}
	// Only the name behind the account counts, because the host may be this server's own.
	_, name, hasAccount := strings.Cut(url, "/"+c.account+"/")
	if !hasAccount {
		name = url
	}
	return s.queueNamed(c, name)
}

func (s *Server) queueNamed(c *call, name string) (*Resource, *failure) {
	r := find(s.resources(c, queueType), func(r *Resource) bool {
		return models.Text(r.Model, "QueueName") == name && c.finds(r.Birth)
	})
	if r == nil {
		return nil, reject("QueueDoesNotExist", "The specified queue does not exist.")
	}
	return r, nil
}

// queueAttributes are the properties that are attributes too; Policy alone is no property of a queue.
var queueAttributes = []string{"ContentBasedDeduplication", "DeduplicationScope", "DelaySeconds", "FifoQueue", "FifoThroughputLimit",
	"KmsDataKeyReusePeriodSeconds", "KmsMasterKeyId", "MaximumMessageSize", "MessageRetentionPeriod", "ReceiveMessageWaitTimeSeconds",
	"RedriveAllowPolicy", "RedrivePolicy", "SqsManagedSseEnabled", "VisibilityTimeout"}

// setAttributes converts string attributes to typed properties. An empty string removes one.
func setAttributes(r *Resource, attributes map[string]any, known []string) *failure {
	t := typeOf(r.Type)
	for _, name := range sortedKeys(attributes) {
		text, _ := attributes[name].(string)
		switch {
		case name == "Policy":
			r.Parts = merged(r.Parts, map[string]any{"Policy": text})
		case !slices.Contains(known, name):
			return reject("InvalidAttributeName", "Unknown Attribute %s.", name)
		case text == "":
			delete(r.Model, name)
		default:
			value := models.Value(t, name, text)
			if wrong := models.Check(t, map[string]any{name: value}); len(wrong) > 0 && !strings.Contains(wrong[0], "required") {
				return reject("InvalidAttributeValue", "Invalid value for the parameter %s.", name)
			}
			r.Model[name] = value
		}
	}
	return nil
}

// configureQueue also keeps the two kinds of encryption apart: a key turns SQS's own off, and that drops the key.
func configureQueue(r *Resource, attributes map[string]any) *failure {
	byKey := orText(attributes["KmsMasterKeyId"], "") != ""
	managed := attributes["SqsManagedSseEnabled"] == "true"
	switch {
	case byKey && managed:
		return reject("InvalidAttributeName", "You can use one type of server-side encryption (SSE) at one time.")
	case byKey:
		attributes = merged(attributes, map[string]any{"SqsManagedSseEnabled": "false"})
	case managed:
		attributes = merged(attributes, map[string]any{"KmsMasterKeyId": ""})
	}
	return setAttributes(r, attributes, queueAttributes)
}

func (s *Server) createQueue(c *call) (any, *failure) {
	name := c.need("QueueName", newShape(1, 80, `[\w-]+(\.fifo)?`))
	if f := c.violations(); f != nil {
		return nil, f
	}
	attributes, _ := c.params["Attributes"].(map[string]any)
	isFifo := attributes["FifoQueue"] == "true"
	if isFifo != strings.HasSuffix(name, ".fifo") {
		return nil, reject("InvalidParameterValue", "The name of a FIFO queue can only include alphanumeric characters, hyphens, or "+
			"underscores, must end with .fifo suffix and be 1 to 80 in length.")
	}
	wanted := &Resource{Type: queueType, Model: properties{"QueueName": name}}
	if f := configureQueue(wanted, attributes); f != nil {
		return nil, f
	}
	known := find(s.resources(c, queueType), func(r *Resource) bool {
		return models.Text(r.Model, "QueueName") == name
	})
	if known != nil {
		for key := range wanted.Model {
			if models.Text(known.Model, key) != models.Text(wanted.Model, key) {
				return nil, reject("QueueNameExists", "A queue already exists with the same name and a different value for attribute %s", key)
			}
		}
		return map[string]any{"QueueUrl": known.ID}, nil
	}
	r, f := s.createModel(c, queueType, wanted.Model, nil)
	if f != nil {
		return nil, reject("QueueDeletedRecently",
			"You must wait 60 seconds after deleting a queue before you can create another with the same name.")
	}
	r.Parts = wanted.Parts
	retag(r, asObject(c.params["tags"]), nil)
	return map[string]any{"QueueUrl": r.ID}, nil
}

func (s *Server) getQueueURL(c *call) (any, *failure) {
	name := c.need("QueueName", shape{min: 1})
	if f := c.violations(); f != nil {
		return nil, f
	}
	r, f := s.queueNamed(c, name)
	if f != nil {
		return nil, f
	}
	return map[string]any{"QueueUrl": r.ID}, nil
}

// sendMessage only counts the message.
func (s *Server) sendMessage(_ *call, r *Resource) (any, *failure) {
	r.addOne("Messages")
	return map[string]any{}, nil
}

func (s *Server) getQueueAttributes(c *call, r *Resource) (any, *failure) {
	all := map[string]any{
		"QueueArn":                              r.Model["Arn"],
		"CreatedTimestamp":                      unixText(r.CreatedAt),
		"LastModifiedTimestamp":                 unixText(r.CreatedAt),
		"ApproximateNumberOfMessages":           strconv.Itoa(r.counted("Messages")),
		"ApproximateNumberOfMessagesDelayed":    "0",
		"ApproximateNumberOfMessagesNotVisible": "0",
	}
	for _, name := range queueAttributes {
		if v := models.Text(r.Model, name); v != "" {
			all[name] = v
		}
	}
	if policy := orText(r.Parts["Policy"], ""); policy != "" {
		all["Policy"] = s.storedPolicy(c, policy)
	}
	wanted := texts(c.params["AttributeNames"])
	shown := map[string]any{}
	for name, v := range all {
		if slices.Contains(wanted, "All") || slices.Contains(wanted, name) {
			shown[name] = v
		}
	}
	return map[string]any{"Attributes": shown}, nil
}

func (s *Server) setQueueAttributes(c *call, r *Resource) (any, *failure) {
	attributes, _ := c.params["Attributes"].(map[string]any)
	if attributes["FifoQueue"] != nil {
		return nil, reject("InvalidAttributeName", "You can specify the FifoQueue only when the queue is created.")
	}
	if s.namesNewRole(c, models.Text(attributes, "Policy")) {
		return nil, reject("InvalidAttributeValue", "Invalid value for the parameter Policy.")
	}
	if f := configureQueue(r, attributes); f != nil {
		return nil, f
	}
	models.Renew(typeOf(queueType), r.Model, s.place(c))
	return nil, nil
}

func (s *Server) deleteQueue(c *call, r *Resource) (any, *failure) {
	return nil, s.dropResource(c, r, c.now)
}

func (s *Server) listQueues(c *call) (any, *failure) {
	var urls []string
	for _, r := range s.resources(c, queueType) {
		if c.sees(r.Birth) && strings.HasPrefix(models.Text(r.Model, "QueueName"), c.str("QueueNamePrefix")) {
			urls = append(urls, r.ID)
		}
	}
	if urls == nil {
		return map[string]any{}, nil
	}
	return map[string]any{"QueueUrls": urls}, nil
}

func (s *Server) tagQueue(c *call, r *Resource) (any, *failure) {
	retag(r, asObject(c.params["Tags"]), texts(c.params["TagKeys"]))
	return nil, nil
}

func (s *Server) listQueueTags(c *call, r *Resource) (any, *failure) {
	if len(tagsOf(r)) == 0 {
		return map[string]any{}, nil
	}
	return map[string]any{"Tags": tagsOf(r)}, nil
}

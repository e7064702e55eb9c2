package describe

import (
	"slices"
	"strings"

	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// An accessKind is a word for some actions on a service's data. The word is empty for those that every grant has.
type accessKind struct{ word, actions string }

// accessKinds has the actions that the CDK's grants of data access consist of, by service. An action that changes a resource itself,
// or its policy, must never be listed here, because the word would hide it.
var accessKinds = map[string][]accessKind{
	"dynamodb": {
		{"read", "BatchGetItem ConditionCheckItem DescribeStream GetItem GetRecords GetShardIterator ListStreams Query Scan"},
		{"write", "BatchWriteItem PutItem UpdateItem"},
		{"delete", "DeleteItem"},
		{"", "DescribeTable"},
	},
	"kinesis": {
		{"read", "DescribeStream DescribeStreamConsumer DescribeStreamSummary GetRecords GetShardIterator ListShards ListStreams SubscribeToShard"},
		{"write", "PutRecord PutRecords"},
	},
	"s3": {
		{"read", "GetBucket* GetObject GetObject* List* ListBucket"},
		{"write", "Abort* PutObject PutObjectLegalHold PutObjectRetention PutObjectTagging PutObjectVersionTagging"},
		{"delete", "DeleteObject DeleteObject*"},
	},
	"sqs": {
		{"receive", "ChangeMessageVisibility ReceiveMessage"},
		{"send", "SendMessage"},
		{"delete", "DeleteMessage"},
		{"", "GetQueueAttributes GetQueueUrl"},
	},
	"ssm": {{"read", "DescribeParameters GetParameter GetParameterHistory GetParameters"}},
}

// actionsByKind is actionsInBrief for a row. It says "dynamodb read/write" for the many actions of a grant.
func actionsByKind(actions []string) string {
	if len(actions) < listedInRow {
		return actionsInBrief(actions)
	}
	var parts, others []string
	for _, same := range lists.GroupBy(actions, serviceOf) {
		service := serviceOf(same[0])
		var kinds []string
		for _, kind := range accessKinds[service] {
			isAlone := kind.word == "" && len(kinds) == 0
			if slices.ContainsFunc(same, kind.has) && !isAlone {
				kinds = append(kinds, kind.word)
				same = slices.DeleteFunc(same, kind.has)
			}
		}
		if len(kinds) > 0 {
			parts = append(parts, service+" "+words.Join("/", kinds...))
		}
		others = append(others, same...)
	}
	return words.Join(", ", actionsInBrief(others), strings.Join(parts, ", "))
}

func (k accessKind) has(action string) bool {
	_, name, _ := strings.Cut(action, ":")
	return slices.Contains(strings.Fields(k.actions), name)
}

// withoutParts leaves out what lies within another of the stack's resources in the list, such as the objects of a bucket.
func withoutParts(resources []string) []string {
	return lists.Filter(resources, func(resource string) bool {
		whole, _, isPart := strings.Cut(resource, "}/")
		return !isPart || !slices.Contains(resources, whole+"}")
	})
}

//go:build long

package edits

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// withDefaults adds what the CDK and SAM emit unasked: each function has a retained log group that is named after it,
// and each version is retained.
func (t template) withDefaults() template {
	out := t.clone()
	for i, r := range t {
		switch r.kind.name {
		case "Version":
			out[i].policies = retainOnDelete
		case "Function", "Published":
			out = append(out, resource{id: r.id + "Logs", kind: kindNamed("Logs"), policies: retainAlways,
				settings: settings{"LogGroupName": `!Sub "/aws/lambda/${<` + r.id + `>}"`, "RetentionInDays": "731"}})
		}
	}
	return out.published()
}

// sendsTo begins the value of a parameter that stands for a producer. The ARN of a queue follows.
const sendsTo = "sends to "

// addWorker adds a queue with a producer and a consumer. It returns an edit that moves both to a new queue.
func (a *author) addWorker() (switchQueue func()) {
	consumer := a.add(kindNamed("Source"))
	queue := references(a.template.find(consumer).settings["EventSourceArn"])[0]
	parameter := kindNamed("Parameter")
	id := a.newID(parameter)
	a.template = append(a.template, resource{id: id, number: a.numbers, kind: parameter, settings: producerFor(queue)})
	return func() {
		a.template = a.template.renamed(queue, a.newID(kindNamed("Queue")))
		a.template = a.template.renamed(consumer, a.newID(kindNamed("Source")))
	}
}

func producerFor(queue string) settings {
	return settings{"Type": "String", "Tier": "Standard", "Value": `!Sub "` + sendsTo + "${<" + queue + `>.Arn}"`}
}

// unreadQueues lists the queues in the cloud that have a producer and no consumer.
func (u *undoer) unreadQueues() []string {
	var sent, read []string
	for _, r := range u.cloud.State().Resources {
		if queue, isProducer := strings.CutPrefix(fmt.Sprint(r.Model["Value"]), sendsTo); isProducer && r.GoneAt.IsZero() {
			sent = append(sent, queue)
		}
		if r.Type == kindNamed("Source").typ && r.GoneAt.IsZero() {
			read = append(read, fmt.Sprint(r.Model["EventSourceArn"]))
		}
	}
	return slices.DeleteFunc(sent, func(queue string) bool { return slices.Contains(read, queue) })
}

// globalTable is what the CDK's TableV2 emits. The table has no tags of its own.
var globalTable = &kind{name: "GlobalTable", typ: "AWS::DynamoDB::GlobalTable", properties: []property{has("Replicas", required)}}

// The release renames a worker and its queue, and removes a retained table.
func TestARollbackUndoesTheRenameOfAWorkerWithDefaults(t *testing.T) {
	t.Parallel()
	good := template{
		resourceOf("Role", "Role1", settings{
			"AssumeRolePolicyDocument": policy(`Action: "sts:AssumeRole", Principal: {Service: lambda.amazonaws.com}`)}),
		resourceOf("Published", "Published2", settings{
			"Role": "!GetAtt <Role1>.Arn\nRuntime: python3.13\nHandler: index.handler", "Code": "{ZipFile: pass}"}),
		resourceOf("Version", "Version3", settings{"FunctionName": "!Ref <Published2>"}),
		resourceOf("Queue", "Queue4", nil),
		resourceOf("Source", "Source5", settings{"FunctionName": "!Ref <Published2>", "EventSourceArn": "!GetAtt <Queue4>.Arn"}),
		resourceOf("Parameter", "Parameter6", producerFor("Queue4")),
	}
	bad := good.renamed("Published2", "Published7").renamed("Queue4", "Queue8").renamed("Source5", "Source9")
	bad.find("Version3").number = 10 // SAM derives the version's logical ID from the function's.
	good = append(good, resource{id: "Orders", kind: globalTable, policies: retainAlways, settings: settings{
		"Replicas": "[{Region: eu-west-1}]\nBillingMode: PAY_PER_REQUEST\nKeySchema: [{AttributeName: id, KeyType: HASH}]\n" +
			"AttributeDefinitions: [{AttributeName: id, AttributeType: S}]"}})
	undoStory{good: good.withDefaults(), bad: bad.withDefaults()}.mustPlay(t)
}

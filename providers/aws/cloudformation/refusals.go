package cloudformation

import (
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/aws/impossible"
	"reclaim/providers/aws/registry"
	"reclaim/providers/aws/wire"
)

// A refusal is an update failure that can be predicted from the old and new templates alone. check returns the zero
// Message unless the failure is certain.
type refusal struct {
	typ   string
	check func(cfn.Sent) words.Message
}

// refusals have their sources beside them. What a type's schema refuses needs no row, and package impossible has the
// edits that no tool can make.
var refusals = []refusal{
	// "Cannot perform more than one GSI creation or deletion in a single update": cloudformation-coverage-roadmap#229.
	{"AWS::DynamoDB::Table", severalIndexes},
	// CloudFormation's reference of the type, at GlobalSecondaryIndexes.
	{"AWS::DynamoDB::GlobalTable", severalIndexes},
	// "Queue visibility timeout: 30 seconds is less than Function timeout": Lambda's error, and its guide on SQS as an event source.
	{"AWS::Lambda::EventSourceMapping", shortVisibility},
	// Lambda's guide, under "Deprecated runtimes".
	{"AWS::Lambda::Function", retiredRuntime},
}

// Sending implements cfn.Reader.
func (c *Client) Sending(typ string) cfn.Sending {
	known := BuiltInImporting(typ)
	return cfn.Sending{Fills: known.Fills, Attributes: known.Attributes, Refuses: func(sent cfn.Sent) (found words.Messages) {
		found = impossible.Edits(typ, sent.Before, sent.After, sent.Edited)
		for _, r := range lists.Filter(refusals, func(r refusal) bool { return r.typ == typ }) {
			if why := r.check(sent); !why.IsZero() {
				found = append(found, why)
			}
		}
		return found
	}}
}

// severalIndexes counts a new name as a delete and a create.
func severalIndexes(s cfn.Sent) words.Message {
	const indexes = "GlobalSecondaryIndexes"
	if !s.Edits(indexes) {
		return words.Message{}
	}
	before := wire.Index(s.Before[indexes], "IndexName")
	after := wire.Index(s.After[indexes], "IndexName")
	if n := len(before.Without(after.Keys()...)) + len(after.Without(before.Keys()...)); n > 1 {
		return words.FailsSeveralIndexes.With(n)
	}
	return words.Message{}
}

// The defaults of a queue and of a function, in seconds.
const (
	defaultVisibility = 30
	defaultTimeout    = 3
)

// shortVisibility is checked only when a mapping gets its function. A later edit of the queue or of the function goes through.
func shortVisibility(s cfn.Sent) words.Message {
	sourceType, queue := s.Named("EventSourceArn")
	targetType, function := s.Named("FunctionName")
	connects := sourceType == "AWS::SQS::Queue" && targetType == "AWS::Lambda::Function"
	if !connects || !s.Sets("FunctionName") {
		return words.Message{}
	}
	visibility, knowsVisibility := seconds(queue["VisibilityTimeout"], defaultVisibility)
	timeout, knowsTimeout := seconds(function["Timeout"], defaultTimeout)
	if knowsVisibility && knowsTimeout && visibility < timeout {
		return words.FailsVisibility.With(visibility, timeout)
	}
	return words.Message{}
}

// seconds takes a secret for unknown, because the row would show it.
func seconds(v value.Value, otherwise int64) (n int64, known bool) {
	if !v.IsSet() {
		return otherwise, true
	}
	n, known = v.Int()
	return n, known && !v.Sensitive()
}

func retiredRuntime(s cfn.Sent) words.Message {
	if runtime := s.After["Runtime"]; s.Sets("Runtime") && registry.IsRetiredRuntime(runtime.Reveal()) {
		return words.FailsRuntime.With(wire.Shown(runtime))
	}
	return words.Message{}
}

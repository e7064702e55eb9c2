package cloudcontrol

import (
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/words"
	"reclaim/providers/aws/inventory"
)

var _ resource.Tagger = (*provider)(nil)

// TagCalls implements resource.Tagger with AWS's tagging API. Only the response shows whether that API supports a type.
func (p *provider) TagCalls(observed *resource.Observation, c resource.TagChange) ([]resource.Call, error) {
	if strings.HasPrefix(p.schema.Type, "AWS::CloudFormation::") { // The tagging API tags a stack set by updating it.
		return nil, words.TagsWouldUpdate.With()
	}
	arn := p.arnOf(observed)
	if arn == "" {
		return nil, words.TagsNeedARN.With()
	}
	return inventory.TagCalls(p.session, arn, c), nil
}

// arnOf returns the object's own ARN from a read, or "". It accepts only values that AWS has assigned, because an ARN
// from a template or an assembled ARN could belong to another object.
func (p *provider) arnOf(observed *resource.Observation) string {
	typeName := p.schema.Type[strings.LastIndex(p.schema.Type, ":")+1:]
	attributes := []string{"Arn", typeName + "Arn"}
	if len(p.schema.Key) == 1 {
		attributes = slices.Concat(p.schema.Key, attributes)
	}
	for _, name := range attributes {
		text := observed.Output[name].Reveal()
		if slices.Contains(p.facts.ReadOnly, name) && strings.HasPrefix(text, "arn:") {
			return text
		}
	}
	return ""
}

// changesOnlyOwnership reports whether a change has ownership tags, and would need no patch without them.
func (p *provider) changesOnlyOwnership(c resource.Change) bool {
	if len(c.Own)+len(c.Disown) == 0 {
		return false
	}
	c.Own = nil
	c.Disown = nil
	return len(p.build(c).params) == 0
}

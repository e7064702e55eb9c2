package cloudcontrol

import (
	"strconv"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/wire"
)

// witness is a resource.Witness, with what an update makes of it.
type witness struct {
	resource.Witness
	// after returns the witness that a change is sure to leave, or Absent if only the service knows.
	after func(resource.Change) value.Value
}

// witnesses has the types whose handlers show a write-only property in another form.
var witnesses = map[string]witness{
	// Each update adds a version, also of the same data: the handler compares it with a read, which has none.
	"AWS::EC2::LaunchTemplate": {
		Witness: resource.Witness{Name: "LatestVersionNumber", Sources: []string{"LaunchTemplateData"}},
		after:   nextVersion,
	},
	// Source: DefinitionProcessor in aws-cloudformation-resource-providers-stepfunctions.
	"AWS::StepFunctions::StateMachine": {
		Witness: resource.Witness{Name: "DefinitionString", Sources: []string{"Definition", "DefinitionS3Location", "DefinitionSubstitutions"}},
		after:   assembledDefinition,
	},
}

// promised implements resource.Call.Promised.
func (p *provider) promised(c resource.Change) func() value.Value {
	w, ok := witnesses[p.schema.Type]
	if !ok {
		return nil
	}
	return func() value.Value { return w.after(c) }
}

func nextVersion(c resource.Change) value.Value {
	latest, err := strconv.Atoi(c.Observed.Output["LatestVersionNumber"].Reveal())
	if err != nil {
		return value.Value{}
	}
	return value.Of(strconv.Itoa(latest + 1))
}

// assembledDefinition fills the substitutions into a definition that is an object in the template.
func assembledDefinition(c resource.Change) value.Value {
	definition := c.Desired["Definition"]
	if !wire.Set(definition) {
		return value.Value{}
	}
	encoded, err := encode(typed(&resource.Field{Type: resource.TJSON}, definition))
	text := string(encoded)
	for name, v := range c.Desired["DefinitionSubstitutions"].Fields() {
		text = strings.ReplaceAll(text, "${"+name+"}", v.Reveal())
	}
	hasOtherPlaceholders := strings.Contains(text, "${") // The handler knows more forms, such as ${a,b}.
	if err != nil || hasOtherPlaceholders {
		return value.Value{}
	}
	return value.Of(text)
}

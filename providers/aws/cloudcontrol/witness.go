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
		after:   nextDefinition,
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

// nextDefinition promises nothing if the service has made something else of the deployed definition than we would. The write would
// then count as lost in every deploy.
func nextDefinition(c resource.Change) value.Value {
	deployed := assembledDefinition(c.Acknowledged)
	readsOtherwise := deployed.IsSet() && !wire.SameDocument(deployed, c.Observed.Params["DefinitionString"])
	if readsOtherwise && !c.Overwrites {
		return value.Value{}
	}
	return assembledDefinition(c.Desired)
}

// assembledDefinition fills the substitutions into a definition that is an object in the template. It is Absent for any other.
func assembledDefinition(params value.Map) value.Value {
	definition := params["Definition"]
	if !wire.Set(definition) {
		return value.Value{}
	}
	encoded, err := encode(typed(&resource.Field{Type: resource.TJSON}, definition))
	text := string(encoded)
	for name, v := range params["DefinitionSubstitutions"].Fields() {
		text = strings.ReplaceAll(text, "${"+name+"}", v.Reveal())
	}
	hasOtherPlaceholders := strings.Contains(text, "${") // The handler knows more forms, such as ${a,b}.
	if err != nil || hasOtherPlaceholders {
		return value.Value{}
	}
	return value.Of(text)
}

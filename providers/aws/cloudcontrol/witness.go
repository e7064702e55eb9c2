package cloudcontrol

import (
	"cmp"
	"strconv"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
	"reclaim/providers/aws/wire"
)

// witness is a resource.Witness, with what an update makes of it.
type witness struct {
	resource.Witness
	// after returns the witness that a change is sure to leave, or Absent if only the service knows. It may be nil.
	after func(resource.Change) value.Value
}

// witnesses has the types whose handlers show a write-only property in another form.
var witnesses = map[string]witness{
	"AWS::ApiGateway::RestApi": {
		Witness: resource.Witness{Name: "Policy", Sources: []string{"Body"}, Member: bodyPolicy},
		after:   nextPolicy,
	},
	"AWS::AppSync::FunctionConfiguration": resolverCode,
	"AWS::AppSync::Resolver":              resolverCode,
	// Each update adds a version, also of the same data: the handler compares it with a read, which has none.
	"AWS::EC2::LaunchTemplate": {Witness: latestVersion, after: nextVersion},
	// Source: DefinitionProcessor in aws-cloudformation-resource-providers-stepfunctions.
	"AWS::StepFunctions::StateMachine": {
		Witness: resource.Witness{Name: "DefinitionString", Sources: []string{"Definition", "DefinitionS3Location", "DefinitionSubstitutions"}},
		after:   nextDefinition,
	},
}

var latestVersion = resource.Witness{Name: "LatestVersionNumber", Sources: []string{"LaunchTemplateData"}}

var resolverCode = witness{Witness: resource.Witness{Name: "Code", Sources: []string{"CodeS3Location"}}}

// promised implements resource.Call.Promised.
func (p *provider) promised(c resource.Change) func() value.Value {
	w := witnesses[p.schema.Type]
	if w.after == nil {
		return nil
	}
	return func() value.Value { return w.after(c) }
}

func nextVersion(c resource.Change) value.Value {
	latest, err := strconv.Atoi(latestVersion.In(c.Observed).Reveal())
	if err != nil {
		return value.Value{}
	}
	return value.Of(strconv.Itoa(latest + 1))
}

// nextPolicy promises the policy in a REST API's body. Like nextDefinition, it promises nothing if API Gateway has made something else
// of the deployed policy than we expect.
func nextPolicy(c resource.Change) value.Value {
	live := wire.Parsed(c.Observed.Params["Policy"])
	asStored := func(params value.Map) value.Value { return withAPIARN(params["Body"].Get(bodyPolicy), live) }
	deployed := asStored(c.Acknowledged)
	readsOtherwise := !deployed.IsSet() || !wire.SameDocument(deployed, live)
	if readsOtherwise || wire.Set(c.Declared["Policy"]) {
		return value.Value{}
	}
	return asStored(c.Desired)
}

var apiARN = lazy.Regexp(`^arn:[^:]+:execute-api:[^/]+/`)

// withAPIARN expands "execute-api:/" in a policy as API Gateway does. It takes the API's ARN from the live policy.
func withAPIARN(policy, live value.Value) value.Value {
	const short = "execute-api:/"
	arn := short
	live.Walk("", func(_ value.Path, v value.Value) bool {
		arn = cmp.Or(apiARN().FindString(v.Reveal()), arn)
		return true
	})
	return policy.Rewrite(func(v value.Value) value.Value {
		if rest, isShort := strings.CutPrefix(v.Reveal(), short); isShort {
			return wire.Like(v, value.Of(arn+rest))
		}
		return v
	})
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

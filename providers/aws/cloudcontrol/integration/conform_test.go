package integration

import (
	"fmt"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/cloudcontrol"
	"reclaim/providers/providertest"
)

func tagList(name, text string) value.Value {
	return value.ListOf(value.Of(map[string]string{"Key": name, "Value": text}))
}

func text(format string, n int) value.Value { return value.Of(fmt.Sprintf(format, n)) }

// types covers the registry features that matter to the generic provider.
var types = map[string]providertest.Case{
	"AWS::SSM::Parameter": { // named by the template; tags are a map; some settings are never read
		Sample: func(n int) value.Map {
			return value.Map{"Name": text("/jobs/%d", n), "Type": value.Of("String"), "Value": value.Of("on"),
				"DataType": value.Of("aws:ec2:image"), "Description": value.Of("a switch"),
				"AllowedPattern": value.Of("^[a-z]+$"), "Tier": value.Of("Advanced"), "Policies": value.Of("[]"),
				"Tags": value.Of(map[string]string{"team": "jobs"})}
		},
		Changed: value.Map{"Type": value.Of("StringList"), "Value": value.Of("off"),
			"DataType": value.Of("text"), "Description": value.Of("the switch"),
			"AllowedPattern": value.Of("^[a-z,]+$"), "Tier": value.Of("Standard"), "Policies": value.Of("[ ]"),
			"Tags": value.Of(map[string]string{"team": "audit"})},
		Stranger: value.Map{"Tags": value.Of(map[string]string{"scanner": "seen"})},
		FilledIn: value.Map{"DataType": value.Of("text")},
		Absent:   resource.Key{"Name": "/none"},
		Together: []string{"Description", "AllowedPattern", "Tier", "Policies"},
	},
	"AWS::AppConfig::Application": { // the service assigns the identifier
		Sample: func(n int) value.Map {
			return value.Map{"Name": text("jobs-%d", n), "Description": value.Of("settings"), "Tags": tagList("team", "jobs")}
		},
		Changed:  value.Map{"Name": value.Of("other"), "Description": value.Of("more settings"), "Tags": tagList("team", "audit")},
		Stranger: value.Map{"Tags": tagList("scanner", "seen")},
		Absent:   resource.Key{"ApplicationId": "none"},
		ListOp:   "ListResources", Page: 100,
	},
	"AWS::ApiGateway::RequestValidator": { // two parts in the identifier, one of them assigned; no tags; a list wants the parent
		Sample: func(n int) value.Map {
			return value.Map{"RestApiId": value.Of("a1b2c3"), "Name": text("strict-%d", n),
				"ValidateRequestBody": value.Of(true), "ValidateRequestParameters": value.Of(true)}
		},
		Changed: value.Map{"ValidateRequestBody": value.Of(false), "ValidateRequestParameters": value.Of(false)},
		Absent:  resource.Key{"RestApiId": "a1b2c3", "RequestValidatorId": "none"},
		ListOp:  "ListResources", Page: 100,
	},
	"AWS::Cognito::UserPoolGroup": { // two parts that the template gives; no tags to tell one from another
		Sample: func(n int) value.Map {
			return value.Map{"UserPoolId": value.Of("eu-west-1_abcdefghi"), "GroupName": text("admins-%d", n),
				"Description": value.Of("may do all"), "Precedence": value.Of(3),
				"RoleArn": value.Of("arn:aws:iam::111122223333:role/admin")}
		},
		Changed: value.Map{"Description": value.Of("may do much"), "Precedence": value.Of(4),
			"RoleArn": value.Of("arn:aws:iam::111122223333:role/other")},
		Absent: resource.Key{"UserPoolId": "eu-west-1_abcdefghi", "GroupName": "none"},
	},
}

func TestEveryKindOfRegistryTypeKeepsTheContract(t *testing.T) {
	for name, c := range types {
		t.Run(name, func(t *testing.T) {
			sim := providertest.Sim(t)
			schema, ok := cloudcontrol.Schema(name)
			if !ok {
				t.Fatal("no schema")
			}
			c.Name, c.Provider, c.Backend = "awssim", cloudcontrol.Provider(sim.Session, schema), sim
			c.CreateOp, c.DeleteOp, c.ReadOp, c.Busy = "CreateResource", "DeleteResource", "GetResource", "ConcurrentOperationException"
			providertest.Run(t, c)
		})
	}
}

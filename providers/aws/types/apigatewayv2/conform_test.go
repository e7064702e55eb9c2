package apigatewayv2_test

import (
	"fmt"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/types/apigatewayv2"
	"reclaim/providers/providertest"
)

func cors(origin string, age int) value.Value {
	return value.OfMap(value.Map{
		"AllowCredentials": value.Of(true),
		"AllowHeaders":     value.Of([]string{"X-Trace", "Content-Type"}),
		"AllowMethods":     value.Of([]string{"GET", "PUT"}),
		"AllowOrigins":     value.Of([]string{origin}),
		"ExposeHeaders":    value.Of([]string{"X-Next"}),
		"MaxAge":           value.Of(age),
	})
}

func httpCase(b *providertest.Backend) providertest.Case {
	return providertest.Case{
		Name:     b.Name + " HTTP",
		Provider: native.Open(b.Session, apigatewayv2.APIType),
		Sample: func(n int) value.Map {
			return value.Map{
				"Name":                      value.Of(fmt.Sprintf("ledger-%03d", n)),
				"ProtocolType":              value.Of("HTTP"),
				"Description":               value.Of("Takes entries"),
				"Version":                   value.Of("v7"),
				"CorsConfiguration":         cors("https://ledger.example", 300),
				"DisableExecuteApiEndpoint": value.Of(true),
				"IpAddressType":             value.Of("dualstack"),
				"Tags":                      value.Of(map[string]string{"team": "ledger", "cost": "42"}),
			}
		},
		Changed: value.Map{
			"Name":                      value.Of("ledger-renamed"),
			"Description":               value.Of("Takes and gives entries"),
			"Version":                   value.Of("v8"),
			"CorsConfiguration":         cors("https://audit.example", 0),
			"DisableExecuteApiEndpoint": value.Of(false),
			"IpAddressType":             value.Of("ipv4"),
			"Tags":                      value.Of(map[string]string{"team": "audit", "stage": "test"}),
		},
		Stranger: value.Map{"Tags": value.Of(map[string]string{"scanner": "seen"})},
		Absent:   resource.Key{"ApiId": "nobodyhere"},
		Busy:     "ConflictException", CreateOp: "CreateApi", DeleteOp: "DeleteApi", ReadOp: "GetApi", ListOp: "GetApis", Page: 25,
		Backend: b,
	}
}

func webSocketCase(b *providertest.Backend) providertest.Case {
	c := httpCase(b)
	c.Name = b.Name + " WEBSOCKET"
	c.Sample = func(n int) value.Map {
		m := httpCase(b).Sample(n).Without("CorsConfiguration", "DisableExecuteApiEndpoint", "IpAddressType")
		m["ProtocolType"] = value.Of("WEBSOCKET")
		m["RouteSelectionExpression"] = value.Of("$request.body.action")
		m["ApiKeySelectionExpression"] = value.Of("$context.authorizer.usageIdentifierKey")
		m["DisableSchemaValidation"] = value.Of(true)
		return m
	}
	c.Changed = value.Map{
		"RouteSelectionExpression":  value.Of("$request.body.kind"),
		"ApiKeySelectionExpression": value.Of("$request.header.x-api-key"),
		"DisableSchemaValidation":   value.Of(false),
	}
	c.ListOp = "" // the other case covers it
	return c
}

func TestAPI(t *testing.T) {
	b := providertest.Sim(t)
	providertest.Run(t, httpCase(b), webSocketCase(b))
}

func TestMoto(t *testing.T) {
	b := providertest.Moto(t)
	t.Run("Integration", func(t *testing.T) {
		cases := integrationCases(t, b)
		cases[0].Lacks = map[string]string{"ResponseParameters": "moto keeps a status whose parameters were taken away"}
		cases[3].Lacks = map[string]string{"RequestTemplates": "moto keeps a template that was taken away"}
		providertest.Run(t, cases...)
	})
	t.Run("Route", func(t *testing.T) {
		cases := routeCases(t, b)
		const keeps = "moto does not take an empty value for it"
		cases[0].Lacks = map[string]string{"Target": keeps, "AuthorizationScopes": keeps}
		cases[1].Lacks = map[string]string{"Target": keeps, "ModelSelectionExpression": keeps,
			"RequestModels": "moto keeps a model that was taken away"}
		for i := range cases {
			cases[i].Disagrees = map[string]string{"second create": "moto has as many routes with one key as were made"}
		}
		providertest.Run(t, cases...)
	})
	t.Run("Authorizer", func(t *testing.T) {
		cases := authorizerCases(t, b)
		for i := range cases {
			cases[i].Disagrees = map[string]string{"second create": "moto has as many authorizers with one name as were made",
				"find": "moto does not implement GetAuthorizers"}
		}
		providertest.Run(t, cases...)
	})
	t.Run("Stage", func(t *testing.T) {
		cases := stageCases(t, b)
		cases[0].Lacks = map[string]string{"DeploymentId": "moto has no deployments, and drops it"}
		for i := range cases {
			cases[i].Disagrees = map[string]string{
				"second create":      "moto overwrites a stage of the same name",
				"strangers' members": noTags,
				"ownership tags":     noTags,
				"change a param":     noUpdate,
				"unset a param":      noUpdate,
				"unset a part":       noUpdate,
			}
		}
		providertest.Run(t, cases...)
	})
	t.Run("API", func(t *testing.T) {
		plain, ws := httpCase(b), webSocketCase(b)
		plain.Lacks = map[string]string{"IpAddressType": "moto does not keep it"}
		providertest.Run(t, plain, ws)
	})
}

package apigatewayv2

import (
	"context"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/prop"
	"reclaim/providers/aws/wire"
)

// AuthorizerType is the CloudFormation name of the type.
const AuthorizerType = "AWS::ApiGatewayV2::Authorizer"

const defaultTTL = 300 // seconds; the default with an identity source

func authorizerSchema() *resource.Schema {
	return inAPI(&resource.Schema{
		Doc:      "Controls who may call a route, with a function or a token issuer. Its name is unique within the API.",
		Identity: resource.Named,
		Key:      []string{"ApiId", "AuthorizerId"},
		Natural:  []string{"ApiId", "Name"},
		Params:   authorizerParams(),
		Outputs:  []resource.Output{{Name: "AuthorizerId", Doc: "ID of the authorizer."}},
	})
}

func authorizerParams() []resource.Field {
	return prop.All(
		apiID(),
		prop.Text("Name", "Name of the authorizer.").Required().Between(1, 128),
		prop.Text("AuthorizerType", "REQUEST calls a function. JWT (HTTP only) checks a token.").Required().OneOf("REQUEST", "JWT"),
		prop.Text("IdentitySource", "Where a request has the caller's identity. JWT takes one source.").Set().OrEmpty(),
		prop.Object("JwtConfiguration", "Which tokens are accepted (JWT).",
			prop.Text("Audience", "A token must name one of these recipients.").Set(),
			prop.Text("Issuer", "URL of the issuer.")).Stays().OrEmpty(),
		prop.Text("AuthorizerUri", "Invocation URI of the function (REQUEST).").Stays().Between(1, 2048),
		prop.Text("AuthorizerCredentialsArn", "Role used to call the function. Without it, the function's policy decides.").Default(""),
		prop.Text("AuthorizerPayloadFormatVersion", "Format of the function's input. HTTP APIs require it.").Stays().OneOf("1.0", "2.0"),
		prop.Int("AuthorizerResultTtlInSeconds", "Cache time (HTTP). Defaults to 300 with an identity source, else 0.").Between(0, 3600),
		prop.Bool("EnableSimpleResponses", "Lets the function return yes or no instead of a policy (HTTP).").Default(false),
		prop.Text("IdentityValidationExpression", "Accepted, but ignored by the service.").Default(""),
	)
}

func authorizerType(c *api.Client) native.Type {
	t := operations("Authorizer", "/v2/apis/{ApiId}/authorizers", "AuthorizerId")
	t.UniqueID = "AuthorizerId"
	t.Hidden = []string{"IdentityValidationExpression"}
	t.ExistsCodes = []string{conflict, badRequest}
	t.Create.Members = func(m value.Map) value.Map { // the service requires the member, even if it is empty
		if !m["identitySource"].IsSet() {
			m["identitySource"] = value.ListOf()
		}
		return m
	}
	t.Reset = map[string]func(value.Map) value.Value{"AuthorizerResultTtlInSeconds": func(desired value.Map) value.Value {
		if wire.Empty(desired["IdentitySource"]) {
			return value.Of(0)
		}
		return value.Of(defaultTTL)
	}}
	t.Writes[0].Fill = resetOtherKind
	usedBy(c, &t, func(route value.Map, key resource.Key) bool {
		return route.Text("AuthorizerId") == key["AuthorizerId"]
	})
	return t
}

// resetOtherKind adds to an update that changes the authorizer's type the resets of what only the old type has.
func resetOtherKind(_ context.Context, m value.Map) (value.Map, error) {
	switch m.Text("AuthorizerType") {
	case "REQUEST":
		return m.With("JwtConfiguration", value.OfMap(nil)), nil
	case "JWT":
		return native.Join(m, value.Map{
			"AuthorizerUri":                  value.Of(""),
			"AuthorizerPayloadFormatVersion": value.Of(""),
			"AuthorizerResultTtlInSeconds":   value.Of(0),
		}), nil
	}
	return m, nil
}

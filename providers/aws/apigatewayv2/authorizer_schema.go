package apigatewayv2

import (
	"reclaim/engine/resource"
	"reclaim/engine/value"
)

// AuthorizerType is the CloudFormation name of the type.
const AuthorizerType = "AWS::ApiGatewayV2::Authorizer"

const defaultTTL = 300 // seconds; what the service fills in where there is an identity source

func authorizerSchema() *resource.Schema {
	return &resource.Schema{
		Type:      AuthorizerType,
		Doc:       "Controls who may call a route, with a function or a token issuer. Its name is unique within the API.",
		Identity:  resource.Named,
		Space:     resource.PerRegion,
		Create:    "CreateAuthorizer",
		Delete:    "DeleteAuthorizer",
		Key:       []string{"ApiId", "AuthorizerId"},
		Natural:   []string{"ApiId", "Name"},
		Ref:       "AuthorizerId",
		Params:    authorizerParams(),
		Outputs:   []resource.Output{{Name: "AuthorizerId", Doc: "ID of the authorizer."}},
		Parent:    []string{"ApiId"},
		Serial:    perAPI,
		Window:    childWindow,
		Deadlines: quick,
	}
}

// authorizerParams has no default for how long answers are kept: 300 seconds with an identity source, 0 without, and none
// for WEBSOCKET.
func authorizerParams() []resource.Field {
	return []resource.Field{
		parentField(),
		{Name: "Name", Doc: "Name of the authorizer.",
			Type: resource.TString, Mode: resource.Mutable, Required: true, Min: bound(1), Max: bound(128)},
		{Name: "AuthorizerType", Doc: "REQUEST asks a function, JWT (HTTP only) checks a token.",
			Type: resource.TString, Mode: resource.Mutable, Required: true, Enum: []string{"REQUEST", "JWT"}},
		{Name: "IdentitySource", Doc: "Where a request has the caller's identity. JWT takes one source.",
			Type: resource.TList, Mode: resource.Mutable, Set: true, Equal: resource.EmptyIsNil, Elem: &resource.Field{Type: resource.TString, Min: bound(1)}},
		{Name: "JwtConfiguration", Doc: "Issuer and audience of accepted tokens (JWT).",
			Type: resource.TObject, Mode: resource.Mutable, Stays: true, Equal: resource.EmptyIsNil, Fields: []resource.Field{
				{Name: "Audience", Doc: "A token must name one of these recipients.", Type: resource.TList, Set: true, Elem: &resource.Field{Type: resource.TString}},
				{Name: "Issuer", Doc: "Address of the issuer.", Type: resource.TString},
			}},
		{Name: "AuthorizerUri", Doc: "Invocation URI of the function (REQUEST).",
			Type: resource.TString, Mode: resource.Mutable, Stays: true, Min: bound(1), Max: bound(2048)},
		{Name: "AuthorizerCredentialsArn", Doc: "Role that the API assumes to call the function. Without it, the function's resource policy applies.",
			Type: resource.TString, Mode: resource.Mutable, Default: value.Of("")},
		{Name: "AuthorizerPayloadFormatVersion", Doc: "Format of the payload sent to the function. Required for an HTTP API.",
			Type: resource.TString, Mode: resource.Mutable, Stays: true, Enum: []string{"1.0", "2.0"}},
		{Name: "AuthorizerResultTtlInSeconds", Doc: "Seconds for which the function's result is cached (HTTP). 0 disables the cache. With an identity source the default is 300.",
			Type: resource.TInt, Mode: resource.Mutable, Min: bound(0), Max: bound(3600)},
		{Name: "EnableSimpleResponses", Doc: "Whether the function may answer yes or no instead of a policy (HTTP).",
			Type: resource.TBool, Mode: resource.Mutable, Default: value.Of(false)},
		{Name: "IdentityValidationExpression", Doc: "AWS accepts and ignores it.",
			Type: resource.TString, Mode: resource.Mutable, Default: value.Of("")},
	}
}

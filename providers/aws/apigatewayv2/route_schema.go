package apigatewayv2

import (
	"slices"
	"strings"

	"reclaim/engine/resource"
	"reclaim/engine/value"
)

// RouteType is the CloudFormation name of the type.
const RouteType = "AWS::ApiGatewayV2::Route"

const defaultAuthorization = "NONE" // what the service fills in

func routeSchema() *resource.Schema {
	return &resource.Schema{
		Type:      RouteType,
		Doc:       "Sends matching requests to an integration. Its route key is unique within the API.",
		Identity:  resource.Named,
		Space:     resource.PerRegion,
		Create:    "CreateRoute",
		Delete:    "DeleteRoute",
		Check:     checkRoute,
		Key:       []string{"ApiId", "RouteId"},
		Natural:   []string{"ApiId", "RouteKey"},
		Ref:       "RouteId",
		Params:    routeParams(),
		Outputs:   []resource.Output{{Name: "RouteId", Doc: "ID of the route."}},
		Parent:    []string{"ApiId"},
		Serial:    perAPI,
		Window:    childWindow,
		Deadlines: quick,
	}
}

var methods = []string{"ANY", "DELETE", "GET", "HEAD", "OPTIONS", "PATCH", "POST", "PUT"}

// checkRoute checks keys of the form "METHOD /path". Any other key may belong to a WebSocket API.
func checkRoute(m value.Map) []resource.Problem {
	if method, _, http := strings.Cut(m.Text("RouteKey"), " /"); http && !slices.Contains(methods, method) {
		return []resource.Problem{{Param: "RouteKey", Text: "the route key does not start with an HTTP method in upper case", Hint: "Use one of " + strings.Join(methods, ", ")}}
	}
	return nil
}

func routeParams() []resource.Field {
	return []resource.Field{
		parentField(),
		{Name: "RouteKey", Doc: "Which requests match: a method and a path, $default, or for WEBSOCKET a value of the selection expression.",
			Type: resource.TString, Mode: resource.Mutable, Required: true, Min: bound(1)},
		{Name: "Target", Doc: "Where requests go: integrations/ and the ID of an integration.",
			Type: resource.TString, Mode: resource.Mutable, Default: value.Of(""), Max: bound(128)},
		{Name: "AuthorizationType", Doc: "How callers are authorized: not at all, by IAM, by a function (CUSTOM) or by a token (JWT, HTTP only).",
			Type: resource.TString, Mode: resource.Mutable, Default: value.Of(defaultAuthorization), Enum: []string{defaultAuthorization, "AWS_IAM", "CUSTOM", "JWT"}},
		{Name: "AuthorizerId", Doc: "ID of the authorizer, for CUSTOM and JWT.",
			Type: resource.TString, Mode: resource.Mutable, Min: bound(1)},
		{Name: "AuthorizationScopes", Doc: "A token must have one of these scopes (JWT).",
			Type: resource.TList, Mode: resource.Mutable, Set: true, Equal: resource.EmptyIsNil, Elem: &resource.Field{Type: resource.TString, Min: bound(1), Max: bound(64)}},
		{Name: "ApiKeyRequired", Doc: "Whether callers need an API key (WEBSOCKET).",
			Type: resource.TBool, Mode: resource.Mutable, Default: value.Of(false)},
		{Name: "ModelSelectionExpression", Doc: "How the model of a request is chosen (WEBSOCKET).",
			Type: resource.TString, Mode: resource.Mutable, Default: value.Of("")},
		{Name: "OperationName", Doc: "Display name of the operation.",
			Type: resource.TString, Mode: resource.Mutable, Default: value.Of(""), Max: bound(64)},
		textMap("RequestModels", "Request models, by value of the selection expression (WEBSOCKET).", 128),
		{Name: "RequestParameters", Doc: "Request parameters, and whether they are required (WEBSOCKET).",
			Type: resource.TMap, Mode: resource.Mutable, Equal: resource.EmptyIsNil, Elem: &resource.Field{Type: resource.TObject, Fields: []resource.Field{
				{Name: "Required", Doc: "Whether it is required.", Type: resource.TBool, Default: value.Of(false)},
			}}},
		{Name: "RouteResponseSelectionExpression", Doc: "How the response of the route is chosen (WEBSOCKET).",
			Type: resource.TString, Mode: resource.Mutable, Default: value.Of("")},
	}
}

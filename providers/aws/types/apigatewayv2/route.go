package apigatewayv2

import (
	"net/http"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/prop"
)

// RouteType is the CloudFormation name of the type.
const RouteType = "AWS::ApiGatewayV2::Route"

const defaultAuthorization = "NONE" // what the service fills in

func routeSchema() *resource.Schema {
	return inAPI(&resource.Schema{
		Doc:       "Sends matching requests to an integration. Its route key is unique within the API.",
		Identity:  resource.Named,
		Key:       []string{"ApiId", "RouteId"},
		Natural:   []string{"ApiId", "RouteKey"},
		Exclusive: []resource.Exclusive{{Param: "RouteKey", Within: []string{"ApiId"}, Clash: matchSameRequests}},
		Params:    routeParams(),
		Outputs:   []resource.Output{{Name: "RouteId", Doc: "ID of the route."}},
	})
}

var variableName = lazy.Regexp(`/\{[^+}]+`)

// matchSameRequests reports whether two route keys differ at most in the names of their variables. API Gateway refuses the second:
// it "has a conflicting variable on the same hierarchical level".
func matchSameRequests(a, b value.Map) bool {
	shape := func(route value.Map) string { return variableName().ReplaceAllString(route.Text("RouteKey"), "/{") }
	return shape(a) != "" && shape(a) == shape(b)
}

func routeParams() []resource.Field {
	return prop.All(
		apiID(),
		prop.Text("RouteKey", "A method and path, $default, or a result of the selection expression (WEBSOCKET).").Required().Min(1),
		prop.Text("Target", "Where requests go, as integrations/ID.").Default("").Max(128),
		prop.Text("AuthorizationType", "How callers are authorized. CUSTOM calls a function. JWT is for HTTP only.").
			Default(defaultAuthorization).OneOf(defaultAuthorization, "AWS_IAM", "CUSTOM", "JWT"),
		prop.Text("AuthorizerId", "ID of the authorizer, for CUSTOM and JWT.").OrEmpty(),
		prop.Text("AuthorizationScopes", "A token must have one of these scopes (JWT).").Between(1, 64).Set().OrEmpty(),
		prop.Bool("ApiKeyRequired", "Whether callers need an API key (WEBSOCKET).").Default(false),
		prop.Text("ModelSelectionExpression", "Selects the request model (WEBSOCKET).").Default(""),
		prop.Text("OperationName", "Label of the operation.").Default("").Max(64),
		prop.Text("RequestModels", "Request models, by result of the selection expression (WEBSOCKET).").Max(128).Map().OrEmpty(),
		prop.Object("RequestParameters", "Request parameters, by name (WEBSOCKET).",
			prop.Bool("Required", "Whether requests must have it.").Default(false)).Map().OrEmpty(),
		prop.Text("RouteResponseSelectionExpression", "Selects the route response (WEBSOCKET).").Default(""),
	)
}

func routeType(c *api.Client) native.Type {
	t := operations("Route", "/v2/apis/{ApiId}/routes", "RouteId")
	t.UniqueID = "RouteId"
	t.ExistsCodes = []string{conflict}
	t.Writes[0].Together = []string{"AuthorizationType", "AuthorizerId"} // the service takes an authorizer only with the type
	// An update keeps each member that it omits, and an authorizer cannot be deleted while a route refers to it.
	t.Reset = map[string]func(value.Map) value.Value{"AuthorizerId": func(value.Map) value.Value { return value.Of("") }}
	t.Drops = map[string]native.Op{"RequestParameters": {
		Name:   "DeleteRouteRequestParameter",
		Method: http.MethodDelete,
		Path:   t.Read.Path + "/requestparameters/{Member}",
		None:   []string{notFound},
	}}
	return t
}

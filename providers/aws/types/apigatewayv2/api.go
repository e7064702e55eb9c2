package apigatewayv2

import (
	"cmp"
	"context"
	"net/http"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/prop"
	"reclaim/providers/aws/session"
)

// APIType is the CloudFormation name of the type.
const APIType = "AWS::ApiGatewayV2::Api"

func apiSchema() *resource.Schema {
	const quick = "quick create adds untracked integrations, routes and stages; declare them as resources"
	const imported = "an import adds untracked integrations and routes; use Body, or declare them as resources"
	return &resource.Schema{
		Doc:      "An HTTP or WebSocket API of API Gateway. Names are not unique: a second create makes a second API.",
		Identity: resource.Assigned,
		Address:  "its URL",
		Check:    checkAPI,
		Key:      []string{"ApiId"},
		Params:   apiParams(),
		Outputs: []resource.Output{
			{Name: "ApiId", Doc: "ID of the API."},
			{Name: "ApiEndpoint", Doc: "Address of the API's default endpoint."},
			{Name: executeARN, Doc: "ARN by which policies allow calls of the API."},
		},
		Unsupported: map[string]string{
			"BasePath":       imported,
			"Body":           "it is not sent as it is; Reclaim deploys its routes, integrations and authorizers as resources",
			"BodyS3Location": imported,
			"CredentialsArn": quick,
			"FailOnWarnings": imported,
			"RouteKey":       quick,
			"Target":         quick,
		},
		TrafficTraits: resource.TrafficTraits{Routes: &resource.RouteList{Name: routeList, Type: RouteType}},
		Tags:          resource.TagMap,
		Serial:        perAPI,
		Deadlines:     deadlines,
	}
}

func checkAPI(m value.Map) []resource.Problem {
	if m.Text("ProtocolType") != "WEBSOCKET" || m["RouteSelectionExpression"].IsSet() {
		return nil
	}
	return []resource.Problem{{
		Text: "a WebSocket API needs a RouteSelectionExpression",
		Hint: "Add it, such as $request.body.action",
	}}
}

func apiParams() []resource.Field {
	return prop.All(
		prop.Text("Name", "Name of the API. It need not be unique.").Required().Between(1, 128),
		prop.Text("ProtocolType", "Protocol of the API.").Immutable().Required().OneOf("HTTP", "WEBSOCKET"),
		prop.Text("Description", "Description of the API.").Default("").Max(1024),
		prop.Text("Version", "Version label.").Default("").Max(64),
		prop.Object("CorsConfiguration", "Cross-origin rules (HTTP). An empty one differs from none.",
			prop.Bool("AllowCredentials", "Whether requests may carry credentials.").Default(false),
			prop.Text("AllowHeaders", "Headers that requests may carry.").Equal(resource.FoldCase).Set().OrEmpty(),
			prop.Text("AllowMethods", "Methods that requests may use.").Set().OrEmpty(),
			prop.Text("AllowOrigins", "Origins that may call.").Set().OrEmpty(),
			prop.Text("ExposeHeaders", "Response headers that scripts may read.").Equal(resource.FoldCase).Set().OrEmpty(),
			prop.Int("MaxAge", "Seconds that a browser may cache a preflight response.").Default(0).Between(-1, 86400)),
		prop.Bool("DisableExecuteApiEndpoint", "Turns off the default endpoint, so clients must use a custom domain.").Default(false),
		prop.Bool("DisableSchemaValidation", "Skips model validation in deployments (WEBSOCKET).").Default(false),
		prop.Text("RouteSelectionExpression", "Selects the route. WEBSOCKET requires it.").Default("$request.method $request.path"),
		prop.Text("ApiKeySelectionExpression", "Where a request has its API key (WEBSOCKET).").Default("$request.header.x-api-key"),
		prop.Text("IpAddressType", "IP versions that can call the API.").Default("ipv4").OneOf("ipv4", "dualstack"),
		tagMap(),
	)
}

const routeList = "Routes"

// apiProvider also lists an API's routes.
type apiProvider struct{ *native.Provider }

func openAPI(c *api.Client, s *resource.Schema) resource.Provider {
	return apiProvider{native.New(c, s, apiType(c))}
}

// ListRoutes implements resource.RouteLister. The routes of a Body are resources of their own, so no param defines any.
func (p apiProvider) ListRoutes(ctx context.Context, o *resource.Observation, _ ...value.Map) (routes []resource.Route, _ error) {
	err := sibling(p.Client, RouteType).Each(ctx, o.Key, func(route *resource.Observation) error {
		name := route.Params.Text("RouteKey")
		routes = append(routes, resource.Route{
			Key:           resource.Key{"ApiId": o.Key["ApiId"], "RouteId": route.Key["RouteId"], "RouteKey": name},
			Name:          name,
			Authorization: cmp.Or(route.Params.Text("AuthorizationType"), defaultAuthorization),
		})
		return nil
	})
	if err != nil {
		return nil, session.SkipGone(session.Gap(o, routeList, err))
	}
	return routes, nil
}

func apiType(c *api.Client) native.Type {
	t := operations("Api", "/v2/apis", "ApiId")
	t.UniqueID = "ApiId"
	t.Created = "CreatedDate"
	t.Hidden = []string{"DisableSchemaValidation"}
	t.Create.Then = func(_ context.Context, answer value.Map) (value.Map, error) {
		if scope, ok := c.Session.Verified(); ok { // It asks nothing, because a failure here would hide that the API exists.
			answer = withExecuteARN(answer, scope)
		}
		return answer, nil
	}
	t.Read.Then = func(ctx context.Context, answer value.Map) (value.Map, error) {
		scope, err := c.Session.Verify(ctx)
		return withExecuteARN(answer, scope), err
	}
	t.Clear = map[string]native.Op{"CorsConfiguration": {
		Name:   "DeleteCorsConfiguration",
		Method: http.MethodDelete,
		Path:   "/v2/apis/{ApiId}/cors",
	}}
	t.Tags = tags(c, func(key value.Map) string { return key.Text("ApiId") })
	return t
}

const executeARN = "ExecuteApiArn"

// withExecuteARN adds to the response about an API the attribute that no call returns.
func withExecuteARN(answer value.Map, scope resource.Scope) value.Map {
	arn := strings.Join([]string{"arn", scope.Partition, "execute-api", scope.Region, scope.Account, answer.Text("apiId")}, ":")
	return answer.With(executeARN, value.Of(arn))
}

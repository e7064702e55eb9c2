package apigatewayv2

import (
	"time"

	"reclaim/engine/resource"
	"reclaim/engine/value"
)

// APIType is the CloudFormation name of the type.
const APIType = "AWS::ApiGatewayV2::Api"

// What the service fills in.
const (
	defaultRouteSelection  = "$request.method $request.path" // HTTP; WEBSOCKET has none, it must be given
	defaultAPIKeySelection = "$request.header.x-api-key"
	defaultIPAddressType   = "ipv4"
)

func bound(n int64) *int64 { return &n }

func apiSchema() *resource.Schema {
	const quick = "quick create adds integrations, routes and stages that Reclaim could not track; declare them as separate resources"
	const imported = "an import adds integrations and routes that Reclaim could not track; declare them as separate resources"
	return &resource.Schema{
		Type:     APIType,
		Doc:      "An HTTP or WebSocket API of API Gateway. Names are not unique: a second create makes a second API.",
		Identity: resource.Assigned,
		Space:    resource.PerRegion,
		Create:   "CreateApi",
		Delete:   "DeleteApi",
		Check:    checkAPI,
		Key:      []string{"ApiId"},
		Ref:      "ApiId",
		Params:   apiParams(),
		Outputs: []resource.Output{
			{Name: "ApiId", Doc: "ID of the API."},
			{Name: "ApiEndpoint", Doc: "Address of the API's default endpoint."},
		},
		Unsupported: map[string]string{
			"BasePath":       imported,
			"Body":           imported,
			"BodyS3Location": imported,
			"CredentialsArn": quick,
			"ExecuteApiArn":  "no template sets it; it is arn:${AWS::Partition}:execute-api:${AWS::Region}:${AWS::AccountId}: and the ApiId",
			"FailOnWarnings": imported,
			"RouteKey":       quick,
			"Target":         quick,
		},
		Tags:      resource.TagMap,
		TagParam:  "Tags",
		Serial:    perAPI,
		Window:    30 * time.Second,
		Deadlines: resource.Deadlines{Call: 30 * time.Second, Settle: 2 * time.Minute, Delete: 2 * time.Minute},
	}
}

// checkAPI holds what the schema cannot say of single params.
func checkAPI(m value.Map) []resource.Problem {
	if m.Text("ProtocolType") != "WEBSOCKET" || m["RouteSelectionExpression"].IsSet() {
		return nil
	}
	return []resource.Problem{{Text: "a WebSocket API needs a RouteSelectionExpression", Hint: "Add it, such as $request.body.action"}}
}

func apiParams() []resource.Field {
	return []resource.Field{
		{Name: "Name", Doc: "Name of the API. It need not be unique.",
			Type: resource.TString, Mode: resource.Mutable, Required: true, Min: bound(1), Max: bound(128)},
		{Name: "ProtocolType", Doc: "Protocol of the API.",
			Type: resource.TString, Mode: resource.Immutable, Required: true, Enum: []string{"HTTP", "WEBSOCKET"}},
		{Name: "Description", Doc: "Description of the API.",
			Type: resource.TString, Mode: resource.Mutable, Default: value.Of(""), Max: bound(1024)},
		{Name: "Version", Doc: "Version label of the API.",
			Type: resource.TString, Mode: resource.Mutable, Default: value.Of(""), Max: bound(64)},
		corsField(),
		{Name: "DisableExecuteApiEndpoint", Doc: "Disables the default endpoint, so that clients must use a custom domain.",
			Type: resource.TBool, Mode: resource.Mutable, Default: value.Of(false)},
		{Name: "DisableSchemaValidation", Doc: "Skips the validation of models at a deployment (WEBSOCKET).",
			Type: resource.TBool, Mode: resource.Mutable, Default: value.Of(false)},
		{Name: "RouteSelectionExpression", Doc: "How the route of a request is found; WEBSOCKET needs it.",
			Type: resource.TString, Mode: resource.Mutable, Default: value.Of(defaultRouteSelection)},
		{Name: "ApiKeySelectionExpression", Doc: "Where the API key of a request is found (WEBSOCKET).",
			Type: resource.TString, Mode: resource.Mutable, Default: value.Of(defaultAPIKeySelection)},
		{Name: "IpAddressType", Doc: "IP address types that can call the API.",
			Type: resource.TString, Mode: resource.Mutable, Default: value.Of(defaultIPAddressType), Enum: []string{defaultIPAddressType, "dualstack"}},
		{Name: "Tags", Doc: "Tags of the API; tags that others set stay.",
			Type: resource.TMap, Mode: resource.Mutable, Shared: true, Elem: &resource.Field{Type: resource.TString, Max: bound(256)}},
	}
}

func corsField() resource.Field {
	names := func(name, doc string, equal resource.Equivalence) resource.Field {
		return resource.Field{Name: name, Doc: doc, Type: resource.TList, Set: true, Equal: resource.EmptyIsNil,
			Elem: &resource.Field{Type: resource.TString, Equal: equal}}
	}
	return resource.Field{Name: "CorsConfiguration", Doc: "CORS settings (HTTP). An empty configuration differs from none.",
		Type: resource.TObject, Mode: resource.Mutable, Fields: []resource.Field{
			{Name: "AllowCredentials", Doc: "Whether requests may carry credentials.", Type: resource.TBool, Default: value.Of(false)},
			names("AllowHeaders", "Headers that requests may carry.", resource.FoldCase),
			names("AllowMethods", "Methods that requests may use.", resource.Exact),
			names("AllowOrigins", "Origins that may call.", resource.Exact),
			names("ExposeHeaders", "Response headers that scripts may read.", resource.FoldCase),
			{Name: "MaxAge", Doc: "Seconds for which a browser may cache a preflight response.", Type: resource.TInt, Default: value.Of(0), Min: bound(-1), Max: bound(86400)},
		}}
}

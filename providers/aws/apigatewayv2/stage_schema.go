package apigatewayv2

import (
	"reclaim/engine/resource"
	"reclaim/engine/value"
)

// StageType is the CloudFormation name of the type.
const StageType = "AWS::ApiGatewayV2::Stage"

const noLogs = "OFF" // the logging level that the service fills in (WEBSOCKET)

func stageSchema() *resource.Schema {
	return &resource.Schema{
		Type:     StageType,
		Doc:      "Serves a deployment of an API under a name in its URL.",
		Identity: resource.Named,
		Space:    resource.PerRegion,
		Create:   "CreateStage",
		Delete:   "DeleteStage",
		Key:      []string{"ApiId", "StageName"},
		Ref:      "StageName",
		Params:   stageParams(),
		Check:    oneDeployer,
		Unsupported: map[string]string{
			"AccessPolicyId": "not supported by the service: CloudFormation reserves the name, and no API call accepts it",
		},
		Tags:      resource.TagMap,
		TagParam:  "Tags",
		Parent:    []string{"ApiId"},
		Serial:    perAPI,
		Window:    childWindow,
		Deadlines: quick,
	}
}

// oneDeployer refuses a deployment beside AutoDeploy, which chooses it: the service refuses the two, and would not say why.
func oneDeployer(m value.Map) []resource.Problem {
	if !m["AutoDeploy"].IsTrue() || !m["DeploymentId"].IsSet() {
		return nil
	}
	return []resource.Problem{{Param: "DeploymentId", Text: "DeploymentId and AutoDeploy exclude each other: AutoDeploy chooses the deployment", Hint: "Leave one of them out"}}
}

func stageParams() []resource.Field {
	return []resource.Field{
		parentField(),
		{Name: "StageName", Doc: "Name of the stage. $default is served at the root URL.",
			Type: resource.TString, Mode: resource.KeyParam, Required: true, Min: bound(1), Max: bound(128), Pattern: `\$default|[A-Za-z0-9_-]+`},
		{Name: "Description", Doc: "Description of the stage.",
			Type: resource.TString, Mode: resource.Mutable, Default: value.Of(""), Max: bound(1024)},
		{Name: "AutoDeploy", Doc: "Deploys the API to the stage whenever it changes.",
			Type: resource.TBool, Mode: resource.Mutable, Default: value.Of(false)},
		{Name: "DeploymentId", Doc: "ID of the deployment that the stage serves, not together with AutoDeploy.",
			Type: resource.TString, Mode: resource.Mutable, Stays: true, Min: bound(1)},
		{Name: "ClientCertificateId", Doc: "ID of the certificate that the stage shows to integrations (WEBSOCKET).",
			Type: resource.TString, Mode: resource.Mutable, Default: value.Of("")},
		{Name: "AccessLogSettings", Doc: "Where and how requests are logged.",
			Type: resource.TObject, Mode: resource.Mutable, Equal: resource.EmptyIsNil, Fields: []resource.Field{
				{Name: "DestinationArn", Doc: "ARN of a log group or a Firehose stream.", Type: resource.TString, Equal: resource.ARNStar},
				{Name: "Format", Doc: "One line of the log, with $context variables.", Type: resource.TString},
			}},
		{Name: "DefaultRouteSettings", Doc: "Settings of routes that have none of their own. AWS cannot remove a throttle once it is set: set another value.",
			Type: resource.TObject, Mode: resource.Mutable, Equal: resource.EmptyIsNil, Fields: settingsFields()},
		{Name: "RouteSettings", Doc: "Settings of single routes, by route key.",
			Type: resource.TMap, Mode: resource.Mutable, Equal: resource.EmptyIsNil, Elem: &resource.Field{Type: resource.TObject, Fields: settingsFields()}},
		textMap("StageVariables", "Variables that integrations can use.", 2048),
		{Name: "Tags", Doc: "Tags of the stage; tags that others set stay.",
			Type: resource.TMap, Mode: resource.Mutable, Shared: true, Elem: &resource.Field{Type: resource.TString, Max: bound(256)}},
	}
}

// settingsFields has no default for throttles: one that is not set is the account's, and 0 lets nothing through.
func settingsFields() []resource.Field {
	return []resource.Field{
		{Name: "DataTraceEnabled", Doc: "Logs whole requests and responses (WEBSOCKET).", Type: resource.TBool, Default: value.Of(false)},
		{Name: "DetailedMetricsEnabled", Doc: "Reports metrics for each route.", Type: resource.TBool, Default: value.Of(false)},
		{Name: "LoggingLevel", Doc: "Level of the execution log (WEBSOCKET).", Type: resource.TString, Default: value.Of(noLogs), Enum: []string{noLogs, "ERROR", "INFO"}},
		{Name: "ThrottlingBurstLimit", Doc: "Burst limit in requests. 0 blocks all requests.", Type: resource.TInt, Unfilled: true, Min: bound(0)},
		{Name: "ThrottlingRateLimit", Doc: "Requests per second. 0 blocks all requests.", Type: resource.TNumber, Unfilled: true, Min: bound(0)},
	}
}

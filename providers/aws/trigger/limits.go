package trigger

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// keptLimits has the limits on traffic whose removal AWS accepts and ignores. docs/dev/aws.md has the sources.
var keptLimits = map[string][]resource.KeptLimit{
	"AWS::ApiGateway::Stage":                        throttles("MethodSettings", byMethod),
	"AWS::ApiGatewayV2::ApiGatewayManagedOverrides": throttles("Stage.DefaultRouteSettings", nil),
	"AWS::ApiGatewayV2::Stage":                      slices.Concat(throttles("DefaultRouteSettings", nil), throttles("RouteSettings", value.Value.Fields)),
	"AWS::Events::ApiDestination":                   {{Name: "InvocationRateLimitPerSecond", Default: 300}},
}

// throttles describes API Gateway's two limits. Their defaults are the account's quotas in most Regions.
func throttles(in value.Path, entries func(value.Value) value.Map) []resource.KeptLimit {
	return []resource.KeptLimit{
		{In: in, Entries: entries, Name: "ThrottlingRateLimit", Default: 10000},
		{In: in, Entries: entries, Name: "ThrottlingBurstLimit", Default: 5000},
	}
}

func byMethod(settings value.Value) value.Map {
	entries := value.Map{}
	for _, item := range settings.Items() {
		entries[item.Get("HttpMethod").Reveal()+" "+item.Get("ResourcePath").Reveal()] = item
	}
	return entries
}

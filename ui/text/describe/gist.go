package describe

import (
	"strings"

	"reclaim/engine/plan"
)

// gistParams are the settings that say most about a new resource, in the order in which they read best: "postgres 16 db.t3.micro".
// AWS gives them the same names in many types.
var gistParams = []string{
	"Engine", "EngineVersion", "DBInstanceClass", "InstanceType", "Runtime", "CidrBlock", "DestinationCidrBlock",
	"HttpMethod", "PathPart", "RouteKey", "ScheduleExpression", "MetricName",
}

// gist returns the main settings of a resource that is created, or "".
func gist(it *plan.Item) string {
	var parts []string
	for _, name := range gistParams {
		if text := it.Desired.Text(name); text != "" && isShort(text) {
			parts = append(parts, text)
		}
	}
	for _, container := range it.Desired["ContainerDefinitions"].Items() {
		if image, ok := container.Get("Image").Str(); ok {
			parts = append(parts, shorten(image[strings.LastIndex(image, "/")+1:]))
		}
	}
	return strings.Join(parts, " ")
}

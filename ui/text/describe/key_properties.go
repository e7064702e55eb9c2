package describe

import (
	"slices"
	"strings"

	"reclaim/engine/plan"
)

// These settings say most about a new resource, in the order in which they read best: "postgres 16 db.t3.micro". AWS gives them the
// same names in many types.
var (
	// mainParams also speak for the construct that has the resource.
	mainParams = []string{"Engine", "EngineVersion", "DBInstanceClass", "InstanceType", "Runtime", "CidrBlock", "ScheduleExpression"}
	partParams = []string{"DestinationCidrBlock", "HttpMethod", "PathPart", "RouteKey", "MetricName"}
)

// keyProperties returns some settings of a resource that is created, and the images of its containers.
func keyProperties(it *plan.Item, params ...[]string) string {
	var parts []string
	for _, name := range slices.Concat(params...) {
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

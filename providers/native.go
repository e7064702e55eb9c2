package providers

import (
	"maps"
	"slices"

	"reclaim/engine/resource"
	_ "reclaim/providers/aws/apigatewayv2" // each of these adds to native.Types
	_ "reclaim/providers/aws/catalog"
	_ "reclaim/providers/aws/dynamodb"
	_ "reclaim/providers/aws/events"
	_ "reclaim/providers/aws/iam"
	_ "reclaim/providers/aws/lambda"
	_ "reclaim/providers/aws/logs"
	"reclaim/providers/aws/native"
	_ "reclaim/providers/aws/route53"
	"reclaim/providers/std/fs"
)

// nativeSchema returns the schema of a type that has its own provider.
func nativeSchema(typ string) (*resource.Schema, bool) {
	if d, ok := native.Types[typ]; ok {
		return d.Schema(), true
	}
	for _, s := range fs.Schemas() {
		if s.Type == typ {
			return s, true
		}
	}
	return nil, false
}

// Native returns the names of the types that have their own provider, sorted.
func Native() []string {
	names := slices.Collect(maps.Keys(native.Types))
	for _, s := range fs.Schemas() {
		names = append(names, s.Type)
	}
	slices.Sort(names)
	return names
}

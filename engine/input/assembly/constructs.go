package assembly

import (
	"maps"
	"path"
	"slices"
)

// constructsByID turns the logical IDs of a stack's constructs into the construct paths of its resources.
func constructsByID(logicalIDs map[string]string) map[string]string {
	constructs := make(map[string]string, len(logicalIDs))
	for _, construct := range slices.Sorted(maps.Keys(logicalIDs)) {
		constructs[qualifiedID(construct, logicalIDs)] = construct
	}
	return constructs
}

// qualifiedID returns a construct's logical ID behind those of the nested stacks that contain it. The manifest lists
// the resources of nested stacks with those of their parent, although two templates can use the same ID.
func qualifiedID(construct string, logicalIDs map[string]string) string {
	id := logicalIDs[construct]
	for scope := path.Dir(construct); scope != "." && scope != "/"; scope = path.Dir(scope) {
		// The nested stack App/Data is the resource App/Data.NestedStack/Data.NestedStackResource.
		stackResource := scope + ".NestedStack/" + path.Base(scope) + ".NestedStackResource"
		if stackID, isNestedStack := logicalIDs[stackResource]; isNestedStack {
			id = stackID + "/" + id
		}
	}
	return id
}

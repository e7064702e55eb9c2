package models

import (
	"maps"
	"slices"

	"reclaim/providers/aws/registry"
)

// This file answers an update that leaves a property out, as AWS was measured to. For example, a target group keeps its
// HealthCheckPath although the update succeeds, and a VPC endpoint refuses to lose its SecurityGroupIds.

// RefusesRemoval reports whether an update leaves out a property that the handler cannot do without.
func RefusesRemoval(t *registry.Type, read, updated map[string]any) bool {
	return slices.ContainsFunc(t.RefusedIfRemoved(), func(name string) bool { return isRemoved(t, name, read, updated) })
}

// keptRemovals returns the paths that an update leaves out, and whose values stay nevertheless.
func keptRemovals(t *registry.Type, before, updated map[string]any) []string {
	return slices.DeleteFunc(slices.Concat(t.KeptIfRemoved(), Of(t.Name).Sticky), func(path string) bool {
		return !isRemoved(t, path, before, updated)
	})
}

// isRemoved reports whether an update drops a value without giving a rival property in its place.
func isRemoved(t *registry.Type, path string, before, updated map[string]any) bool {
	wasEmpty := slices.Contains([]string{nothing, `""`, "[]", "{}"}, encode(Get(before, path)))
	isGiven := func(path string) bool { return Get(updated, path) != nil }
	hasRival := slices.ContainsFunc(Of(t.Name).Rivals, func(rivals []string) bool {
		return slices.Contains(rivals, path) && slices.ContainsFunc(rivals, isGiven)
	})
	return !wasEmpty && !isGiven(path) && !hasRival
}

// keepOmittedMembers gives each item of a merged list the members that it had before the update, and now lacks.
func keepOmittedMembers(t *registry.Type, before, updated map[string]any) {
	for _, line := range Of(t.Name).Merges {
		list, keys := line[0], line[1:]
		for _, item := range objectsIn(updated[list]) {
			for _, old := range objectsIn(before[list]) {
				if !slices.ContainsFunc(keys, func(key string) bool { return old[key] != item[key] }) {
					kept := maps.Clone(old)
					maps.Copy(kept, item)
					maps.Copy(item, kept)
				}
			}
		}
	}
}

func objectsIn(list any) (objects []map[string]any) {
	items, _ := list.([]any)
	for _, item := range items {
		if object, isObject := item.(map[string]any); isObject {
			objects = append(objects, object)
		}
	}
	return objects
}

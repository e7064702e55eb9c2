package awssim

import (
	"slices"
	"strings"

	"reclaim/providers/aws/registry"
	"reclaim/providers/awssim/models"
)

// Cloud Control shows CloudFormation's aws: tags in the reads of many types, and rejects an update that removes or changes one.
// Sources: the answers that go-to-k/cdk-real-drift recorded from AWS, and aws/aws-cdk-cli#1940.

// markAsOfStack gives an object the tags that name its CloudFormation stack, if the reads of its type show them.
func (r *stackRun) markAsOfStack(object *Resource, id string) {
	if object != nil && models.Of(object.Type).ShowsStackTags {
		object.StackTags = r.ownerTags(id)
	}
}

// showStackTags adds an object's aws: tags to a read.
func showStackTags(t *registry.Type, r *Resource, shown map[string]any) {
	property := t.Tags.Property
	for _, key := range sortedKeys(r.StackTags) {
		if t.Root.Field(property).Kind == registry.Object {
			shown[property] = merged(asObject(shown[property]), map[string]any{key: r.StackTags[key]})
			continue
		}
		tag := map[string]any{"Key": key, "Value": r.StackTags[key]}
		if t.Name == scalingGroupType {
			tag["PropagateAtLaunch"] = true
		}
		appendTo(shown, property, tag)
	}
}

// separateStackTags takes the aws: tags out of an updated model. It fails unless they are exactly those of the read.
func separateStackTags(t *registry.Type, read, updated map[string]any) *failure {
	property := t.Tags.Property
	_, before := splitReserved(read[property])
	others, after := splitReserved(updated[property])
	if !slices.Equal(before, after) {
		return fail("InvalidRequest", 0, "aws: prefixed tag key names are not allowed for external use.")
	}
	if len(after) > 0 {
		updated[property] = others
	}
	return nil
}

// splitReserved separates the aws: tags from a list or a map of tags. It returns them as sorted JSON texts.
func splitReserved(tags any) (others any, reserved []string) {
	if byKey, isMap := tags.(map[string]any); isMap {
		rest := map[string]any{}
		for _, key := range sortedKeys(byKey) {
			if strings.HasPrefix(key, "aws:") {
				reserved = append(reserved, string(mustJSON([]any{key, byKey[key]})))
			} else {
				rest[key] = byKey[key]
			}
		}
		return rest, reserved
	}
	list, _ := tags.([]any)
	rest := []any{}
	for _, tag := range list {
		if strings.HasPrefix(models.Text(asObject(tag), "Key"), "aws:") {
			reserved = append(reserved, string(mustJSON(tag)))
		} else {
			rest = append(rest, tag)
		}
	}
	slices.Sort(reserved)
	return rest, reserved
}

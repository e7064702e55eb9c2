package cloudcontrol

import (
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
	"reclaim/providers/aws/inventory"
	"reclaim/providers/aws/registry"
	"reclaim/providers/aws/wire"
)

// Cloud Control refuses every update of a DataZone project. It applies a patch to a read, which lacks the write-only
// DomainIdentifier. The result then lacks a required property, and a patch may not add one that is create-only. So an edit
// of such a type is blocked in the plan. Only its tags can change, through AWS's tagging API, because a stack's tags would
// otherwise stop every release.

// missedByPatches returns the required property that no patched model of a type can have, or "".
func missedByPatches(t *registry.Type) string {
	if _, updates := t.Handlers["update"]; !updates { // Every edit replaces such an object.
		return ""
	}
	for _, name := range t.Root.Required {
		if slices.Contains(t.WriteOnly, name) && slices.Contains(t.CreateOnly, name) {
			return name
		}
	}
	return ""
}

// syncOnlyTags is Sync for a type that takes no patch, for lack of the property missed.
func (p *provider) syncOnlyTags(c resource.Change, missed string) ([]resource.Call, error) {
	tags := p.schema.TagParam
	edited := slices.DeleteFunc(slices.Clone(p.build(c).params), func(param string) bool { return param == tags })
	if len(edited) > 0 {
		return nil, words.NeverPatched.With(strings.Join(edited, ", "), p.schema.Type, missed)
	}
	writesTags := slices.Contains(c.Write, tags)
	if !writesTags && !c.ForceTags {
		return nil, nil
	}
	change := resource.TagChange{Set: resource.Tags{}, Remove: slices.Clone(c.Disown)}
	maps.Copy(change.Set, c.Own)
	if writesTags {
		if err := wire.Whole("TagResources", value.Map{tags: c.Desired[tags]}); err != nil {
			return nil, err
		}
		desired := wire.Tags(c.Desired[tags])
		maps.Copy(change.Set, desired)
		for _, name := range slices.Sorted(maps.Keys(wire.Tags(c.Recorded[tags]))) {
			if _, stays := desired[name]; !stays {
				change.Remove = append(change.Remove, name)
			}
		}
	}
	arn := p.arnOf(c.Observed)
	if arn == "" {
		return nil, words.NeverPatched.With(tags, p.schema.Type, missed)
	}
	calls := inventory.TagCalls(p.session, arn, change)
	for i := range calls {
		calls[i].Detail = tags
		calls[i].Params = []string{tags}
	}
	return calls, nil
}

package plan

import (
	"slices"

	"reclaim/engine/model/exposure"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
)

// A part is a resource that stays for as long as some data stays: a resource policy that denies access to the data, or
// a resource that could not be created again with the same ID, such as a user pool's client (S93).

// IsPartOf reports whether a resource is a part of one of its dependencies. access is what the resource declares.
func IsPartOf(schema *resource.Schema, access []exposure.Change, id, typ string) bool {
	denies := func(c exposure.Change) bool { return c.Deny && c.IsPolicyOf(id) }
	return schema.PartOf == typ || slices.ContainsFunc(access, denies)
}

// IsPart reports whether the item is a removal that runs only together with the removal of the resource in Serves.
func (i *Item) IsPart() bool { return i.Removal && i.Serves != "" && i.Order != DeleteFirst }

// WaitingParts returns the parts that stay because their data stays. The data stays if its removal is blocked or not
// approved, or waits for a dependent whose change is. A waiting part delays no other removal, or a kept bucket's
// policy would keep every role and distribution that it mentions.
func (p *Plan) WaitingParts(approved func(*Item) bool) map[*Item]bool {
	parts := lists.Where(p.Items, (*Item).IsPart)
	if len(parts) == 0 {
		return nil
	}
	delays := map[string]bool{}
	stays := map[string]bool{}
	isLeftOut := map[*Item]bool{}
	for _, it := range p.leftOut(approved) {
		isLeftOut[it] = true
	}
	for i := range p.Items {
		it := &p.Items[i]
		awaitsDependent := it.Removal && slices.ContainsFunc(it.DependsOn, func(id string) bool { return delays[id] })
		awaitsData := it.IsPart() && stays[it.Serves]
		if isLeftOut[it] || awaitsDependent || awaitsData {
			delays[it.ID] = delays[it.ID] || !it.IsPart()
			stays[it.ID] = stays[it.ID] || it.Removal
		}
	}
	waiting := map[*Item]bool{}
	for _, part := range parts {
		waiting[part] = stays[part.Serves]
	}
	return waiting
}

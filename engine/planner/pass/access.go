package pass

import (
	"maps"

	"reclaim/engine/decide"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// DeclaredAccess returns the access that a record's params declare, as the changes that its delete would make.
func (d *Draft) DeclaredAccess(r *record.Record, schema *resource.Schema) []exposure.Change {
	if len(schema.Exposure) == 0 {
		return nil
	}
	return exposure.Compare(schema.Exposure, exposure.Resource{ID: r.ID, Aliases: d.Aliases(r.ID, nil), Old: r.Params})
}

// Aliases maps physical names and ARNs to logical IDs, for a resource and for its current and former dependencies.
func (d *Draft) Aliases(id string, uses []string) exposure.Aliases {
	aliases := maps.Clone(d.ImportAliases())
	add := func(id string, v value.Value) {
		if text, ok := v.Str(); ok && text != "" {
			aliases[text] = id
		}
	}
	for _, used := range uses {
		for _, attribute := range Identifiers {
			v, _ := d.Known.Attribute(used, attribute)
			add(used, v)
		}
	}
	ids := append([]string{id}, uses...)
	if r := d.State.Current(id); r != nil {
		ids = append(ids, lists.Map(r.DependsOn, func(ref record.Ref) string { return ref.ID })...)
	}
	for _, used := range ids {
		for _, r := range d.State.Generations(used) {
			add(used, value.Of(r.Physical))
			for _, attribute := range Identifiers {
				v, _ := decide.RecordedAttribute(d.Env.Cloud, &r, attribute)
				add(used, v)
			}
		}
	}
	return aliases
}

// Identifiers are the attributes that identify a resource. The empty string means Ref.
var Identifiers = []string{"", "Arn"}

package cloudcontrol

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
	"reclaim/providers/aws/lossy"
	"reclaim/providers/aws/wire"
)

// The params of a global table that name its indexes, or their keys.
const (
	globalIndexes = "GlobalSecondaryIndexes"
	definitions   = "AttributeDefinitions"
	replicas      = "Replicas"
)

// indexStages splits the change of a global table, whose handler adds or removes one index in an update.
//
// Removals come first, to stay within quotas. The other settings change with the first addition, because a new index may need a new
// billing mode, which a removed one would not fit.
func indexStages(c resource.Change) (stages []stage) {
	if !slices.Contains(c.Write, globalIndexes) || c.Desired[globalIndexes].HasUnknown() {
		return nil
	}
	live := indexNames(c.Observed.Params[globalIndexes])
	wanted := indexNames(c.Desired[globalIndexes])
	removed := namesNotIn(live, wanted)
	added := namesNotIn(wanted, live)
	if len(removed)+len(added) < 2 {
		return nil
	}
	indexParams := []string{globalIndexes, definitions}
	if slices.Contains(c.Write, replicas) {
		indexParams = append(indexParams, replicas)
	}
	observed := c.Observed
	add := func(params value.Map, write []string, detail string) {
		next := c
		next.Desired = overlay(c.Desired, params, indexParams)
		next.Observed = observed
		next.Write = write
		stages = append(stages, stage{next, detail})
		after := *observed
		after.Params = overlay(observed.Params, params, indexParams)
		observed = &after
	}
	for i, name := range removed {
		add(withoutIndexes(c.Observed.Params, removed[:i+1]), indexParams, ": remove index "+wire.Shown(name))
	}
	write := slices.Concat(c.Write, indexParams)
	if len(added) == 0 {
		add(c.Desired, write, "")
	}
	for i, name := range added {
		add(withoutIndexes(c.Desired, added[i+1:]), write, ": add index "+wire.Shown(name))
		write = indexParams
	}
	return stages
}

// otherExpiry refuses another attribute for a global table's time to live, as its handler does.
func otherExpiry(c resource.Change) error {
	const param = "TimeToLiveSpecification"
	if slices.Contains(c.Write, param) && lossy.SwitchesExpiry(c.Observed.Params[param], c.Desired[param]) {
		return words.ExpiryInTwoSteps.With()
	}
	return nil
}

func indexNames(indexes value.Value) (names []value.Value) {
	for _, index := range indexes.Items() {
		names = append(names, index.Get("IndexName"))
	}
	return names
}

func hasName(names []value.Value, name value.Value) bool {
	return slices.ContainsFunc(names, func(other value.Value) bool { return other.Reveal() == name.Reveal() })
}

func namesNotIn(names, others []value.Value) []value.Value {
	return slices.DeleteFunc(slices.Clone(names), func(name value.Value) bool { return hasName(others, name) })
}

// overlay returns base with the named params as they are in from.
func overlay(base, from value.Map, names []string) value.Map {
	for _, name := range names {
		base = base.With(name, from[name])
	}
	return base
}

// withoutIndexes takes indexes out of a table and its replicas. DynamoDB wants exactly the attributes of the keys that are left.
func withoutIndexes(table value.Map, names []value.Value) value.Map {
	if len(names) == 0 {
		return table
	}
	drop := func(holder value.Map) value.Map {
		left := slices.DeleteFunc(slices.Clone(holder[globalIndexes].Items()), func(index value.Value) bool {
			return hasName(names, index.Get("IndexName"))
		})
		if len(left) == 0 {
			return holder.Without(globalIndexes)
		}
		return holder.With(globalIndexes, value.ListOf(left...))
	}
	table = drop(table)
	var regions, keys []value.Value
	for _, replica := range table[replicas].Items() {
		regions = append(regions, value.OfMap(drop(replica.Fields())))
	}
	for _, keyed := range slices.Concat([]value.Value{value.OfMap(table)}, table[globalIndexes].Items(), table["LocalSecondaryIndexes"].Items()) {
		for _, key := range keyed.Get("KeySchema").Items() {
			keys = append(keys, key.Get("AttributeName"))
		}
	}
	used := slices.DeleteFunc(slices.Clone(table[definitions].Items()), func(d value.Value) bool { return !hasName(keys, d.Get("AttributeName")) })
	return table.With(replicas, value.ListOf(regions...)).With(definitions, value.ListOf(used...))
}

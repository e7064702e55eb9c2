package dynamodb

import (
	"cmp"

	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/providers/aws/wire"
)

// losses leaves out indexes, which can be rebuilt from the items, and streams, which stay readable until their records expire.
var losses = []resource.Loss{
	{Param: "TimeToLiveSpecification", What: "items whose time to live has passed", When: func(have, want value.Value) bool {
		return on(want, "Enabled") && (!on(have, "Enabled") || have.Get("AttributeName").Reveal() != want.Get("AttributeName").Reveal())
	}},
	{Param: "PointInTimeRecoverySpecification", What: "earlier restore points", When: func(have, want value.Value) bool {
		return recoveryDays(want) < recoveryDays(have)
	}},
}

func recoveryDays(spec value.Value) int64 {
	if !on(spec, "PointInTimeRecoveryEnabled") {
		return 0
	}
	days, _ := spec.Get("RecoveryPeriodInDays").Int()
	return cmp.Or(days, longestRecovery)
}

// retypedKeys names the attributes that get another type and are in the key of the table or of a local index.
func retypedKeys(have, want value.Map) []value.Path {
	fixed := map[string]bool{}
	addKeys(fixed, value.OfMap(have))
	for _, index := range have["LocalSecondaryIndexes"].Items() {
		addKeys(fixed, index)
	}
	var out []value.Path
	is := attributeTypes(have[defined])
	for _, d := range want[defined].Items() {
		name, to := wire.Name(d.Get("AttributeName")), wire.Name(d.Get("AttributeType"))
		if fixed[name] && to != "" && is[name] != "" && to != is[name] {
			out = append(out, value.Path(defined).Item("AttributeName", wire.Shown(d.Get("AttributeName"))).Child("AttributeType"))
		}
	}
	return out
}

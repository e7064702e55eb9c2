package refresh

import (
	"maps"

	"reclaim/engine/model/value"
)

// widestRange is how far AWS lets MaxHealthyPercentage lie above MinHealthyPercentage.
const widestRange = 100

// preferencesFor completes the preferences of a request by the group as it is now.
func preferencesFor(request value.Map, g *group) value.Map {
	preferences := maps.Clone(request["Preferences"].Fields())
	b := request["Batches"]
	if !b.IsSet() {
		addDefaultRange(preferences, request.Text("Strategy"), g)
		return preferences
	}
	asked := batches{size: number(b.Get("Size"), 1), inService: number(b.Get("InService"), 0), activePercent: number(b.Get("ActivePercent"), 0)}
	least, most := asked.healthyRange(g.desired)
	preferences["MinHealthyPercentage"] = value.Of(least)
	preferences["MaxHealthyPercentage"] = value.Of(most)
	if pause := number(request["Pause"], 0); pause > g.warmUp {
		preferences["InstanceWarmup"] = value.Of(pause)
	}
	return preferences
}

// batches is what a rolling update asks for, in instances.
type batches struct{ size, inService, activePercent int64 }

// healthyRange says the same in percent of the desired capacity, as a refresh needs it. AWS rounds the lower bound up to whole instances.
// For example, 1 at a time of 3 gives 66 to 100. If all 3 must stay, it gives 100 to 133, so that the new instance comes first.
func (b batches) healthyRange(desired int64) (least, most int64) {
	n := max(desired, 1)
	stay := min(n, max(b.inService, n-b.size, percentOf(n, b.activePercent)))
	least = 100 * stay / n
	if percentOf(n, least) < stay {
		least++
	}
	if stay < n {
		return least, 100
	}
	return least, 100 + 100*min(b.size, n)/n
}

// percentOf rounds up.
func percentOf(n, percent int64) int64 { return (n*percent + 99) / 100 }

// addDefaultRange adds the bounds that CloudFormation sends where AutoScalingInstanceRefresh has none.
func addDefaultRange(preferences value.Map, strategy string, g *group) {
	least, most := int64(100), int64(110)
	switch {
	case strategy == rootVolume: // It starts no instance, so it cannot exceed the desired capacity.
		least, most = 90, 100
	case g.maintenance != nil && !preferences["MaxHealthyPercentage"].IsSet():
		return // AWS follows the group's own policy.
	case g.maintenance != nil: // AWS takes no upper bound without a lower one.
		least = number(g.maintenance["MinHealthyPercentage"], least)
	}
	least = number(preferences["MinHealthyPercentage"], max(least, number(preferences["MaxHealthyPercentage"], most)-widestRange))
	most = number(preferences["MaxHealthyPercentage"], min(most, least+widestRange))
	preferences["MinHealthyPercentage"] = value.Of(least)
	preferences["MaxHealthyPercentage"] = value.Of(most)
}

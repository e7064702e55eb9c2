package lossy

import (
	"cmp"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/wire"
)

// A table and a global table share these. The latter has its restore points in each replica.
var (
	TimeToLive    = resource.Loss{Param: "TimeToLiveSpecification", What: "items whose time to live has passed", When: expiresOtherItems}
	RestorePoints = resource.Loss{Param: "PointInTimeRecoverySpecification", What: "earlier restore points", When: restoresLess}
)

func expiresOtherItems(have, want value.Value) bool {
	otherAttribute := have.Get("AttributeName").Reveal() != want.Get("AttributeName").Reveal()
	return want.Get("Enabled").IsTrue() && (!have.Get("Enabled").IsTrue() || otherAttribute)
}

func restoresLess(have, want value.Value) bool { return recoveryDays(want) < recoveryDays(have) }

// recoveryDays returns how far back a table can be restored, or 0 if that is turned off.
func recoveryDays(spec value.Value) int64 {
	const byDefault = 35
	if !spec.Get("PointInTimeRecoveryEnabled").IsTrue() {
		return 0
	}
	days, _ := spec.Get("RecoveryPeriodInDays").Int()
	return cmp.Or(days, byDefault)
}

// replicaRestoresLess also counts a replica that goes. Its items stay in the other regions, but its restore points do not.
func replicaRestoresLess(have, want value.Value) bool {
	wanted := value.Map{}
	for _, replica := range want.Items() {
		wanted[replica.Get("Region").Reveal()] = replica.Get(RestorePoints.Param)
	}
	return slices.ContainsFunc(have.Items(), func(replica value.Value) bool {
		return restoresLess(replica.Get(RestorePoints.Param), wanted[replica.Get("Region").Reveal()])
	})
}

// SwitchesExpiry reports whether a table's items expire by one attribute, and are to expire by another. That takes two calls an hour
// apart, and no item would expire between them.
func SwitchesExpiry(have, want value.Value) bool {
	from := wire.Name(have.Get("AttributeName"))
	to := wire.Name(want.Get("AttributeName"))
	staysOn := have.Get("Enabled").IsTrue() && want.Get("Enabled").IsTrue()
	return staysOn && from != "" && to != "" && from != to
}

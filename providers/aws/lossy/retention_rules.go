package lossy

import (
	"cmp"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/wire"
)

// This file judges the retentions that are more than one number.

// memoryRecords treats every new expiry of a strategy's records as a loss, because the schema does not describe its members.
var memoryRecords = resource.Loss{Param: "MemoryStrategies", What: "memory records that expire", When: func(have, want value.Value) bool {
	return hasNewItem(recordExpiries(have), recordExpiries(want))
}}

func recordExpiries(strategies value.Value) (expiries []value.Value) {
	for _, item := range strategies.Items() {
		for _, strategy := range item.Fields() {
			if expiry := strategy.Get("RecordExpirySpecification"); !wire.Empty(expiry) {
				expiries = append(expiries, value.ListOf(strategy.Get("Name"), expiry))
			}
		}
	}
	return expiries
}

// hasNewDeleteRule reports whether an Image Builder policy gains or edits a rule that deletes images.
func hasNewDeleteRule(have, want value.Value) bool {
	keepsImages := func(rule value.Value) bool { return rule.Get("Action").Get("Type").Reveal() != "DELETE" }
	return hasNewItem(have.Items(), slices.DeleteFunc(slices.Clone(want.Items()), keepsImages))
}

// hasNewRule treats every new or edited rule as a loss. It is for lists of rules that cannot be ranked.
func hasNewRule(have, want value.Value) bool { return hasNewItem(have.Items(), want.Items()) }

func hasNewItem(have, want []value.Value) bool {
	return slices.ContainsFunc(want, func(item value.Value) bool {
		return !slices.ContainsFunc(have, func(old value.Value) bool { return wire.SameDocument(old, item) })
	})
}

// keepsFewerVersions reports whether an Elastic Beanstalk application turns on or tightens a rule that deletes versions.
func keepsFewerVersions(have, want value.Value) bool {
	tightens := func(rule, bound string) bool {
		old := have.Get("VersionLifecycleConfig").Get(rule)
		next := want.Get("VersionLifecycleConfig").Get(rule)
		return next.Get("Enabled").IsTrue() && (!old.Get("Enabled").IsTrue() || resource.Shorter(old.Get(bound), next.Get(bound)))
	}
	return tightens("MaxAgeRule", "MaxAgeInDays") || tightens("MaxCountRule", "MaxCount")
}

// keepsCopiesShorter compares the retention of a Redshift namespace's snapshots in each Region that already gets copies.
func keepsCopiesShorter(have, want value.Value) bool {
	const region, days = "DestinationRegion", "SnapshotRetentionPeriod"
	return slices.ContainsFunc(want.Items(), func(next value.Value) bool {
		return slices.ContainsFunc(have.Items(), func(old value.Value) bool {
			return value.Equal(old.Get(region), next.Get(region)) && resource.Shorter(old.Get(days), next.Get(days))
		})
	})
}

// archivePeriods are the retentions of a Mail Manager archive, from the shortest.
var archivePeriods = []string{
	"THREE_MONTHS", "SIX_MONTHS", "NINE_MONTHS", "ONE_YEAR", "EIGHTEEN_MONTHS", "TWO_YEARS", "THIRTY_MONTHS", "THREE_YEARS",
	"FOUR_YEARS", "FIVE_YEARS", "SIX_YEARS", "SEVEN_YEARS", "EIGHT_YEARS", "NINE_YEARS", "TEN_YEARS", "PERMANENT",
}

func archivesShorter(have, want value.Value) bool {
	rank := func(retention value.Value) int {
		return slices.Index(archivePeriods, cmp.Or(retention.Fields().Text("RetentionPeriod"), "SIX_MONTHS"))
	}
	return !want.HasUnknown() && rank(want) < rank(have)
}

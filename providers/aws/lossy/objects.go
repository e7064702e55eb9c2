package lossy

import (
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/wire"
)

// Objects is the loss that all kinds of bucket share.
var Objects = resource.Loss{Param: "LifecycleConfiguration", What: "objects that the new lifecycle rules expire", When: expiresMoreObjects}

// expiresMoreObjects reports whether a lifecycle configuration deletes objects that the present one keeps.
func expiresMoreObjects(have, want value.Value) bool {
	for _, rule := range want.Get("Rules").Items() {
		if !expiresSooner(nil, rule.Fields()) {
			continue // the rule expires nothing
		}
		covered := slices.ContainsFunc(have.Get("Rules").Items(), func(old value.Value) bool {
			return reachesAllOf(old, rule) && !expiresSooner(old.Fields(), rule.Fields())
		})
		if !covered {
			return true
		}
	}
	return false
}

// reachesAllOf reports whether the old rule applies to every object that the new one does.
func reachesAllOf(old, rule value.Value) bool {
	for name, narrows := range lifecycleFilters {
		was := old.Get(name)
		now := rule.Get(name)
		if wire.Empty(was) || wire.SameDocument(was, now) {
			continue
		}
		if was.HasUnknown() || now.HasUnknown() || !narrows(was, now) {
			return false
		}
	}
	return wire.SameDocument(old.Get("Status"), rule.Get("Status"))
}

// lifecycleFilters says of each filter whether its new value selects only objects that the old one did. An object must pass them all.
var lifecycleFilters = map[string]func(was, now value.Value) bool{
	"Prefix":                extendsPrefix,
	"Filter":                func(_, _ value.Value) bool { return false }, // of a bucket on Outposts; any edit may select more
	"TagFilters":            keepsTagFilters,
	"ObjectSizeGreaterThan": sizeAtMost,
	"ObjectSizeLessThan":    func(was, now value.Value) bool { return sizeAtMost(now, was) },
}

func extendsPrefix(was, now value.Value) bool {
	short, isReadable := was.Str()
	long, _ := now.Str()
	return isReadable && strings.HasPrefix(long, short)
}

func keepsTagFilters(was, now value.Value) bool {
	isDropped := func(tag value.Value) bool {
		return !slices.ContainsFunc(now.Items(), func(other value.Value) bool { return value.Equal(tag, other) })
	}
	return was.Kind() == value.List && !slices.ContainsFunc(was.Items(), isDropped)
}

func sizeAtMost(a, b value.Value) bool {
	x, hasX := a.Int()
	y, hasY := b.Int()
	return hasX && hasY && x <= y
}

// expiresSooner reports whether a rule expires anything earlier than the old one.
func expiresSooner(old, rule value.Map) bool {
	const (
		days     = "NoncurrentVersionExpiration.NoncurrentDays"
		versions = "NoncurrentVersionExpiration.NewerNoncurrentVersions"
	)
	if rule.Text("Status") == "Disabled" {
		return false
	}
	oldDate := old.Text("ExpirationDate")
	date := rule.Text("ExpirationDate")
	earlierDate := date != "" && (oldDate == "" || date < oldDate)
	currentSooner := earlierDate || resource.Shorter(old["ExpirationInDays"], rule["ExpirationInDays"])

	kept, _ := value.OfMap(old).At(versions).Int()
	keeps, _ := value.OfMap(rule).At(versions).Int()
	fewerVersions := value.OfMap(rule).At(days).IsSet() && keeps < kept
	versionsSooner := fewerVersions || resource.Shorter(value.OfMap(old).At(days), value.OfMap(rule).At(days))

	return currentSooner || versionsSooner
}

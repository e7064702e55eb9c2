package catalog

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

// expiresMore reports whether a lifecycle configuration deletes objects that the present one keeps.
func expiresMore(have, want value.Value) bool {
	return slices.ContainsFunc(want.Get("Rules").Items(), func(rule value.Value) bool {
		return sooner(nil, rule.Fields()) && !slices.ContainsFunc(have.Get("Rules").Items(), func(old value.Value) bool {
			return sameObjects(old, rule) && !sooner(old.Fields(), rule.Fields())
		})
	})
}

func sameObjects(a, b value.Value) bool {
	return !slices.ContainsFunc([]string{"Status", "Prefix", "TagFilters", "ObjectSizeGreaterThan", "ObjectSizeLessThan"}, func(name string) bool {
		return !(wire.Empty(a.Get(name)) && wire.Empty(b.Get(name))) && !wire.SameDocument(a.Get(name), b.Get(name))
	})
}

// sooner reports whether a rule expires anything earlier than the old one.
func sooner(old, rule value.Map) bool {
	const days, versions = "NoncurrentVersionExpiration.NoncurrentDays", "NoncurrentVersionExpiration.NewerNoncurrentVersions"
	kept, _ := native.Get(old, versions).Int()
	keeps, _ := native.Get(rule, versions).Int()
	was, date := old.Text("ExpirationDate"), rule.Text("ExpirationDate")
	return rule.Text("Status") != "Disabled" && (resource.Shorter(old["ExpirationInDays"], rule["ExpirationInDays"]) ||
		resource.Shorter(native.Get(old, days), native.Get(rule, days)) || native.Get(rule, days).IsSet() && keeps < kept ||
		date != "" && (was == "" || date < was))
}

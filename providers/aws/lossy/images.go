package lossy

import (
	"cmp"
	"slices"

	"reclaim/engine/model/value"
)

// expiresMoreImages compares a repository's rules in the order of their priorities. A rule shields the images that it selects from all
// later rules, so removing or moving one can expire images too. Only raising a count and dropping the last rules are known to be safe.
func expiresMoreImages(have, want value.Value) bool {
	old := imageRules(have)
	for i, rule := range imageRules(want) {
		if i >= len(old) || !keepsAsMany(old[i], rule) {
			return true
		}
	}
	return false
}

func keepsAsMany(old, rule value.Value) bool {
	const count = "countNumber"
	from := old.Get("selection").Fields()
	to := rule.Get("selection").Fields()
	sameImages := value.Equal(value.OfMap(from.Without(count)), value.OfMap(to.Without(count)))
	sameAction := value.Equal(old.Get("action"), rule.Get("action"))
	return sameImages && sameAction && number(to[count]) >= number(from[count])
}

func imageRules(policy value.Value) []value.Value {
	document := policy.Get("LifecyclePolicyText")
	if document.Kind() == value.String {
		document, _ = value.ParseJSON([]byte(document.Reveal())) // ECR refuses a text that is no JSON, so that expires nothing.
	}
	return slices.SortedFunc(slices.Values(document.Get("rules").Items()), func(a, b value.Value) int {
		return cmp.Compare(number(a.Get("rulePriority")), number(b.Get("rulePriority")))
	})
}

func number(v value.Value) int64 {
	n, _ := v.Int()
	return n
}

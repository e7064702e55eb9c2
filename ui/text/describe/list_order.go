package describe

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/value"
)

// isOnlyReadInOtherOrder reports whether a list gets other members, and still has those that were deployed.
// AWS returns a set such as RouteTableIds in an order of its own, against which members that stay would seem to go and come.
func isOnlyReadInOtherOrder(f *diff.Field) bool {
	return sameMembers(f.Observed, f.Recorded) && !sameMembers(f.Desired, f.Recorded)
}

// sameMembers reports whether two lists without secrets differ at most in their order.
func sameMembers(a, b value.Value) bool {
	isOpenList := func(v value.Value) bool { return v.Kind() == value.List && !v.HasSensitive() }
	if !isOpenList(a) || !isOpenList(b) {
		return false
	}
	rest := slices.Clone(b.Items())
	for _, member := range a.Items() {
		i := slices.IndexFunc(rest, func(other value.Value) bool { return value.Equal(member, other) })
		if i < 0 {
			return false
		}
		rest = slices.Delete(rest, i, i+1)
	}
	return len(rest) == 0
}

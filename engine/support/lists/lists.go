// Package lists has what package slices lacks. No function changes its argument.
package lists

import (
	"cmp"
	"slices"
)

// Map converts each element. It never returns nil, so that JSON has [] instead of null.
func Map[T, R any](list []T, convert func(T) R) []R {
	out := make([]R, len(list))
	for i := range list {
		out[i] = convert(list[i])
	}
	return out
}

// Filter returns the elements that match, or nil.
func Filter[T any](list []T, match func(T) bool) (out []T) {
	for _, v := range list {
		if match(v) {
			out = append(out, v)
		}
	}
	return out
}

// Where is Filter without copies: it returns pointers into the list.
func Where[T any](list []T, match func(*T) bool) (out []*T) {
	for i := range list {
		if match(&list[i]) {
			out = append(out, &list[i])
		}
	}
	return out
}

// Most reports whether more than half of the elements match.
func Most[T any](list []T, match func(*T) bool) bool { return 2*len(Where(list, match)) > len(list) }

// GroupBy groups elements by a key, in the order in which keys first appear.
func GroupBy[T any, K comparable](list []T, key func(T) K) (groups [][]T) {
	index := map[K]int{}
	for _, v := range list {
		k := key(v)
		if _, known := index[k]; !known {
			index[k] = len(groups)
			groups = append(groups, nil)
		}
		groups[index[k]] = append(groups[index[k]], v)
	}
	return groups
}

// SortedKeys is slices.Sorted(maps.Keys(m)) with one allocation, and none for an empty map. It is for what runs once for each resource.
func SortedKeys[K cmp.Ordered, V any](m map[K]V) []K {
	keys := slices.Grow([]K(nil), len(m))
	for k := range m {
		keys = append(keys, k)
	}
	slices.Sort(keys)
	return keys
}

// Unique returns the first of each set of equal elements, in their order.
func Unique[T comparable](list []T) []T {
	return Map(GroupBy(list, func(v T) T { return v }), func(equal []T) T { return equal[0] })
}

// Without returns the elements other than this one.
func Without[T comparable](list []T, unwanted T) []T {
	return Filter(list, func(element T) bool { return element != unwanted })
}

// Or returns the first list, or the second if that is empty.
func Or[List ~[]T, T any](first, second List) List {
	if len(first) > 0 {
		return first
	}
	return second
}

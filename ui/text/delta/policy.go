package delta

import (
	"slices"
	"strings"

	"reclaim/engine/model/value"
)

// isPolicy reports whether a value is an IAM policy document.
func isPolicy(v value.Value) bool {
	if v.Sensitive() {
		return false
	}
	statements := v.Get("Statement").AsList()
	return len(statements) > 0 && !slices.ContainsFunc(statements, func(s value.Value) bool { return !s.Get("Effect").IsSet() })
}

// normalized sorts a policy's sets and makes its statements a list. Other values stay unchanged.
func normalized(v value.Value) value.Value {
	if !isPolicy(v) {
		return v
	}
	var list []value.Value
	for _, s := range v.Get("Statement").AsList() {
		m := value.Map{}
		for name, e := range s.Fields() {
			if text, ok := e.Str(); name == "Sid" && ok && text == "" {
				continue
			}
			m[name] = element(name, e)
		}
		list = append(list, value.OfMap(m))
	}
	return value.OfMap(v.Fields().With("Statement", value.ListOf(list...)))
}

func element(name string, v value.Value) value.Value {
	switch name {
	case "Action", "NotAction", "Resource", "NotResource":
		return set(v)
	case "Principal", "NotPrincipal":
		return each(v, set)
	case "Condition":
		return each(v, func(e value.Value) value.Value { return each(e, set) })
	}
	return v
}

func each(v value.Value, f func(value.Value) value.Value) value.Value {
	if v.Sensitive() || v.Kind() != value.Object {
		return v
	}
	m := value.Map{}
	for k, e := range v.Fields() {
		m[k] = f(e)
	}
	return value.OfMap(m)
}

// set sorts a list and removes repeats. A list of one becomes its item.
func set(v value.Value) value.Value {
	if v.Sensitive() || v.Kind() == value.Object {
		return v
	}
	list := slices.Clone(v.AsList())
	slices.SortStableFunc(list, func(a, b value.Value) int {
		x, _ := a.Str()
		y, _ := b.Str()
		return strings.Compare(x, y)
	})
	if list = slices.CompactFunc(list, same); len(list) == 1 {
		return list[0]
	}
	return value.ListOf(list...)
}

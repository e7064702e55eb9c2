package value

// Rewrite returns v with f applied to everything in it that is neither a List nor an Object. What was sensitive stays so.
func (v Value) Rewrite(f func(Value) Value) Value {
	rewrite := func(e Value) Value { return e.Rewrite(f) }
	switch v.kind {
	case List:
		return v.like(ListOf(mapItems(v.Items(), rewrite)...))
	case Object:
		return v.like(OfMap(mapFields(v.Fields(), rewrite)))
	default:
		return v.like(f(v))
	}
}

// like marks o sensitive where v is.
func (v Value) like(o Value) Value {
	if v.sensitive {
		return o.AsSensitive()
	}
	return o
}

func mapItems[T any](items []T, f func(T) Value) []Value {
	out := make([]Value, len(items))
	for i, e := range items {
		out[i] = f(e)
	}
	return out
}

func mapFields[T any](fields map[string]T, f func(T) Value) Map {
	out := make(Map, len(fields))
	for k, e := range fields {
		out[k] = f(e)
	}
	return out
}

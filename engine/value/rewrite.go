package value

// Rewrite returns v with f applied to everything in it that is neither a List nor an Object. What was sensitive stays so.
func (v Value) Rewrite(f func(Value) Value) Value {
	switch v.kind {
	case List:
		items := make([]Value, len(v.Items()))
		for i, e := range v.Items() {
			items[i] = e.Rewrite(f)
		}
		return v.like(ListOf(items...))
	case Object:
		m := make(Map, len(v.Fields()))
		for k, e := range v.Fields() {
			m[k] = e.Rewrite(f)
		}
		return v.like(OfMap(m))
	default:
		return v.like(f(v))
	}
}

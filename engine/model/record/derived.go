package record

import "sync"

// A Rememberer is a View that keeps the results of Derive for as long as the store does not change. A View that wraps
// another is none, because it may show other rows.
type Rememberer interface {
	// Derived returns the results that all reads of this state of the store share, or nil if the View can write.
	Derived() *sync.Map
}

// Derive returns what compute works out from a view. If the view remembers, later calls with the same key get the same
// result, so that the stacks of an app can share it. The result must therefore never change, and must not use the view.
// As for a context's values, the key's type should be the caller's own.
func Derive[K comparable, T any](v View, key K, compute func() (T, error)) (T, error) {
	rememberer, remembers := v.(Rememberer)
	if !remembers || rememberer.Derived() == nil {
		return compute()
	}
	if known, isKnown := rememberer.Derived().Load(key); isKnown {
		return known.(T), nil
	}
	result, err := compute()
	if err == nil {
		rememberer.Derived().Store(key, result)
	}
	return result, err
}

package lists

// Postorder returns the roots and all that they lead to, each once and after those that it leads to. A cycle is cut where it closes.
func Postorder[T comparable](roots []T, leadsTo func(T) []T) (order []T) {
	seen := map[T]bool{}
	var visit func(items []T)
	visit = func(items []T) {
		for _, item := range items {
			if !seen[item] {
				seen[item] = true
				visit(leadsTo(item))
				order = append(order, item)
			}
		}
	}
	visit(roots)
	return order
}

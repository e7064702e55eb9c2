package template

import (
	"slices"
	"strings"

	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// NearestType returns the known type closest to an unknown name, or "". It prefers types of the same service.
func NearestType(typed string, known []string) string {
	product, resource := cutType(typed)
	products := map[string][]string{} // the names of their resources
	var names []string
	for _, k := range known {
		p, r := cutType(k)
		if product == "" || strings.EqualFold(p, product) {
			p = product
		}
		if products[p] == nil {
			names = append(names, p)
		}
		products[p] = append(products[p], r)
	}
	if products[product] == nil {
		product = Nearest(product, names)
	}
	near := Nearest(resource, products[product])
	at := slices.IndexFunc(known, func(k string) bool {
		p, r := cutType(k)
		return near != "" && r == near && (product == "" || strings.EqualFold(p, product))
	})
	if at < 0 {
		return ""
	}
	return known[at]
}

// cutType splits "AWS::Logs::LogGroup" into "AWS::Logs" and "LogGroup".
func cutType(name string) (product, resource string) {
	at := strings.LastIndex(name, "::")
	if at < 0 {
		return "", name
	}
	return name[:at], name[at+2:]
}

// typeProblem says why a type cannot be used, and what to do. A near miss is a typo, not a limit of Reclaim.
func (b *binder) typeProblem(typ string) (hint string, f words.Fact) {
	f = words.UnsupportedType.With(quote(typ))
	if b.Refused != nil {
		if why := b.Refused(typ); why != "" {
			return why, f
		}
	}
	var known []string
	if b.Known != nil {
		known = b.Known()
	}
	if near := NearestType(typ, known); near != "" {
		return words.HintDidYouMean.With(near).String(), words.UnknownType.With(quote(typ))
	}
	words := []string{"types"}
	if product, _ := cutType(typ); product != "" && slices.ContainsFunc(known, func(k string) bool { return strings.HasPrefix(k, product+"::") }) {
		words = append(words, product)
	}
	return "See: " + command.Flags(nil).Line(words...), f
}

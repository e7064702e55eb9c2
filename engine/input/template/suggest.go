package template

import (
	"cmp"
	"slices"
	"strings"

	"github.com/hbollon/go-edlib"

	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// didYouMean suggests a similar name, if there is one.
func didYouMean(name string, names []string) string {
	if n := Nearest(name, names); n != "" {
		return words.HintDidYouMean.With(n).String()
	}
	return ""
}

// maxCompared bounds the search for a similar name, which is slow.
const maxCompared = 2000

// Nearest returns a known name within three edits and a third of its length, ignoring case, or "". A swap counts as one edit.
func Nearest(name string, names []string) string {
	if len(name) > 255 || len(names) > maxCompared {
		return ""
	}
	best := min(len(name)/3, 3) + 1 // one more than is allowed
	found := ""
	for _, n := range slices.Sorted(slices.Values(names)) {
		if d := edlib.OSADamerauLevenshteinDistance(strings.ToLower(name), strings.ToLower(n)); d < best {
			best = d
			found = n
		}
	}
	return found
}

// DidYouMean returns the end of an error message that suggests a similar name, or "" if none is similar.
func DidYouMean(typed string, known []string) string {
	if near := Nearest(typed, known); near != "" {
		return ". Did you mean " + near + "?"
	}
	return ""
}

// NearestType returns the known type closest to an unknown name, or "". It prefers types of the same service.
func NearestType(typed string, known []string) string {
	return cmp.Or(nearestTypeByParts(typed, known), repunctuatedType(typed, known))
}

// repunctuatedType returns the known type that differs from a name only in case, in punctuation or by a missing "AWS::", or "".
func repunctuatedType(typed string, known []string) string {
	bare := strings.NewReplacer(":", "", ";", "", ".", "", " ", "", "-", "", "_", "").Replace
	wanted := bare(typed)
	for _, k := range known {
		if strings.EqualFold(bare(k), wanted) || strings.EqualFold(bare(k), "AWS"+wanted) {
			return k
		}
	}
	return ""
}

// relatedType returns a known type that a name may stand for although it is no near miss, or "". That is the shortest type of the
// same service that the name abbreviates or extends, or else the only type that has this resource name in any service.
func relatedType(typed string, known []string) string {
	product, resource := cutType(strings.ToLower(typed))
	var sameService, sameName []string
	for _, k := range known {
		p, r := cutType(strings.ToLower(k))
		sharesStart := strings.HasPrefix(r, resource) || strings.HasPrefix(resource, r)
		if p == product && sharesStart {
			sameService = append(sameService, k)
		}
		if r == resource {
			sameName = append(sameName, k)
		}
	}
	switch {
	case len(sameService) > 0:
		return slices.MinFunc(sameService, func(a, b string) int { return cmp.Or(len(a)-len(b), strings.Compare(a, b)) })
	case len(sameName) == 1:
		return sameName[0]
	}
	return ""
}

// nearestTypeByParts corrects the service and the resource name separately.
func nearestTypeByParts(typed string, known []string) string {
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
	if near == "" {
		return ""
	}
	at := slices.IndexFunc(known, func(k string) bool {
		p, r := cutType(k)
		return r == near && (product == "" || strings.EqualFold(p, product))
	})
	if at < 0 {
		return ""
	}
	return known[at]
}

// cutType splits "AWS::Logs::LogGroup" into "AWS::Logs" and "LogGroup".
func cutType(name string) (product, resource string) {
	product, resource, hasProduct := strings.CutLast(name, "::")
	if !hasProduct {
		return "", name
	}
	return product, resource
}

// typeProblem says why a type cannot be used, and what to do. A near miss is a typo, not a limit of Reclaim.
func (b *binder) typeProblem(typ string) (kind ProblemKind, hint string, f words.Message) {
	f = words.UnsupportedType.With(quote(typ))
	if b.Refused != nil {
		if why := b.Refused(typ); why != "" {
			return UnsupportedType, why, f
		}
	}
	var known []string
	if b.Known != nil {
		known = b.Known()
	}
	if near := NearestType(typ, known); near != "" {
		return Mistake, words.HintDidYouMean.With(near).String(), words.UnknownType.With(quote(typ))
	}
	args := []string{"types"}
	if product, _ := cutType(typ); product != "" && slices.ContainsFunc(known, func(k string) bool { return strings.HasPrefix(k, product+"::") }) {
		args = append(args, product)
	}
	hint = "See: " + command.Flags(nil).Line(args...)
	if related := relatedType(typ, known); related != "" { // AWS may still have the type, so this is not reported as a mistake.
		hint = words.HintDidYouMean.With(related).String() + " " + hint
	}
	return UnsupportedType, hint, f
}

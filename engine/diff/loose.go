package diff

import (
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// This file compares Loose fields: those that Reclaim knows only from AWS's registry, which does not say how a service
// rewrites a value. For example, the template names a queue "jobs", and the read returns its ARN. Or it says
// EngineVersion 8.0, and RDS returns 8.0.45. An exact comparison would plan the same update forever.
//
// sameLoose compares two whole values. looseList decides how to pair a list's items, to compare them one by one.

// sameLoose compares two values of a Loose field, whose schema comes from AWS's registry. It treats these as equal: 5
// and "5", true and "true", an object and its JSON string, a value and a list of only that value, empty and absent, an
// ARN and its last segment.
//
// With comparer.allowRespelling, it also tolerates a service's normalization of a value that Reclaim sent: sorted
// lists, changed case, or 8.0.45 for 8.0. Template edits are never detected with these rules.
func (c comparer) sameLoose(f *resource.Field, a, b value.Value) (answer, Caveat) {
	eitherList := a.Kind() == value.List || b.Kind() == value.List
	switch {
	case both(a, b, value.List), f.Type == resource.TList && eitherList:
		return c.sameLooseList(f, a.AsList(), b.AsList())
	case both(a, b, value.Object):
		return c.sameLooseObject(f, a, b)
	case a.IsScalar() && b.IsScalar():
		return c.sameText(f, a, b)
	case c.empty(f, a) && c.empty(f, b):
		return yes, noCaveat
	case a.Kind() == value.String || b.Kind() == value.String:
		x := document(a)
		y := document(b)
		if x.Kind() == y.Kind() {
			return c.sameLoose(f, x, y)
		}
	}
	return c.sameSingle(f, a, b)
}

// sameSingle compares a single value with a one-item list.
func (c comparer) sameSingle(f *resource.Field, a, b value.Value) (answer, Caveat) {
	x := a.AsList()
	y := b.AsList()
	onlyOneIsList := (a.Kind() == value.List) != (b.Kind() == value.List)
	if onlyOneIsList && len(x) == 1 && len(y) == 1 {
		return c.same(elem(f), x[0], y[0])
	}
	return no, noCaveat
}

func (c comparer) sameLooseObject(f *resource.Field, a, b value.Value) (answer, Caveat) {
	if isPolicyDocument(f, a) && isPolicyDocument(f, b) {
		return c.samePolicy(a, b)
	}
	if f.AreAlternatives(a, b) {
		return no, noCaveat
	}
	all := yes
	why := noCaveat
	for _, k := range keys(a.Fields(), b.Fields()) {
		m := member(f, k)
		x := a.Get(k)
		y := b.Get(k)
		// A service fills in members of an object, but a member that appears in a document is a difference.
		filledIn := c.ignoreExtra && x.IsNil() && !isDocument(f)
		switch {
		case m.ReadOnly || filledIn:
		case m.WriteOnly && y.IsNil():
			all, why = weaker(all, why)(unsure, writeOnly)
		default:
			all, why = weaker(all, why)(c.same(m, x, y))
		}
		if all == no {
			return no, noCaveat
		}
	}
	return all, why
}

// isPolicyDocument reports whether the value of a Loose field is an IAM policy. A WAF rule has a Statement too, but its
// schema describes that member as an object.
func isPolicyDocument(f *resource.Field, v value.Value) bool {
	return v.Get("Statement").IsSet() && member(f, "Statement").Type != resource.TObject
}

func (c comparer) sameLooseList(f *resource.Field, a, b []value.Value) (answer, Caveat) {
	eq := func(x, y value.Value) (answer, Caveat) { return c.same(elem(f), x, y) }
	if c.ignoreExtra && len(f.Fills) > 0 {
		b = slices.DeleteFunc(slices.Clone(b), func(read value.Value) bool { return IsFilledItem(f, a, read) })
	}
	mayBeReordered := c.allowRespelling && !f.Ordered
	anyOrder := f.ReadInAnyOrder() || mayBeReordered || c.ignoreOrder
	if all, why := sameInOrder(a, b, eq); all != no || !anyOrder {
		return all, why
	}
	// Exactly equal items pair up first. Otherwise an item with few members would match any other.
	a, b = unpaired(distinct(a, exactly), distinct(b, exactly), value.Equal)
	return c.sameSet(a, b, eq)
}

// IsFilledItem reports whether the live item read is a default that the service adds to the list (see
// resource.Field.Fills), and none of the template's items in wanted sets the same attribute.
func IsFilledItem(list *resource.Field, wanted []value.Value, read value.Value) bool {
	for member, name := range read.Fields() {
		if slices.Contains(list.Fills, name.Reveal()) {
			return !slices.ContainsFunc(wanted, func(item value.Value) bool { return item.Get(member).Reveal() == name.Reveal() })
		}
	}
	return false
}

func exactly(x, y value.Value) (answer, Caveat) { return answerOf(value.Equal(x, y)), noCaveat }

// sameText compares two scalars of a Loose field. Strings that contain JSON are parsed and compared as JSON.
func (c comparer) sameText(f *resource.Field, a, b value.Value) (answer, Caveat) {
	x := a.Reveal()
	y := b.Reveal()
	if !c.literal {
		x = strings.TrimSpace(x)
		y = strings.TrimSpace(y)
	}
	switch {
	case x == y, knownSpelling(f, x, y):
		return yes, noCaveat
	case !c.literal && (sameName(x, y) || sameName(y, x)):
		return yes, noCaveat
	case masks(y, x):
		return unsure, hiddenByAWS
	case !strings.HasPrefix(x, "{") && !strings.HasPrefix(x, "["):
		return answerOf(c.allowRespelling && respelled(x, y)), noCaveat
	}
	p := document(a)
	q := document(b)
	switch {
	case p.Kind() == value.String || q.Kind() == value.String:
		return no, noCaveat
	case c.literal && !p.Get("Statement").IsSet():
		return c.sameJSON(p, q)
	}
	return c.sameLoose(f, p, q)
}

// knownSpelling reports whether two strings are equal under an equivalence that the property's schema declares.
func knownSpelling(f *resource.Field, x, y string) bool {
	switch {
	case f.Type != resource.TString && value.EqualNumber(x, y):
		return true
	case f.Equal == resource.FoldCase && strings.EqualFold(x, y):
		return true
	case f.Equal == resource.Qualified && (strings.HasSuffix(y, ":"+x) || strings.HasSuffix(x, ":"+y)):
		return true
	case f.Equal == resource.ParameterName && resource.SameParameterName(x, y):
		return true
	case f.Equal == resource.SSHKey && slices.Equal(firstTwo(x), firstTwo(y)):
		return true
	}
	return f.Adds != "" && slices.Equal(without(x, f.Adds), without(y, f.Adds))
}

// masks reports whether read equals text with all or part of it replaced by asterisks. For example, SNS hides the
// password in an endpoint URL.
func masks(read, text string) bool {
	before, after, found := strings.Cut(read, "***")
	return found && strings.HasPrefix(text, before) && strings.HasSuffix(text, strings.TrimLeft(after, "*"))
}

// firstTwo returns the algorithm and key data of an SSH public key, without its comment.
func firstTwo(key string) []string {
	words := strings.Fields(key)
	return words[:min(2, len(words))]
}

func without(text, word string) []string {
	return slices.DeleteFunc(strings.Fields(text), func(w string) bool { return w == word })
}

// sameName reports whether an ARN or address ends in the name.
func sameName(name, full string) bool {
	rest, ok := strings.CutSuffix(full, name)
	if !ok || name == "" {
		return false
	}
	isAddress := strings.HasPrefix(full, "arn:") || strings.Contains(full, "://")
	wholePart := strings.HasSuffix(rest, ":") || strings.HasSuffix(rest, "/")
	return isAddress && wholePart
}

// respelled reports whether read is a service's normalized form of sent. It tolerates different case, a trailing dot,
// another form of a version, and a rate expression in other units.
func respelled(sent, read string) bool {
	sent = strings.TrimSuffix(strings.ToLower(sent), ".")
	read = strings.TrimSuffix(strings.ToLower(read), ".")
	if sent == read {
		return true
	}
	onlyVersion := func(text string) bool { return strings.Trim(text, "0123456789.") == "" }
	// 8.0 comes back as 8.0.45.
	if rest, longer := strings.CutPrefix(read, sent+"."); longer && sent != "" && onlyVersion(rest) {
		return true
	}
	// 1.6.22 comes back as 1.6.
	if strings.HasPrefix(sent, read+".") && strings.Contains(read, ".") && onlyVersion(sent) {
		return true
	}
	// $Latest comes back as 3.
	isAlias := strings.TrimPrefix(sent, "$") == "latest" || sent == "$default"
	if isAlias && read != "" && onlyVersion(read) {
		return true
	}
	return rate(sent) > 0 && rate(sent) == rate(read)
}

// rate returns the interval of an expression such as "rate(2 hours)" in minutes, or 0 for any other string.
func rate(text string) int {
	var n int
	var unit string
	if _, err := fmt.Sscanf(text, "rate(%d %s", &n, &unit); err != nil {
		return 0
	}
	return n * map[string]int{"minute": 1, "hour": 60, "day": 24 * 60}[strings.TrimRight(unit, "s)")]
}

// identityOf guesses which member identifies the items of a list, since the registry does not say. It returns "" if
// none does. The member's name must end in Key, Id or Name, as a table's IndexName does. Its values must be unique in
// each list, and the read must have every value that the template has.
func identityOf(f *resource.Field, desired, observed value.Value) string {
	item := elem(f)
	if item.Type != resource.TObject || len(desired.Items()) == 0 {
		return ""
	}
	for _, ending := range []string{"Key", "Id", "Name"} {
		for i := range item.Fields {
			name := item.Fields[i].Name
			if !strings.HasSuffix(name, ending) || item.Fields[i].ReadOnly {
				continue
			}
			wanted := texts(desired, name)
			present := texts(observed, name)
			if wanted != nil && present != nil && !slices.ContainsFunc(wanted, func(id string) bool { return !slices.Contains(present, id) }) {
				return name
			}
		}
	}
	return ""
}

// texts returns the value of the named member for each item of a list. It returns nil if any value is missing, empty,
// secret or repeated.
func texts(list value.Value, name string) []string {
	var out []string
	for _, item := range list.Items() {
		text, ok := item.Get(name).Str()
		if !ok || text == "" || slices.Contains(out, text) {
			return nil
		}
		out = append(out, text)
	}
	return out
}

// looseList compares a Loose list item by item. It pairs the items by a guessed key member, as members of a shared set,
// or by position. It returns false if the list must be compared as a whole instead.
func (w *walker) looseList(p place) bool {
	if !fits(value.List, p.want, p.read, p.last, p.sent) || (p.want.IsNil() && !p.f.Shared) {
		return false
	}
	anyOrder := p.f.ReadInAnyOrder() || p.f.Shared || w.mayBeRespelled(p)
	if key := identityOf(p.f, p.want, p.read); key != "" && anyOrder {
		if w.changesOrder(p, key) {
			return false
		}
		keyed := *p.f
		keyed.ItemKey = key
		p.f = &keyed
		return w.keyed(p)
	}
	if p.f.Shared {
		return w.members(p)
	}
	if p.f.ReadInAnyOrder() || (anyOrder && w.onlyReordered(p)) || w.isOutOfLine(p) {
		return false
	}
	return w.indexed(p)
}

// mayBeRespelled reports whether the live value of a Loose field may be the service's normalized form of the template's
// value, such as 8.0.45 for 8.0. That requires that Reclaim has sent exactly this value. After an edit, the same
// leniency could hide the edit.
func (w *walker) mayBeRespelled(p place) bool {
	return p.f.Loose && p.ours() && !w.changedSinceWrite(p)
}

// onlyReordered reports whether the template's list matches the live list only when reordering and normalization are
// tolerated.
func (w *walker) onlyReordered(p place) bool {
	inOrder, _ := comparer{sealer: w.compare.sealer}.same(p.f, p.want, p.read)
	anyOrder, _ := w.sameByMeaning(p)
	return inOrder == no && anyOrder == yes
}

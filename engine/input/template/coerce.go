package template

import (
	"cmp"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// This file checks ("fits") each evaluated property against its schema, and converts it to the schema's type, as
// CloudFormation does. For example, RetentionInDays: "30" becomes the number 30, and RetentionInDays: 15 is reported
// with its line, because CloudWatch Logs does not allow that value. Start at fit.
//
// A Loose field has its schema from AWS's registry, which is often stricter than the service, so it is checked less
// strictly. A rejected value becomes an unknown placeholder, so that it causes no further problems.

// fit checks a value against its field, and returns it in the field's type. It checks only the known parts, and both
// branches of an undecided Fn::If.
func (e *evaluation) fit(f *resource.Field, r result) value.Value {
	for _, branch := range r.either {
		if branch.v.IsSet() {
			e.fitPossible(f, branch)
		}
	}
	v := r.v
	if v.Kind() == value.String && v.HasReference() { // only the service sees the secret
		return v
	}
	if v.Kind() != value.Unknown && v.Kind() != value.Hash {
		v = e.fitKnown(f, r)
	} else if v.Kind() == value.Unknown {
		e.refForARN(f, r)
	}
	if f.Sensitive {
		v = v.AsSensitive()
	}
	return v
}

// fitPossible checks a branch of an undecided Fn::If, which the service may never get.
func (e *evaluation) fitPossible(f *resource.Field, branch result) {
	before := len(*e.problems)
	e.fit(f, branch)
	for i := before; i < len(*e.problems); i++ {
		if p := &(*e.problems)[i]; p.Kind == InvalidValue {
			p.Kind = Mistake
		}
	}
}

func (e *evaluation) fitKnown(f *resource.Field, r result) value.Value {
	r = loosen(f, r)
	var v value.Value
	switch f.Type {
	case resource.TString:
		v = e.fitString(f, r)
	case resource.TInt:
		v = e.fitInt(f, r)
	case resource.TNumber:
		v = e.fitNumber(f, r)
	case resource.TAny:
		v = r.value()
	case resource.TBool:
		v = e.fitBool(f, r)
	case resource.TList:
		v = e.fitList(f, r)
	case resource.TObject, resource.TMap:
		v = e.fitObject(f, r)
	default:
		v = e.fitJSON(f, r)
	}
	return v.MadeOf(r.v)
}

// wrong reports a value that does not fit, and returns a placeholder.
func (e *evaluation) wrong(f *resource.Field, r result, hint, want string) value.Value {
	name := f.Name
	if name == "" {
		name = "the value"
	}
	return e.bad(r.at, cmp.Or(hint, forgottenSub(r.at)), words.WrongValue.With(name, want, show(r.v))).v
}

// invalid is like wrong, and also marks the problem as InvalidValue, which AWS is known to refuse. An empty value does
// not get that mark, because CloudFormation often omits such a value.
func (e *evaluation) invalid(f *resource.Field, r result, hint, want string) value.Value {
	before := len(*e.problems)
	placeholder := e.wrong(f, r, hint, want)
	isText := r.v.IsScalar() && r.v.Reveal() != ""
	if isText || len(r.parts()) > 0 {
		e.problems.mark(before, InvalidValue)
	}
	return placeholder
}

func (e *evaluation) fitString(f *resource.Field, r result) value.Value {
	if !r.v.IsScalar() {
		return e.wrong(f, r, "", "a string")
	}
	text := r.v.Reveal()
	switch {
	case len(f.Enum) > 0 && !f.Loose && !slices.Contains(f.Enum, text):
		hint := ""
		if !r.v.Sensitive() {
			hint = didYouMean(text, f.Enum)
		}
		return e.invalid(f, r, hint, "one of "+strings.Join(f.Enum, ", "))
	case f.Loose && misspelled(f.Enum, text) != "":
		return e.wrong(f, r, "Write "+misspelled(f.Enum, text), "upper and lower case as the service writes it")
	case !f.Matches(text):
		if e.refForARN(f, r) {
			return value.Wait()
		}
		if f.Loose { // CloudFormation does not enforce all patterns of its registry.
			return e.wrong(f, r, "", "a string that matches "+f.Pattern)
		}
		return e.invalid(f, r, "", "a string that matches "+f.Pattern)
	case f.LocalPath && text == "":
		return e.wrong(f, r, "", "a path")
	case !e.within(f, r, int64(utf8.RuneCountInString(text)), "characters"):
		return value.Wait()
	}
	if f.LocalPath {
		if !filepath.IsAbs(text) {
			text = filepath.Join(e.base, text)
		}
		text = filepath.Clean(text)
	}
	return value.Of(text)
}

// within checks a number, length or count against the field's bounds.
func (e *evaluation) within(f *resource.Field, r result, n int64, unit string) bool {
	if unit != "" {
		unit = " " + unit
	}
	switch {
	case f.Min != nil && n < *f.Min:
		e.invalid(f, r, "", "at least "+strconv.FormatInt(*f.Min, 10)+unit)
		return false
	case f.Max != nil && n > *f.Max:
		e.invalid(f, r, "", "at most "+strconv.FormatInt(*f.Max, 10)+unit)
		return false
	}
	return true
}

func (e *evaluation) fitInt(f *resource.Field, r result) value.Value {
	n, ok := value.Num(asJSONNumber(r.v.Reveal())).Int()
	if !ok || !r.isStringOr(value.Number) {
		return e.wrong(f, r, "", "a whole number")
	}
	if r.at.mayBeOctal() {
		return e.wrong(f, r, words.HintOctal, "a whole number")
	}
	if len(f.Ints) > 0 && !slices.Contains(f.Ints, n) {
		allowed := make([]string, len(f.Ints))
		for i, a := range f.Ints {
			allowed[i] = strconv.FormatInt(a, 10)
		}
		return e.invalid(f, r, "", "one of "+strings.Join(allowed, ", "))
	}
	if !e.within(f, r, n, "") {
		return value.Wait()
	}
	return value.Of(n)
}

// fitNumber keeps a number's digits as written. The service decides its precision.
func (e *evaluation) fitNumber(f *resource.Field, r result) value.Value {
	text := asJSONNumber(r.v.Reveal())
	if !r.isStringOr(value.Number) || text == "" {
		return e.wrong(f, r, "", "a number")
	}
	return value.Num(text)
}

func (e *evaluation) fitBool(f *resource.Field, r result) value.Value {
	text := strings.ToLower(r.v.Reveal())
	if !r.isStringOr(value.Bool) || (text != "true" && text != "false") {
		return e.wrong(f, r, "", "true or false")
	}
	return value.Of(text == "true")
}

// isStringOr reports whether r is of a kind, or is a text, in which a template may write any scalar.
func (r result) isStringOr(kind value.Kind) bool {
	return r.v.Kind() == kind || r.v.Kind() == value.String
}

func (e *evaluation) fitList(f *resource.Field, r result) value.Value {
	if r.v.Kind() != value.List {
		hint := words.HintList
		if f.Elem != nil && len(f.Elem.Fields) > 0 {
			hint = words.HintListOfMaps.With(strings.Join(fieldNames(f.Elem.Fields), ", ")).String()
		}
		return e.wrong(f, r, hint, "a list")
	}
	parts := r.parts()
	if !slices.ContainsFunc(parts, result.mayVanish) && !e.within(f, r, int64(len(parts)), "items") {
		return value.Wait()
	}
	out := make([]value.Value, len(parts))
	for i, part := range parts {
		out[i] = part.value()
		if f.Elem != nil {
			out[i] = e.fit(f.Elem, part)
		}
	}
	if f.ItemKey != "" {
		e.distinct(f, parts, out)
	}
	return value.ListOf(out...)
}

// distinct refuses items with the same identity.
func (e *evaluation) distinct(f *resource.Field, parts []result, items []value.Value) {
	seen := make(map[string]bool, len(items))
	for i, item := range items {
		id := item.Get(f.ItemKey)
		if !id.IsScalar() {
			continue
		}
		if seen[id.Reveal()] {
			e.fail(parts[i].at, words.HintKeepOne, words.ItemsAlike.With(f.Name, f.ItemKey, show(id)))
		}
		seen[id.Reveal()] = true
	}
}

func (e *evaluation) fitObject(f *resource.Field, r result) value.Value {
	if r.v.Kind() != value.Object {
		hint := words.HintMap
		if len(f.Fields) > 0 { // list the members, for a user who wrote Code: ./dist
			hint += " with some of " + strings.Join(fieldNames(f.Fields), ", ")
		}
		return e.wrong(f, r, hint, "a map")
	}
	if f.AnyCase {
		r.items = respelled(f, r.parts())
	}
	parts := r.parts()
	if !slices.ContainsFunc(parts, result.mayVanish) && !e.within(f, r, int64(len(parts)), "members") {
		return value.Wait()
	}
	out := make(value.Map, len(parts))
	given := make(map[string]bool, len(parts))
	for _, part := range parts {
		member := cmp.Or(f.Lookup(part.key), f.Elem)
		if f.Type == resource.TObject && len(f.Fields) > 0 && f.Lookup(part.key) == nil {
			// The member that was probably meant counts as given, so that one typing error is one problem.
			given[e.unknownMember(f, r, part)] = true
			continue
		}
		out[part.key] = part.value()
		given[part.key] = true
		if member != nil {
			out[part.key] = e.fit(member, part)
		}
	}
	if !r.isOtherThan(f) {
		e.required(r.at, f.Fields, given)
	}
	return value.OfMap(out)
}

// respelled returns the members of an object with the schema's upper and lower case. A second spelling of the same
// member stays as it is, so that it is reported instead of overwriting the first.
func respelled(f *resource.Field, members []result) []result {
	members = slices.Clone(members)
	names := fieldNames(f.Fields)
	for i := range members {
		name := misspelled(names, members[i].key)
		isTaken := slices.ContainsFunc(members, func(other result) bool { return other.key == name })
		if name != "" && !isTaken {
			members[i].key = name
		}
	}
	return members
}

// unknownMember reports a member that an object cannot have. It returns the one that was probably meant, or "".
func (e *evaluation) unknownMember(f *resource.Field, object, member result) string {
	if reason, refused := f.Unsupported[member.key]; refused {
		e.fail(member.at.atKey(), words.HintRemove+" "+member.key, words.UnsupportedProperty.With(member.key, cmp.Or(f.Name, object.at.name()), reason))
		return ""
	}
	names := fieldNames(f.Fields)
	hint := cmp.Or(didYouMean(member.key, names), words.HintItHas.With(strings.Join(names, ", ")).String())
	e.fail(member.at.atKey(), hint, words.UnknownProperty.With(cmp.Or(f.Name, object.at.name()), quote(member.key)))
	return Nearest(member.key, names)
}

// fitJSON takes a document as it is, or as a string of JSON, and returns it as data.
func (e *evaluation) fitJSON(f *resource.Field, r result) value.Value {
	doc := r.value()
	if doc.Kind() == value.String {
		parsed, err := value.ParseJSON([]byte(doc.Reveal()))
		if err != nil {
			return e.wrong(f, r, "", "a JSON document, or one as a string")
		}
		doc = parsed
	}
	allowedList := doc.Kind() == value.List && f.Equal != resource.IAMPolicy
	if doc.Kind() != value.Object && !allowedList {
		return e.wrong(f, r, "", "a JSON document, or one as a string")
	}
	if mark := marked(doc); mark != "" {
		return e.bad(r.at, words.HintRenameKey, words.MarkAsKey.With(quote(mark))).v
	}
	if f.Equal == resource.IAMPolicy {
		isOfIAM := strings.HasPrefix(e.resourceType, "AWS::IAM::")
		if !isOfIAM || f.Name == trustPolicy {
			doc = withUsualEffects(doc)
		}
		if f.UniqueSids {
			e.distinctSids(f, r, doc)
		}
		for _, problem := range policyProblems(doc, isOfIAM) {
			e.fail(r.at, words.HintPolicy, problem)
		}
	}
	return doc
}

// marked returns the key of an object that would be read back as a sensitive or unknown value.
func marked(doc value.Value) (mark string) {
	doc.Walk("", func(_ value.Path, v value.Value) bool {
		if len(v.Fields()) == 1 && (v.Get("$sensitive").IsSet() || v.Get("$unknown").IsSet()) {
			mark = v.Fields().Keys()[0]
		}
		return true
	})
	return mark
}

// loosen applies CloudFormation's coercions to a Loose field: a value for a list of one, and JSON text for an object.
// Any list of strings accepts one string.
func loosen(f *resource.Field, r result) result {
	wantsTexts := f.Type == resource.TList && f.Elem != nil && f.Elem.Type == resource.TString
	oneText := wantsTexts && r.v.Kind() == value.String
	if !f.Loose && !oneText {
		return r
	}
	secret := r.v.Sensitive()
	singleValue := r.v.IsSet() && r.v.Kind() != value.List
	switch {
	case f.Type == resource.TList && singleValue && !r.isOtherThan(f.Elem):
		return result{v: emptyList, at: r.at, key: r.key, items: []result{r}}
	case (f.Type == resource.TObject || f.Type == resource.TMap) && r.v.Kind() == value.String:
		if parsed, err := value.ParseJSON([]byte(r.v.Reveal())); err == nil && parsed.Kind() == value.Object {
			r.v = parsed
		}
	}
	if secret {
		r.v = r.v.AsSensitive()
	}
	return r
}

// misspelled returns the allowed value that differs only in case, or "". Other unknown values pass, because services keep adding them.
func misspelled(allowed []string, text string) string {
	i := slices.IndexFunc(allowed, func(a string) bool { return strings.EqualFold(a, text) })
	if i < 0 || slices.Contains(allowed, text) {
		return ""
	}
	return allowed[i]
}

// isOtherThan reports whether r is a map with members, none of which the field has. f may be nil.
func (r result) isOtherThan(f *resource.Field) bool {
	if f == nil || len(f.Fields) == 0 || r.v.Kind() != value.Object {
		return false
	}
	parts := r.parts()
	return len(parts) > 0 && !slices.ContainsFunc(parts, func(m result) bool { return f.Lookup(m.key) != nil })
}

// forgottenSub returns the hint for a refused text that has a variable but no Fn::Sub, or "".
func forgottenSub(n *node) string {
	if n.op == opLiteral && !n.secret && strings.Contains(n.text, "${") {
		return words.HintSub
	}
	return ""
}

// refForARN reports a Ref that stands where the field wants the resource's ARN. Before the resource exists, only its type can tell.
func (e *evaluation) refForARN(f *resource.Field, r result) bool {
	if r.at.op != opRef || !strings.Contains(f.Pattern, "arn:") || e.byID[r.at.text] == nil {
		return false
	}
	s := e.schemas[e.byID[r.at.text].typ]
	if s == nil || strings.HasPrefix(r.v.Reveal(), "arn:") {
		return false
	}
	if r.v.Kind() == value.Unknown && !(refIsNoARN(s) && needsARN(f)) {
		return false
	}
	_, kind := cutType(s.Type)
	for _, attr := range []string{"Arn", kind + "Arn"} {
		if s.HasOutput(attr) && attr != s.Ref {
			e.fail(r.at, words.HintGetAtt.With(r.at.text, attr).String(), words.RefIsNoARN.With(r.at.name(), r.at.text, s.Ref))
			return true
		}
	}
	return false
}

// refIsNoARN reports whether Ref surely gives a name or a URL. Other identifiers may be ARNs.
func refIsNoARN(s *resource.Schema) bool {
	refIsName := s.Name != nil && s.Name.Param == s.Ref
	return refIsName || strings.HasSuffix(s.Ref, "Url")
}

// needsARN reports whether the field's pattern is checked and takes nothing but ARNs.
func needsARN(f *resource.Field) bool {
	re, err := regexp.Compile(strings.TrimPrefix(f.Pattern, "^"))
	if err != nil {
		return false
	}
	prefix, _ := re.LiteralPrefix()
	return strings.HasPrefix(prefix, "arn:")
}

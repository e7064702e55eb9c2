package template

import (
	"encoding/base64"
	"fmt"
	"reclaim/engine/words"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/resource"
	"reclaim/engine/value"
)

// evaluation computes a bound template's values. An error becomes an Unknown that waits for nothing, so that it is reported only once.
type evaluation struct {
	*bound
	facts    Facts                      // nil: nothing is known
	problems *Problems                  // filled
	warnings []Notice                   // filled
	asked    map[resource.Lookup]asking // filled; nil when nobody asks
	lenient  bool                       // treat missing values as unknown, not as problems
	needs    map[string]*node           // the first reference to each resource; nil if not needed
}

// result is a value with the places its parts came from.
type result struct {
	v      value.Value // for a list or object literal, only the kind; see value
	at     *node
	key    string   // in the object around it
	items  []result // parts of a list or object literal
	either []result // both branches, while the condition is unknown
	isID   bool     // the ID or ARN of a resource, so not empty
}

var (
	emptyList   = value.ListOf()
	emptyObject = value.OfMap(nil)
)

func (e *evaluation) fail(n *node, hint string, f words.Fact) {
	p := parser{path: e.path, from: e.from, problems: *e.problems}
	p.fail(n, hint, f)
	*e.problems = p.problems
}

// bad records a problem and returns a placeholder.
func (e *evaluation) bad(n *node, hint string, f words.Fact) result {
	e.fail(n, hint, f)
	return result{v: value.Wait(), at: n}
}

// value assembles the whole value.
func (r result) value() value.Value {
	if r.items == nil {
		return r.v
	}
	var v value.Value
	if r.v.Kind() == value.List {
		l := make([]value.Value, len(r.items))
		for i, m := range r.items {
			l[i] = m.value()
		}
		v = value.ListOf(l...)
	} else {
		o := make(value.Map, len(r.items))
		for _, m := range r.items {
			o[m.key] = m.value()
		}
		v = value.OfMap(o)
	}
	if r.v.Sensitive() {
		v = v.AsSensitive()
	}
	return v
}

// parts returns the items of a list, or the members of an object in order.
func (r result) parts() []result {
	if r.items != nil {
		return r.items
	}
	var out []result
	for _, v := range r.v.Items() {
		out = append(out, result{v: v, at: r.at})
	}
	for _, k := range r.v.Fields().Keys() {
		out = append(out, result{v: r.v.Get(k), at: r.at, key: k})
	}
	return out
}

// secret marks everything in r sensitive.
func (r result) secret() result {
	if r.v.IsSet() {
		r.v = r.v.AsSensitive()
	}
	if r.items != nil {
		items := make([]result, len(r.items))
		for i, m := range r.items {
			items[i] = m.secret()
		}
		r.items = items
	}
	return r
}

// eval computes n. An Absent result stands for AWS::NoValue.
func (e *evaluation) eval(n *node) result {
	switch n.op {
	case opLiteral:
		if n.secret {
			return result{v: literal(n), at: n}.secret()
		}
		return result{v: literal(n), at: n}
	case opList, opObject:
		return e.collection(n)
	case opRef:
		return e.ref(n)
	case opGetAtt:
		return e.fact(n)
	case opIf:
		return e.ifElse(n)
	case opSelect:
		return e.selectItem(n)
	case opFindInMap:
		return e.findInMap(n)
	case opSub:
		return e.sub(n)
	case opJoin:
		return e.join(n)
	case opSplit:
		return e.split(n)
	case opBase64:
		return e.base64(n)
	case opZones:
		return e.zones(n)
	case opCidr:
		return e.cidr(n)
	case opImport:
		return e.importValue(n)
	case opOutputOf:
		return e.stackOutput(n)
	case opLength:
		return e.length(n)
	case opToJSON:
		return e.toJSON(n)
	case opUnread:
		return result{v: value.Wait(n.text), at: n}
	default:
		return result{v: e.decide(n), at: n}
	}
}

func literal(n *node) value.Value {
	switch n.kind {
	case value.Bool:
		return value.Of(n.scalar() == "true")
	case value.Number:
		return value.Num(n.text)
	case value.Null: // reported already
		return value.Wait()
	default:
		return value.Of(n.text)
	}
}

func (e *evaluation) collection(n *node) result {
	r := result{v: emptyList, at: n, items: make([]result, 0, len(n.items))}
	if n.op == opObject {
		r.v = emptyObject
	}
	for _, m := range n.items {
		if m.op == opUnread && m.key != "" && strings.HasPrefix(m.key, "Fn::") { // more members may come
			return e.eval(m)
		}
		if item := e.eval(m); item.v.IsSet() {
			item.key = m.key
			r.items = append(r.items, item)
		}
	}
	return r
}

func (e *evaluation) ref(n *node) result {
	if v, ok := e.params[n.text]; ok {
		if e.args[n.text] != nil {
			return e.argument(n)
		}
		return e.parameter(n, v)
	}
	if v, ok := e.pseudo[n.text]; ok {
		return result{v: v, at: n}
	}
	if strings.HasPrefix(n.text, "AWS::") {
		if !slices.Contains(pseudoNames(), n.text) { // reported already
			return result{v: value.Wait(), at: n}
		}
		return e.bad(n, words.HintUseParameter, words.NoCloudValue.With(n.text))
	}
	return e.fact(n)
}

// parameter gives a parameter's value; that of an SSM type is read from SSM under the name that was given.
func (e *evaluation) parameter(n *node, v value.Value) result {
	p := e.paramByName[n.text]
	if !p.fromSSM() || v.Kind() != value.String {
		return result{v: v, at: n}
	}
	q := resource.Lookup{Kind: resource.LookupParameter, Name: v.Reveal()}
	r := e.lookup(p.node.atKey(), q)
	if r.v.Kind() == value.String {
		r.v = p.value(r.v.Reveal())
	}
	if p.NoEcho && e.asked != nil {
		e.asked[q] = secretly
	}
	r.at = n
	return r
}

// source is what a reference waits for: "ID" or "ID.Attr".
func (n *node) source() string {
	if n.attr == "" {
		return n.text
	}
	return n.text + "." + n.attr
}

// fact returns a resource's Ref or attribute.
func (e *evaluation) fact(n *node) result {
	if cond := e.left[n.text]; cond != "" {
		return e.bad(n, words.HintGuardReference, words.LeftOutByCondition.With(n.text, cond))
	}
	if e.byID[n.text] == nil { // reported already
		return result{v: value.Wait(), at: n}
	}
	if e.byID[n.text].makesNothing() {
		return result{v: value.Of(""), at: n}
	}
	if e.needs != nil && e.needs[n.text] == nil {
		e.needs[n.text] = n
	}
	if e.byID[n.text].typ == stackType {
		return e.nestedFact(n)
	}
	if e.facts != nil {
		if v, ok := e.facts(e.prefix+n.text, n.attr); ok {
			if !v.IsSet() && resource.IsCustom(e.byID[n.text].typ) {
				return e.bad(n, words.HintCustomAttribute, words.CustomNoAttribute.With(n.text, quote(n.attr)))
			}
			if !v.IsSet() || v.Kind() == value.Null {
				return e.bad(n, words.HintReadAgain, words.ValueNotRead.With(n.source()))
			}
			return result{v: v, at: n}
		}
	}
	isID := n.attr == "" || strings.HasSuffix(n.attr, "Arn") || strings.HasSuffix(n.attr, "Id")
	return result{v: value.Wait(e.prefix + n.source()), at: n, isID: isID && !resource.IsCustom(e.byID[n.text].typ)}
}

// mix tracks the parts of a value: one unknown part makes the whole unknown, and one sensitive part makes it sensitive.
type mix struct {
	waits              []string
	unknown, sensitive bool
}

func (m *mix) add(v value.Value) {
	m.sensitive = m.sensitive || v.Sensitive()
	if v.Kind() == value.Unknown {
		m.unknown, m.waits = true, append(m.waits, v.Waits()...)
	}
}

// give returns v, made unknown or sensitive if a part was.
func (m *mix) give(v value.Value) value.Value {
	if m.unknown {
		v = value.Wait(value.Wait(m.waits...).Waits()...)
	}
	if m.sensitive {
		v = v.AsSensitive()
	}
	return v
}

// scalar returns the text of a part.
func (e *evaluation) scalar(m *mix, r result, name string) string {
	switch r.v.Kind() {
	case value.Unknown:
		m.add(r.v)
	case value.Hash: // a sealed output, whose text is lost
		m.add(value.Wait(r.at.source()).AsSensitive())
	case value.String, value.Number, value.Bool:
		m.add(r.v)
		return r.v.Reveal()
	case value.Absent:
		m.add(e.bad(r.at, words.HintNoValue, words.TextNotNoValue.With(name)).v)
	default:
		m.add(e.bad(r.at, "", words.WantsText.With(name, show(r.v))).v)
	}
	return ""
}

// list returns the items of a list part. Their own unknowns and secrets are not in m yet.
func (e *evaluation) list(m *mix, n *node, name string) []result {
	r := e.eval(n)
	m.add(r.v)
	if r.v.Kind() == value.List {
		return r.parts()
	}
	if r.v.Kind() != value.Unknown {
		m.add(e.bad(n, "", words.WantsList.With(name, show(r.v))).v)
	}
	return nil
}

func (e *evaluation) sub(n *node) result {
	var m mix
	var b strings.Builder
	for _, part := range n.items {
		r := e.eval(part)
		if r.v.Kind() == value.Unknown {
			e.lateName(b.String(), r)
		}
		b.WriteString(e.scalar(&m, r, "Fn::Sub"))
	}
	return result{v: m.give(value.Of(b.String())), at: n}
}

func (e *evaluation) join(n *node) result {
	var m mix
	delimiter := e.scalar(&m, e.eval(n.items[0]), "Fn::Join")
	var texts []string
	for _, item := range e.list(&m, n.items[1], "Fn::Join") {
		if item.v.Kind() == value.Unknown {
			e.lateName(strings.Join(texts, delimiter)+delimiter, item)
		}
		texts = append(texts, e.scalar(&m, item, "Fn::Join"))
	}
	return result{v: m.give(value.Of(strings.Join(texts, delimiter))), at: n}
}

func (e *evaluation) split(n *node) result {
	var m mix
	delimiter := e.scalar(&m, e.eval(n.items[0]), "Fn::Split")
	source := e.scalar(&m, e.eval(n.items[1]), "Fn::Split")
	return result{v: m.give(value.Of(strings.Split(source, delimiter))), at: n}
}

func (e *evaluation) base64(n *node) result {
	var m mix
	text := e.scalar(&m, e.eval(n.items[0]), "Fn::Base64")
	return result{v: m.give(value.Of(base64.StdEncoding.EncodeToString([]byte(text)))), at: n}
}

func (e *evaluation) selectItem(n *node) result {
	var m mix
	at := e.eval(n.items[0])
	index := e.scalar(&m, at, "Fn::Select")
	items := e.list(&m, n.items[1], "Fn::Select")
	if m.unknown {
		return result{v: m.give(value.Value{}), at: n}
	}
	i, err := strconv.Atoi(index)
	if err != nil || i < 0 || i >= len(items) {
		return e.bad(n, "", words.NoSuchItem.With(show(at.v), len(items)))
	}
	for _, item := range items[:i+1] {
		if item.either != nil { // it may be AWS::NoValue, which shifts the other items
			m.add(item.v)
		}
	}
	switch {
	case m.unknown:
		return result{v: m.give(value.Value{}), at: n}
	case m.sensitive:
		return items[i].secret()
	default:
		return items[i]
	}
}

func (e *evaluation) findInMap(n *node) result {
	var m mix
	var keys [3]string
	for i, k := range n.items[:3] {
		keys[i] = e.scalar(&m, e.eval(k), "Fn::FindInMap")
	}
	if m.unknown {
		return result{v: m.give(value.Value{}), at: n}
	}
	found := e.mappings[keys[0]]
	if found == nil && (n.items[0].isText() && len(n.items) == 3 || e.open) { // reported already, or not read yet
		return result{v: value.Wait(), at: n}
	}
	for _, k := range keys[1:] {
		found = found.get(k)
	}
	if found == nil && len(n.items) == 4 {
		if m.sensitive {
			return e.eval(n.items[3]).secret()
		}
		return e.eval(n.items[3])
	}
	if found == nil {
		path := "(sensitive)"
		if !m.sensitive {
			path = fmt.Sprintf("%s, %s, %s", quote(keys[0]), quote(keys[1]), quote(keys[2]))
		}
		return e.bad(n, words.HintAddMapping, words.NoSuchMapping.With(path))
	}
	r := e.eval(found)
	if m.sensitive {
		r = r.secret()
	}
	return result{v: r.value(), at: n}
}

func (e *evaluation) ifElse(n *node) result {
	cond := e.condition(n.text)
	if cond.Kind() == value.Unknown {
		branches := []result{e.eval(n.items[0]), e.eval(n.items[1])}
		if branches[0].value().HasSensitive() || branches[1].value().HasSensitive() {
			cond = cond.AsSensitive()
		}
		return result{v: cond, at: n, either: branches}
	}
	branch := n.items[0]
	if isFalse(cond) {
		branch = n.items[1]
	}
	r := e.eval(branch)
	if cond.Sensitive() {
		r = r.secret()
	}
	return r
}

// condition returns a condition's value, or Unknown for a cycle. Bind evaluates all conditions first.
func (e *evaluation) condition(name string) value.Value {
	if v, ok := e.conds[name]; ok {
		return v
	}
	e.conds[name] = value.Wait()
	n := e.condByName[name]
	if n == nil { // reported already
		return e.conds[name]
	}
	v := e.decide(n)
	e.conds[name] = v
	return v
}

// decide computes a condition.
func (e *evaluation) decide(n *node) value.Value {
	var m mix
	switch n.op {
	case opCondition:
		return e.condition(n.text)
	case opNot:
		v := e.decide(n.items[0])
		m.add(v)
		return m.give(value.Of(isFalse(v)))
	case opEquals:
		if e.comparesIDWithEmpty(n) {
			return value.Of(false)
		}
		a, b := e.eval(n.items[0]).value(), e.eval(n.items[1]).value()
		for _, v := range []value.Value{a, b} {
			m.sensitive = m.sensitive || v.HasSensitive()
			if v.HasUnknown() {
				m.unknown, m.waits = true, append(m.waits, v.Waits()...)
			}
		}
		return m.give(value.Of(same(a, b)))
	case opAnd, opOr:
		return e.connective(n)
	case opContains, opEachIn, opEachIs:
		return e.members(n)
	default: // refused when it was read
		return value.Wait()
	}
}

// connective evaluates And and Or. One decisive part is enough, even if others are unknown.
func (e *evaluation) connective(n *node) value.Value {
	var m mix
	settled := false
	for _, part := range n.items {
		v := e.decide(part)
		m.add(v)
		settled = settled || v.Kind() == value.Bool && isFalse(v) == (n.op == opAnd)
	}
	if settled {
		m.unknown = false
	}
	return m.give(value.Of(settled == (n.op == opOr)))
}

// same compares as CloudFormation does: scalars by their text.
func same(a, b value.Value) bool {
	if scalarKind(a) && scalarKind(b) {
		return a.Reveal() == b.Reveal()
	}
	return value.Equal(a, b)
}

func scalarKind(v value.Value) bool {
	return v.Kind() == value.String || v.Kind() == value.Number || v.Kind() == value.Bool
}

// output computes the value of an output.
func (e *evaluation) output(n *node) value.Value {
	r := e.eval(n)
	if !r.v.IsSet() {
		e.fail(n, words.HintOutputCondition, words.OutputWithoutValue.With())
	}
	return r.value()
}

// exportName computes the name of an export; "" while it is not known.
func (e *evaluation) exportName(n *node) string {
	r := e.eval(n)
	if r.v.Kind() == value.Unknown {
		return ""
	}
	if !scalarKind(r.v) || r.v.Reveal() == "" || r.v.Sensitive() {
		e.fail(n, "", words.ExportNameNoText.With(show(r.v)))
		return ""
	}
	return r.v.Reveal()
}

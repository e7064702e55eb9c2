package template

import (
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// This file evaluates compiled nodes. A value that is not available yet is Unknown, and says what it "waits" for. For
// example, !GetAtt Orders.Arn waits for "Orders.Arn" while the table is only planned. During the deploy, the same node
// is evaluated again with the table's attributes, and gives the ARN. Start at eval.

// evaluation computes a bound template's values. An error becomes an Unknown that waits for nothing, so that it is reported only once.
type evaluation struct {
	*bound
	attributes AttributeFunc                 // nil: nothing is known
	problems   *Problems                     // collects what is wrong
	warnings   []Notice                      // collects what is only doubtful
	warns      bool                          // somebody reads the warnings, so costly searches for them are worthwhile
	asked      map[resource.Lookup]retention // collects the lookups; nil when nobody wants them
	countsText bool                          // add the size of each result to bound.evaluated; only Bind does
	lenient    bool                          // treat missing values as unknown, not as problems
	needs      map[string]*node              // the first reference to each resource; nil if not needed
	// optional means that a missing parameter decides whether this value is used.
	// All parameters and conditions then count as unknown, because a user who enables the value may change them too.
	optional bool
	// statedNames makes a reference return the name that the template gives a resource, instead of waiting for it.
	statedNames bool
	naming      []*declared // the resources whose stated names are being evaluated
	// comparedWith is the constant that a condition compares the value with. See result.hasID.
	comparedWith string
	resourceType string // the type of the resource whose properties are being fitted
}

func (e *evaluation) fail(n *node, hint string, f words.Message) {
	p := parser{path: e.path, from: e.from, problems: *e.problems}
	p.fail(n, hint, f)
	*e.problems = p.problems
}

// bad records a problem and returns a placeholder.
func (e *evaluation) bad(n *node, hint string, f words.Message) result {
	e.fail(n, hint, f)
	return result{v: value.Wait(), at: n}
}

// badOfKind is bad for a problem that callers tell from the others.
func (e *evaluation) badOfKind(kind ProblemKind, n *node, hint string, f words.Message) result {
	before := len(*e.problems)
	placeholder := e.bad(n, hint, f)
	e.problems.mark(before, kind)
	return placeholder
}

// eval computes n. An Absent result stands for AWS::NoValue.
func (e *evaluation) eval(n *node) result {
	if *e.evaluated > maxExpanded { // reported already
		return result{v: value.Wait(), at: n}
	}
	r := e.compute(n)
	if !e.countsText || *e.evaluated > maxExpanded {
		return r
	}
	*e.evaluated += textBytes(r.v) // A collection of the template has no items in r.v, and eval has counted each item.
	if *e.evaluated > maxExpanded {
		return e.bad(n, words.HintRepeatedText, tooMuchText())
	}
	return r
}

func (e *evaluation) compute(n *node) result {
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
		return e.resourceAttribute(n)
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
		if e.optional {
			return result{v: value.Wait(notGiven), at: n}
		}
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
	return e.resourceAttribute(n)
}

// parameter gives a parameter's value; that of an SSM type is read from SSM under the name that was given.
func (e *evaluation) parameter(n *node, v value.Value) result {
	p := e.paramByName[n.text]
	if !p.FromSSM() || v.Kind() != value.String {
		return result{v: v, at: n}
	}
	q := resource.Lookup{Kind: resource.LookupParameter, Name: v.Reveal()}
	if v.Sensitive() { // a parent passed it
		q = q.Hidden()
	}
	r := e.lookup(p.node.atKey(), q)
	if r.v.Kind() == value.String {
		r.v = p.value(r.v.Reveal())
	}
	if p.NoEcho && e.asked != nil {
		e.asked[q] = keepSealed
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

// resourceAttribute returns a resource's Ref or attribute.
func (e *evaluation) resourceAttribute(n *node) result {
	if cond := e.excluded[n.text]; cond != "" {
		if e.optional {
			return result{v: value.Wait(notGiven), at: n}
		}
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
		return e.nestedAttribute(n)
	}
	if e.statedNames {
		if name, isStated := e.statedName(n); isStated {
			return result{v: name, at: n, hasID: refersToID(n) && e.comparedWith == ""}
		}
	}
	id := e.composedID(e.prefix + n.text)
	if e.attributes != nil {
		if v, ok := e.attributes(id, n.attr); ok {
			if !v.IsSet() && resource.IsCustom(e.byID[n.text].typ) {
				return e.missingCustomAttribute(n)
			}
			if v.IsNil() {
				return e.bad(n, words.HintReadAgain, words.ValueNotRead.With(n.source()))
			}
			return result{v: v, at: n}
		}
	}
	return result{v: value.Wait(id + strings.TrimPrefix(n.source(), n.text)), at: n, hasID: e.isDistinctID(n)}
}

// missingCustomAttribute reports a reference to an attribute that a custom resource's handler has not returned.
func (e *evaluation) missingCustomAttribute(n *node) result {
	hint := words.HintCustomAttribute
	if e.isSimulated {
		hint = words.HintSimulatedAttribute
	}
	return e.badOfKind(MissingCustomAttribute, n, hint, words.CustomNoAttribute.With(n.text, quote(n.attr)))
}

// scalar returns the text of a part.
func (e *evaluation) scalar(m *mix, r result, name string) string {
	switch r.v.Kind() {
	case value.Unknown:
		m.add(r.v)
		m.hasID = m.hasID || r.hasID
	case value.Hash: // a sealed output, whose text is lost
		m.add(value.Wait(r.at.source()).AsSensitive())
	case value.String, value.Number, value.Bool:
		m.add(r.v)
		if e.comparedWith != "" && strings.Contains(r.v.Reveal(), "{{resolve:") {
			m.looksUp = true
		}
		return r.v.Reveal()
	case value.Absent:
		m.add(e.bad(r.at, words.HintNoValue, words.TextNotNoValue.With(name)).v)
	default:
		m.add(e.bad(r.at, "", words.WantsText.With(name, show(r.v))).v)
	}
	return ""
}

// scalars returns the texts of several parts.
func (e *evaluation) scalars(m *mix, parts []*node, name string) (texts []string) {
	for _, n := range parts {
		texts = append(texts, e.scalar(m, e.eval(n), name))
	}
	return texts
}

// list returns the items of a list part. Their own unknowns and secrets are not in m yet.
func (e *evaluation) list(m *mix, n *node, name string) []result {
	r := e.eval(n)
	m.add(r.v)
	m.hasID = m.hasID || r.hasID
	if r.v.Kind() == value.List {
		return r.parts()
	}
	if r.v.Kind() != value.Unknown {
		m.add(e.bad(n, "", words.WantsList.With(name, show(r.v))).v)
	}
	return nil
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
	if !r.v.IsScalar() || r.v.Reveal() == "" || r.v.Sensitive() {
		e.fail(n, "", words.ExportNameNoText.With(show(r.v)))
		return ""
	}
	return r.v.Reveal()
}

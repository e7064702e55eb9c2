package template

import (
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// in continues an evaluation in the parent or in a nested stack.
func (e *evaluation) in(other *bound) *evaluation {
	return &evaluation{bound: other, facts: e.facts, problems: e.problems, asked: e.asked, lenient: e.lenient, optional: e.optional}
}

// argumentText evaluates and checks what the parent passes for a parameter.
func (e *evaluation) argumentText(p *parameter) result {
	outer, arg := e.in(e.parent), e.args[p.Name]
	var m mix
	r := outer.resolved(outer.eval(arg))
	text := outer.scalar(&m, r, "a parameter of a nested stack")
	if !m.unknown && !r.v.HasReference() {
		checked := *p
		checked.NoEcho = p.NoEcho || m.sensitive
		if wrong, hint := checked.check(text); wrong != "" {
			return outer.bad(arg, hint, words.BadValue.With(wrong))
		}
	}
	return result{v: m.joined(text, []result{r}, ""), isID: r.isID}
}

// argument is Ref of a parameter that the parent passes.
func (e *evaluation) argument(n *node) result {
	p := e.paramByName[n.text]
	r := e.argumentText(p)
	r.at = n
	if r.v.Kind() == value.Unknown {
		if (n.cond && !e.lenient || p.fromSSM()) && e.tooLate(n, p.Name, r.v) {
			r.v = value.Wait()
		}
		if p.NoEcho || p.IsList() || p.fromSSM() { // the text is a secret, or not what Ref gives
			r.v = r.v.WithoutParts()
		}
		return r
	}
	secret := r.v.Sensitive()
	if p.fromSSM() {
		r = e.parameter(n, r.v)
	} else {
		r.v = p.value(r.v.Reveal())
	}
	if secret {
		return r.secret()
	}
	return r
}

// nestedFact is Ref or GetAtt of a nested stack.
func (e *evaluation) nestedFact(n *node) result {
	child := e.children[n.text]
	if child == nil {
		return result{v: value.Wait(e.prefix + n.source()), at: n}
	}
	if n.attr == "" {
		return result{v: child.bound.pseudo["AWS::StackId"], at: n}
	}
	var names []string
	for _, o := range child.Outputs {
		if names = append(names, "Outputs."+o.Name); n.attr == "Outputs."+o.Name {
			return e.nestedOutput(n, o)
		}
	}
	if child.bound.open || e.optional && child.bound.root.get("Outputs").get(strings.TrimPrefix(n.attr, "Outputs.")) != nil {
		return result{v: value.Wait(e.prefix + n.source()), at: n}
	}
	return e.bad(n, didYouMean(n.attr, names), words.NestedNoOutput.With(n.text, quote(n.attr)))
}

// awaited returns a resource that v waits for, or "".
func (b *bound) awaited(v value.Value) string {
	for _, source := range v.Waits() {
		id, _, _ := strings.Cut(source, ".")
		for at := b; at != nil; at = at.parent {
			if rest, ok := strings.CutPrefix(id, at.prefix); ok && at.declares(rest) {
				return id
			}
		}
	}
	return ""
}

func (b *bound) declares(id string) bool {
	if stack, rest, nested := strings.Cut(id, "/"); nested {
		return b.children[stack] != nil && b.children[stack].bound.declares(rest)
	}
	return b.byID[id] != nil && b.byID[id].typ != stackType
}

// tooLate refuses a value that shapes the plan and comes from a resource.
func (e *evaluation) tooLate(n *node, what string, v value.Value) bool {
	id := e.awaited(v)
	if id != "" {
		e.fail(n, words.HintPlainValue, words.NestedLate.With(what, id))
	}
	return id != ""
}

// comparesIDWithEmpty recognizes the usual test for an optional parameter. It is false for a resource's ID, even before the create.
func (e *evaluation) comparesIDWithEmpty(equals *node) bool {
	for i, ref := range equals.items {
		other := equals.items[1-i]
		if p := e.paramByName[ref.text]; ref.op == opRef && p != nil && e.args[p.Name] != nil && other.isText() && other.text == "" {
			return e.argumentText(p).isID
		}
	}
	return false
}

package template

import (
	"maps"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// This file passes values between a parent and its nested stacks. For example, the parent passes P: !Ref Orders (an
// "argument"). A !Ref P in the nested template evaluates that argument in the parent, and so waits for the table
// Orders.
//
// CloudFormation reads a nested template only after Orders exists, but Reclaim plans everything first. So a value that
// shapes the plan, such as a condition or an export's name, cannot wait. If the template states the table's TableName,
// that name is used (earlyArgumentText). Otherwise the template is refused (tooLate).

// in continues an evaluation in the parent or in a nested stack.
func (e *evaluation) in(other *bound) *evaluation {
	return &evaluation{bound: other, attributes: e.attributes, problems: e.problems, asked: e.asked, lenient: e.lenient,
		optional: e.optional, statedNames: e.statedNames, naming: e.naming, comparedWith: e.comparedWith,
		countsText: e.countsText}
}

// argumentText evaluates and checks what the parent passes for a parameter.
func (e *evaluation) argumentText(p *parameter) result {
	outer := e.in(e.parent)
	arg := e.args[p.Name]
	var m mix
	r := outer.resolved(outer.eval(arg))
	text := outer.scalar(&m, r, "a parameter of a nested stack")
	if !m.unknown && !r.v.HasReference() {
		text = trimmed(text)
		checked := *p
		checked.NoEcho = p.NoEcho || m.sensitive
		if wrong, hint := checked.check(text); wrong != "" {
			return outer.bad(arg, hint, words.BadValue.With(wrong))
		}
	}
	return result{v: m.joined(text, []result{r}, ""), hasID: r.hasID}
}

// earlyArgumentText is argumentText for a value that is needed before the deploy, so it uses the names that the
// template states. The name of an SSM parameter is an exception, because the deploy may change the parameter's value.
func (e *evaluation) earlyArgumentText(p *parameter) result {
	early := e.in(e.bound)
	early.statedNames = !p.FromSSM()
	return early.argumentText(p)
}

// argument is Ref of a parameter that the parent passes.
func (e *evaluation) argument(n *node) result {
	p := e.paramByName[n.text]
	neededToPlan := (n.constant && !e.lenient) || p.FromSSM()
	var r result
	if neededToPlan {
		r = e.earlyArgumentText(p)
	} else {
		r = e.argumentText(p)
	}
	r.at = n
	if r.v.Kind() == value.Unknown {
		if neededToPlan && e.tooLate(n, p.Name, r.v, words.HintPlainValue) {
			r.v = value.Wait()
		}
		// A reference to a secret is not secret itself, and it shows which live values must be masked.
		isSecret := p.NoEcho && !r.v.AwaitsReference()
		if isSecret || p.IsList() || p.FromSSM() { // the text is a secret, or not what Ref gives
			r.v = r.v.WithoutParts()
		}
		if p.FromSSM() && e.comparedWith != "" { // The ID names an SSM parameter, which can have any value but "".
			r.hasID = false
		}
		return r
	}
	secret := r.v.Sensitive()
	if p.FromSSM() {
		r = e.parameter(n, r.v)
	} else {
		r.v = p.value(r.v.Reveal())
	}
	if secret {
		return r.secret()
	}
	return r
}

// nestedAttribute is Ref or GetAtt of a nested stack.
func (e *evaluation) nestedAttribute(n *node) result {
	child := e.children[n.text]
	if child == nil {
		return result{v: value.Wait(e.prefix + n.source()), at: n}
	}
	if n.attr == "" {
		return result{v: child.bound.pseudo["AWS::StackId"], at: n}
	}
	var names []string
	for _, o := range child.Outputs {
		names = append(names, "Outputs."+o.Name)
		if n.attr == "Outputs."+o.Name {
			return e.nestedOutput(n, o)
		}
	}
	// The output may still come from a part that is not read yet, or exist once the missing parameters are given.
	declared := child.bound.root.get("Outputs").get(strings.TrimPrefix(n.attr, "Outputs.")) != nil
	if child.bound.open || (e.optional && declared) {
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
func (e *evaluation) tooLate(n *node, what string, v value.Value, hint string) bool {
	id := e.awaited(v)
	if id == "" {
		return false
	}
	before := len(*e.problems)
	e.fail(n, hint, words.NestedLate.With(what, id))
	if len(*e.problems) > before { // A full list takes no more.
		(*e.problems)[before].Awaited = id
	}
	return true
}

// awaitedStacks returns the nested stacks that a resource waits for, directly or through other resources.
// Each comes with the reference or DependsOn by which the wait begins.
func (b *binder) awaitedStacks(d *declared, memo map[string]map[string]*node) map[string]*node {
	if stacks, known := memo[d.id]; known {
		return stacks
	}
	memo[d.id] = nil // ends a cycle, which the graph reports
	e := &evaluation{bound: b.bound, problems: &Problems{}, needs: b.explicit(d)}
	if !d.badProps {
		e.properties(&Resource{declared: d})
	}
	stacks := map[string]*node{}
	for id, at := range e.needs {
		needed := b.Template.byID[id]
		if needed.typ == stackType && !needed.badProps {
			stacks[id] = at
		}
		for further := range b.awaitedStacks(needed, memo) {
			stacks[further] = at
		}
	}
	memo[d.id] = stacks
	return stacks
}

// exportsBefore returns the exports that exist before a nested stack starts, by name: those of the stacks that it or a parent waits for.
// It imports them straight from their resources, so one run can create both.
func (b *binder) exportsBefore(awaited map[string]*node) map[string]OutputDef {
	exports := map[string]OutputDef{}
	maps.Copy(exports, b.exports)
	e := &evaluation{bound: b.bound, problems: &Problems{}}
	for id := range awaited {
		sibling := b.children[id]
		if sibling == nil {
			continue
		}
		for _, o := range sibling.Outputs {
			if o.export == nil || o.optional {
				continue
			}
			if name := e.in(o.bound).exportName(o.export); name != "" {
				exports[name] = o
			}
		}
	}
	return exports
}

// nestedOutput evaluates an output of another nested stack for the reference n.
func (e *evaluation) nestedOutput(n *node, o OutputDef) result {
	r := e.in(o.bound).eval(o.value)
	return result{v: r.value(), at: n, hasID: r.hasID}
}

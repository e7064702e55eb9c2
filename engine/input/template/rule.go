package template

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// rule is one entry of the Rules section.
type rule struct {
	name       string
	node, when *node // when is nil without a condition
	assertions []assertion
}

type assertion struct {
	holds *node
	text  string
}

func (p *parser) rule(n *node) *rule {
	r := &rule{name: n.key, node: n}
	if !p.isMap(n, "a rule") {
		return r
	}
	p.members(n, map[string]string{"RuleCondition": "", "Assertions": ""}, "a rule")
	r.when = n.get("RuleCondition")
	if r.when != nil {
		p.compile(r.when, inRule)
		p.wantConditions([]*node{r.when}, "RuleCondition")
	}
	list := n.get("Assertions")
	if list == nil || !list.isList() {
		p.fail(n, words.HintAssertions, words.RuleWithoutAssertions.With())
		return r
	}
	for _, a := range list.items {
		holds := a.get("Assert")
		if holds == nil {
			p.fail(a, words.HintAssert, words.AssertionWithoutAssert.With())
			continue
		}
		p.compile(holds, inRule)
		p.wantConditions([]*node{holds}, "Assert")
		r.assertions = append(r.assertions, assertion{holds, p.text(a, "AssertDescription")})
	}
	return r
}

// unchecked compiles rule functions that would need EC2 calls.
func unchecked(name string) func(*parser, *node, *node, context) {
	return func(_ *parser, n, _ *node, _ context) { n.unread(name) }
}

func (p *parser) contains(n, arg *node, in context) {
	if a := p.args(n, arg, in, "Fn::Contains", 2, 2, "a list and a value"); a != nil {
		n.become(opContains, a...)
	}
}

func (p *parser) eachMemberIn(n, arg *node, in context) {
	if a := p.args(n, arg, in, "Fn::EachMemberIn", 2, 2, "two lists"); a != nil {
		n.become(opEachIn, a...)
	}
}

func (p *parser) eachMemberEquals(n, arg *node, in context) {
	if a := p.args(n, arg, in, "Fn::EachMemberEquals", 2, 2, "a list and a value"); a != nil {
		n.become(opEachIs, a...)
	}
}

// members decides the functions that compare the members of lists.
func (e *evaluation) members(n *node) value.Value {
	var m mix
	list := e.list(&m, n.items[0], "a rule")
	other := e.eval(n.items[1]).value()
	if other.HasUnknown() {
		m.add(value.Wait(other.Waits()...))
	}
	m.sensitive = m.sensitive || other.HasSensitive()
	is := func(r result) bool { return same(r.v, other) }
	in := func(r result) bool {
		return slices.ContainsFunc(other.Items(), func(o value.Value) bool { return same(r.v, o) })
	}
	for _, item := range list {
		m.add(item.v)
	}
	switch n.op {
	case opContains:
		return m.apply(value.Of(slices.ContainsFunc(list, is)))
	case opEachIs:
		return m.apply(value.Of(!slices.ContainsFunc(list, func(r result) bool { return !is(r) })))
	default:
		return m.apply(value.Of(!slices.ContainsFunc(list, func(r result) bool { return !in(r) })))
	}
}

// rules checks the parameters against the rules, and notes those that cannot be checked.
func (b *binder) rules(g *Graph) {
	for _, r := range b.Template.rules {
		e := b.evaluation()
		e.lenient = true
		before := len(b.problems)
		when := value.Of(true)
		if r.when != nil {
			when = e.decide(r.when)
		}
		open := when.Kind() == value.Unknown
		for _, a := range r.assertions {
			if isFalse(when) {
				break
			}
			switch v := e.decide(a.holds); {
			case v.Kind() == value.Unknown:
				open = true
			case isFalse(v) && when.IsTrue():
				b.fail(a.holds, words.HintOtherParameters, words.RuleBroken.With(r.name, quote(a.text)))
			}
		}
		if open && len(b.problems) == before {
			g.Notices = append(g.Notices, r.node.notice("", b.notChecked(r)))
		}
	}
}

// notChecked says why a rule was not checked.
func (b *binder) notChecked(r *rule) words.Message {
	_, asked := b.answers[resource.Lookup{Kind: resource.LookupParameter, Name: b.params[BootstrapParameter].Reveal()}]
	if asked && r.name == "CheckBootstrapVersion" {
		return words.NoBootstrap.With()
	}
	return words.RuleNotChecked.With(r.name)
}

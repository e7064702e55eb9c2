package template

import (
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
)

// subName matches a name between ${ and }.
var subName = lazy.Regexp(`^[A-Za-z0-9_:.]+$`)

// sub compiles Fn::Sub into the parts that are joined: literals, references and the variables' values.
func (p *parser) sub(n, arg *node, in context) {
	text := arg
	var vars *node
	if arg.isListOf(2) {
		text = arg.items[0]
		vars = arg.items[1]
	}
	if !text.isText() || (vars != nil && !vars.isObject()) {
		p.fail(n, "", words.SubArguments.With(describe(arg)))
		return
	}
	if vars != nil {
		for _, v := range vars.items {
			p.compile(v, in)
		}
	}
	parts := p.subParts(n, text, vars, in)
	n.op = opSub
	n.kind = 0
	n.text = ""
	n.items = parts
}

// subParts cuts the text of an Fn::Sub at its variables. ${!Name} stands for the literal ${Name}.
func (p *parser) subParts(n, text, vars *node, in context) []*node {
	var parts []*node
	part := func(o op, s string) *node {
		m := &node{op: o, kind: value.String, text: s, line: text.line, col: text.col, up: n, secret: text.secret}
		parts = append(parts, m)
		return m
	}
	rest := text.text
	for {
		before, after, ok := strings.Cut(rest, "${")
		name, next, closed := strings.Cut(after, "}")
		name = strings.TrimSpace(name)
		if !ok || !closed {
			break
		}
		if before != "" {
			part(opLiteral, before)
		}
		rest = next
		switch v := vars.get(name); {
		case strings.HasPrefix(name, "!"):
			part(opLiteral, "${"+name[1:]+"}")
		case v != nil:
			parts = append(parts, v)
		case !subName().MatchString(name):
			p.fail(text, words.HintLiteralSub, words.SubName.With(quote("${"+name+"}")))
		default:
			id, attr, dotted := strings.Cut(name, ".")
			m := part(opRef, id)
			if dotted {
				m.op = opGetAtt
				m.attr = attr
			}
			p.refTo(m, in)
		}
	}
	if rest != "" || len(parts) == 0 {
		part(opLiteral, rest)
	}
	return parts
}

func (e *evaluation) sub(n *node) result {
	var m mix
	var b strings.Builder
	computed := map[*node]result{} // a variable may be used many times, and be an Fn::Sub itself
	parts := make([]result, 0, len(n.items))
	for _, part := range n.items {
		r, ok := computed[part]
		if !ok {
			r = e.eval(part)
			computed[part] = r
		}
		if r.v.Kind() == value.Unknown {
			e.lateName(b.String(), r)
		}
		parts = append(parts, r)
		b.WriteString(e.scalar(&m, r, "Fn::Sub"))
		if b.Len() > maxText {
			return e.tooLong(n)
		}
	}
	return result{v: m.joined(b.String(), parts, ""), at: n, hasID: m.keepsID()}
}

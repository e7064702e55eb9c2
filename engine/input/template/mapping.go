package template

import (
	"fmt"

	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

func (p *parser) findInMap(n, arg *node, in context) {
	if arg.tag == "" && arg.op == opList && len(arg.items) == 4 {
		or := arg.items[3].get("DefaultValue")
		if or == nil || len(arg.items[3].items) != 1 {
			p.fail(arg.items[3], "Write DefaultValue: …", words.FindInMapDefault.With())
			return
		}
		arg.items[3] = or
	}
	if a := p.args(n, arg, in, "Fn::FindInMap", 3, 4, "a mapping, two keys and perhaps a default"); a != nil {
		n.become(opFindInMap, a...)
		p.refs = append(p.refs, n)
	}
}

func (e *evaluation) findInMap(n *node) result {
	var m mix
	keys := e.scalars(&m, n.items[:3], "Fn::FindInMap")
	if m.unknown {
		if len(n.items) == 4 { // the default may be used, so what it refers to is a dependency
			(&evaluation{bound: e.bound, facts: e.facts, needs: e.needs, problems: &Problems{}}).eval(n.items[3])
		}
		return result{v: m.apply(value.Value{}), at: n}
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

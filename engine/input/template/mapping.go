package template

import (
	"fmt"

	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

func (p *parser) findInMap(n, arg *node, in context) {
	if arg.isListOf(4) {
		fallback := arg.items[3].get("DefaultValue")
		if fallback == nil || len(arg.items[3].items) != 1 {
			p.fail(arg.items[3], "Write DefaultValue: …", words.FindInMapDefault.With())
			return
		}
		arg.items[3] = fallback
	}
	if a := p.args(n, arg, in, "Fn::FindInMap", 3, 4, "a mapping, two keys and perhaps a default"); a != nil {
		n.become(opFindInMap, a...)
		p.refs = append(p.refs, n)
	}
}

// hasDefault reports whether a compiled Fn::FindInMap has a DefaultValue.
func hasDefault(findInMap *node) bool { return len(findInMap.items) == 4 }

func (e *evaluation) findInMap(n *node) result {
	var m mix
	keys := e.scalars(&m, n.items[:3], "Fn::FindInMap")
	if m.unknown {
		if hasDefault(n) { // the default may be used, so what it refers to is a dependency
			(&evaluation{bound: e.bound, attributes: e.attributes, needs: e.needs, problems: &Problems{}}).eval(n.items[3])
		}
		return result{v: m.apply(value.Value{}), at: n}
	}
	found := e.mappings[keys[0]]
	checkedByName := n.items[0].isText() && !hasDefault(n) // see checkMapping
	if found == nil && (checkedByName || e.open) {         // reported already, or not read yet
		return result{v: value.Wait(), at: n}
	}
	for _, k := range keys[1:] {
		found = found.get(k)
	}
	if found == nil && hasDefault(n) {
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

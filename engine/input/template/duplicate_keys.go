package template

import (
	"bytes"

	"reclaim/engine/words"
)

// dropRepeated keeps the last member of each key, as CloudFormation does.
func (p *parser) dropRepeated(n *node) {
	last := make(map[string]int, len(n.items))
	for i, m := range n.items {
		if at, ok := last[m.key]; ok {
			p.reportRepeatedKey(n.items[at], m)
		}
		last[m.key] = i
	}
	if len(last) < len(n.items) {
		kept := make([]*node, 0, len(last))
		for i, m := range n.items {
			if last[m.key] == i {
				kept = append(kept, m)
			}
		}
		n.items = kept
	}
}

// reportRepeatedKey reports the second use of a key. That is normally a notice, but two different resources with one logical ID fail the
// template. The first would be dropped, so the deploy would lack it, or delete it if it exists.
func (p *parser) reportRepeatedKey(first, second *node) {
	if isSection(second.up) && second.up.key == "Resources" && !sameContent(first, second) {
		p.failKey(second, words.HintRenameOne, words.ResourceTwice.With(quote(second.key), first.keyLine))
		return
	}
	notice := second.notice("", words.KeyTwice.With(quote(second.key), second.keyLine, first.keyLine))
	notice.repeatsKey = true
	notice.file = p.path
	p.notices = append(p.notices, notice)
}

// sameContent reports whether two nodes are the same when written as JSON, so that layout and comments do not count.
func sameContent(a, b *node) bool {
	var x, y bytes.Buffer
	a.writeJSON(&x)
	b.writeJSON(&y)
	return bytes.Equal(x.Bytes(), y.Bytes())
}

// repeatedKeys returns the notices of repeated keys as problems. A failed Bind lists them, because they may cause the other problems.
func (t *Template) repeatedKeys() (out Problems) {
	for _, n := range t.notices {
		if n.repeatsKey {
			out = append(out, Problem{File: n.file, Line: n.Line, Col: n.Col, Code: n.Code, Text: n.String(), Hint: words.HintKeepOne,
				Kind: RepeatedKey})
		}
	}
	return out
}

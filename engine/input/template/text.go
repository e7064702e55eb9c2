package template

import (
	"encoding/base64"
	"strconv"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

func (p *parser) join(n, arg *node, in context) {
	if a := p.args(n, arg, in, "Fn::Join", 2, 2, "a delimiter and a list"); a != nil {
		p.literalText(a[0], "the delimiter of Fn::Join")
		p.wantList(a[1], "Fn::Join")
		n.become(opJoin, a...)
	}
}

func (p *parser) selectItem(n, arg *node, in context) {
	if a := p.args(n, arg, in, "Fn::Select", 2, 2, "an index and a list"); a != nil {
		p.wantList(a[1], "Fn::Select")
		n.become(opSelect, a...)
	}
}

func (p *parser) split(n, arg *node, in context) {
	if a := p.args(n, arg, in, "Fn::Split", 2, 2, "a delimiter and a string"); a != nil {
		p.literalText(a[0], "the delimiter of Fn::Split")
		if a[0].isText() && a[0].text == "" {
			p.fail(a[0], words.HintDelimiter, words.EmptyDelimiter.With())
		}
		n.become(opSplit, a...)
	}
}

func (p *parser) literalText(n *node, what string) {
	if !n.isText() {
		p.fail(n, "", words.WantsPlainText.With(what))
	}
}

// wantList refuses an expression that cannot give a list.
func (p *parser) wantList(n *node, name string) {
	switch n.op {
	case opLiteral, opObject, opJoin, opSub, opBase64, opImport, opLength, opToJSON:
		p.fail(n, "", words.WantsList.With(name, n.what()))
	}
}

func (p *parser) base64(n, arg *node, in context) {
	p.compile(arg, in)
	n.become(opBase64, arg)
}

// maxText bounds a text that a function builds, in bytes. It is twice what CloudFormation allows for a whole template.
const maxText = 2 << 20

func (e *evaluation) tooLong(n *node) result {
	return e.bad(n, words.HintLongText, words.TextTooLong.With(maxText>>20))
}

func (e *evaluation) join(n *node) result {
	var m mix
	delimiter := e.scalar(&m, e.eval(n.items[0]), "Fn::Join")
	var texts []string
	length := -len(delimiter)
	items := e.list(&m, n.items[1], "Fn::Join")
	for _, item := range items {
		if item.v.Kind() == value.Unknown {
			e.lateName(strings.Join(texts, delimiter)+delimiter, item)
		}
		text := e.scalar(&m, item, "Fn::Join")
		texts = append(texts, text)
		length += len(delimiter) + len(text)
		if length > maxText {
			return e.tooLong(n)
		}
	}
	return result{v: m.joined(strings.Join(texts, delimiter), items, delimiter), at: n, hasID: m.keepsID()}
}

func (e *evaluation) split(n *node) result {
	var m mix
	delimiter := e.scalar(&m, e.eval(n.items[0]), "Fn::Split")
	source := e.scalar(&m, e.eval(n.items[1]), "Fn::Split")
	return result{v: m.apply(value.Of(strings.Split(source, delimiter))), at: n, hasID: m.keepsID()}
}

func (e *evaluation) base64(n *node) result {
	var m mix
	plain := e.eval(n.items[0])
	text := e.scalar(&m, plain, "Fn::Base64")
	if m.unknown { // a reviewer wants to read the script, so its parts are not encoded
		return result{v: m.outlined(plain.pieces()), at: n}
	}
	if base64.StdEncoding.EncodedLen(len(text)) > maxText {
		return e.tooLong(n)
	}
	return result{v: m.apply(value.Of(base64.StdEncoding.EncodeToString([]byte(text)))), at: n}
}

func (e *evaluation) selectItem(n *node) result {
	var m mix
	at := e.eval(n.items[0])
	index := e.scalar(&m, at, "Fn::Select")
	items := e.list(&m, n.items[1], "Fn::Select")
	if m.unknown {
		return result{v: m.apply(value.Value{}), at: n}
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
		return result{v: m.apply(value.Value{}), at: n}
	case m.sensitive:
		return items[i].secret()
	default:
		return items[i]
	}
}

package template

import (
	"bytes"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// jsonReader reads JSON with the place of every value. Columns count characters.
type jsonReader struct {
	*parser
	src       []byte
	dec       *jsontext.Decoder
	off       int   // the offset of the present place
	line, col int32 // the same place, as a person counts
}

func (p *parser) readJSON(src []byte) *node {
	if !utf8.Valid(src) { // the decoder would silently replace such bytes with U+FFFD
		at := 0
		for c, n := utf8.DecodeRune(src); c != utf8.RuneError || n != 1; c, n = utf8.DecodeRune(src[at:]) {
			at += n
		}
		line := src[bytes.LastIndexByte(src[:at], '\n')+1 : at]
		p.failAt(1+bytes.Count(src[:at], []byte("\n")), 1+utf8.RuneCount(line), "", words.HintSaveAsUTF8, words.NotUTF8.With())
		return nil
	}
	// The parser reports a duplicate name itself. Half a surrogate pair, such as "\ud800", becomes U+FFFD.
	dec := jsontext.NewDecoder(bytes.NewReader(src), jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
	r := &jsonReader{parser: p, src: src, dec: dec, line: 1, col: 1}
	n := &node{}
	err := r.fill(n, 0)
	if err == nil {
		if _, more := r.token(); !errors.Is(more, io.EOF) {
			err = errors.New("something follows the end of the template")
		}
	}
	if err != nil {
		r.syntax(err)
		return nil
	}
	return n
}

// syntax records an error at the place, or further on where the decoder says so.
func (r *jsonReader) syntax(err error) {
	if s, ok := errors.AsType[*jsontext.SyntacticError](err); ok {
		r.advance(int(s.ByteOffset))
		err = s.Err
	}
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		r.advance(len(r.src))
		err = errors.New("the file ends in the middle of a value")
	}
	if space, ok := OddSpace(r.src[r.off:]); ok {
		r.failAt(int(r.line), int(r.col), "", words.HintPlainSpaces, words.OddSpaceInJSON.With(space))
		return
	}
	r.failAt(int(r.line), int(r.col), "", words.HintSyntax, words.NotJSON.With(printable(err.Error())))
}

// advance moves the place forward to an offset.
func (r *jsonReader) advance(to int) {
	to = min(to, len(r.src))
	for r.off < to {
		c, size := utf8.DecodeRune(r.src[r.off:])
		r.off += size
		if c == '\n' {
			r.line++
			r.col = 1
		} else {
			r.col++
		}
	}
}

// token returns the next token; the place is then its first byte.
func (r *jsonReader) token() (jsontext.Token, error) {
	at := r.blank(int(r.dec.InputOffset()))
	if at < len(r.src) && (r.src[at] == ',' || r.src[at] == ':') {
		at = r.blank(at + 1)
	}
	r.advance(at)
	return r.dec.ReadToken()
}

// blank skips white space and returns the next offset.
func (r *jsonReader) blank(at int) int {
	for at < len(r.src) && strings.IndexByte(" \t\r\n", r.src[at]) >= 0 {
		at++
	}
	return at
}

// fill reads the next value into n, whose parent is set.
func (r *jsonReader) fill(n *node, depth int) error {
	t, err := r.token()
	if err != nil {
		return err
	}
	n.line = r.line
	n.col = r.col
	if depth > maxDepth {
		return fmt.Errorf("nested more than %d levels deep", maxDepth)
	}
	switch t.Kind() {
	case jsontext.KindBeginArray:
		return r.list(n, depth)
	case jsontext.KindBeginObject:
		return r.members(n, depth)
	case jsontext.KindString:
		n.kind = value.String
		n.text = t.String()
	case jsontext.KindNumber:
		n.kind = value.Number
		n.text = t.String() // as it is written
	case jsontext.KindTrue, jsontext.KindFalse:
		n.kind = value.Bool
		n.text = t.String()
	default:
		n.kind = value.Null
	}
	return nil
}

func (r *jsonReader) list(n *node, depth int) error {
	n.op = opList
	for r.dec.PeekKind() != jsontext.KindEndArray {
		m := &node{up: n}
		n.items = append(n.items, m)
		if err := r.fill(m, depth+1); err != nil {
			return err
		}
	}
	_, err := r.dec.ReadToken()
	return err
}

func (r *jsonReader) members(n *node, depth int) error {
	n.op = opObject
	for r.dec.PeekKind() != jsontext.KindEndObject {
		t, err := r.token()
		if err != nil {
			return err
		}
		m := &node{up: n, key: t.String(), keyLine: r.line, keyCol: r.col}
		n.items = append(n.items, m)
		if err := r.fill(m, depth+1); err != nil {
			return err
		}
	}
	if _, err := r.dec.ReadToken(); err != nil {
		return err
	}
	r.object(n)
	return nil
}

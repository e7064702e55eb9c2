package value

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"strings"
)

// String shows v as compact JSON; sensitive parts as (sensitive), unknown ones as (known after X).
func (v Value) String() string {
	var b bytes.Buffer
	v.show(&b)
	return b.String()
}

// GoString and Format keep %#v and %+v from reaching into the text of a sensitive value.
func (v Value) GoString() string { return v.String() }

// Format implements fmt.Formatter for every verb.
func (v Value) Format(f fmt.State, _ rune) { io.WriteString(f, v.String()) }

func (v Value) show(b *bytes.Buffer) {
	switch {
	case v.sensitive:
		b.WriteString("(sensitive)")
	case v.kind == Absent:
		b.WriteString("-")
	case v.kind == Unknown:
		b.WriteString("(known after " + strings.Join(v.refs(), ", ") + ")")
	case v.kind == List:
		b.WriteByte('[')
		for i, e := range v.Items() {
			if i > 0 {
				b.WriteByte(',')
			}
			e.show(b)
		}
		b.WriteByte(']')
	case v.kind == Object:
		b.WriteByte('{')
		for i, k := range v.Fields().Keys() {
			if i > 0 {
				b.WriteByte(',')
			}
			b.Write(mustSucceed(json.Marshal(k)))
			b.WriteByte(':')
			v.Fields()[k].show(b)
		}
		b.WriteByte('}')
	default:
		b.Write(appendJSON(nil, v))
	}
}

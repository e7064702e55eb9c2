package record

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// printer appends JSON. It omits empty optional members.
type printer struct {
	b   []byte
	err error
}

// name begins a member, and opens the object if this is its first.
func (p *printer) name(name string) {
	switch n := len(p.b); {
	case n == 0 || p.b[n-1] == ':' || p.b[n-1] == '[' || p.b[n-1] == ',':
		p.b = append(p.b, '{')
	case p.b[n-1] != '{':
		p.b = append(p.b, ',')
	}
	p.b = append(append(append(p.b, '"'), name...), '"', ':')
}

func (p *printer) end() { p.b = append(p.b, '}') }

func (p *printer) text(name, text string) {
	p.name(name)
	p.str(text)
}

func (p *printer) optional(name, text string) {
	if text != "" {
		p.text(name, text)
	}
}

func (p *printer) integer(name string, n int64) {
	p.name(name)
	p.b = strconv.AppendInt(p.b, n, 10)
}

func (p *printer) unsigned(name string, n uint64) {
	p.name(name)
	p.b = strconv.AppendUint(p.b, n, 10)
}

func (p *printer) boolean(name string, is bool) {
	p.name(name)
	p.b = strconv.AppendBool(p.b, is)
}

func (p *printer) flag(name string, is bool) {
	if is {
		p.boolean(name, true)
	}
}

func (p *printer) time(name string, t time.Time) {
	p.name(name)
	b, err := t.AppendText(append(p.b, '"'))
	if err != nil {
		p.raw(nil, fmt.Errorf("%s: %w", name, err))
		return
	}
	p.b = append(b, '"')
}

func (p *printer) optionalTime(name string, t time.Time) {
	if !t.IsZero() {
		p.time(name, t)
	}
}

func (p *printer) key(name string, k resource.Key) {
	if len(k) == 0 {
		return
	}
	p.name(name)
	members := p.begin()
	names := slices.AppendSeq(make([]string, 0, 4), maps.Keys(k))
	slices.Sort(names)
	for _, name := range names {
		members(name)
		p.str(k[name])
	}
	p.end()
}

// Size returns how many bytes values take in a record.
func Size(m value.Map) (int, error) {
	var p printer
	p.object(m)
	return len(p.b), p.err
}

func (p *printer) values(name string, m value.Map) {
	p.name(name)
	p.object(m)
}

func (p *printer) optionalValues(name string, m value.Map) {
	if len(m) > 0 {
		p.values(name, m)
	}
}

func (p *printer) object(m value.Map) {
	if m == nil {
		p.b = append(p.b, "null"...)
		return
	}
	members := p.begin()
	for _, name := range m.Keys() {
		members(name)
		if v := m[name]; v.Kind() == value.String && !v.Sensitive() {
			p.str(v.Reveal())
		} else {
			p.raw(v.MarshalJSON())
		}
	}
	p.end()
}

// begin opens an object with arbitrary member names.
func (p *printer) begin() (member func(name string)) {
	p.b = append(p.b, '{')
	first := len(p.b)
	return func(name string) {
		if len(p.b) > first {
			p.b = append(p.b, ',')
		}
		p.str(name)
		p.b = append(p.b, ':')
	}
}

// each writes an array, calling one for each item.
func each[V any](p *printer, all []V, one func(V)) {
	if all == nil {
		p.b = append(p.b, "null"...)
		return
	}
	p.b = append(p.b, '[')
	for i, v := range all {
		if i > 0 {
			p.b = append(p.b, ',')
		}
		one(v)
	}
	p.b = append(p.b, ']')
}

func (p *printer) str(s string) { p.b = value.AppendText(p.b, s) }

func (p *printer) raw(b []byte, err error) {
	p.b = append(p.b, b...)
	if p.err == nil {
		p.err = err
	}
}

package models

import (
	"crypto/rand"
	"regexp"
	"strconv"
	"strings"
	"time"
	"uuid"

	"reclaim/providers/aws/registry"
)

// Place is where and when an object is created.
type Place struct {
	Account, Region string
	Now             time.Time
	Next            func(series string) int // counts from 1
}

// Complete adds to the model of a new object what its service assigns and fills in.
func Complete(t *registry.Type, model map[string]any, p Place) {
	m := maker{Place: p, t: t, model: model, habits: Of(t.Name), busy: map[string]bool{}}
	m.fill()
	m.split()
	for _, path := range t.Identifier {
		if Get(model, path) == nil && !m.assigned(path) {
			m.set(path, m.newName(path))
		}
	}
	m.lower() // before an ARN is made of a name
	for _, made := range m.habits.Made {
		m.need(made.Name)
	}
	for _, path := range t.ReadOnly {
		if !strings.Contains(path, "*") {
			m.need(path)
		} else {
			m.inItems(path)
		}
	}
	m.applyFlags()
	m.normalize()
}

// Renew restores the defaults of an updated model, and gives it its next revision.
func Renew(t *registry.Type, model map[string]any, p Place) {
	m := maker{Place: p, t: t, model: model, habits: Of(t.Name), busy: map[string]bool{}}
	m.fill()
	m.lower()
	for _, path := range m.habits.Renewed {
		remove(model, path)
		m.need(path)
	}
	m.applyFlags()
	m.normalize()
}

type maker struct {
	Place
	t      *registry.Type
	model  map[string]any
	habits *Habits
	busy   map[string]bool // in progress; stops a form that refers to itself
}

// fill sets the defaults.
func (m *maker) fill() {
	for _, f := range m.habits.Filled {
		if Get(m.model, f.Name) == nil {
			m.set(f.Name, literal(m.t.Root.Field(strings.Split(f.Name, "/")...), m.expand(f.Value)))
		}
	}
	fillRecorded(m.t, m.model, m.Place)
	for _, name := range Keys(m.t.Root.Fields) {
		if d := m.t.Root.Fields[name].Default; d != nil && m.model[name] == nil {
			if v, err := Decode(`{"v":` + string(d) + `}`); err == nil && v["v"] != nil {
				m.model[name] = v["v"]
			}
		}
	}
}

// split fills in the properties that another property contains.
func (m *maker) split() {
	for _, split := range m.habits.Splits {
		names := split[1:]
		parts := strings.Split(Text(m.model, split[0]), "|")
		if len(parts) != len(names) {
			continue
		}
		for i, name := range names {
			m.set(name, parts[i])
		}
	}
}

// applyFlags makes or removes the properties that depend on a flag.
func (m *maker) applyFlags() {
	for _, only := range m.habits.OnlyIf {
		switch {
		case Text(m.model, only.Value) != "true":
			remove(m.model, only.Name)
		case Get(m.model, only.Name) == nil:
			m.generate(only.Name)
		}
	}
}

func (m *maker) lower() {
	for _, path := range m.habits.Lower {
		if s, ok := Get(m.model, path).(string); ok {
			m.set(path, strings.ToLower(s))
		}
	}
}

// normalize converts properties to the form that the service stores.
func (m *maker) normalize() {
	for _, dropped := range m.habits.Dropped {
		if Text(m.model, dropped.Name) == dropped.Value {
			remove(m.model, dropped.Name)
		}
	}
	for _, kept := range m.habits.Kept {
		head, _, _ := strings.Cut(kept.Value, "{")
		tail := kept.Value[strings.LastIndex(kept.Value, "}")+1:]
		v := Text(m.model, kept.Name)
		hasForm := strings.HasPrefix(v, head) && strings.HasSuffix(v, tail)
		if v != "" && !hasForm {
			m.set(kept.Name, m.expand(kept.Value))
		}
	}
}

// assigned reports whether the service alone gives a value to a property.
func (m *maker) assigned(path string) bool {
	for _, r := range m.t.ReadOnly {
		if r == path || strings.HasPrefix(path, r+"/") {
			return true
		}
	}
	return false
}

// need generates a property that has no value yet.
func (m *maker) need(path string) {
	if m.busy[path] || Get(m.model, path) != nil {
		return
	}
	m.busy[path] = true
	parts := strings.Split(path, "/")
	for depth := 1; depth < len(parts); depth++ {
		parent := strings.Join(parts[:depth], "/")
		if Get(m.model, parent) == nil && !m.allReadOnly(parent) {
			return // part of something that the caller did not ask for
		}
	}
	m.generate(path)
}

// generate gives a property a value in its known form, or else a plausible value.
func (m *maker) generate(path string) {
	parts := strings.Split(path, "/")
	property := m.t.Root.Field(parts...)
	for _, made := range m.habits.Made {
		if made.Name == path {
			m.set(path, literal(property, m.expand(made.Value)))
			return
		}
	}
	if v := m.invent(property, parts[len(parts)-1]); v != nil {
		m.set(path, v)
	}
}

// allReadOnly reports whether all fields of an object are read-only.
func (m *maker) allReadOnly(path string) bool {
	p := m.t.Root.Field(strings.Split(path, "/")...)
	if p == nil || len(p.Fields) == 0 {
		return false
	}
	for field := range p.Fields {
		if !m.assigned(path + "/" + field) {
			return false
		}
	}
	return true
}

// inItems gives every item of a list that the caller sent what the service assigns to it.
func (m *maker) inItems(path string) {
	parts := strings.Split(path, "/")
	property := m.t.Root.Field(parts...)
	each(m.model, parts, func(object map[string]any, key string) {
		if v := m.invent(property, key); object[key] == nil && v != nil {
			object[key] = v
		}
	})
}

func (m *maker) set(path string, value any) { Put(m.model, path, value) }

// Put sets a value, and makes the objects above it.
func Put(model map[string]any, path string, value any) {
	parts := strings.Split(path, "/")
	for _, key := range parts[:len(parts)-1] {
		next, ok := model[key].(map[string]any)
		if !ok {
			next = map[string]any{}
			model[key] = next
		}
		model = next
	}
	model[parts[len(parts)-1]] = value
}

// literal parses text as the property's type, and as an object where the property may be either.
func literal(p *registry.Property, value string) any {
	if p != nil && p.Kind&registry.Object != 0 {
		if object, err := Decode(value); err == nil {
			return object
		}
	}
	if p != nil && p.Kind&registry.String != 0 {
		return strings.TrimPrefix(value, `""`)
	}
	if v, err := Decode(`{"v":` + value + `}`); err == nil {
		return v["v"]
	}
	return value
}

// Value parses text as the type of a top-level property.
func Value(t *registry.Type, property, text string) any {
	return literal(t.Root.Fields[property], text)
}

var placeholders = regexp.MustCompile(`(/?)\{([/#]?)([A-Za-z][A-Za-z0-9]*)\}`)

// expand fills in a form's placeholders, which habits.txt lists.
func (m *maker) expand(form string) string {
	return placeholders.ReplaceAllStringFunc(form, func(placeholder string) string {
		parts := placeholders.FindStringSubmatch(placeholder)
		slash := parts[1]
		sign := parts[2]
		name := parts[3]
		text := m.placeholder(name)
		switch sign {
		case "/":
			text = lastPart(text)
		case "#":
			text = strconv.Itoa(m.Next(m.t.Name + " " + lastPart(text)))
		}
		return slash + strings.TrimPrefix(text, slash) // a name may begin with the slash before it
	})
}

// lastPart reduces an ARN to the name that it ends in.
func lastPart(text string) string { return text[strings.LastIndexAny(text, "/:")+1:] }

func (m *maker) placeholder(what string) string {
	switch what {
	case "account":
		return m.Account
	case "region":
		return m.Region
	case "now":
		return m.Now.UTC().Format("2006-01-02T15:04:05.000Z")
	case "uuid":
		return uuid.NewV4().String()
	case "ip":
		return "52." + random("123456789", 2) + "." + random("123456789", 2) + "." + random("123456789", 2)
	default:
		if n, err := strconv.Atoi(what[1:]); err == nil && alphabets[what[0]] != "" {
			return random(alphabets[what[0]], n)
		}
		m.need(what)
		return Text(m.model, what)
	}
}

var alphabets = map[byte]string{
	'x': "0123456789abcdef",
	'a': "abcdefghijklmnopqrstuvwxyz0123456789",
	'A': "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789",
	'n': "123456789",
	'm': "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789",
}

func random(alphabet string, n int) string {
	b := make([]byte, n)
	rand.Read(b) // never fails since Go 1.24
	for i := range b {
		b[i] = alphabet[int(b[i])%len(alphabet)]
	}
	return string(b)
}

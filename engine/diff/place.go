package diff

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// place is one position in all the values that are compared.
type place struct {
	path      value.Path
	f         *resource.Field
	immutable bool
	sensitive bool // an outer field is sensitive, or a neighbour that could be this one
	shared    bool // a member of a shared collection
	member    bool // an item of a list
	required  bool // a collection member, which differs if it is missing even while parts are unknown
	writeOnly bool // inherited from an outer field
	loose     bool // inherited from an outer field
	listed    bool // a list's item, or inside one
	inMap     bool // a map's entry
	entry     bool // a map's entry that we never set
	name      bool // a param that names the object
	echoed    bool // the echo says what was here

	want, last, sent, read value.Value // Input's Desired, Recorded, Sending and Observed
	then                   value.Value // the echo, aligned with read
}

func (p place) hidden() bool {
	return p.sensitive || p.f.Sensitive || p.want.HasSensitive() || p.last.HasSensitive() || p.sent.HasSensitive()
}

// ours reports whether we recorded it, or an unfinished write was sending it.
func (p place) ours() bool { return !p.last.IsNil() || !p.sent.IsNil() }

// stays reports whether the object keeps the value when the template drops it.
func (p place) stays() bool { return p.f.Stays || p.name }

// inside returns the place of a member or item, described by f, without its values.
func (p place) inside(path value.Path, f *resource.Field) place {
	return place{
		path:      path,
		f:         f,
		immutable: f.Mode == resource.Immutable || (p.immutable && f.Mode == ""),
		sensitive: p.sensitive || p.f.Sensitive,
		writeOnly: p.writeOnly || p.f.WriteOnly,
		loose:     p.loose || p.f.Loose,
		listed:    p.listed || p.f.Type == resource.TList,
		echoed:    p.echoed,
	}
}

// child returns the place of an object's member.
func (p place) child(name string) place {
	c := p.inside(p.path.Child(name), member(p.f, name))
	c.inMap = p.f.Type == resource.TMap
	c.want = p.want.Get(name)
	c.last = p.last.Get(name)
	c.sent = p.sent.Get(name)
	c.read = p.read.Get(name)
	c.then = p.then.Get(name)
	return c
}

// item returns the place of a list's item.
func (p place) item(path value.Path, want, last, sent, read value.Value) place {
	c := p.inside(path, elem(p.f))
	c.member = true
	c.want = want
	c.last = last
	c.sent = sent
	c.read = read
	c.then = p.thenOf(read)
	return c
}

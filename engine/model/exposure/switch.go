package exposure

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// Switch reads a setting of which some values leave a resource open or unprotected. Of two numbers, the lower protects less.
// strength.go orders other values.
type Switch struct {
	Area Area
	Name string // "deletion protection"
	Path string
	Also []string // other places of the same setting, which count if Path has no value
	// Admits is set if each value lets some callers in, as an issuer or a scope does. Then any new value opens access.
	Admits bool
	// Open lists the values that leave it open. It has "" if leaving the setting out does so.
	Open []string
	// Default is the value of a setting that is left out. Without it, and without "" in Open, only the service knows.
	Default  string
	OnCreate Notice
	// Standalone is set if the resource is nothing but this setting, so that deleting it brings the default back.
	Standalone bool
	// Unless reports whether the setting means nothing with these params. It may be nil.
	Unless func(params value.Map) bool
	Note   string // a param that tells the resource from its siblings
}

// Notice says how a new resource that is open shows.
type Notice int

const (
	Unlisted Notice = iota // most resources are so, and only switching it off is news
	Listed                 // it is on the sheet
	Flagged                // it is broad
)

// Paths implements Rule.
func (s Switch) Paths() []string { return append([]string{s.Path, cmp.Or(s.Note, s.Path)}, s.Also...) }

func (s Switch) compare(r Resource) []Change {
	deleted := r.New == nil && !s.Standalone
	if deleted || (s.Unless != nil && s.Unless(r.New)) {
		return nil
	}
	old := s.read(r, r.Old)
	new := s.read(r, r.New)
	c := Change{Area: s.Area, Kind: Setting, Path: property(s.Path), Subject: Mention(r.ID), Setting: s.Name, New: s.show(new),
		Note: textAt(value.OfMap(r.New), s.Note)}
	if r.Old == nil || (s.Unless != nil && s.Unless(r.Old)) {
		c.Effect = s.effectOfNew(new)
	} else {
		c.Old = s.show(old)
		c.Effect = s.effect(old, new)
	}
	if c.Effect == Same {
		return nil
	}
	c.Broad = s.OnCreate == Flagged && s.isOpen(new)
	return []Change{c}
}

func (s Switch) read(r Resource, params value.Map) string {
	values := lists.Or(r.names(value.OfMap(params), s.Path), r.names(value.OfMap(params), s.Also...))
	return cmp.Or(strings.Join(values, ", "), s.Default)
}

func (s Switch) isOpen(setting string) bool {
	return slices.ContainsFunc(strings.Split(setting, ", "), func(part string) bool {
		return slices.ContainsFunc(s.Open, func(open string) bool { return strings.EqualFold(open, part) })
	})
}

func (s Switch) effectOfNew(setting string) Effect {
	switch {
	case s.OnCreate == Unlisted:
		return Same
	case s.isOpen(setting):
		return Wider
	case hidden(setting):
		return Unclear
	}
	return Same
}

func (s Switch) effect(old, new string) Effect {
	wasOpen := s.isOpen(old)
	switch isOpen := s.isOpen(new); {
	case old == new || (wasOpen && isOpen):
		return Same
	case isOpen:
		return Wider
	case wasOpen && slices.Contains(s.Open, ""): // any value is better than none
		return Narrower
	case s.Admits:
		return effectOnCallers(old, new)
	case wasOpen && new == "": // The service's default cannot be more open.
		return Same
	case strengthOrder(new, old) < 0:
		return Wider
	case strengthOrder(new, old) > 0 && !hashedSecret().MatchString(new):
		return Narrower
	case new == "" || hidden(new):
		return Unclear
	case s.Area == Protection && isSubset(strings.Split(old, ", "), strings.Split(new, ", ")):
		return Narrower
	case wasOpen || old == "" || atMost(old, new):
		return Narrower
	case atMost(new, old):
		return Wider
	}
	return Unclear
}

// effectOnCallers compares two lists of what lets callers in. If one is empty, the kind of sign-in changes, and another
// rule judges that.
func effectOnCallers(old, new string) Effect {
	isNew := func(admitted string) bool {
		return !slices.ContainsFunc(strings.Split(old, ", "), func(was string) bool { return includesPeer(was, admitted) })
	}
	switch {
	case old == "" || new == "":
		return Same
	case slices.ContainsFunc(strings.Split(new, ", "), isNew):
		return Wider
	}
	return Narrower
}

var shownAs = map[string]string{"true": "on", "false": "off", "NONE": "none"}

func (s Switch) show(setting string) string {
	switch {
	case setting != "":
		return cmp.Or(shownAs[setting], setting)
	case s.isOpen(setting):
		return "none"
	}
	return "the default"
}

// Safeguards reads an object of booleans that guard a resource. All are on without the object. Inside it, one that is left out is off.
type Safeguards struct {
	Area    Area // in Public, one that is off is broad, even in a new resource
	Name    string
	Path    string
	Members []string
}

// Paths implements Rule.
func (s Safeguards) Paths() []string {
	return lists.Map(s.Members, func(member string) string { return s.Path + "." + member })
}

func (s Safeguards) compare(r Resource) []Change {
	old := s.off(r.Old)
	new := s.off(r.New)
	isDropped := r.MayUnset && s.Area == Public && !s.in(r.Old).IsNil() && s.in(r.New).IsNil()
	if isDropped {
		new = s.Members
	}
	isRoutine := r.Old == nil && s.Area != Public
	if r.New == nil || isRoutine || slices.Equal(old, new) {
		return nil
	}
	c := Change{Area: s.Area, Kind: Setting, Effect: Narrower, Path: property(s.Path), Subject: Mention(r.ID), Setting: s.Name, New: s.show(new)}
	if r.Old != nil {
		c.Old = s.show(old)
	}
	if slices.ContainsFunc(new, func(member string) bool { return !slices.Contains(old, member) }) {
		c.Effect = Wider
		c.Broad = s.Area == Public
	}
	if isDropped {
		c.Effect = Unclear
		c.New = "not set"
	}
	return []Change{c}
}

func (s Safeguards) in(params value.Map) value.Value {
	return value.OfMap(params).At(value.Path(s.Path))
}

func (s Safeguards) off(params value.Map) []string {
	object := s.in(params)
	return lists.Filter(s.Members, func(member string) bool { return !object.IsNil() && !object.Get(member).IsTrue() })
}

func (s Safeguards) show(off []string) string {
	switch len(off) {
	case 0:
		return "all on"
	case len(s.Members):
		return "all off"
	}
	return strings.Join(off, ", ") + " off"
}

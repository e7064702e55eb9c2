package resource

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"reclaim/engine/model/value"
)

// Field describes a param, or a member nested inside a param.
type Field struct {
	Name      string
	Doc       string // one sentence for `reclaim types`
	Type      ValueType
	Mode      Mode // "" in a nested field that inherits its parent's mode
	Required  bool
	Default   value.Value `json:",omitzero"` // the service's default; Absent if there is none or it is unknown
	Unfilled  bool        // the service never sets a value, so an undeclared value is drift
	Sensitive bool
	WriteOnly bool // never returned by a read
	ReadOnly  bool // a nested field that the service sets, and no call may send
	Stays     bool // no call can unset it, so it stays when the template drops it
	LocalPath bool // a path on this machine, made absolute against the template's folder
	Equal     Equivalence
	// Loose marks a field that is known only from the registry's schema, so the service may normalize its value in
	// unknown ways. Package diff compares such a field tolerantly. See also Matches.
	Loose bool `json:",omitempty"`
	// AnyCase marks an object whose members a template may write in any case. They are sent as Fields spells them.
	AnyCase bool `json:"-"`
	// NeedsNoCall marks a param whose edit needs no API call, such as an option that only controls later updates.
	NeedsNoCall bool `json:"-"`
	// OnDemand marks a rarely used param whose read costs a call. A plan reads it only if the template or the record has
	// it, so only a search for drift shows a value that was set outside Reclaim (S69).
	OnDemand bool `json:"-"`
	// Sticky marks a param whose removal AWS was measured to accept and ignore. Unlike with Stays, the removal is still
	// sent and the read decides the result, so the mark changes only what a plan says.
	Sticky bool `json:"-"`
	// ClearedByEmpty marks a list that AWS empties if an update sends [], and keeps if the update leaves the list out.
	ClearedByEmpty bool `json:"-"`
	// Mirror marks a field in which a read may repeat another field's value. It is ignored unless the template sets it.
	Mirror bool `json:"-"`

	// Unordered marks a list whose order does not count according to the registry. The registry is sometimes wrong, so
	// a template that reorders such a list is sent. A list that is known to be a set has Set instead.
	Unordered bool `json:"-"`
	// Ordered marks a Loose list whose order is known to matter, so that a read in another order is drift.
	Ordered bool `json:"-"`

	// Fills names the items that the service adds to a list by itself, unless the template has them.
	Fills []string `json:"-"`
	// GivesWay recognizes a default item of a shared list that disappears when the first declared item is added, such as
	// a security group's default egress rule.
	GivesWay func(item value.Map) bool `json:"-"`
	// Quota is how many rules EC2 usually allows in a security group's list. It is 0 for every other field.
	Quota int `json:"-"`
	// UniqueSids marks a policy whose service refuses two statements with one Sid.
	UniqueSids bool `json:"-"`

	Enum     []string // allowed strings
	Ints     []int64  // allowed integers
	Min, Max *int64   // bounds of an integer, or of a string's or list's length
	Pattern  string   // a regular expression for strings; see Matches

	Adds    string `json:",omitempty"` // a word that the service inserts into the string
	Set     bool   // the order of the list is irrelevant
	ItemKey string // the member that identifies an item, such as Key for tags
	Shared  bool   // other resources or the service may add members (S26)
	// ListsSettings is set if the items of a Shared list are the object's own settings, as a load balancer's attributes are.
	ListsSettings bool `json:"-"`
	// Lingers is set if a read of a new object may still list the members of a deleted object that had the same name.
	Lingers bool    `json:"-"`
	Elem    *Field  // item of a list, value of a map
	Fields  []Field // a TObject's members, or a TMap's entries that differ from Elem

	// Unsupported names the members of an object that are refused, with the reason.
	Unsupported map[string]string `json:"-"`
}

// Lookup returns the nested field, nil when there is none.
func (f *Field) Lookup(name string) *Field {
	for i := range f.Fields {
		if f.Fields[i].Name == name {
			return &f.Fields[i]
		}
	}
	return nil
}

// Nested returns the members of an object field. For a list or a map, it returns the members of the objects inside.
func (f *Field) Nested() []Field {
	// A list may contain itself, so the search ends at a depth that no real type exceeds.
	const maxDepth = 4
	for depth := 0; f != nil && depth < maxDepth; depth++ {
		if len(f.Fields) > 0 {
			return f.Fields
		}
		f = f.Elem
	}
	return nil
}

// ReadInAnyOrder reports whether the schema says that a read may return a list's items in any order.
func (f *Field) ReadInAnyOrder() bool { return f.Set || f.Unordered }

// IgnoresReordering reports whether a template that only reorders the list changes nothing. That applies to a known
// set, and to an Unordered list for which sending the new order could cause a replacement.
func (f *Field) IgnoresReordering() bool {
	if f.Set || f.Shared || f.ItemKey != "" {
		return true
	}
	return f.Unordered && (f.Mode.MayReplace() || f.HasImmutableMember())
}

// HasImmutableMember reports whether the field's object, or each of its items, has a member that no update can change.
func (f *Field) HasImmutableMember() bool {
	return slices.ContainsFunc(f.Nested(), func(member Field) bool { return member.Mode == Immutable })
}

// AreAlternatives reports whether two values of an object choose different alternatives, as {Block: {}} and {Allow: {}}
// do. The registry does not mark such objects, so they are recognized by their shape: each value has a single member,
// which is an object, and at least one of the two members is empty.
func (f *Field) AreAlternatives(a, b value.Value) bool {
	x := f.chosenMember(a)
	y := f.chosenMember(b)
	if x == nil || y == nil || x == y {
		return false
	}
	return len(a.Get(x.Name).Fields()) == 0 || len(b.Get(y.Name).Fields()) == 0
}

// chosenMember returns the only member of v if that member is an object that can be read and updated, or else nil.
func (f *Field) chosenMember(v value.Value) *Field {
	if !f.Loose || len(v.Fields()) != 1 {
		return nil
	}
	member := f.Lookup(v.Fields().Keys()[0])
	if member == nil || member.Type == TMap || v.Get(member.Name).Kind() != value.Object {
		return nil
	}
	if member.ReadOnly || member.WriteOnly || member.Mode == Immutable {
		return nil
	}
	return member
}

// Mode says whether an update can change a param.
type Mode string

const (
	Mutable   Mode = "mutable"
	Immutable Mode = "immutable" // a change means replacement
	KeyParam  Mode = "key"       // immutable, and part of the address
	// MemberParam is a list within the key, such as a policy's roles. An update adds and removes its members (S43).
	MemberParam Mode = "members"
	// MaybeMutable means that only the service knows whether a change needs a replacement.
	MaybeMutable Mode = "maybe"
)

// MayReplace reports whether a change of a field with this mode can cause a replacement.
func (m Mode) MayReplace() bool { return m == Immutable || m == KeyParam || m == MaybeMutable }

// ValueType is the shape of a param.
type ValueType string

const (
	TString ValueType = "string"
	TInt    ValueType = "integer"
	TNumber ValueType = "number" // also with a fraction
	TBool   ValueType = "boolean"
	TList   ValueType = "list"
	TObject ValueType = "object" // has the members in Field.Fields
	TMap    ValueType = "map"    // has arbitrary keys, and values like Field.Elem
	TJSON   ValueType = "json"   // any JSON document, as an object or a string
	TAny    ValueType = "any"    // undocumented: any value is passed on as it is
)

// Equivalence names a normalization that engine/diff applies before it compares.
type Equivalence string

const (
	Exact         Equivalence = ""
	IAMPolicy     Equivalence = "iam-policy"       // see engine/diff/policy.go
	JSONDoc       Equivalence = "json"             // compared as JSON documents
	FoldCase      Equivalence = "case-insensitive" // strings, or a list's items
	EmptyIsNil    Equivalence = "empty-is-absent"  // {} and [] and "" equal absent
	ARNStar       Equivalence = "arn-star"         // one trailing ":*" does not count
	AtLeast       Equivalence = "at-least"         // the service may raise this number, so a higher one matches
	KMSKey        Equivalence = "kms-key"          // a key's ID equals its ARN; an alias cannot be compared with either
	SSHKey        Equivalence = "ssh-key"          // a public key: what follows the key is a comment
	Qualified     Equivalence = "qualified"        // the service may put words before a name, as in custom:tenant
	ParameterName Equivalence = "parameter-name"   // see SameParameterName
	OffIsNil      Equivalence = "off-is-absent"    // an object equals absent unless its first boolean field is true
)

type pattern struct {
	text  string
	loose bool
}

var patterns sync.Map // pattern to *regexp.Regexp; nil for one that cannot be checked

// Matches reports whether text matches the field's Pattern. A Loose field's pattern is an unanchored ECMA 262
// expression, and accepts any text if Go cannot compile it.
func (f *Field) Matches(text string) bool {
	if f.Pattern == "" {
		return true
	}
	key := pattern{f.Pattern, f.Loose}
	re, ok := patterns.Load(key)
	if !ok {
		re = key.compile()
		patterns.Store(key, re)
	}
	expression := re.(*regexp.Regexp)
	return expression == nil || expression.MatchString(text)
}

func (p pattern) compile() *regexp.Regexp {
	if !p.loose {
		return regexp.MustCompile("^(?:" + p.text + ")$")
	}
	re, err := regexp.Compile(ecmaEscape.ReplaceAllString(strings.ReplaceAll(p.text, `\/`, "/"), `\x{$1}`))
	if err != nil { // The registry has patterns that Go cannot compile. Only the service checks those.
		return nil
	}
	return re
}

// ecmaEscape matches an ECMA 262 escape such as \u00e9.
var ecmaEscape = regexp.MustCompile(`\\u([0-9a-fA-F]{4})`)

package resource

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"reclaim/engine/value"
)

// Class says what a second create of the same thing would do.
type Class string

const (
	Named    Class = "Named"    // refused by the service; types with a natural key count as Named
	Upsert   Class = "Upsert"   // succeeds silently or overwrites
	Assigned Class = "Assigned" // makes a duplicate
)

// NameSpace is where a key is unique (S3).
type NameSpace string

const (
	PerRegion  NameSpace = "account and region"
	PerAccount NameSpace = "account"
	Global     NameSpace = "global"
	PerMachine NameSpace = "machine"
)

// TagStyle says how a type carries tags, if at all.
type TagStyle string

const (
	NoTags  TagStyle = ""
	TagList TagStyle = "list" // [{Key, Value}]
	TagMap  TagStyle = "map"  // {name: value}
	// NonceOnly types have no tags but carry the nonce in their ID. Observation.Owner has only the nonce, and an adoption leaves no mark.
	NonceOnly TagStyle = "nonce"
)

// Mode says what may be done with a param after creation.
type Mode string

const (
	Mutable   Mode = "mutable"
	Immutable Mode = "immutable" // a change means replacement
	KeyParam  Mode = "key"       // immutable, and part of the address
	// MemberParam is a part of the key that lists objects. An update adds and removes them (S43).
	MemberParam Mode = "members"
	// MaybeMutable means that only the service knows whether a change needs a replacement.
	MaybeMutable Mode = "maybe"
)

// ValueType is the shape of a param.
type ValueType string

const (
	TString ValueType = "string"
	TInt    ValueType = "integer"
	TNumber ValueType = "number" // also with a fraction
	TBool   ValueType = "boolean"
	TList   ValueType = "list"
	TObject ValueType = "object" // fixed fields: Fields
	TMap    ValueType = "map"    // free names; Elem is the value's field
	TJSON   ValueType = "json"   // a free document: object, or the same as a string
	TAny    ValueType = "any"    // undocumented: any value is passed on as it is
)

// Equivalence names a normalization that engine/diff applies before it compares.
type Equivalence string

const (
	Exact      Equivalence = ""
	IAMPolicy  Equivalence = "iam-policy"       // see engine/diff/policy.go
	JSONDoc    Equivalence = "json"             // compared as JSON documents
	FoldCase   Equivalence = "case-insensitive" // strings, or a list's items
	EmptyIsNil Equivalence = "empty-is-absent"  // {} and [] and "" equal absent
	ARNStar    Equivalence = "arn-star"         // one trailing ":*" does not count
	AtLeast    Equivalence = "at-least"         // the service may raise this number, so a higher one matches
	KMSKey     Equivalence = "kms-key"          // a key's ID equals its ARN; an alias cannot be compared with either
	SSHKey     Equivalence = "ssh-key"          // a public key: what follows the key is a comment
	OffIsNil   Equivalence = "off-is-absent"    // an object equals absent unless its first boolean field is true
)

// Field describes one param or one nested field of it.
type Field struct {
	Name      string
	Doc       string // one sentence for `reclaim types`
	Type      ValueType
	Mode      Mode // "" in a nested field: that of its parent
	Required  bool
	Default   value.Value `json:",omitzero"` // the service's default; Absent if there is none or it is unknown
	Unfilled  bool        // the service never fills it in, so somebody set any value that we did not
	Sensitive bool
	WriteOnly bool // never returned by a read
	ReadOnly  bool // of a nested field: the service fills it in, and no call may carry it
	Stays     bool // no call can unset it, so it stays when the template drops it
	LocalPath bool // a path on this machine, made absolute against the template's folder
	Equal     Equivalence
	// Loose marks a field from the inexact registry, which the service may respell. It is compared by meaning: see Matches and
	// engine/diff.
	Loose bool `json:",omitempty"`

	Enum     []string // allowed strings
	Ints     []int64  // allowed integers
	Min, Max *int64   // bounds of an integer, or of a string's or list's length
	Pattern  string   // that the string must match: see Matches

	Adds    string  `json:",omitempty"` // a word that the service puts into the text by itself
	Set     bool    // list order does not count
	ItemKey string  // items are told apart by this field (Tags: Key)
	Shared  bool    // a collection others may add members to (S26)
	Elem    *Field  // item of a list, value of a map
	Fields  []Field // of TObject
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

// Nested returns the fields of the field's own object, or of the objects that are its items, however deep those are.
func (f *Field) Nested() []Field {
	for depth := 0; f != nil && depth < 4; f, depth = f.Elem, depth+1 {
		if len(f.Fields) > 0 {
			return f.Fields
		}
	}
	return nil
}

// Output is one attribute only the cloud knows.
type Output struct {
	Name, Doc string
	// Follows names the params whose update can change the output, as a file's content changes its hash. Dependents wait for such an
	// update.
	Follows []value.Path
}

// NameRule says how to generate a name for a resource that sets none.
type NameRule struct {
	Param string
	Max   int               // longest name, in bytes
	Lower bool              // lower case only
	NoDot bool              // names cannot contain ".", although a stack's name can
	Under bool              `json:",omitempty"` // names use "_" instead of "-"
	Fixed string            // a required prefix
	End   string            `json:",omitempty"` // what every name ends in
	Ends  map[string]string `json:",omitempty"` // suffixes that a boolean param requires: {"FifoQueue": ".fifo"}
}

// For returns the rule for an object with these params.
func (r *NameRule) For(params value.Map) *NameRule {
	for name, end := range r.Ends {
		if params[name].IsTrue() {
			c := *r
			c.End = end
			return &c
		}
	}
	return r
}

// Schema is everything the engine knows of a type. One Schema serves validation, diff, `reclaim types` and the docs.
type Schema struct {
	Type     string
	Doc      string
	Local    bool // lives on this machine; needs no cloud, account or region
	Identity Class
	Space    NameSpace
	// Create and Delete name the service's operations, "CreateRole"; empty for local types.
	Create, Delete string
	// Unsent names the params that the create call cannot carry and Sync must add (see Created.Unsent). It may be nil.
	Unsent func(params value.Map) []string `json:"-"`
	// Check validates combinations of params. It works offline and treats unknown values as set. It may be nil.
	Check func(params value.Map) []Problem `json:"-"`
	// Key lists the address: names of params (Named, Upsert), or of outputs (Assigned), in display order. "Machine"
	// is filled in with the ID of the machine for local types.
	Key []string
	// AnyOf are parts of Key of which one is enough: an object is on roles, on users, or on both.
	AnyOf []string `json:",omitempty"`
	// SameAs names another type that makes the same objects, so that the two share claims. Their keys must be in the same order.
	SameAs string `json:",omitempty"`
	// MemberOf names the param of another type that may hold the same objects as members; nil where none does.
	MemberOf *Member `json:",omitempty"`
	// Natural names params that the service keeps unique although it assigns the ID (a route's API and route key). The
	// type is Named and Key holds the assigned ID: until that is known, a Finder looks the object up by these params.
	Natural []string
	// FoldKey is set if the service ignores case in keys.
	FoldKey bool
	// Ref names the param or output that Ref gives.
	Ref     string
	Params  []Field
	Outputs []Output
	Name    *NameRule
	// Unsupported names properties of the CloudFormation type that are refused, with the reason.
	Unsupported map[string]string

	Tags     TagStyle
	TagParam string // the param that holds them, "Tags"

	// Settles is set if the service keeps working after it answers. The engine then polls until the object is Ready.
	Settles bool

	// Derived maps computed outputs and params to their source params, whose sensitivity they inherit (S32, see Conceal). An Expander
	// fills in such a param; a template cannot set it.
	Derived map[string][]string

	DataBearing bool   // deleting it destroys user data (S25)
	Data        string // what that is: "log events"
	Address     string `json:",omitempty"` // what a replacement cannot get back: "its URL"
	Snapshots   bool   `json:",omitempty"` // Unmake can take a snapshot (Delete.Snapshot)

	// Undeletable is set if the object can only be deleted with its parent. Removing it just drops the record.
	Undeletable bool `json:",omitempty"`
	// Replaces names changes to mutable params that still need a replacement. It may be nil.
	Replaces func(have, want value.Map) []value.Path `json:"-"`
	// Detaches names the shared lists that must be empty before the object can be deleted (S42).
	Detaches []string `json:",omitempty"`
	// Obstacles: a read can name more that would make the delete fail (Need).
	Obstacles bool `json:",omitempty"`
	// RefOf computes Ref from params where no single one gives it; nil otherwise.
	RefOf func(params value.Map) (v value.Value, known bool) `json:"-"`
	// Losses lists the updates that destroy data.
	Losses []Loss `json:"-"`
	// Serial is set where the service takes one change at a time.
	Serial Serial `json:"-"`

	// Parent names the params that identify the parent. Only children of one parent can be confused (S13).
	Parent []string

	Window    time.Duration // consistency window W (S12)
	TokenLife time.Duration // how long a create's token is safe to use again, from its first use; 0 without tokens
	// DeleteFirst is set if a replacement must delete the old object before it creates the new one.
	DeleteFirst bool `json:",omitempty"`
	Deadlines   Deadlines
}

// Member names a list in another type that can contain this object. The object's key is the owner's key, then its name in the list.
type Member struct{ Type, Param string }

// Problem is what Schema.Check found.
type Problem struct {
	Param string // where it is shown; "" for the resource
	Text  string // what is wrong
	Hint  string // the next step, if any
	// Warning is set if the service accepts it, so that the deploy can go on.
	Warning bool
}

// Deadlines bound what the engine waits for, at full scale (see crash.Scale).
type Deadlines struct {
	Call time.Duration // one API call with its retries; for an asynchronous create, until Create.Accepted
	// Settle is from the last changing call until the read says Ready, and from Create.Accepted until the create is answered.
	Settle time.Duration
	Delete time.Duration // from the delete call until the object is gone
}

// Tokened reports whether a create has an idempotency token. That is independent of the identity class.
func (s *Schema) Tokened() bool { return s.TokenLife > 0 }

// Taggable reports whether objects can carry our nonce.
func (s *Schema) Taggable() bool { return s.Tags != NoTags }

// Untagged reports whether a read showed no tags at all, as it may while an object is new (S12).
func (s *Schema) Untagged(o *Observation) bool {
	own := o.Params[s.TagParam]
	return (s.Tags == TagList || s.Tags == TagMap) && len(o.Owner)+len(own.Items())+len(own.Fields()) == 0
}

// Param returns the named top-level param, nil when the type has none of that name.
func (s *Schema) Param(name string) *Field {
	for i := range s.Params {
		if s.Params[i].Name == name {
			return &s.Params[i]
		}
	}
	return nil
}

// HasOutput reports whether GetAtt can name it.
func (s *Schema) HasOutput(name string) bool {
	return slices.ContainsFunc(s.Outputs, func(o Output) bool { return o.Name == name })
}

// Gives reports whether GetAtt can name an attribute: an output, a param, or a member of one ("Endpoint.Port").
func (s *Schema) Gives(attr string) bool {
	if s.HasOutput(attr) || IsCustom(s.Type) && s.Param(ServiceToken) != nil {
		return true
	}
	name, rest, _ := strings.Cut(attr, ".")
	f := s.Param(name)
	for rest != "" && f != nil && len(f.Fields) > 0 {
		name, rest, _ = strings.Cut(rest, ".")
		f = f.Lookup(name)
	}
	return f != nil && (rest == "" || f.Type == TMap || f.Type == TAny)
}

// Conceal marks Derived values as sensitive if their source is sensitive in any of the known params. A read alone cannot know that.
func (s *Schema) Conceal(read value.Map, known ...value.Map) value.Map {
	if !slices.ContainsFunc(known, func(m value.Map) bool { return holdsSecret(value.OfMap(m)) }) {
		return read
	}
	for _, o := range s.Outputs { // an output may repeat the param of its name
		for _, m := range known {
			sent := value.OfMap(m)
			for step := range strings.SplitSeq(o.Name, ".") {
				sent = sent.Get(step)
			}
			if v := read[o.Name]; v.Kind() == value.String && holdsSecret(sent) && !slices.Contains(s.Key, o.Name) {
				read = read.With(o.Name, v.AsSensitive())
			}
		}
	}
	for name, from := range s.Derived {
		v, ok := read[name]
		secret := slices.ContainsFunc(from, func(param string) bool {
			return slices.ContainsFunc(known, func(m value.Map) bool { return m[param].HasSensitive() })
		})
		if ok && secret {
			read = read.With(name, v.AsSensitive())
		}
	}
	return read
}

func holdsSecret(v value.Value) bool { return v.HasSensitive() || v.HasReference() }

// KeyByParams reports whether params alone give the key.
func (s *Schema) KeyByParams() bool {
	for _, k := range s.Key {
		if k != "Machine" && s.Param(k) == nil {
			return false
		}
	}
	return true
}

// KeyOf returns the key that params address. ok is false while a part is unknown, unset, or assigned by the cloud.
func (s *Schema) KeyOf(params value.Map, machine string) (key Key, ok bool) {
	key = Key{}
	for _, k := range s.Key {
		if k == "Machine" {
			key[k] = machine
			continue
		}
		text := s.address(params, k)
		if text == "" && slices.Contains(s.AnyOf, k) && hollow(params[k]) {
			continue
		}
		if text == "" {
			return nil, false
		}
		key[k] = text
	}
	return key, len(s.AnyOf) == 0 || slices.ContainsFunc(s.AnyOf, func(k string) bool { return key[k] != "" })
}

// Complete reports whether a key has all the parts that address an object.
func (s *Schema) Complete(key Key) bool {
	has := func(part string) bool { return key[part] != "" }
	lacks := func(part string) bool { return !has(part) && !slices.Contains(s.AnyOf, part) }
	return len(key) > 0 && !slices.ContainsFunc(s.Key, lacks) && (len(s.AnyOf) == 0 || slices.ContainsFunc(s.AnyOf, has))
}

func hollow(v value.Value) bool {
	return !v.IsSet() || v.Kind() == value.Null || v.Kind() == value.List && len(v.Items()) == 0
}

// address returns a param as a key part. A list is sorted and joined.
func (s *Schema) address(params value.Map, name string) string {
	v := params[name]
	if f := s.Param(name); f == nil || f.Type != TList || v.Kind() != value.List {
		text, _ := v.Str()
		return text
	}
	var all []string
	for _, e := range v.Items() {
		text, _ := e.Str()
		if text == "" {
			return ""
		}
		all = append(all, text)
	}
	slices.Sort(all)
	return strings.Join(all, " ")
}

// Place returns the set params among Key, Natural and Parent, for Query.Key.
func (s *Schema) Place(params value.Map) Key {
	place := Key{}
	for _, name := range slices.Concat(s.Key, s.Natural, s.Parent) {
		if text := s.address(params, name); s.Param(name) != nil && text != "" {
			place[name] = text
		}
	}
	return place
}

// Physical returns the display form of a key: its parts joined by "|", without the machine.
func (s *Schema) Physical(k Key) string {
	var parts []string
	for _, name := range s.Key {
		switch {
		case name == "Machine" || k[name] == "":
		case slices.Contains(s.AnyOf, name) && name != s.AnyOf[0]:
			parts = append(parts, name+":"+k[name])
		default:
			parts = append(parts, k[name])
		}
	}
	return strings.Join(parts, "|")
}

// ParsePhysical reverses Physical for an ID that the user typed. A local path may contain "|", which no service allows in a name.
func (s *Schema) ParsePhysical(text, machine string) (Key, error) {
	key := Key{}
	var names []string
	if len(s.AnyOf) > 0 {
		return s.parseAnyOf(text)
	}
	for _, name := range s.Key {
		if name == "Machine" {
			key[name] = machine
			continue
		}
		names = append(names, name)
	}
	parts := []string{text}
	if len(names) > 1 || !s.Local {
		parts = strings.Split(text, "|")
	}
	for i, name := range names {
		if i >= len(parts) || parts[i] == "" {
			return nil, fmt.Errorf("physical ID %q: %s is missing; want %s", text, name, strings.Join(names, "|"))
		}
		key[name] = parts[i]
	}
	if len(parts) > len(names) {
		return nil, fmt.Errorf("physical ID %q: too many parts; want %s", text, strings.Join(names, "|"))
	}
	return key, nil
}

// parseAnyOf parses a key with optional parts. All but the first of them are prefixed with their name.
func (s *Schema) parseAnyOf(text string) (Key, error) {
	key, parts := Key{}, strings.Split(text, "|")
	parts = slices.DeleteFunc(parts, func(part string) bool {
		name, rest, named := strings.Cut(part, ":")
		if named = named && slices.Contains(s.AnyOf, name); named {
			key[name] = rest
		}
		return named
	})
	for _, name := range s.Key {
		if len(parts) > 0 && key[name] == "" && (!slices.Contains(s.AnyOf, name) || name == s.AnyOf[0] && len(parts) > len(s.Key)-len(s.AnyOf)) {
			key[name], parts = parts[0], parts[1:]
		}
	}
	if missing := slices.IndexFunc(s.Key, func(name string) bool { return key[name] == "" && !slices.Contains(s.AnyOf, name) }); missing >= 0 || len(parts) > 0 {
		return nil, fmt.Errorf("physical ID %q: want %s", text, strings.Join(s.Key, "|"))
	}
	return key, nil
}

// Claim returns the one text under which a physical key is unique in a store (S3).
func (s *Schema) Claim(sc Scope, k Key) string {
	return s.claim(cmp.Or(s.SameAs, s.Type), sc, s.Key, k)
}

// ClaimNatural is Claim of a natural key, for an object whose ID is not known yet; "" while a part of it is not known.
func (s *Schema) ClaimNatural(sc Scope, place Key) string {
	if len(s.Natural) == 0 || slices.ContainsFunc(s.Natural, func(name string) bool { return place[name] == "" }) {
		return ""
	}
	return s.claim(s.Type+" natural key", sc, s.Natural, place)
}

func (s *Schema) claim(kind string, sc Scope, names []string, k Key) string {
	var space string
	switch s.Space {
	case PerMachine:
		space = "machine"
	case Global:
		space = strings.Join([]string{sc.Partition, sc.Endpoint}, "/")
	case PerAccount:
		space = strings.Join([]string{sc.Partition, sc.Account, sc.Endpoint}, "/")
	default:
		space = strings.Join([]string{sc.Partition, sc.Account, sc.Region, sc.Endpoint}, "/")
	}
	parts := []string{kind, space}
	for _, name := range names {
		part := k[name]
		if slices.Contains(s.AnyOf, name) && name != s.AnyOf[0] {
			if part == "" {
				continue
			}
			part = name + ":" + part
		}
		if s.FoldKey {
			part = strings.ToLower(part)
		}
		parts = append(parts, part)
	}
	return strings.Join(parts, "\x1f")
}

// CreateCall names the call that makes an object.
func (s *Schema) CreateCall() string { return cmp.Or(s.Create, "create") }

// DeleteCall names the call that deletes one.
func (s *Schema) DeleteCall() string { return cmp.Or(s.Delete, "delete") }

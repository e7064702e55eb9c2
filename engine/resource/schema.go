package resource

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"reclaim/engine/value"
)

// Class says what a second create of the same thing would do (DESIGN §3).
type Class string

const (
	Named    Class = "Named"    // refused by the service; types with a natural key count as Named
	Upsert   Class = "Upsert"   // succeeds silently or overwrites
	Assigned Class = "Assigned" // makes a duplicate
)

// NameSpace is where a key is unique (SAFETY S3).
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
	// NonceOnly: the type has no tags, but its ID has room for the nonce. A read gives that in Observation.Owner, and
	// nothing else: stack and resource cannot be told from it, and an adoption leaves no mark.
	NonceOnly TagStyle = "nonce"
)

// Mode says what may be done with a param after creation.
type Mode string

const (
	Mutable   Mode = "mutable"
	Immutable Mode = "immutable" // a change means replacement
	KeyParam  Mode = "key"       // immutable, and part of the address
	// MemberParam: a part of the address that lists objects. An update adds and removes them (S43).
	MemberParam Mode = "members"
	// MaybeMutable: some changes need another object, and only the service says which. A plan says "update, perhaps replacement".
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
	TAny    ValueType = "any"    // nobody says what it looks like: anything goes, and is passed on as it is
)

// Equivalence names a normalisation that engine/diff applies before it compares (docs: types command).
type Equivalence string

const (
	Exact      Equivalence = ""
	IAMPolicy  Equivalence = "iam-policy"       // AWS.md "IAM policy equivalence"
	JSONDoc    Equivalence = "json"             // compared as JSON documents
	FoldCase   Equivalence = "case-insensitive" // strings, or a list's items
	EmptyIsNil Equivalence = "empty-is-absent"  // {} and [] and "" equal absent
	ARNStar    Equivalence = "arn-star"         // one trailing ":*" does not count
	AtLeast    Equivalence = "at-least"         // a number that the service raises by itself and never lowers: more is enough
	KMSKey     Equivalence = "kms-key"          // a key's ID and its ARN are one; an alias cannot be told from the key behind it
	SSHKey     Equivalence = "ssh-key"          // a public key: what follows the key is a comment
	OffIsNil   Equivalence = "off-is-absent"    // an object whose own switch, its first boolean field, is not on equals absent
)

// Field describes one param or one nested field of it.
type Field struct {
	Name      string
	Doc       string // one sentence for `reclaim types`
	Type      ValueType
	Mode      Mode // "" in a nested field: that of its parent
	Required  bool
	Default   value.Value `json:",omitzero"` // what the service fills in when config says nothing; Absent when it fills in nothing or we do not know
	Unfilled  bool        // the service is known to fill in nothing: what is there though config says nothing, somebody set
	Sensitive bool
	WriteOnly bool // never returned by a read
	ReadOnly  bool // of a nested field: the service fills it in, and no call may carry it
	Stays     bool // no call takes it away once it is set: what config leaves out later stays as it is
	LocalPath bool // a path on this machine, made absolute against the template's folder
	Equal     Equivalence
	// Loose: the field is known from a registry that is not exact, and the service answers in a spelling of its own. What a template may
	// write and what a read returned are judged by what they mean: see Matches and engine/diff.
	Loose bool `json:",omitempty"`

	Enum     []string // allowed strings
	Ints     []int64  // allowed integers
	Min, Max *int64   // bounds of an integer, or of a string's or list's length
	Pattern  string   // that the string must match: see Matches

	Adds    string  `json:",omitempty"` // a word that the service puts into the text by itself
	Set     bool    // list order does not count
	ItemKey string  // items are told apart by this field (Tags: Key)
	Shared  bool    // a collection others may add members to (SAFETY S26)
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
	// Follows names the params, or parts of them, whose change may change it (a file's hash follows its content): dependents
	// cannot count on it before that is made. Every other update leaves it as it is.
	Follows []value.Path
}

// NameRule says how a name is generated for a resource that sets none (DESIGN §2).
type NameRule struct {
	Param string
	Max   int               // longest name, in bytes
	Lower bool              // lower case only
	NoDot bool              // "." is no part of a name; a stack's may have some
	Under bool              `json:",omitempty"` // "-" is no part of a name either; "_" stands for it
	Fixed string            // template for types whose name has a fixed head; "" otherwise
	End   string            `json:",omitempty"` // what every name ends in
	Ends  map[string]string `json:",omitempty"` // the same for objects that have a switch on: {"FifoQueue": ".fifo"}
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
	// Unsent names the top-level params of a create with these params that its call cannot carry, and that Sync adds (Created.Unsent); nil
	// where it carries all.
	Unsent func(params value.Map) []string `json:"-"`
	// Check says what is wrong with params that fit their fields one by one: what is missing beside, or excludes, another. It works
	// offline, and takes what is unknown for set. nil where the fields say all.
	Check func(params value.Map) []Problem `json:"-"`
	// Key lists the address: names of params (Named, Upsert), or of outputs (Assigned), in display order. "Machine"
	// is filled in with the ID of the machine for local types.
	Key []string
	// AnyOf are parts of Key of which one is enough: an object is on roles, on users, or on both.
	AnyOf []string `json:",omitempty"`
	// SameAs names another type that makes the same objects, so that a key of one is claimed for both; "" where none does. The parts of
	// both keys are in one order.
	SameAs string `json:",omitempty"`
	// MemberOf names the param of another type that may hold the same objects as members; nil where none does.
	MemberOf *Member `json:",omitempty"`
	// Natural names params that the service keeps unique although it assigns the ID (a route's API and route key). The
	// type is Named and Key holds the assigned ID: until that is known, a Finder looks the object up by these params.
	Natural []string
	// FoldKey: the service compares keys without case.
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

	// Settles: the service goes on working after its answer; the engine reads until the observation is Ready.
	Settles bool

	// Derived names outputs and params that are computed from params: by name, what from. They are sensitive whenever
	// one of those is (SAFETY S32, see Conceal). A param in here is filled in by an Expander; a template cannot set it.
	Derived map[string][]string

	DataBearing bool   // deleting destroys what users put in (SAFETY S25)
	Data        string // what that is: "log events"
	Address     string `json:",omitempty"` // what others know it by, and a new object does not get again: "its URL"
	Snapshots   bool   `json:",omitempty"` // Unmake can take a last copy of it (Delete.Snapshot)

	// Undeletable: the service has no call that deletes it; it goes with its parent. Removing it only drops the record.
	Undeletable bool `json:",omitempty"`
	// Replaces names changes to mutable params that need a new object all the same. nil where Mode says all.
	Replaces func(have, want value.Map) []value.Path `json:"-"`
	// Detaches names the shared lists that must be empty before the object can be deleted (SAFETY S42).
	Detaches []string `json:",omitempty"`
	// Obstacles: a read can name more that would make the delete fail (Need).
	Obstacles bool `json:",omitempty"`
	// RefOf computes Ref from params where no single one gives it; nil otherwise.
	RefOf func(params value.Map) (v value.Value, known bool) `json:"-"`
	// Losses lists the updates that destroy data.
	Losses []Loss `json:"-"`
	// Serial is set where the service takes one change at a time.
	Serial Serial `json:"-"`

	// Parent names the params that must be the same for siblings to be confused (SAFETY S13); empty for none.
	Parent []string

	Window    time.Duration // consistency window W (SAFETY S12)
	TokenLife time.Duration // how long a create's token is safe to use again, from its first use; 0 without tokens
	// DeleteFirst: the service wants the old object gone before it takes the new one of a replacement.
	DeleteFirst bool `json:",omitempty"`
	Deadlines   Deadlines
}

// Member is where an object stands that is also a resource of its own. The first part of that one's key is the key of what holds it, the
// second tells it among the members.
type Member struct{ Type, Param string }

// Problem is what Schema.Check found.
type Problem struct {
	Param string // where it is shown; "" for the resource
	Text  string // what is wrong
	Hint  string // what to do, where that can be said
	// Warning: the service accepts it, so the deploy goes on.
	Warning bool
}

// Deadlines bound what the engine waits for, at full scale (see crash.Scale).
type Deadlines struct {
	Call time.Duration // one API call, its retries included; of a create under a token, until the service has named the request (Create.Accepted)
	// Settle is from the last changing call until the read says Ready, and from Create.Accepted until the create is answered.
	Settle time.Duration
	Delete time.Duration // from the delete call until the object is gone
}

// Tokened reports whether a create carries a token, under which the identical request again answers for the first one. It is an
// ability beside the identity class.
func (s *Schema) Tokened() bool { return s.TokenLife > 0 }

// Taggable reports whether objects can carry our nonce.
func (s *Schema) Taggable() bool { return s.Tags != NoTags }

// Untagged reports whether a read showed no tags at all, as it may while an object is new (SAFETY S12).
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
	if s.HasOutput(attr) || IsCustom(s.Type) {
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

// Conceal returns params or output as read, with every Derived member marked sensitive whose origin is sensitive in one
// of the known params (desired, recorded). A read alone cannot know: it sees bytes, not where they came from.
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

// KeyByParams reports whether the key can be told from params alone, before anything is created.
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

// address is what a param says as a part of a key: its text, or those of a list in a fixed order.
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

// Place returns what params say of where an object is or will be: those of Key, Natural and Parent that are set. It is
// what a Finder is told in Query.Key.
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

// ParsePhysical is the reverse of Physical, for an ID that an operator types. Of a local type the whole text is the path,
// which may hold a "|"; no service has it in a name.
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

// parseAnyOf reads a key of which some parts may be missing: all but the first of those have their names before them.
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

// Claim returns the one text under which a physical key is unique in a store (SAFETY S3).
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

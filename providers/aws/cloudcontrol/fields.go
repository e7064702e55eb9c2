package cloudcontrol

import (
	"maps"
	"math"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/lazy"
	"reclaim/providers/aws/registry"
)

// fields converts registry properties to engine fields. Paths omit "*", so an item has the path of its list.
type fields struct {
	t      *registry.Type
	q      quirk
	facts  map[string]fact // by path
	within map[string]bool // paths below which there are facts
	// known has the converted properties, and open those that are being converted, so that recursive types terminate.
	known map[*registry.Property]*resource.Field
	open  map[*registry.Property]*resource.Field
}

// fact is what the registry says about a path besides its shape.
type fact struct {
	readOnly, writeOnly, createOnly bool
	maybeCreateOnly                 bool // some changes need a new object
}

func newFields(t *registry.Type, q quirk) *fields {
	b := &fields{
		t:      t,
		q:      q,
		facts:  map[string]fact{},
		within: map[string]bool{},
		known:  map[*registry.Property]*resource.Field{},
		open:   map[*registry.Property]*resource.Field{},
	}
	b.note(t.ReadOnly, func(f *fact) { f.readOnly = true })
	b.note(t.WriteOnly, func(f *fact) { f.writeOnly = true })
	b.note(t.CreateOnly, func(f *fact) { f.createOnly = true })
	b.note(t.MaybeCreateOnly, func(f *fact) { f.maybeCreateOnly = true })
	for path := range q.fields {
		b.markParents(path)
	}
	for _, path := range orderedLists[t.Name] {
		b.markParents(path)
	}
	return b
}

// note sets one fact for each of the registry's paths.
func (b *fields) note(paths []string, set func(*fact)) {
	for _, path := range paths {
		path = strings.ReplaceAll(path, "/*", "")
		f := b.facts[path]
		set(&f)
		b.facts[path] = f
		b.markParents(path)
	}
}

// markParents records that there is a fact below each parent of path.
func (b *fields) markParents(path string) {
	for i, r := range path {
		if r == '/' {
			b.within[path[:i]] = true
		}
	}
}

// params are the top-level properties that a template can set.
func (b *fields) params() []resource.Field {
	var out []resource.Field
	for _, name := range slices.Sorted(maps.Keys(b.t.Root.Fields)) {
		if is := b.facts[name]; is.readOnly && !is.createOnly { // both: the service fills in what a template leaves out
			continue
		}
		f := b.field(name, name, b.t.Root.Fields[name])
		f.Required = slices.Contains(b.t.Root.Required, name)
		_, updates := b.t.Handlers["update"]
		switch {
		case slices.Contains(b.t.Identifier, name):
			f.Mode = resource.KeyParam
		case f.Mode != "": // the registry has said it
		case !updates:
			f.Mode = resource.Immutable
		case f.Type == resource.TList && b.fixedWithin(name):
			// Items can be added and removed even if some of their parts are immutable.
			f.Mode = resource.MaybeMutable
		default:
			f.Mode = resource.Mutable
		}
		out = append(out, f)
	}
	return out
}

// fixedWithin reports whether some part below a path is create-only.
func (b *fields) fixedWithin(path string) bool {
	return slices.ContainsFunc(b.t.CreateOnly, func(p string) bool { return strings.HasPrefix(p, path+"/") })
}

// field is the property at a path.
func (b *fields) field(path, name string, p *registry.Property) resource.Field {
	f := b.shape(path, p)
	f.Name = name
	is := b.facts[path]
	switch {
	case is.createOnly:
		f.Mode = resource.Immutable
	case is.maybeCreateOnly:
		f.Mode = resource.MaybeMutable
	}
	f.ReadOnly = is.readOnly && !is.createOnly
	f.WriteOnly = is.writeOnly
	if b.hidden(path) && slices.ContainsFunc(f.Fields, requiredAndImmutable) {
		f.Mode = resource.Immutable // a patch that carried it would have to carry that member, which the service takes for a change
	}
	f.Sensitive = f.Sensitive || secret(name, f.Type)
	switch {
	case kmsKey().MatchString(name) && f.Type == resource.TString:
		f.Equal = resource.KMSKey
	case strings.HasSuffix(name, "Attributes") && listsPairs(&f):
		f.Shared = true // reads return all of them
		f.ListsSettings = true
	}
	f.Stays = f.Mode != "" && source().MatchString(path)
	correctOrder(&f, b.t.Name, path)
	if q, ok := b.q.anywhere[name]; ok {
		q.apply(&f)
	}
	if q, ok := b.q.fields[path]; ok {
		q.apply(&f)
	}
	return f
}

// listsPairs reports whether a field is a list of Key and Value.
func listsPairs(f *resource.Field) bool {
	if f.Type != resource.TList || f.Elem == nil {
		return false
	}
	return f.Elem.Lookup("Key") != nil && f.Elem.Lookup("Value") != nil
}

// hidden reports whether no read shows the property at a path, because it or a parent is write-only.
func (b *fields) hidden(path string) bool {
	parent, _, isNested := strings.CutLast(path, "/")
	return b.facts[path].writeOnly || (isNested && b.hidden(parent))
}

func requiredAndImmutable(f resource.Field) bool { return f.Required && f.Mode == resource.Immutable }

// source is the name of a create-only property that says what a new object is filled from. Without it, the object stays as it is.
var source = lazy.Regexp(`^(\w*Snapshot(Identifier|Id|Name|Arns?)|SnapshotClusterIdentifier|SourceRegion|BackupId|ImportSource\w*` +
	`|Restore(To)?(Time|Type)|UseLatestRestorableTime|SourceDBClusterIdentifier|SourceDbi\w+|SourceDBInstanceAutomatedBackupsArn)$`)

// kmsKey is the name of a property that says which KMS key is used.
var kmsKey = lazy.Regexp(`(?i)kms.*key|^EncryptionKey$|^TargetKeyId$`)

// shape converts a property regardless of its path. The result is shared unless paths below it have facts.
func (b *fields) shape(path string, p *registry.Property) resource.Field {
	if p == nil {
		return resource.Field{Type: resource.TAny, Loose: true}
	}
	if f := b.open[p]; f != nil {
		return *f
	}
	if f := b.known[p]; f != nil && !b.within[path] {
		return *f
	}
	f := &resource.Field{Loose: true, Type: b.kindOf(p), Min: whole(p.Min), Max: whole(p.Max), Unordered: p.Unordered}
	b.open[p] = f
	defer delete(b.open, p)
	switch f.Type {
	case resource.TObject:
		f.AnyCase = b.q.anyCase
		b.members(path, p, f)
	case resource.TMap, resource.TList:
		if elem := elemOf(p); elem != nil {
			f.Elem = &resource.Field{}
			*f.Elem = b.shape(path, elem)
		}
	case resource.TString:
		f.Enum = p.Enum
		f.Pattern = p.Pattern
	}
	if !b.within[path] {
		b.known[p] = f
	}
	return *f
}

// members fills in the fields of an object and its alternatives. The slice is set before it is filled, for recursive types.
func (b *fields) members(path string, p *registry.Property, f *resource.Field) {
	all := map[string]*registry.Property{}
	gather(p, all, 0)
	names := slices.Sorted(maps.Keys(all))
	f.Fields = make([]resource.Field, len(names))
	for i, name := range names {
		f.Fields[i] = b.field(path+"/"+name, name, all[name])
		f.Fields[i].Required = slices.Contains(p.Required, name)
	}
}

// gather collects the members of a property and of its alternatives. The limit on depth ends alternatives that contain themselves.
func gather(p *registry.Property, into map[string]*registry.Property, depth int) {
	maps.Copy(into, p.Fields)
	if depth > 8 {
		return
	}
	for _, alternative := range p.Any {
		for name, member := range alternative.Fields {
			if into[name] == nil {
				into[name] = member
			}
		}
		gather(alternative, into, depth+1)
	}
}

// elemOf returns the item of a property, or of the first of its alternatives that has one.
func elemOf(p *registry.Property) *registry.Property {
	if p.Elem != nil {
		return p.Elem
	}
	for _, a := range p.Any {
		if a.Elem != nil {
			return a.Elem
		}
	}
	return nil
}

// kindOf returns a property's value type. One that allows both strings and other types is passed through.
func (b *fields) kindOf(p *registry.Property) resource.ValueType {
	kind := p.Kind
	hasMembers := len(p.Fields) > 0
	for _, a := range p.Any {
		kind |= a.Kind
		hasMembers = hasMembers || len(a.Fields) > 0
	}
	switch kind {
	case registry.String:
		return resource.TString
	case registry.Integer:
		return resource.TInt
	case registry.Number, registry.Number | registry.Integer:
		return resource.TNumber
	case registry.Boolean:
		return resource.TBool
	case registry.List:
		return resource.TList
	case registry.Object:
		takesAnyObject := slices.ContainsFunc(p.Any, func(a *registry.Property) bool {
			return a.Kind == registry.Object && len(a.Fields)+len(a.Any) == 0
		})
		switch {
		case hasMembers && !takesAnyObject:
			return resource.TObject
		case elemOf(p) != nil:
			return resource.TMap
		case !b.t.Managed(): // CloudFormation does not enforce these types' schemas
			return resource.TAny
		}
		return resource.TJSON
	}
	return resource.TAny
}

// whole converts a bound. The engine does not check fractional ones.
func whole(f *float64) *int64 {
	if f == nil || *f != math.Trunc(*f) || math.Abs(*f) > 1<<53 {
		return nil
	}
	n := int64(*f)
	return &n
}

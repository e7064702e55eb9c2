package cloudcontrol

import (
	"bytes"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/providers/aws/wire"
)

// patch builds a JSON Patch (RFC 6902). The service applies it to a read and takes the result as the whole object.
// So the patch must repeat write-only values (repeat.go), and remove those of the read that an update refuses (placeholders.go,
// refused.go, two_forms.go and omit.go). corrections.go reverses the guesses that AWS refuses.
type patch struct {
	p        *provider
	c        resource.Change
	steps    []step
	params   []string     // the params that it changes
	model    value.Value  // the read after the steps so far
	omitted  []value.Path // the paths that it removes at the user's request
	excluded []value.Path // the paths that it removes because of an exclusion
	repeated []value.Path // the unedited values that it sends again
	unread   []value.Path // the other values with write-only parts that it sends, which may be unedited too
	// placeholders are the empty values that it removes.
	placeholders []value.Path

	corrections    corrections
	followsAnother bool // an earlier patch of the same change will have outdated its read
}

// step is one operation of a JSON Patch.
type step struct {
	Op    string `json:"op"`
	Path  string `json:"path"`
	Value any    `json:"value,omitempty"` // nil only for a removal
}

// build returns the patch for a change. It has no params if nothing has to be sent.
//
// Ownership tags alone get no patch, because every patch runs the type's whole update handler. For example, the handler
// of an RDS instance applies its pending changes, and can reboot it (S4).
func (p *provider) build(c resource.Change) *patch {
	return p.buildWith(c, corrections{firstRead: c.Observed.Params})
}

// buildWith is build for a patch that AWS has refused.
func (p *provider) buildWith(c resource.Change, corrected corrections) *patch {
	if !c.ForceTags && p.changesOnlyOwnership(c) {
		return &patch{p: p, c: c}
	}
	c = withDeclared(c)
	c.Desired = p.withTexts(c.Desired)
	b := &patch{p: p, c: c, model: c.Observed.At(""), corrections: corrected}
	b.writeChanges()
	if len(b.params) == 0 {
		return b
	}
	b.completeModel()
	b.dropUnlistedPlaceholders("", value.OfMap(c.Declared), c.Observed.Unlisted)
	b.dropEmptyTags()
	b.dropExcluded()
	b.dropSecondForms()
	b.dropOmitted()
	b.applyCorrections()
	if len(b.steps) == 0 { // a write-only value is removed by leaving it out, but a patch cannot be empty
		name := p.schema.Key[0]
		b.test(pointer("", name), c.Observed.Output[name].Plain())
	}
	return b
}

// withDeclared fills in Declared for a caller that has no template.
func withDeclared(c resource.Change) resource.Change {
	if c.Declared == nil {
		c.Declared = wire.Pick(c.Desired, c.Write)
	}
	return c
}

// writeChanges adds the steps for the changed params. It patches leaf by leaf, because a parent may contain immutable parts.
func (b *patch) writeChanges() {
	schema := b.p.schema
	for i := range schema.Params {
		f := &schema.Params[i]
		recorded := b.c.Recorded[f.Name]
		desired := b.c.Desired[f.Name]
		observed := b.c.Observed.Params[f.Name]
		before := len(b.steps)
		switch {
		case f.Name == schema.TagParam:
			b.tags(f)
		case fixed(f) || !slices.Contains(b.c.Write, f.Name):
			continue
		case wire.Set(desired):
			b.put(pointer("", f.Name), f, recorded, desired, observed)
		default:
			b.drop(pointer("", f.Name), f, recorded, observed)
		}
		removedByOmission := f.WriteOnly && !wire.Set(desired)
		if len(b.steps) > before || removedByOmission {
			b.params = append(b.params, f.Name)
		}
	}
}

// completeModel makes the patched read a valid object: it repeats what a read lacks, and removes a read's placeholders.
func (b *patch) completeModel() {
	schema := b.p.schema
	for i := range schema.Params {
		f := &schema.Params[i]
		if fixed(f) || f.Name == schema.TagParam {
			continue
		}
		path := pointer("", f.Name)
		desired := b.c.Desired[f.Name]
		observed := b.c.Observed.Params[f.Name]
		before := len(b.steps)
		if !slices.Contains(b.c.Write, f.Name) {
			b.repeat(path, f, desired, observed)
		}
		if len(b.steps) > before {
			b.params = append(b.params, f.Name)
		}
		b.dropPlaceholders(path, f, desired, observed)
	}
}

// fixed reports whether no patch may carry a field.
func fixed(f *resource.Field) bool {
	return f.ReadOnly || f.Mode == resource.Immutable || f.Mode == resource.KeyParam
}

// pointer is the path of a member (RFC 6901).
func pointer(parent, name string) string {
	return parent + "/" + strings.NewReplacer("~", "~0", "/", "~1").Replace(name)
}

// pathOfPointer converts a pointer that leads through objects only.
func pathOfPointer(pointer string) (path value.Path) {
	for _, name := range strings.Split(pointer, "/")[1:] {
		path = path.Child(strings.NewReplacer("~1", "/", "~0", "~").Replace(name))
	}
	return path
}

func (b *patch) add(path string, v any) {
	b.steps = append(b.steps, step{Op: "add", Path: path, Value: v})
	b.model = b.model.WithAt(pathOfPointer(path), value.Of(v))
}

func (b *patch) test(path string, v any) {
	b.steps = append(b.steps, step{Op: "test", Path: path, Value: v})
}

func (b *patch) remove(path string) {
	b.steps = append(b.steps, step{Op: "remove", Path: path})
	b.model = b.model.WithAt(pathOfPointer(path), value.Value{})
}

// leaveOut removes a value from the patched model. If the value is in a list, the list is written whole, because the items of the
// service's own read may have another order.
func (b *patch) leaveOut(path value.Path) {
	at := ""
	for _, s := range path.Steps() {
		if list := pathOfPointer(at); b.model.At(list).Kind() == value.List {
			b.steps = slices.DeleteFunc(b.steps, func(earlier step) bool { return earlier.Path == at })
			b.add(at, b.model.WithAt(path, value.Value{}).At(list).Plain())
			return
		}
		at = pointer(at, s.Name)
	}
	b.remove(at)
}

// writes reports whether a step replaces or removes the value at a pointer, or one of its parents.
func (b *patch) writes(path string) bool {
	return slices.ContainsFunc(b.steps, func(s step) bool {
		return s.Op != "test" && strings.HasPrefix(path+"/", s.Path+"/")
	})
}

// put writes a value. Lists are written whole, because their order and length may have changed since the read.
func (b *patch) put(path string, f *resource.Field, recorded, desired, observed value.Value) {
	switch {
	case f.AreAlternatives(desired, observed): // Adding only the desired member would leave both alternatives set.
		b.addPayload(path, f, desired)
	case f.Type == resource.TObject && desired.Kind() == value.Object && observed.Kind() == value.Object:
		for i := range f.Fields {
			m := &f.Fields[i]
			recorded := recorded.Get(m.Name)
			desired := desired.Get(m.Name)
			observed := observed.Get(m.Name)
			switch {
			case fixed(m):
			case wire.Set(desired):
				b.put(pointer(path, m.Name), m, recorded, desired, observed)
			case wire.Set(recorded): // undeclared values belong to the service
				b.drop(pointer(path, m.Name), m, recorded, observed)
			}
		}
	case b.isAppendOnly(path):
		if all := appended(f, desired, observed); !same(f, all, observed) {
			b.add(path, typed(f, all))
		}
	case f.Shared:
		if path == pointer("", quirks[b.p.schema.Type].overlaid) {
			desired = overLiveItems(f, desired, observed)
		}
		if all := merged(f, recorded, desired, observed); !same(f, all, observed) {
			b.add(path, typed(f, all))
		}
	case f.WriteOnly && path != pointer("", f.Name) && same(f, desired, value.OfMap(b.c.Acknowledged).At(pathOfPointer(path))):
		b.sendAgain(path, f, desired) // Only another member of its param is edited.
	case !same(f, desired, observed):
		b.expect(path, recorded, desired, observed)
		b.addPayload(path, f, desired)
		if hasWriteOnly(f, desired) {
			b.unread = append(b.unread, pathOfPointer(path))
		}
	}
}

// expect makes the patch fail if somebody changed a single value since it was read. Lists cannot be tested, because each read may order
// them differently. Secrets are not, because the error would quote them.
func (b *patch) expect(path string, recorded, desired, observed value.Value) {
	single := observed.Kind() == value.String || observed.Kind() == value.Number || observed.Kind() == value.Bool
	secret := desired.HasSensitive() || recorded.HasHash() || recorded.HasReference()
	if single && !secret {
		b.test(path, observed.Plain())
	}
}

// drop removes a value that left the template. Only values that a read shows can be removed, and the service may silently keep a default.
func (b *patch) drop(path string, f *resource.Field, recorded, observed value.Value) {
	switch {
	case f.WriteOnly && wire.Set(f.Default): // The handler sees the value in neither state, so a removal would do nothing.
		b.add(path, typed(f, f.Default))
	case f.Stays || !wire.Set(observed) || b.isAppendOnly(path):
	case f.Shared:
		if rest := merged(f, recorded, value.Value{}, observed); len(rest.Items())+len(rest.Fields()) == 0 {
			b.remove(path)
		} else if !same(f, rest, observed) {
			b.add(path, typed(f, rest))
		}
	case wire.Set(f.Default):
		if !same(f, f.Default, observed) {
			b.add(path, typed(f, f.Default))
		}
	case f.Type == resource.TObject && hasLastingMember(f, observed):
		for i := range f.Fields {
			if m := &f.Fields[i]; !fixed(m) {
				b.drop(pointer(path, m.Name), m, recorded.Get(m.Name), observed.Get(m.Name))
			}
		}
	default:
		b.remove(path)
	}
}

// hasLastingMember reports whether an object has a member that cannot be removed, or that is reset to a default. Such
// an object is dropped member by member.
func hasLastingMember(f *resource.Field, observed value.Value) bool {
	return slices.ContainsFunc(f.Fields, func(m resource.Field) bool {
		lasts := fixed(&m) || wire.Set(m.Default)
		return lasts && wire.Set(observed.Get(m.Name))
	})
}

// merged combines our members of a shared collection with those that others added (S26).
func merged(f *resource.Field, recorded, desired, observed value.Value) value.Value {
	if f.Type == resource.TMap {
		all := observed.Fields().Without(recorded.Fields().Keys()...)
		for name, v := range desired.Fields() {
			all = all.With(name, v)
		}
		return value.OfMap(all)
	}
	has := func(list value.Value, member value.Value) bool {
		return slices.ContainsFunc(list.Items(), func(e value.Value) bool {
			if f.ItemKey != "" {
				return e.Get(f.ItemKey).Reveal() == member.Get(f.ItemKey).Reveal()
			}
			return covers(f.Elem, e, member)
		})
	}
	names := value.ListOf(lists.Map(desired.Items(), func(e value.Value) value.Value { return nameOf(f, e) })...)
	var all []value.Value
	for _, member := range observed.Items() {
		if !has(recorded, member) && !has(names, member) {
			all = append(all, member)
		}
	}
	return value.ListOf(append(all, desired.Items()...)...)
}

// isAppendOnly reports whether a pointer names a list whose items can only be added.
func (b *patch) isAppendOnly(path string) bool {
	return path == pointer("", quirks[b.p.schema.Type].appendOnly)
}

// appended is merged for a list whose items cannot be changed or removed. The live items stay exactly as they were read, because the
// handler would take another spelling for a change. A declared item that differs takes the place of the live one, for the service to refuse.
func appended(f *resource.Field, desired, observed value.Value) value.Value {
	unmatched := slices.DeleteFunc(slices.Clone(desired.Items()), func(declared value.Value) bool {
		return slices.ContainsFunc(observed.Items(), func(live value.Value) bool { return covers(f.Elem, declared, live) })
	})
	return merged(f, value.Value{}, value.ListOf(unmatched...), observed)
}

// overLiveItems returns the declared items of a list, each with the other members of the live item of its name.
func overLiveItems(f *resource.Field, desired, observed value.Value) value.Value {
	return value.ListOf(lists.Map(desired.Items(), func(declared value.Value) value.Value {
		return over(declared, liveItem(f, declared, observed))
	})...)
}

// liveItem returns the item of a read that has the name of a declared one, or Absent.
func liveItem(list *resource.Field, declared, observed value.Value) value.Value {
	for _, live := range observed.Items() {
		if covers(list.Elem, nameOf(list, declared), live) {
			return live
		}
	}
	return value.Value{}
}

// over returns a declared value with the members that only the live one has.
func over(declared, live value.Value) value.Value {
	if !wire.Set(declared) {
		return live
	}
	if declared.Kind() != value.Object {
		return declared
	}
	all := declared.Fields()
	for name, member := range live.Fields() {
		all = all.With(name, over(declared.Get(name), member))
	}
	return value.OfMap(all)
}

// nameOf reduces a declared member to what names it, such as its Key or PolicyName. The live member of that name is then ours whatever
// else it holds, and is not sent beside the declared one. A member without a name stays whole.
func nameOf(list *resource.Field, declared value.Value) value.Value {
	if list.Elem == nil || list.ItemKey != "" {
		return declared
	}
	parts := value.Map{}
	named := false
	for _, m := range list.Elem.Fields {
		v := declared.Get(m.Name)
		alwaysNames := m.Name == "Key" || m.Name == "Name"
		mayName := strings.HasSuffix(m.Name, "Name") || m.Name == "Namespace"
		if wire.Set(v) && (alwaysNames || mayName) {
			parts[m.Name] = v
			named = named || alwaysNames || m.Required
		}
	}
	if !named {
		return declared
	}
	return value.OfMap(parts)
}

// covers reports whether a live member is the declared one, ignoring what the service filled in or put before a name. f may be nil.
func covers(f *resource.Field, declared, read value.Value) bool {
	if declared.Kind() != value.Object || read.Kind() != value.Object {
		sameText := declared.Reveal() != "" && strings.EqualFold(declared.Reveal(), read.Reveal())
		qualified := f != nil && f.Equal == resource.Qualified && strings.HasSuffix(read.Reveal(), ":"+declared.Reveal())
		return sameText || qualified || value.Equal(declared, read)
	}
	for name, v := range declared.Fields() {
		var member *resource.Field
		if f != nil {
			member = f.Lookup(name)
		}
		if wire.Set(v) && !covers(member, v, read.Get(name)) {
			return false
		}
	}
	return true
}

// same compares two values as they would be sent, ignoring order in sets.
func same(f *resource.Field, a, b value.Value) bool {
	if !wire.Set(a) || !wire.Set(b) {
		return wire.Set(a) == wire.Set(b)
	}
	bothLists := a.Kind() == value.List && b.Kind() == value.List
	if bothLists && f != nil && f.ReadInAnyOrder() && f.IgnoresReordering() {
		return slices.Equal(texts(f.Elem, a), texts(f.Elem, b))
	}
	x, errX := encode(typed(f, a))
	y, errY := encode(typed(f, b))
	return errX == nil && errY == nil && bytes.Equal(x, y)
}

// texts returns the items of a list as they would be sent, sorted.
func texts(f *resource.Field, list value.Value) []string {
	var out []string
	for _, e := range list.Items() {
		text, _ := encode(typed(f, e))
		out = append(out, string(text))
	}
	slices.Sort(out)
	return out
}

package diff

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// echoes provides access to one record's echo. The echo is what the service returned right after Reclaim's last write.
// For example, the template says EngineVersion 8.0 and RDS returns 8.0.45. Later reads are compared with 8.0.45, so
// that RDS's normalization is not reported as drift.
type echoes struct {
	// Echo is nil if the record has no echo. It is also nil if the store's secret, which keys the echo's hashes, is
	// missing or has changed, because no read could match those hashes.
	*record.Echo
	deployed   value.Map // the params that the last write sent
	hashes     *hasher
	sameSchema bool // the type has the same properties as when the echo was made
}

func newEchoes(in Input) echoes {
	e := echoes{deployed: in.Recorded, hashes: &hasher{sealer: in.Sealer}}
	if in.Echo != nil && in.Sealer.HasKey() && in.Echo.Key == keyCheck(in.Sealer) {
		e.Echo = in.Echo
		e.sameSchema = in.Echo.Schema == schemaHash(in.Schema)
	}
	return e
}

// of returns the stored echo of a param, and whether the echo covers that param. The result (Absent, true) means that
// the service returned no value for the param.
func (e echoes) of(f *resource.Field) (value.Value, bool) {
	if e.Echo == nil || slices.Contains(e.Lacks, value.Path("").Child(f.Name)) {
		return value.Value{}, false
	}
	if shown, ok := e.Shown[f.Name]; ok {
		return shown, true
	}
	// Shown has only the params that came back differently, so this one came back as we sent it.
	if sent := e.deployed[f.Name]; !sent.IsNil() {
		return sent, true
	}
	// Reclaim did not send the param, and the echo does not mention it. The meaning depends on the param's schema.
	//
	// A Loose param comes from AWS's registry, which does not list service defaults. So the read after a create always
	// requests the param, and lists it in Lacks on failure. An unmentioned param was therefore empty, unless the schema
	// has changed and the param may be new.
	//
	// Any other param has its default in Reclaim's own schema, and the read after a create may skip it. For example,
	// GetBucketCors is skipped if the template has no CORS rules. Nothing is known about such a param.
	return value.Value{}, f.Loose && e.sameSchema
}

// lacks reports whether the echo lists path, or a parent of path, as having no known value.
func (e echoes) lacks(path value.Path) bool {
	return e.Echo != nil && slices.ContainsFunc(e.Lacks, path.Within)
}

// align converts a stored echo to the shape of a read, so that the two are equal exactly where nothing has changed.
//
// A hash that matches the live value is replaced by that value. Members that drift detection ignores are copied from
// the read. A list is put in the read's order, with Absent for each new item, followed by the removed items:
//
//	stored echo   [a, b, c]
//	read          [c, x, a]
//	result        [c, Absent, a, b]
func (e echoes) align(f *resource.Field, echo, read value.Value) value.Value {
	switch {
	case f.ReadOnly:
		return read
	// If the schema has changed, this member may be newer than the echo. Its absence from the echo is then not drift.
	case echo.IsNil() && (read.IsNil() || !e.sameSchema):
		return read
	case echo.IsNil():
		return value.Value{}
	case echo.Kind() == value.Hash && read.IsScalar() && echo.Reveal() == e.hashes.scalar(read):
		return read
	// The echo has the secret's hash if its list item was not recognized at that time, as in earlier releases.
	case echo.Kind() == value.Hash && read.IsScalar() && read.HasReference():
		return read
	case both(echo, read, value.Object):
		return e.alignMembers(f, echo, read)
	case both(echo, read, value.List):
		return e.alignItems(f, echo.Items(), read.Items())
	}
	return echo
}

func (e echoes) alignMembers(f *resource.Field, echo, read value.Value) value.Value {
	out := value.Map{}
	for _, name := range keys(echo.Fields(), read.Fields()) {
		v := read.Get(name)
		if newerThanSchema := f.Type == resource.TObject && f.Lookup(name) == nil; !newerThanSchema {
			v = e.align(member(f, name), echo.Get(name), v)
		}
		if v.IsSet() {
			out[name] = v
		}
	}
	return value.OfMap(out)
}

// alignItems pairs each live list item with at most one echo item, and uses no echo item twice. The result has the echo
// of read[i] at index i, or Absent if that item is new. The unpaired echo items come last.
func (e echoes) alignItems(f *resource.Field, echo, read []value.Value) value.Value {
	item := elem(f)
	out := make([]value.Value, len(read))
	left := slices.Clone(echo)
	take := func(i int, fits func(echo value.Value) bool) {
		if j := slices.IndexFunc(left, fits); j >= 0 && !out[i].IsSet() {
			out[i] = e.align(item, left[j], read[i])
			left = slices.Delete(left, j, j+1)
		}
	}
	orderMatters := orderIsDrift(f)
	// In an ordered list, pair the items by position, regardless of their values. In any other list, pair the unchanged
	// items first, so that a changed item cannot take the echo of an unchanged item.
	for i, r := range read {
		take(i, func(echo value.Value) bool { return orderMatters || value.Equal(e.align(item, echo, r), r) })
	}
	for i, r := range read {
		if out[i].IsSet() {
			continue
		}
		candidates := lists.Filter(left, func(echo value.Value) bool { return isSameItem(f, e.align(item, echo, r), r) })
		if j := mostSimilar(candidates, r); j >= 0 {
			take(i, candidates[j].Equal)
		}
	}
	return value.ListOf(slices.Concat(out, left)...)
}

// isSameItem reports whether a live list item is a modified form of an echo item, instead of a new item.
//
// If the schema has an ItemKey, that member decides. Otherwise one equal string member is enough, except in a shared
// list: someone else's tag {Key: team, Value: prod} is not the stack's {Key: stage, Value: prod}. In a shared list,
// only the member named Key is compared.
func isSameItem(list *resource.Field, echo, read value.Value) bool {
	if list.ItemKey != "" {
		return value.Equal(echo.Get(list.ItemKey), read.Get(list.ItemKey))
	}
	for name, v := range read.Fields() {
		identifies := !list.Shared || name == "Key"
		if identifies && v.Kind() == value.String && value.Equal(echo.Get(name), v) {
			return true
		}
	}
	return false
}

// unhashed returns echo with each hash replaced by the scalar in declared that has that hash, if there is one.
func (e echoes) unhashed(echo, declared value.Value) value.Value {
	if !echo.HasHash() {
		return echo
	}
	byHash := value.Map{}
	declared.Walk("", func(_ value.Path, v value.Value) bool {
		if v.IsScalar() {
			byHash[e.hashes.scalar(v)] = v
		}
		return true
	})
	return echo.Rewrite(func(v value.Value) value.Value {
		if scalar, found := byHash[v.Reveal()]; found && v.Kind() == value.Hash {
			return scalar
		}
		return v
	})
}

// seal converts a live value to the form that an echo stores. A string that Reclaim did not send is hashed, because it
// may be a secret, such as a password added to a function's environment in the console (S32). Numbers, booleans and
// empty strings stay readable, unless the param is known to hold a secret.
func (e echoes) seal(f *resource.Field, read, deployed value.Value) value.Value {
	ours := map[string]bool{}
	deployed.Rewrite(func(v value.Value) value.Value {
		if text, plain := v.Str(); plain {
			ours[text] = true
		}
		return v
	})
	mayBeSecret := deployed.HasSensitive() || deployed.HasReference() || secretInside(f)
	return e.sealParts(read, func(v value.Value) bool {
		if v.Sensitive() || secretInside(f) {
			return false
		}
		harmless := v.Kind() != value.String || v.Reveal() == ""
		return ours[v.Reveal()] || (harmless && !mayBeSecret)
	})
}

// sealParts returns a copy of v in which every scalar, at any depth, is replaced by its hash, except for the scalars
// for which readable returns true.
func (e echoes) sealParts(v value.Value, readable func(scalar value.Value) bool) value.Value {
	switch {
	case v.Kind() == value.List:
		return value.ListOf(lists.Map(v.Items(), func(item value.Value) value.Value { return e.sealParts(item, readable) })...)
	case v.Kind() == value.Object:
		members := make(value.Map, len(v.Fields()))
		for name, m := range v.Fields() {
			members[name] = e.sealParts(m, readable)
		}
		return value.OfMap(members)
	case v.IsNil():
		return value.Of(nil)
	case v.IsScalar() && !readable(v):
		return value.HashOf(e.hashes.scalar(v))
	}
	return v
}

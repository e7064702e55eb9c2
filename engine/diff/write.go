package diff

import (
	"maps"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Unchanged says what it means if a field reads the same after a write as before.
type Unchanged uint8

const (
	// Harmless means that the new value is equivalent to that read, or that the service does not show it.
	Harmless Unchanged = iota
	// Kept means that the template dropped the value, and the service has it as its default or keeps it.
	Kept
	// Lost means that the read is late, or that the service ignored the write.
	Lost
)

// provesLoss reports whether writing a differing value is sure to change its read. If the read then stays the same, the write is late or
// the service has ignored it, and the value must not count as deployed. For example, a queue's VisibilityTimeout that is edited from 30
// to 60 must stop reading 30. In doubt the answer is no, because a service may turn two different values into the same read.
func (w *walker) provesLoss(p place) bool {
	if p.want.HasReference() || p.last.HasReference() { // the read is masked
		return false
	}
	c := w.compare
	isTag := p.path.Top() == w.in.Schema.TagParam && p.path != value.Path(p.path.Top())
	c.allowRespelling = !isTag // no service respells a tag
	c.ignoreOrder = true       // a service that returns the old order would do so after every further write
	if res, _ := c.same(p.f, p.want, p.read); res != no {
		return false
	}
	if !w.edited(p) {
		return p.echoed // without an echo, this read may be what the service makes of our value
	}
	repeatsWrite := !p.sent.IsNil() && w.identical(p, p.want, p.sent) == yes
	if repeatsWrite && p.drifted() { // this read may be what the service made of the unfinished write
		return false
	}
	if p.last.IsNil() || p.drifted() {
		return true
	}
	shownAsSent, _ := c.same(p.f, p.last, p.read)
	return shownAsSent == yes // otherwise the service rewrites it in a way that we do not know
}

// Write is a finished create or update.
type Write struct {
	Input // the comparison that led to it; Observed is the read before it
	// Fields are the result of that comparison.
	Fields []Field
	// After is a read of the ready object after the last call. It is nil if there is none.
	After *resource.Observation
	// Promised is what the calls have said that the type's witness becomes, or Absent.
	Promised value.Value
	// Asked reports whether the two reads asked for a param. If it is nil, they asked for all.
	Asked func(param string) bool
}

// Unmoved returns the written fields that the read after the write shows as before, if that has a meaning of this kind.
func (w Write) Unmoved(meaning Unchanged) (paths []value.Path) {
	if meaning == Lost {
		paths = w.unarrived()
	}
	written := slices.DeleteFunc(slices.Clone(w.Fields), func(f Field) bool { return f.IfUnchanged != meaning || f.Immutable })
	//seed:unmoved
	if len(written) == 0 || w.After == nil {
		return paths
	}
	again := w.Input
	again.Observed = w.After
	again.Recent = false
	for _, after := range Compare(again).Fields {
		same := func(before Field) bool { return before.Path == after.Path && sameRead(before.Observed, after.Observed) }
		if after.Changes() && slices.ContainsFunc(written, same) && !slices.Contains(paths, after.Path) {
			paths = append(paths, after.Path)
		}
	}
	return paths
}

// UnmovedOutputs returns the outputs that follow a written param which no read shows, and are as before. Only they can tell that
// the read after the write is late: a launch template's version number, for example.
func (w Write) UnmovedOutputs() (paths []value.Path) {
	if w.After == nil {
		return nil
	}
	for _, o := range w.Schema.Outputs {
		movesIt := func(f Field) bool {
			param := w.Schema.Param(f.Path.Top())
			unread := param != nil && param.WriteOnly
			return unread && f.Changes() && slices.ContainsFunc(o.Follows, f.Path.Overlaps)
		}
		isPromised := o.Name == w.witness().Name && w.Promised.IsSet() // A write of other params has repeated its source.
		isToMove := isPromised || slices.ContainsFunc(w.Fields, movesIt)
		if isToMove && value.Equal(w.Observed.Output[o.Name], w.After.Output[o.Name]) {
			paths = append(paths, value.Path(o.Name))
		}
	}
	return paths
}

// Echo returns the record's echo after the write. deployed are the params that the record will have.
// It is nil if the type or the store cannot have one.
func (w Write) Echo(deployed value.Map) *record.Echo {
	if !KeepsEcho(w.Schema, w.Sealer) {
		return nil
	}
	r := renewal{Write: w, before: newWalker(w.Input), lost: w.Unmoved(Lost), kept: w.Unmoved(Kept)}
	r.after = newWalker(Input{Schema: w.Schema, Desired: w.Desired, Recorded: deployed, Observed: w.After, Sealer: w.Sealer})
	hashes := r.before.echo.hashes
	echo := &record.Echo{Key: hashes.short(keyCheck), Schema: schemaHash(w.Schema), Shown: value.Map{}, Before: map[string]string{}}
	renewsWitness := r.renewsWitness()
	//seed:renew-witness
	if renewsWitness {
		r.addRenewedWitness(echo)
	}
	for i := range w.Schema.Params {
		f := param(w.Schema, i)
		if f.Name != w.witness().Name || !renewsWitness {
			r.addParam(echo, f)
		}
	}
	echo.Lacks = append(echo.Lacks, r.kept...)
	return echo
}

// KeepsEcho reports whether records of a type get an echo. A local file is read back exactly, and without the store's secret nothing can
// be hashed.
func KeepsEcho(schema *resource.Schema, s value.Sealer) bool { return s.HasKey() && !schema.Local }

// FirstEcho returns the echo of an object that was not written: one that our create has just made, or one whose values are assumed.
func FirstEcho(in Input) *record.Echo {
	return Write{Input: in, Fields: withoutWrites(Compare(in).Fields), After: in.Observed}.Echo(in.Recorded)
}

// withoutWrites turns the differences of a comparison into what they are if nothing is sent: unexplained.
func withoutWrites(fields []Field) []Field {
	for i := range fields {
		if f := &fields[i]; f.Changes() {
			f.Verdict = Unverified
			f.IfUnchanged = Harmless
			f.setReason(assumed.reason())
		}
	}
	return fields
}

// renewal works out an echo after a write.
type renewal struct {
	Write
	before, after *walker
	lost, kept    []value.Path // see Unmoved
}

// addParam adds to the new echo what it must know of one param.
func (r renewal) addParam(echo *record.Echo, f *resource.Field) {
	before := r.before.top(f)
	after := r.after.top(f)
	within := func(path value.Path) bool { return path.Within(before.path) }
	lost := slices.ContainsFunc(r.lost, within)
	if lost {
		echo.NotApplied = append(echo.NotApplied, f.Name)
	}
	// If the write moved the param, the echo keeps a hash of the read before it, by which the next run recognises a late read.
	var moved bool
	if r.After == nil { // without a read after it, only a write that had to show is known to have moved it
		moved = r.anyField(f, func(field Field) bool { return field.IfUnchanged == Lost })
	} else {
		moved = canonical(before.read) != canonical(after.read) && r.wrote(f)
	}
	if moved {
		echo.Before[f.Name] = r.before.echo.hashes.short(canonical(before.read))
	}
	shown, known := r.shown(before, after, lost)
	switch {
	case known:
		shown = r.withoutRecordOnly(echo, before, shown)
		r.addShown(echo, f, shown)
	case f.Loose || !after.last.IsNil():
		echo.Lacks = append(echo.Lacks, before.path)
	}
}

// addShown stores what the service shows of a param, unless that is the deployed value.
func (r renewal) addShown(echo *record.Echo, f *resource.Field, shown value.Value) {
	deployed := r.after.in.Recorded[f.Name]
	if deployed.HasSensitive() || !sameRead(shown, deployed) {
		echo.Shown[f.Name] = r.before.echo.seal(f, shown, deployed)
	}
}

// shown returns the new echo of a param, and whether it has one. Whatever gets into the echo stops counting as drift, so the read after
// the write is taken only as far as it can be the result of our own calls.
func (r renewal) shown(before, after place, lost bool) (_ value.Value, known bool) {
	f := before.f
	old, hadEcho := r.before.echo.of(f)
	_, unreadAfter := gapInside(temporaryGaps(r.after.gaps), after.path)
	_, unreadBefore := gapInside(temporaryGaps(r.before.gaps), before.path)
	notAsked := r.Asked != nil && !r.Asked(f.Name)
	spared := notAsked && before.read.IsNil() && after.read.IsNil()
	unread := r.After == nil || unreadAfter || unreadBefore
	switch {
	case lost: // The service ignored the write, so the old echo still holds.
		return old, hadEcho
	case unread || spared: // Without both reads, the old echo holds only if nothing was changed.
		return old, hadEcho && !r.wrote(f) && r.before.compare.identical(f, before.last, after.last) == yes
	case !r.wrote(f) && r.anyField(f, func(field Field) bool { return field.Caveat == assumed }):
		return value.Value{}, false
	case before.echoed:
		return r.merge(before, after.read), true
	}
	// There was no echo, so our part of the read cannot be told from what others have set. If they have set anything, there is still
	// none.
	setOutside := r.anyField(f, func(field Field) bool { return field.Outside || field.Accepted || field.Keep })
	return after.read, !setOutside
}

// temporaryGaps returns the gaps that a later read may not have, such as a denied call. A write-only field is missing from every read.
func temporaryGaps(gaps map[value.Path]resource.Gap) map[value.Path]resource.Gap {
	gaps = maps.Clone(gaps)
	maps.DeleteFunc(gaps, func(_ value.Path, g resource.Gap) bool {
		return g.Kind != resource.GapDenied && g.Kind != resource.GapUndecodable
	})
	return gaps
}

func (r renewal) anyField(param *resource.Field, fits func(Field) bool) bool {
	return slices.ContainsFunc(r.Fields, func(f Field) bool { return f.Path.Top() == param.Name && fits(f) })
}

func (r renewal) wrote(param *resource.Field) bool { return r.anyField(param, Field.Changes) }

// merge returns the read after a write without what others had changed before it. Otherwise an edit of a role would take somebody's
// attached policy into the echo, and hide it from drift. p is the place before the write.
func (r renewal) merge(p place, after value.Value) value.Value {
	othersAddItems := p.f.Shared || p.want.IsNil()
	switch {
	case !p.drifted() || r.before.echo.lacks(p.path):
		return after
	case after.Kind() == value.Object && fits(value.Object, p.then, p.read) && !isDocument(p.f):
		members := value.Map{}
		for _, name := range keys(p.then.Fields(), after.Fields()) {
			if v := r.merge(p.child(name), after.Get(name)); v.IsSet() {
				members[name] = v
			}
		}
		return value.OfMap(members)
	case after.Kind() == value.List && fits(value.List, p.then, p.read) && othersAddItems:
		return r.mergeItems(p, after.Items())
	case !p.want.IsNil() && r.wrotePath(p.path), r.isWanted(p.f, p.want, after), !p.last.IsNil() && p.want.IsNil():
		// The outside change is over: we have overwritten it, the value is what the template asks for, or the template has dropped it.
		return after
	}
	//seed:keep-echo
	return p.then
}

// mergeItems is merge for a list that others add to. An item that was there before and is not ours keeps its old echo, if it has one.
func (r renewal) mergeItems(p place, after []value.Value) value.Value {
	var items []value.Value
	for _, item := range after {
		wanted := slices.ContainsFunc(p.want.Items(), func(want value.Value) bool { return r.isWanted(elem(p.f), want, item) })
		wasThere := slices.ContainsFunc(p.read.Items(), func(read value.Value) bool { return value.Equal(read, item) })
		if wasThere && !wanted {
			item = p.thenOf(item)
		}
		if item.IsSet() {
			items = append(items, item)
		}
	}
	return value.ListOf(items...)
}

// isWanted reports whether a read means what the template says.
func (r renewal) isWanted(f *resource.Field, want, read value.Value) bool {
	c := r.after.compare
	c.allowRespelling = true
	c.literal = true
	res, _ := c.same(f, want, read)
	return !want.IsNil() && res == yes
}

func (r renewal) wrotePath(path value.Path) bool {
	return slices.ContainsFunc(r.Fields, func(f Field) bool { return f.Changes() && (f.Path.Within(path) || path.Within(f.Path)) })
}

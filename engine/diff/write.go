package diff

import (
	"maps"
	"slices"
	"sync"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// This file compares the reads before and after a write, to answer two questions.
//
// Did AWS apply the write (Write.Unmoved)? If a queue's VisibilityTimeout was edited from 30 to 60 and still reads 30,
// the write is "lost", and must not be reported as deployed.
//
// What is the new echo, the baseline for drift (Write.Echo)? It is the read after the write, without other people's
// changes. If somebody attached a policy to a role before Reclaim updated that role, the policy must stay out of the
// echo, or it would no longer be reported as drift.

// Unchanged says how to interpret a field that has the same live value after a write as before.
type Unchanged uint8

const (
	// Harmless means that the new value is equivalent to the old live value, or that the service does not return it.
	Harmless Unchanged = iota
	// Kept means that the template dropped the value, but the service keeps it or uses it as the default.
	Kept
	// Lost means that the read is stale, or that the service ignored the write.
	Lost
)

// provesLoss reports whether writing the template's value must change the live value, so that an unchanged read is
// stale or shows an ignored write. If unsure, it returns false, because a service may normalize two values to the same
// result.
func (w *walker) provesLoss(p place) bool {
	if p.want.HasReference() || p.last.HasReference() { // the read is masked
		return false
	}
	c := w.compare
	isTag := p.path.Top() == w.in.Schema.TagParam && p.path != value.Path(p.path.Top())
	c.allowRespelling = !isTag // No service normalizes tags.
	c.ignoreOrder = true       // a service that returns the old order would do so after every further write
	if res, _ := c.same(p.f, p.want, p.read); res != no {
		return false
	}
	if !w.edited(p) {
		return p.echoed // Without an echo, the read may be the normalized form of our value.
	}
	repeatsWrite := !p.sent.IsNil() && w.identical(p, p.want, p.sent) == yes
	if repeatsWrite && p.drifted() { // The read may be the normalized result of the unfinished write.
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
	Input // the input of the comparison that led to the write; Observed is the read before the write
	// Fields are the result of that comparison.
	Fields []Field
	// After is a read of the ready object after the last call. It is nil if there is none.
	After *resource.Observation
	// Promised is the value that the witness, such as a code hash, should have according to the write's calls, or Absent.
	Promised value.Value
	// Asked reports whether the reads before and after the write requested a param. Nil means that they requested all
	// params.
	Asked func(param string) bool

	compared    *resource.Observation // the read that afterFields is about
	afterFields func() []Field
}

// SetAfter sets After, and lets all later questions about the write share one comparison with that read. Input must not
// change afterwards.
func (w *Write) SetAfter(read *resource.Observation) {
	in := w.Input
	w.After = read
	w.compared = read
	w.afterFields = sync.OnceValue(func() []Field { return compareAfterWrite(in, read) })
}

// fieldsAfter returns the comparison with After, which must not be nil.
func (w Write) fieldsAfter() []Field {
	if w.compared == w.After {
		return w.afterFields()
	}
	return compareAfterWrite(w.Input, w.After)
}

// compareAfterWrite repeats the comparison that led to a write, with a later read.
func compareAfterWrite(in Input, read *resource.Observation) []Field {
	in.Observed = read
	in.Recent = false
	return Compare(in).Fields
}

// Unmoved returns the paths of the fields that were written, but have the same live value as before the write. It
// considers only the fields whose IfUnchanged has the given value, such as Lost.
func (w Write) Unmoved(meaning Unchanged) (paths []value.Path) {
	if meaning == Lost {
		paths = w.unappliedSources()
	}
	written := lists.Filter(w.Fields, func(f Field) bool { return f.IfUnchanged == meaning && !f.Immutable })
	//seed:unmoved
	if len(written) == 0 || w.After == nil {
		return paths
	}
	for _, after := range w.fieldsAfter() {
		same := func(before Field) bool { return before.Path == after.Path && sameRead(before.Observed, after.Observed) }
		if after.Changes() && slices.ContainsFunc(written, same) && !slices.Contains(paths, after.Path) {
			paths = append(paths, after.Path)
		}
	}
	return paths
}

// UnmovedOutputs returns the outputs that should have changed because a write-only param was written, but did not. Such
// an output, like a launch template's version number, is the only sign that the read after the write is stale.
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
		isPromised := o.Name == w.witness().Name && w.Promised.IsSet() // The write has resent the witness's source.
		isToMove := isPromised || slices.ContainsFunc(w.Fields, movesIt)
		if isToMove && value.Equal(w.Observed.Output[o.Name], w.After.Output[o.Name]) {
			paths = append(paths, value.Path(o.Name))
		}
	}
	return paths
}

// Echo returns the echo to store after the write, or nil if KeepsEcho is false. deployed holds the params that the
// record will have.
func (w Write) Echo(deployed value.Map) *record.Echo {
	if !KeepsEcho(w.Schema, w.Sealer) {
		return nil
	}
	r := echoBuilder{Write: w, before: newWalker(w.Input), lost: w.Missing(), kept: w.Unmoved(Kept)}
	r.after = newWalker(Input{Schema: w.Schema, Desired: w.Desired, Recorded: deployed, Observed: w.After, Sealer: w.Sealer})
	echo := &record.Echo{Key: keyCheck(w.Sealer), Schema: schemaHash(w.Schema), Shown: value.Map{}, Before: map[string]string{}}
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
	// An item that somebody adds later may get the position of a kept item, and must still count as drift.
	echo.Lacks = append(echo.Lacks, slices.DeleteFunc(slices.Clone(r.kept), w.isItemOfSharedSet)...)
	echo.Kept = r.keptValues()
	return echo
}

func (w Write) isItemOfSharedSet(path value.Path) bool {
	isWholeItem := len(path.Steps()) == 2 // as in SecurityGroupIngress[0]
	return isWholeItem && isSharedSet(w.Schema.Param(path.Top()))
}

// KeepsEcho reports whether records of a type store an echo. Local types need none, because a file is read back
// exactly. An echo also requires the store's secret, for hashing.
func KeepsEcho(schema *resource.Schema, s value.Sealer) bool { return s.HasKey() && !schema.Local }

// FirstEcho builds an echo from a single read. It is used for an object that Reclaim has just created, or whose live
// values are assumed to be the deployed values.
func FirstEcho(in Input) *record.Echo {
	return Write{Input: in, Fields: withoutWrites(Compare(in).Fields), After: in.Observed}.Echo(in.Recorded)
}

// withoutWrites marks every changing field as Unverified, for a comparison that no write follows.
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

// echoBuilder holds the state for computing the new echo after a write.
type echoBuilder struct {
	Write
	before, after *walker
	lost, kept    []value.Path // see Unmoved
}

// addParam adds one param's entries to the new echo.
func (r echoBuilder) addParam(echo *record.Echo, f *resource.Field) {
	before := r.before.top(f)
	after := r.after.top(f)
	within := func(path value.Path) bool { return path.Within(before.path) }
	lost := slices.ContainsFunc(r.lost, within)
	if lost {
		echo.NotApplied = append(echo.NotApplied, f.Name)
	}
	// If the write changed the param, store a hash of the old value, so that the next run can recognize a stale read.
	var moved bool
	if r.After == nil { // Without a later read, rely on the fields whose write must change the live value.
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
		r.addShown(echo, f, r.withoutRestored(f, shown))
	case f.Loose || !after.last.IsNil():
		echo.Lacks = append(echo.Lacks, before.path)
	}
}

// withoutRestored returns a param's value for the echo, with the deployed value at each of the Restored paths.
func (r echoBuilder) withoutRestored(f *resource.Field, shown value.Value) value.Value {
	params := value.OfMap(value.Map{f.Name: shown})
	for _, path := range r.Restored {
		params = params.WithAt(path, value.OfMap(r.after.in.Recorded).At(path))
	}
	return params.Get(f.Name)
}

// addShown stores a param's live value in the echo, unless it equals the deployed value and contains no secret.
func (r echoBuilder) addShown(echo *record.Echo, f *resource.Field, shown value.Value) {
	deployed := r.after.in.Recorded[f.Name]
	if deployed.HasSensitive() || !sameRead(shown, deployed) {
		echo.Shown[f.Name] = r.before.echo.seal(f, shown, deployed)
	}
}

// shown returns the value to store in the new echo for a param, and whether that value is known. It takes only the
// effects of Reclaim's own calls from the read after the write. An outside change that entered the echo would no longer
// be reported as drift.
func (r echoBuilder) shown(before, after place, lost bool) (_ value.Value, known bool) {
	f := before.f
	old, hadEcho := r.before.echo.of(f)
	_, unreadAfter := gapInside(temporaryGaps(r.after.gaps), after.path)
	_, unreadBefore := gapInside(temporaryGaps(r.before.gaps), before.path)
	notAsked := r.Asked != nil && !r.Asked(f.Name)
	isSkippedByReads := notAsked && before.read.IsNil() && after.read.IsNil()
	unread := r.After == nil || unreadAfter || unreadBefore
	switch {
	case lost: // The service ignored the write, so the old echo still holds.
		return old, hadEcho
	case unread || isSkippedByReads: // Without both reads, the old echo holds only if nothing was changed.
		return old, hadEcho && !r.wrote(f) && r.before.compare.identical(f, before.last, after.last) == yes
	case !r.wrote(f) && r.anyField(f, func(field Field) bool { return field.Caveat == assumed }):
		return value.Value{}, false
	case before.echoed:
		return r.merge(before, r.withoutKeptDrift(after)), true
	}
	// Without an earlier echo, Reclaim's values cannot be separated from outside changes. So the param gets an echo only
	// if it has no outside change.
	setOutside := r.anyField(f, func(field Field) bool { return field.Outside || field.Accepted || field.Keep || field.IsKept() })
	return after.read, !setOutside
}

// temporaryGaps returns the gaps (unread fields) that a later read may fill: those caused by a denied call or an
// undecodable response. It omits other gaps, such as write-only fields.
func temporaryGaps(gaps map[value.Path]resource.Gap) map[value.Path]resource.Gap {
	gaps = maps.Clone(gaps)
	maps.DeleteFunc(gaps, func(_ value.Path, g resource.Gap) bool {
		return g.Kind != resource.GapDenied && g.Kind != resource.GapUndecodable
	})
	return gaps
}

func (r echoBuilder) anyField(param *resource.Field, fits func(Field) bool) bool {
	return slices.ContainsFunc(r.Fields, func(f Field) bool { return f.Path.Top() == param.Name && fits(f) })
}

func (r echoBuilder) wrote(param *resource.Field) bool { return r.anyField(param, Field.Changes) }

// merge returns the live value after a write, without the outside changes that preceded the write, such as the policy
// that somebody attached. p is the place before the write.
func (r echoBuilder) merge(p place, after value.Value) value.Value {
	othersAddItems := p.f.Shared || p.want.IsNil()
	// The service may show a default only once a feature is on, and a killed write of ours may have switched it on.
	wasUnset := p.want.IsNil() && p.echo.IsNil()
	showsDefault := wasUnset && p.f.Default.IsSet() && value.Equal(after, p.f.Default)
	switch {
	case !p.drifted() || r.before.echo.lacks(p.path) || showsDefault:
		return after
	case after.Kind() == value.Object && fits(value.Object, p.echo, p.read) && !isDocument(p.f):
		members := value.Map{}
		for _, name := range keys(p.echo.Fields(), after.Fields()) {
			if v := r.merge(p.child(name), after.Get(name)); v.IsSet() {
				members[name] = v
			}
		}
		return value.OfMap(members)
	case after.Kind() == value.List && fits(value.List, p.echo, p.read) && othersAddItems:
		return r.mergeItems(p, after.Items())
	case !p.want.IsNil() && r.wrotePath(p.path), r.isWanted(p.f, p.want, after), !p.last.IsNil() && p.want.IsNil():
		// The drift is resolved: the write overwrote the value, the value matches the template, or the template has dropped
		// it.
		return after
	}
	//seed:keep-echo
	return p.echo
}

// mergeItems implements merge for a shared list. An item that existed before the write and is not in the template keeps
// its old echo, or is omitted if it had none.
func (r echoBuilder) mergeItems(p place, after []value.Value) value.Value {
	var items []value.Value
	for _, item := range after {
		wanted := slices.ContainsFunc(p.want.Items(), func(want value.Value) bool { return r.isWanted(elem(p.f), want, item) })
		wasThere := slices.ContainsFunc(p.read.Items(), func(read value.Value) bool { return value.Equal(read, item) })
		if wasThere && !wanted {
			item = p.itemEcho(item)
		}
		if item.IsSet() {
			items = append(items, item)
		}
	}
	return value.ListOf(items...)
}

// isWanted reports whether a live value is equivalent to the template's value.
func (r echoBuilder) isWanted(f *resource.Field, want, read value.Value) bool {
	c := r.after.compare
	c.allowRespelling = true
	c.literal = true
	res, _ := c.same(f, want, read)
	return !want.IsNil() && res == yes
}

func (r echoBuilder) wrotePath(path value.Path) bool {
	return slices.ContainsFunc(r.Fields, func(f Field) bool { return f.Changes() && (f.Path.Within(path) || path.Within(f.Path)) })
}

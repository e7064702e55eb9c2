package diff

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file walks through a resource's properties, and adds ("emits") one Field for each value. The echo is what AWS
// returned just after Reclaim's last write. For example, Reclaim deployed a database's EngineVersion as 8.0, and the
// echo has 8.0.45:
//
//	template   live     result
//	8.0        8.0.45   no change: the live value still equals the echo
//	8.0        8.1.2    drift: the live value has left the echo
//	8.4        8.0.45   an edit: the template differs from the record
//
// Compare calls visit for each place (a property path with all of its values). visit descends into objects and lists,
// and leaf chooses among these cases.

// Compare compares the template's properties with the record and with the live values in in.Observed. Those values must
// be exactly what the service returned, with nothing filled in from the template or the record. A nil Observed is
// treated as an empty read.
func Compare(in Input) Result {
	w := newWalker(in)
	for i := range in.Schema.Params {
		w.visitParam(w.top(param(in.Schema, i)))
	}
	for _, name := range in.Desired.Keys() {
		if in.Schema.Param(name) == nil {
			w.emit(place{path: value.Path("").Child(name), f: free, want: in.Desired[name]}, Unverified, plain(words.FieldUnknown.With()))
		}
	}
	w.proveByDerived()
	w.markSourcesByWitness()
	w.markReinstated()
	// The update cannot preserve drift in a value that refers to a secret, so compare again without keeping that.
	if keepsSecretBesideChange(w.fields) {
		in.Keep = new(*in.Keep)
		in.Keep.exceptSecrets = true
		return Compare(in)
	}
	slices.SortStableFunc(w.fields, func(a, b Field) int { return cmp.Compare(setterOrder(a), setterOrder(b)) })
	invalid := slices.ContainsFunc(w.fields, func(f Field) bool { return f.Verdict == Invalid })
	return Result{Fields: w.fields, Invalid: invalid, Late: w.late}
}

// walker collects the fields of one comparison.
type walker struct {
	in      Input
	read    value.Map // the observed params, with secrets masked
	gaps    map[value.Path]resource.Gap
	compare comparer
	echo    echoes
	fields  []Field  // the result so far
	late    []string // see Result.Late
}

func newWalker(in Input) *walker {
	obs := cmp.Or(in.Observed, &resource.Observation{})
	concealed := in.Schema.Conceal(obs.Params, in.Desired, in.Recorded, in.Sending)
	return &walker{
		in:      in,
		read:    maskReferences(in.Schema, concealed, in.Desired, in.Recorded, in.Sending),
		gaps:    obs.Gaps,
		compare: comparer{sealer: in.Sealer, ignoreExtra: true, principals: obs.Principals},
		echo:    newEchoes(in),
		fields:  make([]Field, 0, len(in.Schema.Params)),
	}
}

// top returns the place for a top-level param, with its desired, recorded, observed and echo values.
func (w *walker) top(f *resource.Field) place {
	isKey := f.Mode == resource.KeyParam
	p := place{
		path:        value.Path("").Child(f.Name),
		f:           f,
		immutable:   isKey || f.Mode == resource.Immutable,
		mayReplace:  f.Mode.MayReplace(),
		namesObject: w.namesObject(f),
		want:        w.in.Desired[f.Name],
		last:        w.in.Recorded[f.Name],
		sent:        w.in.Sending[f.Name],
		read:        w.read[f.Name],
	}
	if f.Name == w.in.Schema.Witness.Name {
		p.sensitive = HasSecretWitness(w.in.Schema, w.in.Desired, w.in.Recorded, w.in.Sending)
	}
	if echo, ok := w.echo.of(f); ok {
		p.echoed = true
		p.echo = w.echo.align(f, echo, p.read)
	}
	// If nobody else can have changed the value yet, use the current read as the echo (the baseline for drift).
	if w.in.Own == OwnsAll || (w.in.Own == OwnsImmutable && p.immutable) {
		p.echoed = true
		p.echo = p.read
	}
	return p
}

// namesObject reports whether a param is a name that the object keeps if the template drops the param.
//
// A key param that has a default identifies a parent, as a schedule's GroupName does. Dropping such a param selects the
// default parent, so the value is kept only if the object is already in that parent.
func (w *walker) namesObject(f *resource.Field) bool {
	if f.Mode != resource.KeyParam {
		name := w.in.Schema.Name
		return name != nil && name.Param == f.Name
	}
	if f.Default.IsNil() {
		return true
	}
	inDefaultParent, _ := w.compare.same(f, f.Default, w.in.Recorded[f.Name])
	return inDefaultParent != no
}

// visitParam compares one top-level param. A stale read, from before Reclaim's last write, is treated as unreadable
// instead of as drift.
func (w *walker) visitParam(p place) {
	switch {
	case w.isOnlyWitness(p):
		w.visitWitness(p)
	case w.isLate(p.f.Name, p.read):
		w.late = append(w.late, p.f.Name)
		p.read = value.Value{}
		w.unread(p, lateRead.reason())
	default:
		w.visit(p)
	}
}

// isLate reports whether a read is stale: it returns the value that a param had before Reclaim's last write. An
// eventually consistent service, such as IAM, may do that for a few seconds. The echo stores a hash of the old value.
func (w *walker) isLate(name string, read value.Value) bool {
	if !w.in.Recent || w.echo.Echo == nil {
		return false
	}
	before := w.echo.Before[name]
	return before != "" && before == w.echo.hashes.short(canonical(read))
}

// proveByDerived verifies unreadable fields through a readable value that is derived from them. For example, Lambda
// does not return a function's inline code, but does return its hash. If the hash matches, so does the code.
func (w *walker) proveByDerived() {
	for name, sources := range w.in.Schema.Derived {
		matches := slices.ContainsFunc(w.fields, func(f Field) bool { return f.Path == value.Path(name) && f.Verdict == Match })
		if !matches {
			continue
		}
		for _, f := range lists.Where(w.fields, func(f *Field) bool { return f.By == ByConfig && slices.Contains(sources, f.Path.Top()) }) {
			f.AlreadySo = true
			if f.Verdict == Unverified && f.ManagedBy == "" {
				f.Verdict = Match
				f.setReason(plain(words.FieldProven.With(name)))
			}
		}
	}
}

// setterOrder sorts the template's fields before those that the cloud filled in.
func setterOrder(f Field) int {
	if f.By == ByCloud {
		return 1
	}
	return 0
}

// emit appends one Field to the result, with secrets hashed. If one of the compared values is sensitive, all are
// treated as sensitive.
func (w *walker) emit(p place, v Verdict, why reason) {
	desired, observed, recorded := w.markSecrets(p)
	// Hashing a recorded value that contains a hash gives a new hash, which would make drift look like an edit.
	secretDiffers := v == Differs && p.last.HasHash()
	if secretDiffers && w.identical(p, p.want, p.last) == yes {
		recorded = desired
	}
	seal := w.compare.sealer.Seal
	w.fields = append(w.fields, Field{Path: p.path, Verdict: v, Desired: seal(desired), Observed: seal(observed), Recorded: seal(recorded),
		By: ByConfig, Immutable: p.immutable})
	w.lastField().setReason(why)
	f := w.lastField()
	f.Overwrites = f.Changes() && !p.read.IsNil() && p.drifted() && !w.isUnfinished(p)
	if f.Changes() {
		f.Normalized = w.normalizedRead(p)
	}
	if v != Unknown && (v == Match || f.Changes()) {
		f.Edited = w.edited(p)
		f.Immutable = f.Immutable || (f.Changes() && w.editsImmutable(p))
	}
}

// markSecrets returns the values that a Field shows, with all that may be secret marked as sensitive.
func (w *walker) markSecrets(p place) (desired, observed, recorded value.Value) {
	desired = p.want
	observed = p.read
	recorded = p.last
	if recorded.IsNil() {
		recorded = p.sent
	}
	if p.hidden() {
		desired = desired.AsSensitive()
		observed = observed.AsSensitive()
		recorded = recorded.AsSensitive()
	} else if secretInside(p.f) {
		desired = markParts(p.f, desired)
		observed = markParts(p.f, observed)
		recorded = markParts(p.f, recorded)
	}
	// A map entry that was set outside Reclaim, such as an environment variable, may be a secret. It must not be stored
	// in plain text.
	if w.in.Stored && p.othersEntry {
		observed = observed.AsSensitive()
	} else if w.in.Stored && !observed.IsScalar() && !p.inTags() {
		observed, _ = hideOthers(p.f, observed, []value.Value{p.want, p.last, p.sent})
	}
	return desired, w.concealed(observed), recorded
}

// concealed applies Input.Conceal.
func (w *walker) concealed(live value.Value) value.Value {
	if w.in.Conceal == nil || live.Sensitive() {
		return live
	}
	return w.in.Conceal(live)
}

// lastField returns the field that was emitted last.
func (w *walker) lastField() *Field { return &w.fields[len(w.fields)-1] }

// emitCloud adds a Field that the template did not set.
func (w *walker) emitCloud(p place, why reason, folded bool) {
	w.emit(p, Unverified, why)
	w.lastField().By = ByCloud
	w.lastField().Folded = folded
}

// emitMember adds a Field for a collection member that the template does not declare, and decides whether it is an
// outside change.
//
// With an echo, the member is an outside change if it has appeared or changed since the echo. Without an echo, it is an
// outside change if the service never adds to the collection. That holds for tags, and for collections in Reclaim's own
// schemas. A service may add members to a Loose collection.
func (w *walker) emitMember(p place, why reason) {
	w.emitCloud(p, why, false)
	onlyPeopleAdd := !p.loose || p.inTags()
	switch {
	case p.echoed:
		w.lastField().Folded = true
		w.markChanged(p)
	case onlyPeopleAdd && p.isItem:
		w.setOutside(p, []value.Value{p.read})
	case onlyPeopleAdd:
		w.setOutside(p, nil)
	default:
		w.markAddedLater(p)
	}
	w.markKept(p)
}

// markKept decides whether a write must resend the last field's live value, although the template does not set it. For
// example, Lambda replaces a function's whole environment, so an update would delete a variable that was added in the
// console.
//
// A known outside change is kept. Without an echo, map entries are kept too, unless the service is known to have added
// them. The service's own entries are not resent, because the service may derive them from the template's entries, or
// reject the write.
func (w *walker) markKept(p place) {
	writable := !p.immutable && !p.f.ReadOnly
	if p.shared || !writable || p.read.IsNil() {
		return
	}
	f := w.lastField()
	if f.Outside || f.Accepted {
		f.Keep = true
		return
	}
	hasEntries := p.othersEntry || (p.f.Type == resource.TMap && !isEmpty(p.read))
	f.Keep = hasEntries && !p.echoed && !w.filledEntry(p)
}

// visit compares the values at one place, and descends into objects and lists where possible.
func (w *walker) visit(p place) {
	if p.f.ReadOnly { // no call sends it, so the template's value is irrelevant
		p.want = value.Value{}
		p.last = value.Value{}
		p.sent = value.Value{}
	}
	p.echoed = p.echoed && !w.echo.lacks(p.path)
	switch {
	case w.leaveIfManaged(p):
		// Another system, such as auto scaling, manages the value.
	case p.want.IsNil():
		w.visitUnset(p)
	case w.handleIfUnread(p):
		// AWS did not return the value, as for a password.
	case p.want.Kind() == value.Unknown:
		w.unknown(p)
	case !w.descend(p):
		w.leaf(p)
	}
}

// visitUnset handles a place that the template does not set. A shared collection is compared member by member, so that
// only the members that Reclaim added are reported as removed.
func (w *walker) visitUnset(p place) {
	_, gap := gapFor(w.gaps, p.path)
	readable := !gap && !p.read.IsNil()
	takeApart := readable && (p.f.Shared || sharedWithOthers(p))
	if takeApart && w.descend(p) {
		return
	}
	w.notSet(p)
}

// leaf compares one value as a whole. If the template has edited the value, the comparison is strict. Otherwise, if
// there is an echo, only a change since the echo is a difference. Without an echo, the template and the read must be
// equivalent.
func (w *walker) leaf(p place) {
	if p.hidden() {
		p.read = p.read.AsSensitive()
	} else if secretInside(p.f) {
		p.read = markParts(p.f, p.read)
	}
	missingMember := p.required && p.read.IsNil()
	if p.want.HasUnknown() && !missingMember {
		w.unknown(p)
		return
	}
	if g, ok := gapInside(w.gaps, p.path); ok {
		w.gap(p, g)
		return
	}
	if why := invalid(p.f, p.read); !why.IsZero() {
		w.emit(p, Invalid, plain(why))
		return
	}
	p.echoed = p.echoed && !w.echo.lacks(p.path)
	p = w.withoutManaged(p)
	// The first read after a create normally becomes the echo, so it shows no differences. But if Reclaim's own schema
	// says that reads return the value, a missing value is not normalization: either the read is stale, or the service
	// dropped the value.
	missingAtFirst := w.in.Own == OwnsAll && p.read.IsNil() && !p.f.Loose
	switch {
	case w.edited(p):
		w.editedLeaf(p)
	case p.echoed && w.in.Deployed && !missingAtFirst:
		w.echoedLeaf(p)
	default:
		w.assumedLeaf(p)
	}
}

// assumedLeaf handles an unedited value that has no echo, by checking that the template and the read are equivalent.
func (w *walker) assumedLeaf(p place) {
	switch res, why := w.sameByMeaning(p); {
	case res == yes && w.in.Deployed && w.onlyGuessed(p):
		w.emit(p, Unverified, assumed.reason())
	case res == yes:
		w.matches(p)
	case res == unsure:
		w.unread(p, why.reason())
	default:
		w.differs(p)
	}
}

// sameByMeaning compares the template's value with the read, and tolerates the ways in which a service may normalize a
// value.
func (w *walker) sameByMeaning(p place) (answer, Caveat) {
	c := w.compare
	c.allowRespelling = w.mayBeRespelled(p)
	return c.same(p.f, p.want, p.read)
}

// onlyGuessed reports whether a match relies on a string heuristic, such as that an ARN equals its last segment,
// instead of on a known equivalence for the property. Such a field is shown as unverified, because earlier Reclaim
// versions recorded edits of that kind without sending them. For an immutable field, the heuristic is accepted.
func (w *walker) onlyGuessed(p place) bool {
	if p.immutable {
		return false
	}
	c := w.compare
	c.allowRespelling = true
	c.literal = true
	res, _ := c.same(p.f, p.want, p.read)
	return res == no
}

// matches adds a field whose live value matches the template. A dynamic reference such as {{resolve:secretsmanager:…}}
// is reported as unverified instead, because the secret is masked in the read and cannot be compared.
func (w *walker) matches(p place) {
	if p.want.HasReference() {
		w.emit(p, Unverified, maskedSecret.reason())
		return
	}
	w.emit(p, Match, reason{})
}

// differs adds a field whose read is not what the template asks for.
func (w *walker) differs(p place) {
	var why words.Code
	switch {
	case w.echo.Echo != nil && slices.Contains(w.echo.NotApplied, p.path.Top()):
		why = words.FieldNotApplied
	case p.read.IsNil():
		why = words.FieldMissing
	default:
		why = w.compare.unresolved(p.f, p.read)
	}
	w.emit(p, Differs, plain(why.With()))
	if res, _ := w.sameByMeaning(p); res == yes && !p.want.HasReference() {
		w.lastField().AlreadySo = true
	}
	if w.provesLoss(p) {
		w.lastField().IfUnchanged = Lost
	}
	w.keepOrOverwriteDrift(p)
}

// unknown adds a readable field whose desired value is not known yet.
func (w *walker) unknown(p place) {
	w.emit(p, Unknown, plain(waits(p.want)))
	w.keepOrOverwriteDrift(p)
}

// waits returns a message that lists the references on which an unknown value depends.
func waits(v value.Value) words.Message { return words.FieldWaits.With(strings.Join(v.Waits(), ", ")) }

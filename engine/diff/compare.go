package diff

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

// Compare compares what the template sets with an unmerged read. A nil Observed is a read that returned nothing.
func Compare(in Input) Result {
	obs := in.Observed
	if obs == nil {
		obs = &resource.Observation{}
	}
	read := covered(in.Schema.Conceal(obs.Params, in.Desired, in.Recorded, in.Sending), in.Desired, in.Recorded, in.Sending)
	w := &walker{compare: comparer{sealer: in.Sealer, sub: true, principals: obs.Principals}, gaps: obs.Gaps, atCreate: in.Filled,
		fields: make([]Field, 0, len(in.Schema.Params))}
	for i := range in.Schema.Params {
		f := param(in.Schema, i)
		w.visit(place{path: value.Path("").Child(f.Name), f: f, immutable: f.Mode == resource.Immutable || f.Mode == resource.KeyParam,
			d: in.Desired[f.Name], r: in.Recorded[f.Name], s: in.Sending[f.Name], o: read[f.Name]})
	}
	for _, name := range in.Desired.Keys() {
		if in.Schema.Param(name) == nil {
			w.emit(place{path: value.Path("").Child(name), f: free, d: in.Desired[name]}, Unverified, words.FieldUnknown.With())
		}
	}
	w.proven(in.Schema)
	slices.SortStableFunc(w.fields, func(a, b Field) int { return cmp.Compare(order(a), order(b)) })
	return Result{Fields: w.fields, Invalid: slices.ContainsFunc(w.fields, func(f Field) bool { return f.Verdict == Invalid })}
}

// proven marks an unreadable field as matching if a value derived from it matches, such as a function's code and its hash.
func (w *walker) proven(s *resource.Schema) {
	for name, from := range s.Derived {
		if !slices.ContainsFunc(w.fields, func(f Field) bool { return f.Path == value.Path(name) && f.Verdict == Match }) {
			continue
		}
		for i := range w.fields {
			if f := &w.fields[i]; f.Verdict == Unverified && f.By == ByConfig && slices.Contains(from, f.Path.Top()) {
				f.Verdict = Match
				f.explain(words.FieldProven.With(name))
			}
		}
	}
}

// param returns the i-th param, made case-insensitive if it is part of such a key.
func param(s *resource.Schema, i int) *resource.Field {
	f := &s.Params[i]
	if s.FoldKey && f.Mode == resource.KeyParam && f.Equal == resource.Exact {
		c := *f
		c.Equal = resource.FoldCase
		return &c
	}
	return f
}

// order sorts the template's fields before those that the cloud filled in.
func order(f Field) int {
	if f.By == ByCloud {
		return 1
	}
	return 0
}

// place is one position in desired (d), recorded (r), sending (s) and observed (o) at the same time.
type place struct {
	path       value.Path
	f          *resource.Field
	immutable  bool
	sensitive  bool // an outer field is sensitive, or a neighbour that could be this one
	shared     bool // a member of a shared collection
	item       bool // a collection member, which differs if it is missing even while parts are unknown
	writeOnly  bool // inherited from an outer field
	loose      bool // inherited from an outer field
	d, r, s, o value.Value
}

func (p place) hidden() bool {
	return p.sensitive || p.f.Sensitive || p.d.HasSensitive() || p.r.HasSensitive() || p.s.HasSensitive()
}

// secretInside reports whether the schema calls a part of the field sensitive.
func secretInside(f *resource.Field) bool { return secretWithin(f, map[*resource.Field]bool{}) }

// secretWithin looks into each object once: a type may contain itself.
func secretWithin(f *resource.Field, seen map[*resource.Field]bool) bool {
	if f.Sensitive || f.Elem != nil && secretWithin(f.Elem, seen) {
		return true
	}
	if len(f.Fields) == 0 || seen[&f.Fields[0]] {
		return false
	}
	seen[&f.Fields[0]] = true
	for i := range f.Fields {
		if secretWithin(&f.Fields[i], seen) {
			return true
		}
	}
	return false
}

// ours reports whether we recorded it, or an unfinished write was sending it.
func (p place) ours() bool { return !unset(p.r) || !unset(p.s) }

// at returns the place of a member, described by f.
func (p place) at(path value.Path, f *resource.Field, d, r, s, o value.Value) place {
	return place{path: path, f: f, immutable: f.Mode == resource.Immutable || p.immutable && f.Mode == "", sensitive: p.sensitive || p.f.Sensitive,
		writeOnly: p.writeOnly || p.f.WriteOnly, loose: p.loose || p.f.Loose, d: d, r: r, s: s, o: o}
}

type walker struct {
	compare  comparer
	gaps     map[value.Path]resource.Gap
	atCreate Filled
	fields   []Field
}

// emit adds one Field, sealed. Where one side is sensitive, all are.
func (w *walker) emit(p place, v Verdict, reason words.Fact) {
	d, o, r := p.d, p.o, p.r
	if unset(r) {
		r = p.s
	}
	if p.hidden() {
		d, o, r = mark(d), mark(o), mark(r)
	} else if secretInside(p.f) {
		d, o, r = markParts(p.f, d), markParts(p.f, o), markParts(p.f, r)
	}
	seal := w.compare.sealer.Seal
	w.fields = append(w.fields, Field{Path: p.path, Verdict: v, Desired: seal(d), Observed: seal(o), Recorded: seal(r),
		Reason: reason.String(), Code: reason.Code, By: ByConfig, Immutable: p.immutable})
}

// markParts marks the parts of v that the schema calls sensitive, or all of v if its shape is unexpected.
func markParts(f *resource.Field, v value.Value) value.Value {
	switch {
	case f.Sensitive || unset(v):
		return mark(v)
	case !secretInside(f):
		return v
	case f.Type == resource.TList && v.Kind() == value.List:
		items := make([]value.Value, len(v.Items()))
		for i, e := range v.Items() {
			items[i] = markParts(elem(f), e)
		}
		return value.ListOf(items...)
	case (f.Type == resource.TObject || f.Type == resource.TMap) && v.Kind() == value.Object:
		members := make(value.Map, len(v.Fields()))
		for k, e := range v.Fields() {
			members[k] = markParts(member(f, k), e)
		}
		return value.OfMap(members)
	}
	return mark(v)
}

func mark(v value.Value) value.Value {
	if v.IsSet() {
		return v.AsSensitive()
	}
	return v
}

// emitCloud adds a Field that the template did not set.
func (w *walker) emitCloud(p place, reason words.Fact, folded bool) {
	w.emit(p, Unverified, reason)
	last := &w.fields[len(w.fields)-1]
	last.By, last.Folded = ByCloud, folded
}

// emitMember adds a member of a collection that the template does not name. Services add their own to Loose ones, but not to tags.
func (w *walker) emitMember(p place, reason words.Fact) {
	w.emitCloud(p, reason, false)
	w.fields[len(w.fields)-1].Outside = !p.loose || strings.HasSuffix(p.path.Top(), "Tags")
	w.markLater(p)
}

func (w *walker) visit(p place) {
	if p.f.ReadOnly { // no call sends it, so the template's value is irrelevant
		p.d, p.r, p.s = value.Value{}, value.Value{}, value.Value{}
	}
	switch {
	case unset(p.d):
		if _, gap := gapFor(w.gaps, p.path); gap || !p.f.Shared || unset(p.o) || !w.descend(p) {
			w.notSet(p)
		}
	case w.gapped(p):
	case p.d.Kind() == value.Unknown:
		w.emit(p, Unknown, waits(p.d))
	case !w.descend(p):
		w.leaf(p)
	}
}

// gapped handles a field that the read did not return, and reports whether it did.
func (w *walker) gapped(p place) bool {
	g, ok := gapFor(w.gaps, p.path)
	switch {
	case ok:
		w.gap(p, g)
	case (p.f.WriteOnly || p.writeOnly || p.f.Loose && p.f.Sensitive) && unset(p.o): // no service returns a secret
		w.unread(p, words.FieldWriteOnly.With())
	default:
		return false
	}
	return true
}

func (w *walker) gap(p place, g resource.Gap) {
	switch g.Kind {
	case resource.GapUndecodable:
		w.emit(p, Invalid, reasonOf(g))
	case resource.GapDenied:
		w.emit(p, Blocked, reasonOf(g))
	default:
		w.unread(p, reasonOf(g))
	}
}

// unread handles a field that cannot be compared. It is unverified, unless the template changed it since the last write (S29).
func (w *walker) unread(p place, why words.Fact) {
	switch {
	case p.d.HasUnknown():
		w.emit(p, Unknown, waits(p.d))
	case unset(p.d) && p.f.Stays:
		w.emit(p, Unverified, why)
	case unset(p.d):
		w.emit(p, Removed, words.FieldOnce.With())
	case why.Code == words.FieldNoKey || !w.moved(p):
		w.emit(p, Unverified, why)
	case p.immutable:
		w.emit(p, Unverified, words.FieldChangedImmutable.With(why))
	default:
		w.emit(p, Changed, words.FieldChanged.With(why))
	}
}

// moved reports whether the desired value certainly differs from the recorded or pending one.
func (w *walker) moved(p place) bool {
	if !p.ours() {
		return true
	}
	strict := comparer{sealer: w.compare.sealer}
	for _, written := range []value.Value{p.r, p.s} {
		if unset(written) {
			continue
		}
		if a, _ := strict.same(p.f, p.d, written); a == no {
			return true
		}
	}
	return false
}

// leaf compares one value as a whole.
func (w *walker) leaf(p place) {
	if p.hidden() {
		p.o = mark(p.o)
	} else if secretInside(p.f) {
		p.o = markParts(p.f, p.o)
	}
	if p.d.HasUnknown() && !(p.item && unset(p.o)) {
		w.emit(p, Unknown, waits(p.d))
		return
	}
	if g, ok := gapInside(w.gaps, p.path); ok {
		w.gap(p, g)
		return
	}
	if why := invalid(p.f, p.o); !why.IsZero() {
		w.emit(p, Invalid, why)
		return
	}
	c := w.compare
	c.written = w.written(p)
	switch a, why := c.same(p.f, p.d, p.o); {
	case a == yes && p.d.HasReference():
		w.emit(p, Unverified, words.FieldReference.With())
	case a == yes:
		w.emit(p, Match, words.Fact{})
	case a == unsure:
		w.unread(p, why.With())
	case unset(p.o):
		w.emit(p, Differs, words.FieldMissing.With())
	default:
		w.emit(p, Differs, w.compare.unresolved(p.f, p.o).With())
	}
}

// notSet handles a field that the template does not set: removed if we set it before, otherwise filled in.
func (w *walker) notSet(p place) {
	if !w.compare.empty(p.f, p.r) || !w.compare.empty(p.f, p.s) {
		if !w.gapped(p) {
			w.removed(p)
		}
		return
	}
	if g, ok := gapFor(w.gaps, p.path); ok {
		w.emitCloud(p, reasonOf(g), true)
		return
	}
	if unset(p.o) {
		return
	}
	w.filled(p)
}

// removed handles a value that we set and the template no longer does (S31).
func (w *walker) removed(p place) {
	if w.compare.empty(p.f, p.o) {
		return
	}
	if why := invalid(p.f, p.o); !why.IsZero() {
		w.emit(p, Invalid, why)
		return
	}
	if p.f.Default.IsSet() {
		if a, _ := (comparer{sealer: w.compare.sealer}).same(p.f, p.f.Default, p.o); a == yes {
			w.filled(p)
			return
		}
	}
	if p.f.Stays {
		w.emit(p, Unverified, words.FieldStays.With())
		return
	}
	w.emit(p, Removed, words.FieldRemoved.With())
}

// filled handles a value that we never set. It is folded unless somebody else must have set it.
func (w *walker) filled(p place) {
	if p.shared {
		w.emitMember(p, words.FieldNotOurs.With())
		return
	}
	if why := invalid(p.f, p.o); !why.IsZero() {
		w.emitCloud(p, why, false)
		return
	}
	why := w.unlikeFilled(p.f, p.o)
	if why.IsZero() && w.added(p.f, p.o) {
		why = words.FieldAdded.With()
	}
	if !why.IsZero() {
		w.emitCloud(p, why, false)
		w.fields[len(w.fields)-1].Outside = true
		return
	}
	w.emitCloud(p, words.FieldFilled.With(), true)
	w.markLater(p)
}

// unlikeFilled says why the service cannot have filled in v by itself, or is zero. The reason never contains the value.
func (w *walker) unlikeFilled(f *resource.Field, v value.Value) words.Fact {
	switch {
	case w.compare.empty(f, v):
		return words.Fact{}
	case f.Unfilled:
		return words.FieldUnfilled.With()
	case f.Default.IsSet():
		if a, _ := (comparer{sealer: w.compare.sealer}).same(f, f.Default, v); a == no {
			return words.FieldNotDefault.With(f.Default.String())
		}
		return words.Fact{}
	}
	for _, name := range v.Fields().Keys() {
		if why := w.unlikeFilled(under(f, member(f, name)), v.Get(name)); !why.IsZero() {
			return words.FieldWithin.With(name, why)
		}
	}
	return words.Fact{}
}

// added reports whether a list or map in v has members. Our own schemas give a default wherever the service fills one in.
func (w *walker) added(f *resource.Field, v value.Value) bool {
	if f.Loose || f.ReadOnly || f.Default.IsSet() || w.compare.empty(f, v) {
		return false
	}
	inside := func(name string) bool { return w.added(member(f, name), v.Get(name)) }
	return f.Type == resource.TList && len(v.Items()) > 0 || f.Type == resource.TMap && elem(f).Type != resource.TObject && len(v.Fields()) > 0 ||
		slices.ContainsFunc(v.Fields().Keys(), inside)
}

func waits(v value.Value) words.Fact { return words.FieldWaits.With(strings.Join(v.Waits(), ", ")) }

func reasonOf(g resource.Gap) words.Fact {
	if g.Reason == "" {
		return words.FieldGap.With(g.Kind)
	}
	return words.FieldGapBecause.With(g.Kind, g.Reason)
}

// gapFor returns the most serious gap that contains p.
func gapFor(gaps map[value.Path]resource.Gap, p value.Path) (resource.Gap, bool) {
	return gravest(gaps, func(q value.Path) bool { return p.Within(q) })
}

// gapInside returns the gap that lies in p.
func gapInside(gaps map[value.Path]resource.Gap, p value.Path) (resource.Gap, bool) {
	return gravest(gaps, func(q value.Path) bool { return q.Within(p) })
}

func gravest(gaps map[value.Path]resource.Gap, in func(value.Path) bool) (best resource.Gap, ok bool) {
	grave := []resource.GapKind{resource.GapNotReturned, resource.GapWriteOnly, resource.GapDenied, resource.GapUndecodable}
	for q, g := range gaps {
		if in(q) && (!ok || slices.Index(grave, g.Kind) > slices.Index(grave, best.Kind) || g.Kind == best.Kind && g.Reason < best.Reason) {
			best, ok = g, true
		}
	}
	return best, ok
}

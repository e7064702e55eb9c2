package diff

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// Compare compares what the template sets with an unmerged read. A nil Observed is a read that returned nothing.
func Compare(in Input) Result {
	obs := in.Observed
	if obs == nil {
		obs = &resource.Observation{}
	}
	read := maskReferences(in.Schema.Conceal(obs.Params, in.Desired, in.Recorded, in.Sending), in.Desired, in.Recorded, in.Sending)
	w := &walker{compare: comparer{sealer: in.Sealer, sub: true, principals: obs.Principals}, gaps: obs.Gaps, atCreate: in.Filled,
		stored: in.Stored, fields: make([]Field, 0, len(in.Schema.Params))}
	for i := range in.Schema.Params {
		f := param(in.Schema, i)
		w.visit(place{path: value.Path("").Child(f.Name), f: f, immutable: f.Mode == resource.Immutable || f.Mode == resource.KeyParam,
			want: in.Desired[f.Name], last: in.Recorded[f.Name], sent: in.Sending[f.Name], read: read[f.Name]})
	}
	for _, name := range in.Desired.Keys() {
		if in.Schema.Param(name) == nil {
			w.emit(place{path: value.Path("").Child(name), f: free, want: in.Desired[name]}, Unverified, words.FieldUnknown.With())
		}
	}
	w.matchDerived(in.Schema)
	slices.SortStableFunc(w.fields, func(a, b Field) int { return cmp.Compare(order(a), order(b)) })
	return Result{Fields: w.fields, Invalid: slices.ContainsFunc(w.fields, func(f Field) bool { return f.Verdict == Invalid })}
}

// matchDerived marks an unreadable field as matching if a value derived from it matches, such as a function's code and its hash.
func (w *walker) matchDerived(s *resource.Schema) {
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

// order sorts the template's fields before those that the cloud filled in.
func order(f Field) int {
	if f.By == ByCloud {
		return 1
	}
	return 0
}

// place is one position in all the values that are compared.
type place struct {
	path      value.Path
	f         *resource.Field
	immutable bool
	sensitive bool // an outer field is sensitive, or a neighbour that could be this one
	shared    bool // a member of a shared collection
	item      bool // a collection member, which differs if it is missing even while parts are unknown
	writeOnly bool // inherited from an outer field
	loose     bool // inherited from an outer field
	listed    bool // a list's item, or inside one
	entry     bool // a map's entry that we never set

	want, last, sent, read value.Value // Input's Desired, Recorded, Sending and Observed
}

func (p place) hidden() bool {
	return p.sensitive || p.f.Sensitive || p.want.HasSensitive() || p.last.HasSensitive() || p.sent.HasSensitive()
}

// ours reports whether we recorded it, or an unfinished write was sending it.
func (p place) ours() bool { return !p.last.IsNil() || !p.sent.IsNil() }

// at returns the place of a member, described by f.
func (p place) at(path value.Path, f *resource.Field, d, r, s, o value.Value) place {
	return place{path: path, f: f, immutable: f.Mode == resource.Immutable || p.immutable && f.Mode == "", sensitive: p.sensitive || p.f.Sensitive,
		writeOnly: p.writeOnly || p.f.WriteOnly, loose: p.loose || p.f.Loose, listed: p.listed || p.f.Type == resource.TList,
		want: d, last: r, sent: s, read: o}
}

// child returns the place of an object's member.
func (p place) child(name string) place {
	return p.at(p.path.Child(name), member(p.f, name), p.want.Get(name), p.last.Get(name), p.sent.Get(name), p.read.Get(name))
}

type walker struct {
	compare  comparer
	gaps     map[value.Path]resource.Gap
	atCreate Filled
	stored   bool
	fields   []Field
}

// emit adds one Field, sealed. Where one side is sensitive, all are.
func (w *walker) emit(p place, v Verdict, reason words.Fact) {
	d, o, r := p.want, p.read, p.last
	if r.IsNil() {
		r = p.sent
	}
	if p.hidden() {
		d, o, r = d.AsSensitive(), o.AsSensitive(), r.AsSensitive()
	} else if secretInside(p.f) {
		d, o, r = markParts(p.f, d), markParts(p.f, o), markParts(p.f, r)
	}
	if w.stored && p.entry {
		o = o.AsSensitive()
	} else if w.stored && !o.IsScalar() && !strings.HasSuffix(p.path.Top(), "Tags") {
		o, _ = hideOthers(p.f, o, []value.Value{p.want, p.last, p.sent})
	}
	seal := w.compare.sealer.Seal
	w.fields = append(w.fields, Field{Path: p.path, Verdict: v, Desired: seal(d), Observed: seal(o), Recorded: seal(r),
		Reason: reason.String(), Code: reason.Code, By: ByConfig, Immutable: p.immutable})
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
	w.markAddedLater(p)
	w.markKept(p)
}

// markKept marks the last field to be kept if others set it. A map's entries count unless the service is known to have added them.
func (w *walker) markKept(p place) {
	last := &w.fields[len(w.fields)-1]
	entries := p.entry || p.f.Type == resource.TMap && !isEmpty(p.read)
	last.Keep = !p.shared && !p.immutable && !p.f.ReadOnly &&
		(last.Outside || entries && !w.atCreate.has(w.compare.sealer, entryText(p.path, p.read)))
}

func (w *walker) visit(p place) {
	if p.f.ReadOnly { // no call sends it, so the template's value is irrelevant
		p.want, p.last, p.sent = value.Value{}, value.Value{}, value.Value{}
	}
	switch {
	case p.want.IsNil():
		if _, gap := gapFor(w.gaps, p.path); gap || !p.f.Shared && !sharedWithOthers(p) || p.read.IsNil() || !w.descend(p) {
			w.notSet(p)
		}
	case w.gapped(p):
	case p.want.Kind() == value.Unknown:
		w.emit(p, Unknown, waits(p.want))
	case !w.descend(p):
		w.leaf(p)
	}
}

// leaf compares one value as a whole.
func (w *walker) leaf(p place) {
	if p.hidden() {
		p.read = p.read.AsSensitive()
	} else if secretInside(p.f) {
		p.read = markParts(p.f, p.read)
	}
	if p.want.HasUnknown() && !(p.item && p.read.IsNil()) {
		w.emit(p, Unknown, waits(p.want))
		return
	}
	if g, ok := gapInside(w.gaps, p.path); ok {
		w.gap(p, g)
		return
	}
	if why := invalid(p.f, p.read); !why.IsZero() {
		w.emit(p, Invalid, why)
		return
	}
	c := w.compare
	c.written = w.written(p)
	switch a, why := c.same(p.f, p.want, p.read); {
	case a == yes && p.want.HasReference():
		w.emit(p, Unverified, words.FieldReference.With())
	case a == yes:
		w.emit(p, Match, words.Fact{})
	case a == unsure:
		w.unread(p, why.With())
	case p.read.IsNil():
		w.emit(p, Differs, words.FieldMissing.With())
	default:
		w.emit(p, Differs, w.compare.unresolved(p.f, p.read).With())
	}
}

func waits(v value.Value) words.Fact { return words.FieldWaits.With(strings.Join(v.Waits(), ", ")) }

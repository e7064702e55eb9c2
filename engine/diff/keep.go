package diff

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file decides whether a deploy keeps or overwrites an outside change of a value that the template sets (S66). For
// example, a queue was deployed with VisibilityTimeout 30, somebody has set 120 in the console, and the user deploys:
//
//	the template says              result
//	30                             120 is kept
//	60                             the edit overwrites 120, and the plan says so
//	a value that is not known yet  120 may be kept; the run decides
//
// Under "drift: undo" or --undo-drift, Input.Keep is nil, and the template wins. Start at keepOrOverwriteDrift, which
// asks mustSend.

// Keep tells a comparison to leave outside changes alone, unless the template has edited the value.
type Keep struct {
	By string // the setting or flag that asks for it
	// Except has paths that get the template's value anyway.
	Except []value.Path
	// GetsNewValue reports whether a field must be sent because of what it refers to, or because the known parts of its
	// unknown value are edited. It gets only the field's path, and the desired and recorded values.
	GetsNewValue func(Field) bool

	exceptSecrets bool // see keepsSecretBesideChange
}

// RestoresUnedited reports whether a deploy writes the field only because the live value has left the deployed value.
func (f Field) RestoresUnedited() bool {
	return f.Verdict == Differs && value.Equal(f.Recorded, f.Desired) && !f.MayBeKept()
}

// LoseWithOld turns a kept field into a difference between the old object and its replacement.
func (f *Field) LoseWithOld() {
	if f.IsKept() {
		f.Verdict = Differs
	}
	f.ManagedBy = ""
	f.setReason(fateLostWithOld.reason())
}

// keeps reports whether the comparison keeps drift. Without a finished write, an edit cannot be told from drift.
func (w *walker) keeps() bool { return w.in.Keep != nil && w.in.Deployed && w.in.Own == OwnsNothing }

// mustSend reports whether the template's value at p takes precedence over an outside change. The answer is unsure if
// it depends on a value that is not known yet.
func (w *walker) mustSend(p place) answer {
	if !w.keeps() {
		return yes
	}
	keep := w.in.Keep
	isExempt := w.isUnconfirmed(p) || slices.ContainsFunc(keep.Except, p.path.Overlaps)
	resolvesSecret := p.want.HasReference() && (p.want.IsScalar() || keep.exceptSecrets)
	switch {
	case isExempt, resolvesSecret, keep.GetsNewValue(Field{Path: p.path, Desired: p.want, Recorded: p.last}):
		return yes
	case p.want.HasUnknown():
		return max(unsure, p.sentWithOuter)
	case w.edited(p), w.identical(p, p.want, p.last) != yes:
		return yes
	}
	// The value is unedited, so it is sent only as part of a list or object that is sent whole.
	return p.sentWithOuter
}

// isUnconfirmed reports whether one of Reclaim's own requests may explain a difference at p.
func (w *walker) isUnconfirmed(p place) bool {
	return w.isUnfinished(p) || slices.ContainsFunc(w.in.Unconfirmed, p.path.Overlaps)
}

// mustSendWitness is mustSend for the witness and its sources, which are one value. A witness that is an output counts
// every update, as a launch template's version does, so any other change sends its sources too.
func (w *walker) mustSendWitness() answer {
	witness := w.in.witness()
	isOutput := w.in.Schema.Param(witness.Name) == nil
	if isOutput && slices.ContainsFunc(w.fields, Field.Changes) {
		return yes
	}
	sends := no
	for _, name := range witness.Names() {
		if f := w.in.Schema.Param(name); f != nil {
			sends = max(sends, w.mustSend(w.top(f)))
		}
	}
	return sends
}

// keepOrOverwriteDrift keeps the outside change of the field that was emitted last, or notes that the write overwrites it.
func (w *walker) keepOrOverwriteDrift(p place) {
	f := w.lastField()
	isOnlyDrift := f.Verdict == Differs && !f.Edited
	if !isOnlyDrift && !w.isChangedOutside(p) {
		return
	}
	sends := w.mustSend(p)
	if w.in.witness().Covers(p.path) {
		sends = max(sends, w.mustSendWitness())
	}
	f.MayBeSecret = sends != yes && p.hasChangedVariable()
	switch {
	case sends == no:
		w.keep(f)
		f.Kept = p.keptValue()
	case sends == unsure:
		f.setReason(fateMayBeKept.reason())
	case w.keeps() && w.isUnconfirmed(p):
		f.setReason(plain(words.FieldUnconfirmed.With()))
	case !isOnlyDrift && w.in.Stored:
		f.setReason(fateEditedOver.reason())
	}
}

// isChangedOutside reports whether the live value at p has changed since the last deploy, and not by Reclaim.
func (w *walker) isChangedOutside(p place) bool {
	wasNeverThere := p.read.IsNil() && p.last.IsNil()
	if !w.in.Deployed || w.in.Own != OwnsNothing || wasNeverThere || w.isUnconfirmed(p) {
		return false
	}
	if p.echoed {
		return p.drifted()
	}
	c := w.compare
	c.allowRespelling = true
	same, _ := c.same(p.f, p.last, p.read)
	return !p.last.IsNil() && same == no
}

// keep turns a field into one that no deploy writes.
func (w *walker) keep(f *Field) {
	f.Verdict = Unverified
	f.ManagedBy = w.in.Keep.By
	f.Folded = false
	f.Overwrites = false
	f.IfUnchanged = Harmless
	f.setReason(fateKept.reason())
}

// keepWitness keeps an outside change that only the witness shows, such as new code. The witness's own field stands
// for the change, because only that field has the live value.
func (w *walker) keepWitness() {
	witness := w.in.witness()
	name := witness.Name
	if w.in.Schema.Param(name) == nil {
		deployed := w.in.Output[name]
		w.fields = append(w.fields, Field{Path: value.Path(name), By: ByConfig, Desired: deployed, Recorded: deployed, Observed: witness.In(w.in.Observed)})
	}
	for _, f := range lists.Where(w.fields, func(f *Field) bool { return f.Path.Top() == name }) {
		w.keep(f)
	}
}

// memberOfRemoved completes the place of a member whose object, outer, is missing from the read. For example, somebody
// has removed Settings: {Name: a, Port: 1}. If the template has not edited Settings, all of it stays removed. If the
// template edits Port, all of it comes back, because Port alone may be invalid. The entries of a map are independent of
// each other, so only an edited entry comes back.
func (w *walker) memberOfRemoved(outer, member place) place {
	switch sends := w.mustSend(outer); {
	case outer.removedOuter != nil:
	case sends == no && !outer.want.HasReference():
		member.removedOuter = new(outer)
	case outer.f.Type == resource.TObject && member.f.Type != resource.TMap:
		member.sentWithOuter = sends
	}
	return member
}

// missingMember returns a deployed member of a shared list that neither the template's known values nor the read have,
// or Absent. A member that is not known yet may turn out to be that one.
func (w *walker) missingMember(list place) value.Value {
	item := elem(list.f)
	for _, deployed := range list.last.Items() {
		isShown := w.findShown(item, deployed, list.read.Items()) >= 0
		if !isShown && w.sameMember(item, deployed, list.want).IsNil() {
			return deployed
		}
	}
	return value.Value{}
}

// keepsSecretBesideChange reports whether a resource is updated, and has a kept list or document that refers to a
// secret. The read of such a value is masked, so the update can only send the template's value.
func keepsSecretBesideChange(fields []Field) bool {
	keepsSecret := func(f Field) bool { return f.Kept != nil && f.Kept.Declared.HasReference() }
	return slices.ContainsFunc(fields, keepsSecret) && slices.ContainsFunc(fields, Field.Changes)
}

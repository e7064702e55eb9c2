package diff

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// No read returns a function's code, but each returns its hash. This file judges such a param by its resource.Witness (S84).

// witness returns the type's witness, as far as it applies to the template.
func (in *Input) witness() resource.Witness { return in.Schema.Witness.For(in.Desired) }

// mainSource returns the first source of the witness that the template sets, or "".
func (w *walker) mainSource() string {
	for _, name := range w.in.witness().Sources {
		if !w.in.Desired[name].IsNil() {
			return name
		}
	}
	return ""
}

// anyOfWitness reports whether the witness or one of its sources fits.
func (w *walker) anyOfWitness(fits func(place) bool) bool {
	return slices.ContainsFunc(w.in.witness().Names(), func(name string) bool {
		f := w.in.Schema.Param(name)
		return f != nil && fits(w.top(f))
	})
}

// isOnlyWitness reports whether a param is a witness that the template does not set itself.
func (w *walker) isOnlyWitness(p place) bool {
	return p.f.Name == w.in.witness().Name && p.want.IsNil() && w.mainSource() != ""
}

// visitWitness lists a witness among the values that the service fills in. It is nobody's setting, so no write repeats it.
func (w *walker) visitWitness(p place) {
	if p.read.IsNil() {
		return
	}
	p.sensitive = w.anyOfWitness(func(source place) bool { return source.hidden() || source.want.HasReference() })
	w.emitCloud(p, plain(words.FieldDerived.With(w.mainSource())), true)
	if w.wasAcceptedEarlier(p) {
		w.lastField().Marks = []string{w.mark(p.path, p.read)}
	}
}

// witnessMoved reports whether the witness is not what our last finished write has left.
func (w *walker) witnessMoved() bool {
	witness := w.in.witness()
	if !w.in.Deployed || w.in.Own == OwnsAll || slices.Contains(w.late, witness.Name) {
		return false
	}
	if f := w.in.Schema.Param(witness.Name); f != nil {
		p := w.top(f)
		return !p.then.IsNil() && !p.read.IsNil() && p.drifted()
	}
	then := w.in.Output[witness.Name]
	now := witness.In(w.in.Observed)
	// A write that was not awaited has recorded the outputs from before it.
	notAwaited := slices.ContainsFunc(witness.Names(), func(name string) bool { return w.echo.lacks(value.Path(name)) })
	canCompare := then.IsSet() && now.IsSet() && !notAwaited
	return canCompare && !value.Equal(then, now)
}

// judgeByWitness lets the sources of a witness that has moved differ, so that the next deploy writes them again.
func (w *walker) judgeByWitness() {
	witness := w.in.witness()
	main := w.mainSource()
	if main == "" {
		return
	}
	if w.isLate(witness.Name, witness.In(w.in.Observed)) && !slices.Contains(w.late, witness.Name) {
		w.late = append(w.late, witness.Name)
	}
	isEdited := w.anyOfWitness(w.edited)
	declared := lists.Where(w.fields, func(f *Field) bool { return f.By == ByConfig && witness.Covers(f.Path) })
	w.allowSameResult(declared)
	switch {
	case !isEdited && slices.ContainsFunc(w.in.Managed, func(m resource.Managed) bool { return witness.Covers(m.Path) }):
		w.spareSources(declared)
	case !w.witnessMoved():
	case !isEdited && w.isWitnessAccepted():
		w.spareSources(declared)
		for _, f := range lists.Filter(declared, func(f *Field) bool { return f.Path.Top() == main && !f.Changes() }) {
			f.Verdict = Unverified
			f.setReason(acceptedEarlier.reason())
		}
	case isEdited:
		w.disprove(declared, main)
		w.noteOverwritten(declared)
	default:
		w.disprove(declared, main)
	}
}

// allowSameResult is for a template that sets the witness itself, beside a source that is filled into it. An edit may give the same
// text as before, as when a literal becomes a placeholder, so an unchanged read does not prove that the write was lost.
func (w *walker) allowSameResult(declared []*Field) {
	name := w.in.witness().Name
	if w.in.Schema.Derived[name] != nil {
		return
	}
	for _, f := range lists.Filter(declared, func(f *Field) bool { return f.Path.Top() == name && f.Edited }) {
		f.IfUnchanged = Harmless
	}
}

// spareSources keeps a write of other params from undoing somebody's change. A state machine's update would repeat the template's
// Definition; without it, the machine keeps the one that it has.
func (w *walker) spareSources(declared []*Field) {
	schema := w.in.Schema
	for _, f := range declared {
		isSource := schema.Witness.HasSource(f.Path)
		canStandIn := schema.Param(schema.Witness.Name) != nil && !schema.Param(f.Path.Top()).Required
		f.LeaveOut = isSource && canStandIn
		isComputed := schema.Derived[f.Path.Top()] != nil // In a write, it says what the template's code is.
		f.Keep = f.Keep && !isComputed
	}
}

// noteOverwritten is for an edit whose witness has moved. Our own unfinished write explains that, and otherwise somebody else did it.
func (w *walker) noteOverwritten(declared []*Field) {
	byOthers := !w.anyOfWitness(w.isUnfinished)
	for _, f := range lists.Filter(declared, (*Field).Changes) {
		f.Overwrites = byOthers
		if !f.Edited { // The witness follows the edit, and may show its result already.
			f.Edited = true
			f.IfUnchanged = Harmless
		}
	}
}

// disprove marks the main source as differing, unless a comparison of its own has found the change, or could have.
// A hash that we compute could have. A definition that equals the template's text cannot, since it lacks the substitutions.
func (w *walker) disprove(declared []*Field, main string) {
	name := w.in.witness().Name
	isComputed := w.in.Schema.Derived[name] != nil && w.in.Desired[name].IsSet()
	if isComputed || slices.ContainsFunc(declared, (*Field).Changes) {
		return
	}
	for _, f := range declared {
		seemsUnchanged := f.Verdict == Unverified || f.Verdict == Match
		//seed:witness
		if f.Path.Top() == main && seemsUnchanged {
			f.Verdict = Differs
			f.Overwrites = true
			f.setReason(plain(words.FieldDisproven.With(name)))
		}
	}
}

// unarrived returns the written sources, if the read after the write shows their witness as before, and not as the calls have promised.
// The same code under a new key is no such case, because its promise is the hash that the function had.
func (w Write) unarrived() (paths []value.Path) {
	witness := w.witness()
	after := witness.In(w.After)
	if w.Promised.IsNil() || after.IsNil() || !value.Equal(witness.In(w.Observed), after) {
		return nil
	}
	//seed:as-promised
	if Equal(&resource.Field{Type: resource.TJSON}, w.Promised, after, w.Sealer) {
		return nil
	}
	for _, f := range w.Fields {
		if f.Changes() && witness.HasSource(f.Path) {
			paths = append(paths, f.Path)
		}
	}
	return paths
}

// renewsWitness reports whether the write has made the witness ours again, whoever had moved it before.
func (r renewal) renewsWitness() bool {
	witness := r.witness()
	isDeployed := func(f Field) bool { return witness.HasSource(f.Path) && (f.Changes() || f.Edited) }
	wasSent := r.Promised.IsSet() || slices.ContainsFunc(r.Fields, isDeployed)
	return wasSent && !slices.ContainsFunc(r.lost, witness.Covers)
}

// witnessAfter returns the witness that the write has left, or Absent if that is unknown. If the run has not waited for a read, the
// promise stands in, but only where our own schema says that the service does not respell it.
func (r renewal) witnessAfter() value.Value {
	witness := r.witness()
	f := r.Schema.Param(witness.Name)
	switch {
	case r.After != nil && f != nil:
		return r.after.read[witness.Name]
	case r.After != nil:
		return witness.In(r.After)
	case f != nil && !f.Loose:
		return r.Promised
	}
	return value.Value{}
}

// addRenewedWitness puts the witness that our write has left into the new echo. An output needs no value there, since the record has it.
func (r renewal) addRenewedWitness(echo *record.Echo) {
	witness := r.witness()
	after := r.witnessAfter()
	if after.IsNil() {
		echo.Lacks = append(echo.Lacks, value.Path(witness.Name))
		return
	}
	if before := canonical(witness.In(r.Observed)); before != canonical(after) {
		echo.Before[witness.Name] = r.before.echo.hashes.short(before)
	}
	if f := r.Schema.Param(witness.Name); f != nil {
		r.addShown(echo, f, after)
	}
}

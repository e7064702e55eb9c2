package diff

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file detects changes to unreadable params through a resource.Witness: a readable value that depends on them. The
// params are called the witness's sources. For example, a read returns a function's code hash, but not its code (S84).

// witness returns the resource type's witness, limited to what applies to the template's properties.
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

// anyOfWitness reports whether the predicate is true for the witness or for any of its source params.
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

// visitWitness reports a witness as a value that the service fills in. The value is derived, so a write never resends
// it.
func (w *walker) visitWitness(p place) {
	if p.read.IsNil() {
		return
	}
	w.emitCloud(p, plain(words.FieldDerived.With(w.mainSource())), true)
	if w.wasAcceptedEarlier(p) {
		w.lastField().Marks = []string{w.mark(p.path, p.read)}
	}
}

// witnessChanged reports whether the witness has changed since Reclaim's last finished write.
func (w *walker) witnessChanged() bool {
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
	// If the run did not wait for the last write to finish, the recorded outputs predate that write and cannot be
	// compared.
	notAwaited := slices.ContainsFunc(witness.Names(), func(name string) bool { return w.echo.lacks(value.Path(name)) })
	canCompare := then.IsSet() && now.IsSet() && !notAwaited
	return canCompare && !value.Equal(then, now)
}

// judgeByWitness adjusts the verdicts of the witness's source params. If the witness has changed, the sources are
// marked as differing, so that the next deploy writes them again. Managed sources, and accepted or kept changes,
// are left alone.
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
	case slices.ContainsFunc(declared, (*Field).IsKept):
		w.spareSources(declared)
	case !w.witnessChanged():
	case !isEdited && w.isWitnessAccepted():
		w.spareSources(declared)
		for _, f := range lists.Filter(declared, func(f *Field) bool { return f.Path.Top() == main && !f.Changes() }) {
			f.Verdict = Unverified
			f.setReason(acceptedEarlier.reason())
		}
	case w.mustSendWitness() == no:
		w.keepWitness()
		w.spareSources(declared)
	case isEdited:
		w.markSourceChanged(declared, main)
		w.noteOverwritten(declared)
	default:
		w.markSourceChanged(declared, main)
	}
}

// allowSameResult prevents a write from being treated as lost if an edit leaves the witness's live value unchanged. It
// applies if the template sets the witness directly, like a state machine's definition with substitutions. Replacing a
// literal with a placeholder for the same value then produces the same definition.
func (w *walker) allowSameResult(declared []*Field) {
	name := w.in.witness().Name
	if w.in.Schema.Derived[name] != nil {
		return
	}
	for _, f := range lists.Filter(declared, func(f *Field) bool { return f.Path.Top() == name && f.Edited }) {
		f.IfUnchanged = Harmless
	}
}

// spareSources omits the witness's sources from writes where possible, so that updating other params does not undo an
// outside change. For example, a state machine keeps its current definition if the update omits Definition.
func (w *walker) spareSources(declared []*Field) {
	schema := w.in.Schema
	for _, f := range declared {
		isSource := schema.Witness.HasSource(f.Path)
		canStandIn := schema.Param(schema.Witness.Name) != nil && !schema.Param(f.Path.Top()).Required
		f.LeaveOut = isSource && canStandIn
		isComputed := schema.Derived[f.Path.Top()] != nil // A write must send the hash of the template's code.
		if isComputed {
			f.Keep = false
			f.Kept = nil
		}
	}
}

// noteOverwritten handles edited sources whose witness has also changed. It marks the changing fields as overwriting an
// outside change, unless Reclaim's own unfinished write explains the witness.
func (w *walker) noteOverwritten(declared []*Field) {
	byOthers := !w.anyOfWitness(w.isUnfinished)
	for _, f := range lists.Filter(declared, (*Field).Changes) {
		f.Overwrites = byOthers
		if w.mustSendWitness() == unsure {
			f.setReason(plain(words.FieldMayBeKept.With()))
		} else if byOthers && w.in.Stored && !f.RestoresUnedited() {
			f.setReason(plain(words.FieldOverwrites.With()))
		}
		if !f.Edited { // The edit changes the witness too, which may already have the new value.
			f.Edited = true
			f.IfUnchanged = Harmless
		}
	}
}

// markSourceChanged marks the main source as differing, after its witness has changed. It does nothing if a field in
// declared already changes, or if the witness is a hash that Reclaim computes and compares directly. A live definition
// that equals the template's string is marked too, because the substitutions have not been applied to that string.
func (w *walker) markSourceChanged(declared []*Field, main string) {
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

// unappliedSources returns the written sources whose write is not visible: the witness still has its old value instead
// of the Promised value. Deploying the same code under a new S3 key is not reported, because the promised hash then
// equals the old hash.
func (w Write) unappliedSources() (paths []value.Path) {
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

// renewsWitness reports whether the write successfully deployed the witness's sources. The resulting witness then
// becomes the baseline for drift.
func (r echoBuilder) renewsWitness() bool {
	witness := r.witness()
	isDeployed := func(f Field) bool { return witness.HasSource(f.Path) && (f.Changes() || f.Edited) }
	wasSent := r.Promised.IsSet() || slices.ContainsFunc(r.Fields, isDeployed)
	return wasSent && !slices.ContainsFunc(r.lost, witness.Covers)
}

// witnessAfter returns the witness's value after the write, or Absent if it is unknown. Without a read after the write,
// it returns Promised, but only for a param in Reclaim's own schema, which the service is known not to normalize.
func (r echoBuilder) witnessAfter() value.Value {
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

// addRenewedWitness stores the witness's value after the write in the new echo. If the witness is an output, the value
// is omitted, because the record already stores outputs.
func (r echoBuilder) addRenewedWitness(echo *record.Echo) {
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

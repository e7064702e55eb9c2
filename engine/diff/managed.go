package diff

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// leaveIfManaged handles a place that something else is meant to change, such as the DesiredCount of an ECS service with auto scaling,
// and reports whether it did. Whatever the read shows there is no difference, so no deploy sets it back, and a write of its neighbours
// repeats the present value. If the template edits the value, it is not handled here, and the edit is sent,
// unless the path is RecordOnly.
func (w *walker) leaveIfManaged(p place) bool {
	i := slices.IndexFunc(w.in.Managed, func(m resource.Managed) bool { return p.path.Within(m.Path) })
	if i < 0 || !w.in.Deployed || (w.edited(p) && !w.in.Managed[i].RecordOnly) {
		return false
	}
	if w.in.witness().Covers(p.path) && w.anyOfWitness(w.edited) { // A kept definition would hide an edit of its substitutions.
		return false
	}
	why := plain(words.FieldManaged.With(w.in.Managed[i].By))
	switch {
	case p.want.IsNil() && p.read.IsNil():
		return true
	case p.want.IsNil():
		w.emitCloud(p, why, true)
	default:
		w.emit(p, Unverified, why)
	}
	f := w.lastField()
	f.ManagedBy = w.in.Managed[i].By
	// Providers keep the members of a shared collection themselves, and the read of a referenced secret is masked.
	repeatable := !p.immutable && !p.shared && !p.want.HasReference()
	f.Keep = p.read.IsSet() && repeatable
	return true
}

// withoutManaged handles the managed parts of a value that is compared whole. It returns the place as if they had not moved.
func (w *walker) withoutManaged(p place) place {
	for _, m := range w.in.Managed {
		if m.Path == p.path || !m.Path.Within(p.path) {
			continue
		}
		part, ok := p.descendTo(m.Path)
		if ok && part.want.IsSet() && w.leaveIfManaged(part) {
			p.read = graft(p.path, m.Path, p.read, p.want, func(v value.Value) value.Value { return v })
			p.then = graft(p.path, m.Path, p.then, p.want, func(v value.Value) value.Value { return v })
		}
	}
	return p
}

// descendTo returns the place of a path within p, as far as the template has it.
func (p place) descendTo(path value.Path) (place, bool) {
	if p.path == path {
		return p, true
	}
	for name := range p.want.Fields() {
		if path.Within(p.path.Child(name)) {
			return p.child(name).descendTo(path)
		}
	}
	for i, item := range p.want.Items() {
		if next, read := counterpart(p.path, path, i, item, p.read.Items()); read.IsSet() {
			_, last := counterpart(p.path, path, i, item, p.last.Items())
			_, sent := counterpart(p.path, path, i, item, p.sent.Items())
			return p.item(next, item, last, sent, read).descendTo(path)
		}
	}
	return p, false
}

// withoutRecordOnly returns the echo of a param without the values that were left in AWS although the record has changed.
// Such a value is drift from now on, and the echo would pass it off as AWS's form of the recorded value.
func (r renewal) withoutRecordOnly(echo *record.Echo, param place, shown value.Value) value.Value {
	for _, m := range r.Managed {
		if !m.RecordOnly || !m.Path.Within(param.path) {
			continue
		}
		if part, found := param.descendTo(m.Path); found && part.want.IsSet() {
			shown = graft(param.path, m.Path, shown, param.want, func(v value.Value) value.Value { return v })
		} else {
			echo.Lacks = append(echo.Lacks, m.Path)
		}
	}
	return shown
}

package diff

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// This file handles the properties that another system changes (Input.Managed). For example, the template gives an ECS
// service DesiredCount 1, and auto scaling has raised it to 9. A deploy must not reset it, so an update of other
// properties sends 9. Only if the user edits DesiredCount is the template's value sent.
//
// A rollback may mark a path RecordOnly. Its record then gets the template's value, and AWS does not.

// leaveIfManaged adds a field that causes no write if p is managed, and reports whether it handled p. If the template
// edits the value, it returns false so that the edit is sent, unless the path is RecordOnly.
func (w *walker) leaveIfManaged(p place) bool {
	i := slices.IndexFunc(w.in.Managed, func(m resource.Managed) bool { return p.path.Within(m.Path) })
	if i < 0 || !w.in.Deployed || (w.edited(p) && !w.in.Managed[i].RecordOnly) {
		return false
	}
	// Resending the live definition would hide an edit of its substitutions.
	if w.in.witness().Covers(p.path) && w.anyOfWitness(w.edited) {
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

// withoutManaged handles a managed part of a value that is compared as a whole, such as one member of a JSON document.
// It adds a Field for the part. It returns p with that part of the read and the echo set to the template's value, so
// that the part causes no difference.
func (w *walker) withoutManaged(p place) place {
	for _, m := range w.in.Managed {
		if m.Path == p.path || !m.Path.Within(p.path) {
			continue
		}
		part, ok := p.descendTo(m.Path)
		if ok && part.want.IsSet() && w.leaveIfManaged(part) {
			p.read = graft(p.path, m.Path, p.read, p.want, func(v value.Value) value.Value { return v })
			p.echo = graft(p.path, m.Path, p.echo, p.want, func(v value.Value) value.Value { return v })
		}
	}
	return p
}

// descendTo returns the place for a path below p. It returns false if the template's value does not contain the path.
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

// withoutRecordOnly removes the live values of RecordOnly paths from a param's new echo. At those paths the record
// changed, but AWS was not updated. The live value must show as drift from now on, and including it in the echo would
// hide that drift.
func (r echoBuilder) withoutRecordOnly(echo *record.Echo, param place, shown value.Value) value.Value {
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

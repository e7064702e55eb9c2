package cloudcontrol

import (
	"errors"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/providers/aws/wire"
)

// A release edits a Keyspaces table from provisioned to on-demand billing. The read has a WarmThroughput that AWS derived
// from the old capacity, the patch keeps it, and AWS refuses it by name. Keeping it was only a guess, so the next try
// removes it (S17).
//
// Besides the edit, a patch makes three guesses, and a refusal that points at one reverses it:
//
//	the patch removes empty values         the message names one     keep that value
//	the patch repeats write-only values    NotUpdatable              repeat none
//	the patch keeps the rest of the read   the message names a part  remove it, if only AWS has set it
//
// A repeated value is never dropped because a message names it. The template asks for it, and no read would show its loss.

// maxCorrections limits how often one update reacts to the names in a message.
const maxCorrections = 4

// corrections are the guesses that a patch reverses.
type corrections struct {
	count      int
	kept       []value.Path // empty values that stay
	unrepeated []value.Path // unedited values that are not sent again
	removed    []value.Path // see member.names
	// firstRead is the read that the engine has judged. A value that has changed since then is never removed.
	firstRead value.Map
}

// corrected returns the corrections for the next try of a refused patch, and whether the refusal has added one.
func (b *patch) corrected(refusal *resource.Error) (_ corrections, isNew bool) {
	next := b.corrections
	next.count++
	isNotUpdatable := refusal.Kind == resource.NeedsReplacement
	if !isNotUpdatable && !b.refusesValues(refusal) {
		return b.corrections, false
	}
	var message []string
	if next.count <= maxCorrections {
		message = wordsOf(refusal.Err.Error())
	}
	named := lists.Filter(b.placeholders, func(path value.Path) bool { return b.namesPlaceholder(message, path) })
	if len(named) > 0 {
		next.kept = slices.Concat(next.kept, named)
		return next, true
	}
	if isNotUpdatable {
		optional := lists.Filter(b.repeated, func(path value.Path) bool { return !b.isRequired(path) })
		next.unrepeated = slices.Concat(next.unrepeated, optional)
		return next, len(optional) > 0
	}
	removable := innermost(lists.Filter(b.members(message), func(m member) bool { return m.isNamed && b.mayRemove(m) }))
	// Empty values lose nothing, so they go first, and together. Of the others, one may be enough.
	culprits := lists.Filter(removable, func(m member) bool { return onlyEmpty(m.value) })
	if len(culprits) == 0 {
		culprits = removable[:min(1, len(removable))]
	}
	next.removed = slices.Concat(next.removed, lists.Map(culprits, func(m member) value.Path { return m.names }))
	return next, len(culprits) > 0
}

// refusesValues reports whether an error may be about the values of the patched model. A hook's refusal is a policy,
// which no correction may evade. Under a general code, a type with deployments reports a rollout that has failed.
func (b *patch) refusesValues(e *resource.Error) bool {
	_, byHook := errors.AsType[hookError](e)
	if e.Kind == resource.Rejected {
		return e.Code != "" && !byHook
	}
	isGeneral := e.Code == "GeneralServiceException" || e.Code == "InternalFailure"
	return isGeneral && b.p.schema.Deployments == nil
}

// namesPlaceholder reports whether a message names an empty value of the read, or one of that value's members.
func (b *patch) namesPlaceholder(message []string, placeholder value.Path) (isNamed bool) {
	b.c.Observed.At(placeholder).Walk(placeholder, func(path value.Path, _ value.Value) bool {
		steps := path.Steps()
		last := steps[len(steps)-1]
		isNamed = isNamed || (!last.Bracketed && mentions(message, last.Name, len(steps) == 1))
		return true
	})
	return isNamed
}

// isRequired reports whether the schema allows no model without the value at a path.
func (b *patch) isRequired(path value.Path) bool {
	return slices.ContainsFunc(b.members(nil), func(m member) bool { return m.path == path && m.field != nil && m.field.Required })
}

// mayRemove reports whether a correction may take a member out of the patched model. A handler may reset what is left
// out, so the member must be a value that only AWS has set, or an earlier one that the engine restores unasked.
func (b *patch) mayRemove(m member) bool {
	isOptional := m.field != nil && !m.field.Required && !m.field.Shared && !hasFixedPart(m.field, m.value)
	if !isOptional || b.isDeclared(m) || slices.ContainsFunc(b.corrections.kept, m.path.Overlaps) {
		return false
	}
	isIn := func(params value.Map) bool {
		return slices.ContainsFunc(value.OfMap(params).AllAt(m.names), func(v value.Value) bool { return same(m.field, v, m.value) })
	}
	if !isIn(b.corrections.firstRead) {
		return isIn(b.c.Desired)
	}
	return b.c.IsSetOnlyByService != nil && b.c.IsSetOnlyByService(m.names)
}

// hasFixedPart reports whether an object contains a member that no patch may remove.
func hasFixedPart(f *resource.Field, v value.Value) bool {
	return slices.ContainsFunc(f.Fields, func(m resource.Field) bool {
		return wire.Set(v.Get(m.Name)) && (fixed(&m) || hasFixedPart(&m, v.Get(m.Name)))
	})
}

// applyCorrections takes the values that AWS has refused out of the patched model.
func (b *patch) applyCorrections() {
	for _, path := range b.corrections.unrepeated {
		b.withdraw(path)
	}
	if len(b.corrections.removed) == 0 {
		return
	}
	for _, m := range b.members(nil) {
		if slices.Contains(b.corrections.removed, m.names) && wire.Set(b.model.At(m.path)) && b.mayRemove(m) {
			b.leaveOut(m.path)
		}
	}
}

// withdraw takes back the step that repeats an unedited value, so that the model has what the read has.
func (b *patch) withdraw(path value.Path) {
	b.steps = slices.DeleteFunc(b.steps, func(s step) bool { return s.Op == "add" && pathOfPointer(s.Path) == path })
	isIt := func(other value.Path) bool { return other == path }
	b.repeated = slices.DeleteFunc(b.repeated, isIt)
	b.unread = slices.DeleteFunc(b.unread, isIt)
	b.params = slices.DeleteFunc(b.params, func(param string) bool { return param == string(path) })
	b.model = b.model.WithAt(path, b.c.Observed.At(path))
}

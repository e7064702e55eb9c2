package cloudcontrol

import (
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/aws/wire"
)

// The tables of this package know only the rejections that somebody has reported. For the others, users list paths under omit: in
// reclaim.yaml. This file removes those paths, and finds the ones to suggest.

// dropOmitted removes the paths that the user has listed, unless the patch has removed them already.
func (b *patch) dropOmitted() {
	for _, path := range b.c.Omit {
		if wire.Set(b.model.At(path)) {
			b.omit(path)
			b.omitted = append(b.omitted, path)
		}
	}
}

// omit takes a value out of the patched model. If a step only repeats that write-only value, the step is withdrawn.
func (b *patch) omit(path value.Path) {
	if slices.Contains(b.repeated, path) || slices.Contains(b.unread, path) {
		b.withdraw(path)
	}
	if wire.Set(b.model.At(path)) {
		b.leaveOut(path)
	}
}

// explain adds to the error of an update what the patch may have to do with it.
func (b *patch) explain(refusal *resource.Error) *resource.Error {
	e := *refusal
	reason := strings.TrimSuffix(e.Err.Error(), ".")
	isNotUpdatable := e.Kind == resource.NeedsReplacement
	failedInHandler := e.Kind == resource.Uncertain && e.Refusal != ""
	switch {
	case isNotUpdatable && len(b.omitted) > 0: // An omission must never cost the user the object.
		e.Kind = resource.Rejected
		e.Final = true
		e.Err = words.OmitNotUpdatable.With(reason, joinPaths(b.omitted))
	case isNotUpdatable && len(b.corrections.removed) > 0:
		e.Kind = resource.Rejected
		e.Final = true
		e.Err = words.CorrectionNotUpdatable.With(reason, joinPaths(b.corrections.removed))
	case e.Kind == resource.Rejected || failedInHandler:
		named := lists.Filter(b.members(wordsOf(reason)), func(m member) bool { return m.isNamed })
		undeclared := lists.Filter(named, func(m member) bool { return !b.isDeclared(m) })
		e.Undeclared = lists.Map(innermost(undeclared), func(m member) value.Path { return m.path })
		if len(named) == 0 && b.refusesValues(refusal) && !e.Final {
			e.Carried = b.carried()
		}
	}
	return &e
}

// carried returns what the patched model has besides the template's readable values: those that the patch repeats, and
// the outermost undeclared ones.
func (b *patch) carried() []value.Path {
	paths := slices.Clone(b.repeated)
	for _, m := range b.members(nil) {
		if m.path == m.names && !b.isDeclared(m) && !slices.ContainsFunc(paths, m.path.Within) {
			paths = append(paths, m.path)
		}
	}
	return paths
}

func joinPaths(paths []value.Path) string {
	return strings.Join(lists.Map(paths, func(path value.Path) string { return string(path) }), ", ")
}

package diff

import (
	"slices"

	"reclaim/engine/model/value"
)

// A release removes a stack set's ManagedExecution, and the handler clears its Description as well. If the read after
// that update became the echo, later plans would show no change, although AWS lacks what the template sets (S29).

// Missing returns the template's values that AWS lacks after the write, and that the next plan must send again.
func (w Write) Missing() []value.Path { return slices.Concat(w.Unmoved(Lost), w.Vanished()) }

// Vanished returns the declared, unedited values that the read before the write had, and the read after it lacks. A
// value that merely differs does not count, because AWS moves some values itself.
func (w Write) Vanished() (paths []value.Path) {
	if w.After == nil {
		return nil
	}
	held := slices.DeleteFunc(slices.Clone(w.Fields), func(f Field) bool {
		isDeclared := f.By == ByConfig && !saysNothing(f.Desired) && f.ManagedBy == "" && !f.MayBeKept()
		isUntouched := sameRead(w.Observed.Params[f.Path.Top()], w.After.Params[f.Path.Top()])
		return !isDeclared || f.Changes() || f.Immutable || isUntouched || saysNothing(f.Observed)
	})
	if len(held) == 0 {
		return nil
	}
	again := w.Input
	again.Keep = nil
	after := compareAfterWrite(again, w.After)
	for _, f := range held {
		differs := slices.ContainsFunc(after, func(a Field) bool { return a.Verdict == Differs && f.Path.Within(a.Path) })
		if differs && isEmpty(ObservedAt(after, f.Path)) {
			paths = append(paths, f.Path)
		}
	}
	return paths
}

// saysNothing reports whether a value is empty, false or zero. A service may show such a value by leaving it out.
func saysNothing(v value.Value) bool { return isEmpty(v) || v.IsFalse() || v.Reveal() == "0" }

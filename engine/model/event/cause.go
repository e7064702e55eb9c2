package event

import "reclaim/engine/model/record"

// Fails reports whether a result is a failure. What is blocked, stale or skipped was held back by Reclaim itself.
func (r Result) Fails() bool { return r == Failed || r == Uncertain }

// Succeeded reports whether a resource is as its plan wanted it.
func (r Result) Succeeded() bool { return r == Done || r == Unchanged || r == Kept }

// Cause returns the first failure among a run's problems, or nil.
func Cause(problems []record.Problem) *record.Problem {
	if len(problems) == 0 || !Result(problems[0].Result).Fails() {
		return nil
	}
	return &problems[0]
}

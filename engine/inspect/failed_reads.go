package inspect

import (
	"slices"

	"reclaim/engine/words"
)

// FailedRead is a read that was denied or ended with an error. What no read can show, such as a password, is none.
type FailedRead struct {
	ID  string // of the resource; "" if it concerns a stack
	Why string
}

// FailedReads returns those of the diagnosis and of its findings.
func (d *Diagnosis) FailedReads(found *Findings) []FailedRead {
	failed := failedAmong("", slices.Concat(d.Notes, found.Notes))
	for _, r := range found.Resources {
		failed = append(failed, failedAmong(r.ID, r.Remarks)...)
		for _, g := range r.Gaps {
			if g.readFailed {
				failed = append(failed, FailedRead{ID: r.ID, Why: words.InspectPartUnread.With(g.Path, g.Reason).String()})
			}
		}
	}
	return failed
}

// FailedReads returns those that may have hidden an orphan. One that could not be read itself is listed anyway.
func (s *Search) FailedReads() []FailedRead { return failedAmong("", s.Notes) }

// FailedToRead reports whether the read of a param, or of the whole resource, was denied or ended with an error.
func (r *Resource) FailedToRead(param string) bool {
	if r.Object == nil {
		return len(failedAmong(r.ID, r.Remarks)) > 0
	}
	return slices.ContainsFunc(r.Gaps, func(g Gap) bool { return g.readFailed && g.Path.Top() == param })
}

func failedAmong(id string, remarks []Remark) (failed []FailedRead) {
	for _, r := range remarks {
		if r.readFailed {
			failed = append(failed, FailedRead{ID: id, Why: r.Text})
		}
	}
	return failed
}

func notRead(what string, err error) Remark { return readFailure(words.InspectPartUnread, what, err) }

func unreadable(err error) Remark { return readFailure(words.InspectUnreadable, err) }

func readFailure(code words.Code, args ...any) Remark {
	r := remark(code, args...)
	r.readFailed = true
	return r
}

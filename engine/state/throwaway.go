package state

import (
	"reclaim/engine/model/record"
)

// Disposable reports whether a record's object was created in its stack under the declaration that the stack is throwaway (S25).
func Disposable(r *record.Record) bool {
	madeByStack := r.Origin == record.ByCreate || r.Origin == record.ByShare
	return r.Throwaway && madeByStack && !r.MovedIn()
}

// Throwaway reports whether the stack was declared throwaway. The declaration lives in the records, so it ends with the last of them.
func (s *Stack) Throwaway() bool {
	records := s.Records()
	for i := range records {
		if records[i].Throwaway && !records[i].MovedIn() {
			return true
		}
	}
	return false
}

// MayBeThrowaway reports whether a deploy may declare the stack throwaway: it is the first one, or an earlier one has.
func (s *Stack) MayBeThrowaway() bool { return s.Empty() || s.Throwaway() }

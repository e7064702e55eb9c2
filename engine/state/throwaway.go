package state

import (
	"reclaim/engine/model/record"
)

// Disposable reports whether a record's own stack created the object while that stack was declared throwaway (S25).
func Disposable(r *record.Record) bool {
	madeByStack := r.Origin == record.ByCreate || r.Origin == record.ByShare
	return r.Throwaway && madeByStack && !r.MovedIn()
}

// Throwaway reports whether the stack was declared throwaway. The flag is stored in the records, so it disappears when
// the last record is dropped.
func (s *Stack) Throwaway() bool { return hasThrowaway(s.Records()) }

func hasThrowaway(records []record.Record) bool {
	for i := range records {
		if records[i].Throwaway && !records[i].MovedIn() {
			return true
		}
	}
	return false
}

// MayBeThrowaway reports whether a deploy may declare the stack throwaway. The stack must be empty or already
// throwaway.
func (s *Stack) MayBeThrowaway() bool { return s.Empty() || s.Throwaway() }

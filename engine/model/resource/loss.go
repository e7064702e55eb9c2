package resource

import "reclaim/engine/model/value"

// Loss describes an update that destroys data (S25).
type Loss struct {
	Param string // the top-level param whose change loses the data
	What  string // "log events older than the new retention"
	// When reports whether this change of Param loses data. A value that is not set arrives as the param's Default.
	When func(have, want value.Value) bool
}

// Shorter is a Loss.When for a retention period. No period, 0 or -1 means for ever.
func Shorter(have, want value.Value) bool {
	from, _ := have.Int()
	to, _ := want.Int()
	return to > 0 && (from <= 0 || to < from)
}

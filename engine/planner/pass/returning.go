package pass

import "reclaim/engine/state"

// A ReturnReason says why a plan uses some data. A member of several groups waits for the data with the highest reason,
// because that data is the most likely to be approved.
type ReturnReason int

const (
	StaysAway  ReturnReason = iota // the template declares the logical ID, but means a new resource
	ByTemplate                     // the template has the data's name, or is of an earlier deploy that had the data
	ByFlag                         // --take-over or --decide names the data
	ByRecord                       // the stack manages the data already
)

// A DeclaredGroup is a group whose data the template declares. It has only the members that the template declares under
// their logical IDs, and that have no record.
type DeclaredGroup struct {
	state.Group
	Reason ReturnReason
}

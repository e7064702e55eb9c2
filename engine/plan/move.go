package plan

import "reclaim/engine/model/record"

// Suggestion is a move that nobody has asked for, although the plan looks like one.
type Suggestion struct {
	record.Move
	// Typed is the move with the names that a user would type.
	Typed record.Move `json:"typed"`
	// Certain is set if each of the two resources fits only the other.
	Certain bool `json:"certain,omitempty"`
}

// OpenSuggestions returns the suggestions that can still be followed, each once. In what is left of a plan after a run,
// a new resource may have been created, and then nothing can move there.
func (p *Plan) OpenSuggestions() []Suggestion {
	var open []Suggestion
	seen := map[record.Move]bool{}
	for i := range p.Items {
		it := &p.Items[i]
		for _, s := range it.LooksMoved {
			namedByTarget := it.Removal && !s.BetweenStacks()
			if !namedByTarget && !seen[s.Move] {
				seen[s.Move] = true
				open = append(open, s)
			}
		}
	}
	return open
}

// MoveValues returns the values of --move that make the plan again.
func (p *Plan) MoveValues() []string {
	var values []string
	for _, m := range p.Moves {
		values = append(values, m.String())
	}
	if p.NothingElseMoved {
		values = append(values, MoveNone)
	}
	return values
}

// The values of --move that name no resource.
const (
	MoveDetected = "detected" // accepts every certain suggestion
	MoveNone     = "none"     // what looks moved is not: nothing is suggested
)

package plan

import (
	"slices"

	"reclaim/engine/model/record"
)

// Suggestion is a move that nobody has asked for, although the plan looks like one.
type Suggestion struct {
	record.Move
	// Typed is the move with the names that a user would type.
	Typed record.Move `json:"typed"`
	// Certain is set if each of the two resources fits only the other.
	Certain bool `json:"certain,omitempty"`
	// Guessed is set if the two are not alike, so that --move detected passes them over.
	Guessed bool `json:"guessed,omitempty"`
	// ParentStays is set for an entry point, such as a route, whose API or function stays in the template. Deleting it
	// loses nothing that its successor lacks, so a pattern can approve that (S25).
	ParentStays bool `json:"parentStays,omitempty"`
}

// hasDoubtfulMove reports whether the item has a suggested move that no pattern can turn down.
func (i *Item) hasDoubtfulMove() bool {
	return slices.ContainsFunc(i.LooksMoved, func(s Suggestion) bool { return !s.ParentStays })
}

// Suggestions returns those of all items, each once.
func (p *Plan) Suggestions() []Suggestion {
	var all []Suggestion
	seen := map[record.Move]bool{}
	for i := range p.Items {
		for _, s := range p.Items[i].LooksMoved {
			if !seen[s.Move] {
				seen[s.Move] = true
				all = append(all, s)
			}
		}
	}
	return all
}

// MoveValues returns the values of --move that make the plan again.
func (p *Plan) MoveValues() []string {
	var values []string
	for _, m := range p.Moves {
		if !m.Back && !m.Implied { // The plan finds those again by itself.
			values = append(values, m.String())
		}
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

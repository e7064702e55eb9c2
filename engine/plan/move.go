package plan

import (
	"slices"

	"reclaim/engine/model/record"
)

// Suggestion is a probable move or rename that the planner detected and the user has not requested.
type Suggestion struct {
	record.Move
	// Typed is the move with the names that a user would type.
	Typed record.Move `json:"typed"`
	// Certain is set if each of the two resources matches only the other.
	Certain bool `json:"certain,omitempty"`
	// Guessed is set if the two resources are not similar, or if the source stack is no longer in the app.
	// "--move detected" skips such a suggestion.
	Guessed bool `json:"guessed,omitempty"`
	// ParentStays is set for an entry point, such as a route, whose API or function stays in the template. Deleting the
	// entry point and creating it again loses nothing, so a pattern may approve the delete (S25).
	ParentStays bool `json:"parentStays,omitempty"`
	// Whole is the move of the resource from which SAM has generated this one, if any. A plan file does not store it.
	Whole record.Move `json:"-"`
}

// hasSuspectedMove reports whether the item has a suggested move that prevents approving the item by a pattern.
func (i *Item) hasSuspectedMove() bool {
	return slices.ContainsFunc(i.LooksMoved, func(s Suggestion) bool { return !s.ParentStays })
}

// Suggestions returns the suggested moves of all items, without duplicates.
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

// MoveValues returns the --move values that reproduce the plan.
func (p *Plan) MoveValues() []string {
	var values []string
	for _, m := range p.Moves {
		if !m.Back && !m.Implied { // The planner finds reverse and implied moves without a flag.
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
	MoveDetected = "detected" // accepts every suggestion that is Certain and not Guessed
	MoveNone     = "none"     // declares that nothing else has moved, which turns suggestions off
)

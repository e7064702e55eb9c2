package app

import (
	"context"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// withOpenSuggestions returns a plan without the suggestions that a run has overtaken, by creating the new resource or removing the old.
// If the store cannot be read they all stay, since none of them deletes anything.
func (sg Suggester) withOpenSuggestions(ctx context.Context, p *plan.Plan) *plan.Plan {
	moves := lists.Map(p.Suggestions(), func(s plan.Suggestion) record.Move { return s.Move })
	if len(moves) == 0 {
		return p
	}
	recorded := map[record.Address]bool{}
	for _, stack := range move.Stacks(p.Stack.Scope, moves) {
		state, err := sg.app.Records(ctx, stack)
		if err != nil {
			return p
		}
		for i := range state.Records {
			recorded[state.Records[i].Address()] = true
		}
	}
	return withSuggestions(p, func(s plan.Suggestion) bool { return recorded[s.From] && !recorded[s.To] })
}

// WithLastingSuggestions returns a plan without the suggestions that a run with these grants is about to overtake.
func WithLastingSuggestions(p *plan.Plan, given deploy.Grants) *plan.Plan {
	if len(p.Suggestions()) == 0 {
		return p
	}
	held := p.HeldBack(given.Covers, plan.NoneChosen)
	overtaken := map[record.Move]bool{}
	for i := range p.Items {
		it := &p.Items[i]
		createsNew := !it.Removal && given.Covers(it) && held[it] == ""
		for _, s := range it.LooksMoved {
			overtaken[s.Move] = overtaken[s.Move] || createsNew
		}
	}
	return withSuggestions(p, func(s plan.Suggestion) bool { return !overtaken[s.Move] })
}

// withSuggestions returns a copy of a plan that has only some of its suggestions.
func withSuggestions(p *plan.Plan, keep func(plan.Suggestion) bool) *plan.Plan {
	kept := p.Filter(func(*plan.Item) bool { return true })
	for i := range kept.Items {
		it := &kept.Items[i]
		it.LooksMoved = lists.Filter(it.LooksMoved, keep)
	}
	return kept
}

// moveArgs returns the flags that keep what certainly looks moved in some plans. looksMoved is also set if several resources fit.
func moveArgs(plans ...*plan.Plan) (args []string, looksMoved bool) {
	var alike, guessed []record.Move
	named := map[record.Move]bool{}
	for _, p := range plans {
		for _, s := range p.Suggestions() {
			looksMoved = true
			switch {
			case !s.Certain || named[s.Move]:
			case s.Guessed:
				guessed = append(guessed, s.Typed)
			default:
				alike = append(alike, s.Typed)
			}
			named[s.Move] = true
		}
	}
	if len(alike) > maxNamedMoves {
		args = []string{"--move", plan.MoveDetected}
		alike = nil
	}
	for _, m := range slices.Concat(alike, guessed) {
		value := m.String()
		if stackIsClear := len(plans) == 1 && plans[0].Stack.Name == m.From.Stack; !stackIsClear && !m.BetweenStacks() {
			value = m.From.Stack + ":" + value
		}
		args = append(args, "--move", value)
	}
	return args, looksMoved
}

// lineMoving returns a command that has the flags of moveArgs, with the approvals that are still needed beside them.
func (sg Suggester) lineMoving(args []string, p *plan.Plan) string {
	inArgs := deploy.Grants{}
	inArgs.GiveAll(p, plan.GrantAdopt)
	return words.Join(" ", sg.app.Line(args...), flagsBesideMoves(inArgs, p))
}

// flagsBesideMoves returns the approvals that a plan still lacks once its suggested moves are made (S63).
// They approve no loss of data, since that resource may be renamed and edited at once. While several resources fit, there are none.
func flagsBesideMoves(given deploy.Grants, p *plan.Plan) string {
	if slices.ContainsFunc(p.Suggestions(), func(s plan.Suggestion) bool { return !s.Certain }) {
		return ""
	}
	leftOut := deploy.GrantsOf(given.Approvals(p))
	for _, it := range p.Items {
		belongsToMove := len(it.LooksMoved) > 0 || len(it.Follows) > 0
		if belongsToMove || slices.Contains(it.Needs, plan.GrantDataLoss) {
			leftOut.Give(it.ID, it.Needs...)
		}
	}
	return leftOut.MissingFlags(p)
}

// moveCommands returns the deploy that keeps what looks moved in a part of a change. There is none if only the user can choose.
func (sg Suggester) moveCommands(c *Change, part *plan.Plan) (lines []string, looksMoved bool) {
	flags, looksMoved := moveArgs(part)
	if len(flags) == 0 {
		return nil, looksMoved
	}
	args := c.args
	if args == nil { // a saved plan cannot get more moves
		args = sg.planArgs(c.Plan)[1:]
	}
	return []string{sg.lineMoving(slices.Concat([]string{"deploy"}, args, flags), part)}, true
}

// maxNamedMoves is how many moves a suggested command spells out. For more it has --move detected.
const maxNamedMoves = 5

// MissingFlags returns the flags to suggest for the rest of a plan. They never delete what looks moved, unless the user has allowed that.
func MissingFlags(given deploy.Grants, p *plan.Plan) string {
	unanswered := func(it *plan.Item) bool {
		named := given[it.ID][plan.GrantDelete] || given[it.ID][plan.GrantDataLoss]
		return it.Removal && len(it.LooksMoved) > 0 && !named
	}
	flags, looksMoved := moveArgs(p)
	switch {
	case !looksMoved || !p.Any(unanswered):
		return given.MissingFlags(p)
	case len(flags) == 0:
		return "--move OLD=NEW"
	}
	return words.Join(" ", command.Shell(flags...), flagsBesideMoves(given, p))
}

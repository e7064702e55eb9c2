package advise

import (
	"context"
	"errors"
	"path"
	"slices"
	"strings"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/action"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

func (p prospect) plans() []*plan.Plan {
	return lists.Map(p.parts, func(e plan.Entry) *plan.Plan { return e.Plan })
}

func (p prospect) looksMoved() bool {
	return slices.ContainsFunc(p.plans(), func(part *plan.Plan) bool { return len(part.Suggestions()) > 0 })
}

// stackMoves returns the values of --move for the stacks that seem renamed, while those moves are still open.
func (p prospect) stackMoves() (values []string) {
	if p.begun || slices.Contains(p.inv.Moves, plan.MoveNone) {
		return nil
	}
	for _, c := range p.changes {
		values = append(values, lists.Map(c.LikelyRenamings(), prepare.Renaming.Move)...)
	}
	return values
}

// addStackMoves suggests the plan with some stackMoves. Taken names alone could also be a mistake in a second environment.
func (a *Adviser) addStackMoves(advice *command.Suggestions, p prospect, moves []string) {
	p.inv.Moves = slices.Concat(p.inv.Moves, moves)
	p.inv.Parameters = slices.Concat(p.inv.Parameters, p.formerParameters())
	line := p.inv.As(command.Plan).Suggest()
	replacesUsedStack := func(c *prepare.Change) bool {
		return slices.ContainsFunc(c.Renamings, func(r prepare.Renaming) bool { return r.IsUsed })
	}
	if !slices.ContainsFunc(p.changes, replacesUsedStack) {
		line = stackinfo.Remarked(line, words.PlanIfRenamed)
	}
	advice.Add(line)
}

// formerParameters returns the values of --parameters without which the stacks of stackMoves would go back to their defaults.
func (p prospect) formerParameters() (values []string) {
	for i, c := range p.changes {
		for _, r := range c.LikelyRenamings() {
			for _, name := range c.Plan.Template.Parameters.Keys() {
				was, wasSet := r.Parameters[name]
				hasDefault := !c.Plan.SetParameters()[name].IsSet() && !slices.Contains(c.Plan.Template.Reset, name)
				if wasSet && hasDefault {
					values = append(values, p.parts.Qualify(p.parts[i], name)+"="+was)
				}
			}
		}
	}
	return values
}

// maxMoveRounds limits how often a suggested move is planned, and found to suggest further ones.
const maxMoveRounds = 3

// addMovingOrImporters first brings in the importers of an export that goes, since no move would let the deploy run without them.
func (a *Adviser) addMovingOrImporters(ctx context.Context, advice *command.Suggestions, p prospect, run command.Invocation) {
	before := len(*advice)
	if slices.ContainsFunc(p.changes, (*prepare.Change).EndsImportedExport) {
		a.addImporters(ctx, advice, p)
	}
	if len(*advice) == before && !slices.ContainsFunc(p.changes, (*prepare.Change).AwaitsRenamedImporter) {
		a.addAnswers(ctx, advice, p, run)
	}
}

// addAnswers adds both answers to a suspected rename: first the move, and then the command for when nothing was renamed.
// That command is run with approvals by name if possible, because a pipeline can pass those with its reviewed plan.
func (a *Adviser) addAnswers(ctx context.Context, advice *command.Suggestions, p prospect, run command.Invocation) {
	before := len(*advice)
	hasCertainMove := len(moveValues(p.plans()...)) > 0
	approvalsSuffice := p.runsWithApprovals(run)
	switch {
	case hasCertainMove:
		a.addMoving(ctx, advice, p)
	case approvalsSuffice && run.SavedPlan != "":
		advice.Add(p.namingPairs()...)
	default:
		a.addNothingMoved(ctx, advice, p)
		return
	}
	followsMove := len(*advice) > before // People and scripts take the first command.
	if approvalsSuffice && followsMove {
		approving := stackinfo.Remarked(a.allowingParts(run, p.parts), words.IfNothingMoved)
		approving.OnlyPrinted = hasCertainMove
		advice.Add(approving)
	}
}

// runsWithApprovals reports whether approvals alone would let a deploy run the prospect's plans as they are.
func (p prospect) runsWithApprovals(run command.Invocation) bool {
	isRefused := slices.ContainsFunc(p.changes, func(c *prepare.Change) bool { return c.Refusal() != nil })
	lacksPlanFile := p.deploysOnlySaved() && run.SavedPlan == ""
	return run.Verb == command.Deploy && !isRefused && !lacksPlanFile && p.parts.Merged().CountBlocked() == 0
}

// addMoving adds the deploy that keeps what looks moved. Its approvals come from the plan that it would make (S63). Where that plan
// cannot be made here, the command has none. There is none if a guard forbids the move.
func (a *Adviser) addMoving(ctx context.Context, advice *command.Suggestions, p prospect) {
	var entries []string
	unmoved := p.parts
	for range maxMoveRounds {
		values := moveValues(p.plans()...)
		if len(values) == 0 {
			break
		}
		p.inv.Moves = slices.Concat(p.inv.Moves, values)
		entries = append(entries, movedEntries(p.plans())...)
		err := p.planAgain(ctx)
		var onTrial planner.MoveOnTrialError
		if errors.As(err, &onTrial) { // Until the import is finished, even the plan would be refused.
			advice.Add(stackinfo.Remarked(command.Verbatim(onTrial.Finish), words.TrialFinishes))
		}
		if err != nil {
			break
		}
		if slices.ContainsFunc(p.plans(), forbidsAMove) {
			return
		}
		if p.looksMoved() {
			continue
		}
		if slices.ContainsFunc(p.plans(), TearsDownInVain) || p.hasBlockedFollower() { // Its plan says what is blocked.
			break
		}
		a.addTakingBack(ctx, advice, p)
		way := a.newWay(p.inv, p.parts.Merged())
		way.Loses = words.Join(", ", way.Loses, retainedBehindMoves(unmoved, p.parts))
		way.Moved = entries
		advice.Add(way)
		return
	}
	planning := p.inv.As(command.Plan).Suggest()
	planning.Moved = entries
	advice.Add(planning)
}

// retainedBehindMoves names the retained data of each resource to which a move gives another object, or is "". The plan with the moves
// has no create, and so does not mention that data.
func retainedBehindMoves(unmoved, moved plan.Bundle) string {
	var losses []string
	for i, e := range unmoved {
		for _, it := range lists.Where(e.Plan.Items, func(it *plan.Item) bool { return it.Lost.Has(words.EmptyBeside) }) {
			after := moved[i].Plan.Item(it.ID, 0)
			keepsAnother := after != nil && after.MovedFrom.ID != "" && after.Action != action.Replace && after.Physical != it.Retained
			if keepsAnother {
				losses = append(losses, words.LeftByMove.With(path.Base(it.Retained), moved.Qualify(e, e.Plan.Names().Typed(it.ID))).String())
			}
		}
	}
	return strings.Join(losses, ", ")
}

// addNothingMoved is the way on where something is in doubt, and no single move fits. The rows name the moves that the user can choose.
// A doubt that --move none does not settle takes an edit or an approval by name, and its row says which.
func (a *Adviser) addNothingMoved(ctx context.Context, advice *command.Suggestions, p prospect) {
	if p.inv.Verb != command.Deploy || slices.Contains(p.inv.Moves, plan.MoveNone) {
		return
	}
	naming := p.namingPairs()
	p.inv.Moves = slices.Concat(p.inv.Moves, []string{plan.MoveNone})
	if err := p.planAgain(ctx); err != nil { // That plan says what it needs.
		advice.Add(stackinfo.Remarked(p.inv.As(command.Plan).Suggest(), words.IfNothingMoved))
		return
	}
	merged := p.parts.Merged()
	runsUnattended := merged.HasChanges() && !merged.Any(needsPerson)
	if !runsUnattended || a.getsNowhere(p.inv, merged) || p.isStuck() {
		return
	}
	way := a.newWay(p.inv, merged)
	if way.Loses != "" { // People and scripts take the first command.
		advice.Add(naming...)
	}
	advice.Add(stackinfo.Remarked(way, words.IfNothingMoved))
}

// namingPairs returns the plan to which the user adds the pairs, if several renames match. No command can name those
// pairs, because a wrong guess would give a resource the data of another.
func (p prospect) namingPairs() command.Suggestions {
	var olds, news []string
	for _, part := range p.plans() {
		for _, s := range lists.Filter(part.Suggestions(), func(s plan.Suggestion) bool { return !s.Certain }) {
			from, to := s.Typed.From.ID, s.Typed.To.ID
			if len(p.parts) > 1 || s.Typed.NamesStacks() {
				from, to = s.Typed.From.String(), s.Typed.To.String()
			}
			olds = append(olds, from)
			news = append(news, to)
		}
	}
	if len(olds) == 0 {
		return nil
	}
	listed := func(ends []string) string { return workspace.ShortList(lists.Unique(ends)) }
	return command.Suggestions{stackinfo.Remarked(p.inv.As(command.Plan).Suggest(), words.NameThePairs, listed(olds), listed(news))}
}

// hasBlockedFollower reports whether a stack that must run whole has something blocked, so that the deploy would be refused (S62).
func (p prospect) hasBlockedFollower() bool {
	planSet := p.changes[0].PlanSet
	return planSet != nil && slices.ContainsFunc(p.parts, func(e plan.Entry) bool {
		return e.Plan.CountBlocked() > 0 && slices.Contains(planSet.Followers(), e.Path)
	})
}

// addHintedMoves offers the plan that keeps the data of what may have been renamed and edited. Only the user knows.
func (a *Adviser) addHintedMoves(advice *command.Suggestions, p prospect) {
	values := HintedMoves(p.parts)
	isOpen := p.inv.Verb == command.Deploy && !slices.Contains(p.inv.Moves, plan.MoveNone)
	if isOpen && len(values) > 0 {
		p.inv.Moves = slices.Concat(p.inv.Moves, values)
		advice.Add(stackinfo.Remarked(p.inv.As(command.Plan).Suggest(), words.PlanIfRenamed))
	}
}

// HintedMoves returns the values of --move for what may have been renamed and edited.
func HintedMoves(parts plan.Bundle) (values []string) {
	for _, e := range parts {
		isOpen := func(it *plan.Item) bool { return it.MayBecome != "" && e.Plan.Item(it.MayBecome, 0) != nil }
		for _, it := range lists.Where(e.Plan.Items, isOpen) {
			table := e.Plan.Names()
			values = append(values, parts.Qualify(e, table.Typed(it.ID))+"="+table.Typed(it.MayBecome))
		}
	}
	return values
}

// forbidsAMove reports whether a guard blocks one end of a plan's moves.
func forbidsAMove(p *plan.Plan) bool {
	return p.Any(func(it *plan.Item) bool {
		at := record.Address{Stack: p.Stack.Name, ID: it.ID}
		return it.Forbidden() && slices.ContainsFunc(p.Moves, func(m record.Move) bool { return m.From == at || m.To == at })
	})
}

// planAgain replaces the parts by those of new plans with the invocation's moves, and with takesBack. It saves nothing.
func (p *prospect) planAgain(ctx context.Context) error {
	parts := slices.Clone(p.parts)
	var earlier plan.Earlier
	for i, c := range p.changes {
		if c.PlanWith == nil {
			return errSavedPlan
		}
		again, err := c.PlanWith(ctx, prepare.Variation{Moves: p.inv.Moves, TakeOver: p.takesBack[c], Earlier: earlier})
		if err == nil {
			parts[i].Plan, err = again.Select(nil)
		}
		if err != nil {
			return err
		}
		earlier = append(earlier, again)
	}
	p.parts = parts
	return nil
}

var errSavedPlan = errors.New("moves cannot be added to a saved plan")

// maxNamedMoves is how many moves a suggested command spells out. For more it has --move detected.
const maxNamedMoves = 5

// moveValues returns the values of --move that keep what certainly looks moved in some plans.
func moveValues(plans ...*plan.Plan) []string {
	alike, guessed := certainMoves(plans)
	if len(alike) > maxNamedMoves {
		return append([]string{plan.MoveDetected}, spellMoves(guessed, plans)...)
	}
	return spellMoves(slices.Concat(alike, guessed), plans)
}

// movedEntries is moveValues for moved: in reclaim.yaml, which has to list every pair.
func movedEntries(plans []*plan.Plan) []string {
	alike, guessed := certainMoves(plans)
	return spellMoves(slices.Concat(alike, guessed), plans)
}

// certainMoves returns the suggested moves whose ends match only each other, as a user would type them.
func certainMoves(plans []*plan.Plan) (alike, guessed []record.Move) {
	named := map[record.Move]bool{}
	for _, p := range plans {
		goesAlong := partsOfRenames(p)
		for _, s := range p.Suggestions() {
			switch {
			case !s.Certain || named[s.Move] || goesAlong[s.Move]:
			case s.Guessed:
				guessed = append(guessed, s.Typed)
			default:
				alike = append(alike, s.Typed)
			}
			named[s.Move] = true
		}
	}
	return alike, guessed
}

func spellMoves(moves []record.Move, plans []*plan.Plan) (values []string) {
	for _, m := range moves {
		value := m.String()
		if stackIsClear := len(plans) == 1 && plans[0].Stack.Name == m.From.Stack; !stackIsClear && !m.NamesStacks() {
			value = m.From.Stack + ":" + value
		}
		values = append(values, value)
	}
	return values
}

// partsOfRenames returns the suggested moves that need no flag, because the move of their construct takes them along.
func partsOfRenames(p *plan.Plan) map[record.Move]bool {
	table := p.Names()
	ofConstructs := lists.Filter(p.Suggestions(), func(s plan.Suggestion) bool {
		hasConstructs := table.Construct(s.From.ID) != "" && table.Construct(s.To.ID) != ""
		return s.Certain && !s.BetweenStacks() && hasConstructs
	})
	parts := map[record.Move]bool{}
	for _, whole := range ofConstructs {
		if parts[whole.Move] {
			continue
		}
		rename := names.NewRename(table.Path(whole.From.ID), table.Path(whole.To.ID))
		for _, s := range ofConstructs {
			if s.Move != whole.Move && !s.Guessed && rename.Maps(table.Path(s.From.ID), table.Path(s.To.ID)) {
				parts[s.Move] = true
			}
		}
	}
	return parts
}

// WithLastingSuggestions returns a plan without the suggestions that a run with these grants is about to overtake.
func WithLastingSuggestions(p *plan.Plan, given plan.Grants) *plan.Plan {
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
	return withoutSuggestions(p, overtaken)
}

// withoutAnswered returns a plan without the suggestions that the user has turned down, by allowing the removal by name.
func withoutAnswered(p *plan.Plan, given plan.Grants) *plan.Plan {
	return withoutSuggestionsOf(p, func(it *plan.Item) bool { return IsTurnedDown(it, given) })
}

// withoutSuggestionsOf drops the suggestions of some items, at both their ends.
func withoutSuggestionsOf(p *plan.Plan, fits func(*plan.Item) bool) *plan.Plan {
	dropped := map[record.Move]bool{}
	for _, it := range lists.Where(p.Items, fits) {
		for _, s := range it.LooksMoved {
			dropped[s.Move] = true
		}
	}
	return withoutSuggestions(p, dropped)
}

// IsTurnedDown reports whether an approval names a removal, which answers the doubt that its resource may only have moved.
func IsTurnedDown(it *plan.Item, given plan.Grants) bool {
	isNamed := given.Has(it.ID, plan.GrantDelete) || given.Has(it.ID, plan.GrantDataLoss)
	return it.Removal && it.CanRun() && isNamed
}

func withoutSuggestions(p *plan.Plan, dropped map[record.Move]bool) *plan.Plan {
	if len(dropped) == 0 {
		return p
	}
	kept := p.Filter(func(*plan.Item) bool { return true })
	for i := range kept.Items {
		it := &kept.Items[i]
		it.LooksMoved = lists.Filter(it.LooksMoved, func(s plan.Suggestion) bool { return !dropped[s.Move] })
	}
	return kept
}

// MissingFlags returns the flags to name for the rest of a plan. While the user has not allowed the delete of what looks moved, those
// are the moves alone, since only their plan knows the other approvals. No flag moves what a guard keeps.
func MissingFlags(given plan.Grants, p *plan.Plan) string {
	open := withoutSuggestionsOf(withoutAnswered(p, given), func(it *plan.Item) bool { return it.Removal && it.Forbidden() })
	if !open.Any(func(it *plan.Item) bool { return it.Removal && len(it.LooksMoved) > 0 }) {
		return given.MissingFlags(p)
	}
	values := moveValues(open)
	if slices.ContainsFunc(open.Suggestions(), func(s plan.Suggestion) bool { return !s.Certain }) {
		values = append(values, "OLD=NEW")
	}
	return command.Shell(command.Each("--move", values)...)
}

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
	"reclaim/engine/planner/custody"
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

// renamedStacks returns the stacks that appear to have been renamed. It returns nil if the deploy has begun or the user
// passed --move none.
func (p prospect) renamedStacks() (renamed []prepare.Renaming) {
	if p.begun || slices.Contains(p.inv.Moves, plan.MoveNone) {
		return nil
	}
	for _, c := range p.changes {
		renamed = append(renamed, c.LikelyRenamings()...)
	}
	return renamed
}

// addStackMoves suggests planning again with the moves of the renamed stacks. Unless the old stack is in use, the
// suggestion is marked "if renamed", because the new stack could also be a second stage. If a stack matches several
// others, the user must name the pairs.
func (a *Adviser) addStackMoves(advice *command.Suggestions, p prospect, renamed []prepare.Renaming) {
	olds := lists.Unique(lists.Map(renamed, func(r prepare.Renaming) string { return r.From + ":*" }))
	news := lists.Unique(lists.Map(renamed, func(r prepare.Renaming) string { return r.To + ":*" }))
	if len(olds) < len(renamed) || len(news) < len(renamed) {
		advice.Add(stackinfo.Remarked(p.inv.As(command.Plan).Suggest(), words.NameThePairs, workspace.ShortList(olds), workspace.ShortList(news)))
		return
	}
	p.inv.Moves = slices.Concat(p.inv.Moves, lists.Map(renamed, prepare.Renaming.Move))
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

// formerParameters returns the --parameters values that renamed stacks had under their old names. Without those values,
// the parameters would revert to their defaults.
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

// maxMoveRounds limits how often addMoving replans, since each new plan can suggest further moves.
const maxMoveRounds = 3

// addMovingOrImporters suggests commands for a plan with suspected renames. If the plan removes an exported output that
// other stacks import, it suggests including those stacks instead, because no move would let the deploy run without them.
func (a *Adviser) addMovingOrImporters(ctx context.Context, advice *command.Suggestions, p prospect, run command.Invocation) {
	before := len(*advice)
	if slices.ContainsFunc(p.changes, (*prepare.Change).EndsImportedExport) {
		a.addImporters(ctx, advice, p)
	}
	if len(*advice) == before && !slices.ContainsFunc(p.changes, (*prepare.Change).AwaitsRenamedImporter) {
		a.addAnswers(ctx, advice, p, run)
	}
}

// addAnswers suggests commands for both outcomes of a suspected rename: first the command with --move, and then the
// command to use if nothing was renamed. Where possible, the second command is the run invocation plus approvals by
// name, because a pipeline can pass those approvals with its reviewed plan.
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
		approving := stackinfo.Remarked(a.suggestPartsWithApprovals(run, p.parts), words.IfNothingMoved)
		approving.OnlyPrinted = hasCertainMove
		advice.Add(approving)
	}
}

// runsWithApprovals reports whether approvals alone would let a deploy run the prospect's plans as they are.
func (p prospect) runsWithApprovals(run command.Invocation) bool {
	isRefused := slices.ContainsFunc(p.changes, func(c *prepare.Change) bool { return c.Refusal() != nil })
	lacksPlanFile := p.deploysOnlySaved() && run.SavedPlan == ""
	canDeploy := run.Verb == command.Deploy && !isRefused && !lacksPlanFile
	return canDeploy && p.parts.Merged().CountBlocked() == 0
}

// addMoving suggests the deploy with --move flags for the suspected renames. It replans with the moves to learn which
// approvals that deploy needs (S63). If replanning fails, it suggests only the plan command. It suggests nothing if a
// guard forbids a move.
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
		if onTrial, ok := errors.AsType[custody.MoveOnTrialError](err); ok { // Until the import is finished, even the plan would be refused.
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
		if slices.ContainsFunc(p.plans(), DeletesFirstWhileBlocked) || p.hasBlockedFollower() {
			// The suggested plan will show what is blocked.
			break
		}
		a.addRetainedTakeOvers(ctx, advice, p)
		suggestion := a.suggestReplan(p.inv, p.parts.Merged())
		suggestion.Loses = words.Join(", ", suggestion.Loses, retainedBehindMoves(unmoved, p.parts))
		suggestion.Moved = entries
		advice.Add(suggestion)
		return
	}
	planning := p.inv.As(command.Plan).Suggest()
	planning.Moved = entries
	advice.Add(planning)
}

// retainedBehindMoves describes the retained resources that stay unused because a move assigns a different physical
// resource to their logical ID, or returns "". The plan with the moves has no create, and so does not warn about that
// data.
func retainedBehindMoves(unmoved, moved plan.Bundle) string {
	var losses []string
	for i, e := range unmoved {
		for _, it := range lists.Where(e.Plan.Items, (*plan.Item).StartsEmptyBesideRetained) {
			after := moved[i].Plan.Item(it.ID, 0)
			keepsAnother := after != nil && after.MovedFrom.ID != "" && after.Action != action.Replace && after.Physical != it.Retained
			if keepsAnother {
				losses = append(losses, words.LeftByMove.With(path.Base(it.Retained), moved.Qualify(e, e.Plan.Names().Typed(it.ID))).String())
			}
		}
	}
	return strings.Join(losses, ", ")
}

// addNothingMoved suggests deploying with --move none when a rename is suspected but no single move matches. The plan's
// rows list the possible moves. If --move none is not enough, nothing is suggested, and the affected row says which edit
// or approval is needed.
func (a *Adviser) addNothingMoved(ctx context.Context, advice *command.Suggestions, p prospect) {
	if p.inv.Verb != command.Deploy || slices.Contains(p.inv.Moves, plan.MoveNone) {
		return
	}
	naming := p.namingPairs()
	p.inv.Moves = slices.Concat(a.openMoves(ctx, p.inv.Moves, p.changes...), []string{plan.MoveNone})
	if err := p.planAgain(ctx); err != nil { // The suggested plan will report what is missing.
		advice.Add(stackinfo.Remarked(p.inv.As(command.Plan).Suggest(), words.IfNothingMoved))
		return
	}
	merged := p.parts.Merged()
	runsUnattended := merged.HasChanges() && !merged.Any(needsRenameDecision)
	if !runsUnattended || a.isFullyBlocked(p.inv, merged) || p.isStuck() {
		return
	}
	suggestion := a.suggestReplan(p.inv, merged)
	if suggestion.Loses != "" { // People and scripts take the first command.
		advice.Add(naming...)
	}
	advice.Add(stackinfo.Remarked(suggestion, words.IfNothingMoved))
}

// namingPairs suggests a plan command to which the user must add --move OLD=NEW pairs, if the renames are ambiguous.
// Reclaim does not choose the pairs, because a wrong guess would give one resource the data of another.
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

// hasBlockedFollower reports whether an importing stack that must be deployed completely has a blocked resource. The
// deploy would then be refused (S62).
func (p prospect) hasBlockedFollower() bool {
	planSet := p.changes[0].PlanSet
	return planSet != nil && slices.ContainsFunc(p.parts, func(e plan.Entry) bool {
		return e.Plan.CountBlocked() > 0 && slices.Contains(planSet.Followers(), e.Path)
	})
}

// addHintedMoves suggests planning with --move for resources that may have been both renamed and edited, which would keep
// their data. Only the user knows whether they were renamed.
func (a *Adviser) addHintedMoves(advice *command.Suggestions, p prospect) {
	values := HintedMoves(p.parts)
	isOpen := p.inv.Verb == command.Deploy && !slices.Contains(p.inv.Moves, plan.MoveNone)
	if isOpen && len(values) > 0 {
		p.inv.Moves = slices.Concat(p.inv.Moves, values)
		advice.Add(stackinfo.Remarked(p.inv.As(command.Plan).Suggest(), words.PlanIfRenamed))
	}
}

// HintedMoves returns the --move values for resources that may have been both renamed and edited.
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

// forbidsAMove reports whether a guard blocks the source or the destination of one of the plan's moves.
func forbidsAMove(p *plan.Plan) bool {
	return p.Any(func(it *plan.Item) bool {
		at := record.Address{Stack: p.Stack.Name, ID: it.ID}
		return it.Forbidden() && slices.ContainsFunc(p.Moves, func(m record.Move) bool { return m.From == at || m.To == at })
	})
}

// planAgain replans every change with the invocation's moves and the take-overs in p.retainedTakeOvers, and replaces p.parts with
// the results. The new plans are not saved.
func (p *prospect) planAgain(ctx context.Context) error {
	parts := slices.Clone(p.parts)
	var earlier plan.Earlier
	for i, c := range p.changes {
		if c.PlanWith == nil {
			return errSavedPlan
		}
		again, err := c.PlanWith(ctx, prepare.Variation{Moves: p.inv.Moves, TakeOver: p.retainedTakeOvers[c], Earlier: earlier})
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

// maxNamedMoves is the most moves that a suggested command lists. Above that number it uses --move detected.
const maxNamedMoves = 5

// moveValues returns the --move values for the unambiguous renames that the plans have detected.
func moveValues(plans ...*plan.Plan) []string {
	alike, guessed := certainMoves(plans)
	if len(alike) > maxNamedMoves {
		return append([]string{plan.MoveDetected}, spellMoves(guessed, plans)...)
	}
	return spellMoves(slices.Concat(alike, guessed), plans)
}

// movedEntries returns the same moves as moveValues, as entries for "moved:" in reclaim.yaml, which must list every pair.
func movedEntries(plans []*plan.Plan) []string {
	alike, guessed := certainMoves(plans)
	return spellMoves(slices.Concat(alike, guessed), plans)
}

// certainMoves returns the suggested moves whose source and destination match only each other, as a user would type
// them. alike has the moves between similar resources. guessed has the others, which "--move detected" skips.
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

// partsOfRenames returns the suggested moves that need no flag, because the move of their CDK construct or their SAM
// resource includes them.
func partsOfRenames(p *plan.Plan) map[record.Move]bool {
	table := p.Names()
	ofConstructs := lists.Filter(p.Suggestions(), func(s plan.Suggestion) bool {
		hasConstructs := table.Construct(s.From.ID) != "" && table.Construct(s.To.ID) != ""
		return s.Certain && !s.BetweenStacks() && hasConstructs
	})
	parts := map[record.Move]bool{}
	certain := lists.Filter(p.Suggestions(), func(s plan.Suggestion) bool { return s.Certain })
	for _, s := range certain {
		parts[s.Move] = slices.ContainsFunc(certain, func(whole plan.Suggestion) bool { return whole.Move == s.Whole })
	}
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

// WithLastingSuggestions returns p without the suggested moves that a run with these approvals would make obsolete by
// creating the new resource.
func WithLastingSuggestions(p *plan.Plan, given plan.Approvals) *plan.Plan {
	if len(p.Suggestions()) == 0 {
		return p
	}
	held := p.Waiting(given.Covers)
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

// withoutAnswered returns p without the suggested moves that the user has rejected by approving the removal by name.
func withoutAnswered(p *plan.Plan, given plan.Approvals) *plan.Plan {
	return withoutSuggestionsOf(p, func(it *plan.Item) bool { return IsTurnedDown(it, given) })
}

// withoutSuggestionsOf returns p without the suggested moves of the matching items. Each move is removed from both its
// source item and its destination item.
func withoutSuggestionsOf(p *plan.Plan, fits func(*plan.Item) bool) *plan.Plan {
	dropped := map[record.Move]bool{}
	for _, it := range lists.Where(p.Items, fits) {
		for _, s := range it.LooksMoved {
			dropped[s.Move] = true
		}
	}
	return withoutSuggestions(p, dropped)
}

// IsTurnedDown reports whether the user has approved an item's removal by name, which confirms that the resource was not
// renamed.
func IsTurnedDown(it *plan.Item, given plan.Approvals) bool {
	isNamed := given.Has(it.ID, plan.ApprovalDelete) || given.Has(it.ID, plan.ApprovalDataLoss)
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

// MissingFlags returns the flags that the user must add to run the rest of a plan. If an unapproved delete looks like a
// rename, it returns only the --move flags, because the other approvals depend on the plan with those moves. It suggests
// no move for a resource whose removal a guard forbids.
func MissingFlags(given plan.Approvals, p *plan.Plan) string {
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

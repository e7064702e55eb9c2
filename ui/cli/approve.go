package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/action"
	"reclaim/engine/model/names"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// approve asks for the grants that the flags do not give. It fails if the proposal may not run. reviewed is set if
// the user chose to run the plans after seeing them.
func (s *session) approve(ctx context.Context, p proposal, reviewed bool) error {
	if !p.Plan.HasChanges() {
		if err := cmp.Or(s.checkScopeOfOnly(p.Proposal), p.Check()); err != nil {
			return err
		}
		return s.askToLift(ctx, p.Plan)
	}
	asksNothing := !p.Approvable().Any(func(it *plan.Item) bool { return it.CanRun() && !p.Given.Covers(it) })
	if err := s.askConsent(ctx, p); err != nil {
		return err
	}
	err := p.Check()
	if errors.Is(err, runner.ErrNotApproved) && s.opt.Yes {
		return s.explainNotApproved(err, p.HowToAllow())
	}
	if err != nil {
		return err
	}
	if note := p.LeftOut(); note != "" {
		s.flushText()
		s.note("%s", note)
	}
	if asksNothing && !reviewed {
		return s.pauseBeforeStart(ctx)
	}
	return nil
}

// startPause is how long a person has to stop a command whose flags approve every change.
const startPause = 10 * time.Second

// pauseBeforeStart lets a person who expected a question stop the command. It reads no input, because a question would
// hang a script that has a terminal and relies on its flags.
func (s *session) pauseBeforeStart(ctx context.Context) error {
	isUnattended := s.opt.Yes || !s.interactive() || s.Getenv("CI") != ""
	if isUnattended || s.watching != nil {
		return nil
	}
	release, err := s.app.SignIns.Reserve(ctx) // A prompt would hide the plan while the time runs.
	if err != nil {
		return err
	}
	defer release()
	s.flushText()
	fmt.Fprintln(s.Stderr, s.page().Wrap(words.StartsSoon.With(int(startPause.Seconds())).String()))
	return s.Clock.Sleep(ctx, startPause)
}

// explainNotApproved adds the flags that would help, if there are any.
func (s *session) explainNotApproved(err error, flags string) error {
	if flags != "" {
		err = fmt.Errorf("%w; to allow it, add %s", err, flags)
	}
	if s.interactive() {
		return err
	}
	return workspace.Blocked("%w", err)
}

// askToLift gets the consent to a deploy that changes no resource, but lifts a guard.
func (s *session) askToLift(ctx context.Context, p *plan.Plan) error {
	switch {
	case !p.LoosensGuards() || !p.Unchanged():
		return nil
	case s.watching != nil:
		return s.consentToWatch(ctx, p.Stack.Scope)
	}
	return s.requireYes(ctx, p.Stack.Scope, words.LiftQuestion.With().String(), "yes")
}

// checkScopeOfOnly checks --scope for a single stack. Those of an app were checked before their plans were shown.
func (s *session) checkScopeOfOnly(p *runner.Proposal) error {
	if p.PlanSet.Selection.OfApp {
		return nil
	}
	return s.checkScope(p.Plan.Stack.Scope)
}

func (s *session) askConsent(ctx context.Context, p proposal) error {
	if s.watching != nil {
		return s.consentToWatch(ctx, p.Plan.Stack.Scope)
	}
	err := cmp.Or(s.checkUnattended(s.opt.Yes, p.Plan.Stack.Scope, p.HowToAllow()), p.CheckNoneBlocked())
	if err != nil || s.opt.Yes {
		return err
	}
	s.rep.text += s.page().WorstChange(p.review) + s.page().Reminders(p.review.Reminders)
	s.sayWhatRollsBack(p.PlanSet)
	return s.askGrants(ctx, p)
}

// askGrants asks once for routine changes, once for other deletions, and then for each other risk by itself.
func (s *session) askGrants(ctx context.Context, shown proposal) error {
	p := shown.Approvable()
	g := shown.Given
	asked := []plan.Grant{plan.GrantChange, plan.GrantDelete}
	if err := s.askForRoutine(ctx, shown); err != nil {
		return err
	}
	if err := s.askForDeletes(ctx, p, g); err != nil {
		return err
	}
	for _, grant := range []plan.Grant{plan.GrantReplace, plan.GrantDeleteFirst, plan.GrantAdopt, plan.GrantReclaim, plan.GrantLetGo,
		plan.GrantPresumed, plan.GrantOverwrite, plan.GrantUnguarded, plan.GrantDataLoss} {
		open := lists.Filter(g.Lacking(p, grant), func(it *plan.Item) bool {
			refused := slices.ContainsFunc(it.Needs, func(need plan.Grant) bool { return slices.Contains(asked, need) && !g.Has(it.ID, need) })
			return !refused
		})
		for len(open) > 0 {
			// An approval counts for every version of a resource, so one question shows what it does to each.
			id := open[0].ID
			versions := lists.Filter(open, func(it *plan.Item) bool { return it.ID == id })
			open = slices.DeleteFunc(open, func(it *plan.Item) bool { return it.ID == id })
			questions := lists.Map(versions, func(it *plan.Item) string { return grantQuestion(grant, it, s.names) })
			yes, err := s.confirm(ctx, strings.Join(questions, " "), s.names.Typed(id))
			if err != nil {
				return err
			}
			if yes {
				g.Give(id, grant)
			}
		}
		asked = append(asked, grant)
	}
	return nil
}

var questionVerbs = map[plan.Verb]string{plan.VerbDeploy: "Deploy", plan.VerbDestroy: "Remove", plan.VerbRollback: "Roll back"}

// askForRoutine asks one question for all that a plain yes covers.
func (s *session) askForRoutine(ctx context.Context, shown proposal) error {
	p := shown.Approvable()
	g := shown.Given
	covered := shown.CoveredByYes()
	items := shown.ItemsToConfirm()
	if len(items) == 0 {
		return nil
	}
	changes := shown.count(items)
	listed := workspace.ShortList(s.typedNames(items))
	risky := func(it *plan.Item) bool {
		return it.CanRun() && slices.ContainsFunc(it.Needs, func(need plan.Grant) bool { return !g.Has(it.ID, need) && !covered.Has(it.ID, need) })
	}
	question := fmt.Sprintf("%s %s?", questionVerbs[p.Verb], changes)
	switch {
	case !slices.ContainsFunc(items, func(it *plan.Item) bool { return it.Action != action.Retain }):
		question = fmt.Sprintf("Stop managing %s? This deletes nothing.", listed)
	case p.Any(risky):
		question = fmt.Sprintf("%s %s (%s)? You will be asked separately about each risky change.", questionVerbs[p.Verb], changes, listed)
	}
	all := "yes"
	if len(items) > 1 && s.plain { // typing the number shows that the user knows how many
		all = strconv.Itoa(len(items))
	}
	picked, err := s.pickItems(ctx, question, all, items)
	shown.SayYes(picked)
	return err
}

// askForDeletes asks one question for all deletes. Its answer is the name of the only one, or else their number, and never yes.
func (s *session) askForDeletes(ctx context.Context, p *plan.Plan, g plan.Grants) error {
	items := g.Lacking(p, plan.GrantDelete)
	if len(items) == 0 {
		return nil
	}
	typed := s.typedNames(items)
	question := fmt.Sprintf("Delete %s (%s)? This cannot be undone.", words.Count(len(items), "resource"), workspace.ShortList(typed))
	all := typed[0]
	if len(items) > 1 {
		all = strconv.Itoa(len(items))
	}
	picked, err := s.pickItems(ctx, question, all, items)
	for _, it := range picked {
		g.Give(it.ID, plan.GrantDelete)
	}
	return err
}

// typedNames returns the names by which the user picks items, sorted.
func (s *session) typedNames(items []*plan.Item) []string {
	typed := lists.Map(items, func(it *plan.Item) string { return s.names.Typed(it.ID) })
	slices.Sort(typed)
	return slices.Compact(typed)
}

// pickItems asks a question that the user answers with all, or with some names.
func (s *session) pickItems(ctx context.Context, question, all string, items []*plan.Item) ([]*plan.Item, error) {
	picked, err := s.confirmSome(ctx, question, all, s.typedNames(items))
	chosen := map[string]bool{}
	for _, name := range picked {
		chosen[name] = true
	}
	return lists.Filter(items, func(it *plan.Item) bool { return chosen[s.names.Typed(it.ID)] }), err
}

func grantQuestion(grant plan.Grant, it *plan.Item, table *names.Table) string {
	name := table.Of(it.ID) + " (" + it.ExistingID() + ")"
	switch grant {
	case plan.GrantReplace:
		return fmt.Sprintf("Replace %s? %s", name, it.OldFate)
	case plan.GrantDeleteFirst:
		return fmt.Sprintf("Delete %s before its replacement is created? The resource is unavailable in between.", name)
	case plan.GrantAdopt:
		return fmt.Sprintf("Take over %s? Nothing proves that it is yours.", name)
	case plan.GrantReclaim:
		return fmt.Sprintf("Reclaim %s? %s", name, table.In(it.Detail))
	case plan.GrantLetGo:
		return fmt.Sprintf("Let go of %s? %s", name, words.LetsGo.With())
	case plan.GrantOverwrite:
		return fmt.Sprintf("Rolling back %s also undoes changes that the deploy did not make. Overwrite them?", name)
	case plan.GrantUnguarded:
		return fmt.Sprintf("%s: %s Continue without %s?", name, table.In(it.Unguarded.String()), it.SkippedSafeguards())
	case plan.GrantPresumed:
		return fmt.Sprintf("%s is only probably yours. Continue anyway?", name)
	default:
		unrestored := slices.Concat(it.UnrestoredData(), it.FinalSnapshot()).String()
		switch {
		case it.LeavesData && unrestored != "":
			return fmt.Sprintf("Create %s again? %s", table.Of(it.ID), table.In(slices.Concat(it.Lost, it.FinalSnapshot()).String()))
		case it.LeavesData:
			return fmt.Sprintf("Stop using %s? %s", name, table.In(it.Loss))
		}
		return words.Join(" ", unrestored, dataQuestion(table.Of(it.ID), it.ExistingID(), it.Loss))
	}
}

func dataQuestion(id, physical, data string) string {
	return fmt.Sprintf("%s (%s) loses %s. Destroy this data?", id, physical, words.All(data))
}

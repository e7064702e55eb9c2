package app

import (
	"strconv"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/release"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

func (a *App) nextAfterLock(stack string, lock *Lock) []string {
	if lock.Alive == resource.Yes {
		return []string{a.Line("status", stack, "--follow")}
	}
	return []string{a.Line("recover", stack, "--take-lock", lock.Execution)}
}

// nextAfterCheck never suggests touching a resource that is not proven to be the orphan's.
func (a *App) nextAfterCheck(o *Orphan, q *OrphanQuery) (next []string) {
	switch state := o.Seen.State; {
	case o.neverClears():
		return []string{a.Line("state", "forget", o.Stack.String(), o.ID, "--note")}
	case state == verdict.Unknown, state == verdict.NotVisible, o.Seen.Unproven:
		return nil
	case o.Kind == recovery.OrphanUnfinished && state != verdict.OrphanAbsent:
		return []string{a.Line("recover", o.Stack.String())}
	case state == verdict.OrphanSeveral, state == verdict.OrphanAnother && o.Tombstone == nil:
		return nil
	}
	if o.AddedInTrial && o.StackLeft && o.Seen.State == verdict.OrphanFound {
		again := append(a.inRegion(o.Stack.Scope, record.ImportArgs(o.Stack.Name)), "--keep-stack")
		next = append(next, words.TrialAgainToKeep.With(a.Line(again...)).String())
	}
	for _, to := range o.Resolutions(o.Seen) {
		if to != action.Abandon && (to != action.Reclaim || !o.superseded) {
			next = append(next, a.Line(q.resolveArgs(o.Stack, record.Ref{ID: o.ID, Gen: o.Gen}, to)...))
		}
	}
	if o.Tombstone != nil && o.Seen.State == verdict.OrphanFound {
		forget := a.Line("state", "forget", o.Stack.String(), o.ID, "--note", "--gen", strconv.Itoa(o.Gen))
		next = append(next, words.ForgetKeepsResource.With(forget).String())
	}
	return next
}

// replanArgs plan a stack again, and point s at this checkout's template. They are nil if no template is known.
// onlyPlan stands in for a deploy that never ran, and may be nil. Unreadable plans are left for "state check" to report.
func (a *App) replanArgs(v record.View, s *Status, onlyPlan *plan.Plan) []string {
	if s.Template == "" {
		if onlyPlan != nil && onlyPlan.Verb == plan.VerbDeploy {
			return a.invocationOfDeploy(withItsApp(onlyPlan)).As(command.Plan).Args()
		}
		return nil
	}
	p, err := plan.Load(v, s.fingerprint)
	p = asItRan(p, s.Template)
	if err != nil || p == nil || p.Template.Path != s.Template { // The store keeps only the newest plans, and none of an import.
		runs, _ := v.Executions(s.ID) // the caller has read them
		p = &plan.Plan{Stack: s.ID, Template: plan.TemplateRef{Path: s.Template}}
		if last := record.LastDeploy(runs); last != nil {
			p.Basis.CDK = last.Basis.CDK
			a.preferSAMProject(p, last)
		}
		p.Template.Given = a.secretsToGive(runs)
		return a.invocationOfDeploy(p).As(command.Plan).Args()
	}
	p = withItsApp(p)
	s.Template = a.inThisCheckout(p).Template.Path
	// These were for that run only.
	p.Template.Reset = nil
	p.Selected = nil
	p.NoRefresh = false
	p.Moves = nil
	p.NothingElseMoved = false
	listed, _ := a.listed(s.ID.Name) // a plan reports a broken reclaim.yaml
	if p.Basis.AsOf != "" && listed.Template != "" {
		present := &plan.Plan{Stack: s.ID, Template: plan.TemplateRef{Path: listed.Template}}
		s.presentArgs = a.invocationOfDeploy(present).As(command.Plan).Args()
	}
	return a.invocationOfDeploy(openTakeOvers(v, p)).As(command.Plan).Args()
}

// openTakeOvers returns the items of a plan whose take-over has not happened.
func openTakeOvers(v record.View, p *plan.Plan) *plan.Plan {
	return p.Filter(func(it *plan.Item) bool { return it.Action == action.Adopt && !takenOver(v, p.Stack, it) })
}

// takenOver reports whether a planned take-over has happened, so that a suggested command need not repeat it.
func takenOver(v record.View, id record.StackID, it *plan.Item) bool {
	r, found, err := v.Record(id, it.ID, it.Gen)
	if !found || err != nil {
		return false
	}
	return r.Origin == record.ByAdopt && r.Rev != it.Rev
}

func (a *App) adviseOnStatus(name string, s *Status) (advice command.Advice) {
	switch {
	case len(s.Unreadable) > 0: // every run would refuse to start
		advice.Add(a.Line("state", "check"))
	case s.Lock != nil:
		advice.Add(a.nextAfterLock(name, s.Lock)...)
	case len(s.Uncertain) > 0, len(s.Moving) > 0:
		advice.Add(a.Line("recover", name))
	case s.ResumeArgs != nil:
		if s.IsRolledBack() { // Nobody has asked for the rest of that rollback, which may lose data.
			advice.Add(a.Command(s.retry.As(command.Plan)))
		}
		advice.AddLosing(a.Line(s.ResumeArgs...), s.resumeLoses)
		if s.cancelArgs != nil {
			advice.Add(words.LeaveCancelInstead.With(a.Line(s.cancelArgs...)).String())
		}
	case s.TrialEnded && s.mayHaveOrphans:
		advice.Add(a.Line("orphans", "--stack", name))
	case s.TrialEnded: // A plan would be refused, because CloudFormation has the stack.
	case s.destroyArgs != nil:
		advice.Add(a.Line(s.destroyArgs...))
	case s.HasStoppedDeploy():
		advice.Add(a.Command(s.retry.As(command.Plan)))
		a.addUndoingFailedRelease(&advice, name, s)
	case s.givenUp && s.mayHaveOrphans:
		advice.Add(a.Line("orphans", "--stack", name))
	case s.PlanArgs != nil && !s.Removed && !s.givenUp:
		planning := a.Line(s.PlanArgs...)
		if s.failedRelease != "" && !s.mayRollBack { // Its last run has succeeded, so nothing else would say so.
			planning = words.ReleaseNeedsTemplates.With(planning, name).String()
		}
		advice.Add(planning)
		if s.presentArgs != nil {
			advice.Add(words.AsOfPresent.With(a.Line(s.presentArgs...)).String())
		}
		a.addUndoingFailedRelease(&advice, name, s)
		if s.finishArgs != nil {
			advice.Add(words.TrialFinishes.With(a.Line(s.finishArgs...)).String())
		}
	}
	return advice
}

// addUndoingFailedRelease comes after the plan, since the store alone cannot always tell whether the rollback gets through.
func (a *App) addUndoingFailedRelease(advice *command.Advice, name string, s *Status) {
	if s.mayRollBack {
		advice.Add(words.ReleaseStaysIn.With(a.Command(undoing(s.failedRelease)), name).String())
	}
}

// retryOf returns what a run of a stopped deploy was asked for. It is nil if that takes a plan which is gone.
func (a *App) retryOf(v record.View, last *record.Execution) *command.Invocation {
	inv := a.invocationOfRun(v, last)
	if inv.Verb == "" {
		return nil
	}
	inv.NoRefresh = false
	if last.Complete() { // Its clean-up may wait for weeks, and the flag would hide the renames of later releases.
		inv.Moves = lists.Filter(inv.Moves, func(value string) bool { return value != plan.MoveNone })
	}
	hasStoredParameters := !last.Refused && !inv.RollsBack()
	if release.IsOfSeveral(last) {
		inv.Parameters = release.WithNewerParameters(v, last, inv.Parameters)
	} else if hasStoredParameters {
		inv.Reset = nil
	}
	return &inv
}

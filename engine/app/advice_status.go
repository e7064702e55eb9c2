package app

import (
	"context"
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

func nextAfterLock(stack string, lock *Lock) command.Suggestion {
	if lock.Alive == resource.Yes {
		return command.Words("status", stack, "--follow")
	}
	return command.Words("recover", stack, "--take-lock", lock.Execution)
}

func (a *App) afterLock(ctx context.Context, lock *Lock) command.Suggestion {
	return nextAfterLock(a.ShortName(ctx, lock.Stack), lock)
}

// nextAfterCheck never suggests touching a resource that is not proven to be the orphan's. It calls deleting where a delete is a way on,
// for the commands to offer in its place.
func (a *App) nextAfterCheck(o *Orphan, q *OrphanQuery, deleting func(command.Suggestion) command.Suggestions) (next command.Suggestions) {
	switch state := o.Seen.State; {
	case o.neverClears():
		return command.Suggestions{command.Words("state", "forget", o.Stack.String(), o.ID, "--note")}
	case state == verdict.Unknown, state == verdict.NotVisible, o.Seen.Unproven:
		return nil
	case o.Kind == recovery.OrphanUnfinished && state != verdict.OrphanAbsent:
		return command.Suggestions{command.Words("recover", o.Stack.String())}
	case state == verdict.OrphanSeveral, state == verdict.OrphanAnother && o.Tombstone == nil:
		return nil
	}
	if o.AddedInTrial && o.StackLeft && o.Seen.State == verdict.OrphanFound {
		again := append(a.inRegion(o.Stack.Scope, record.ImportArgs(o.Stack.Name)), "--keep-stack")
		next = append(next, remarked(command.Words(again...), words.TrialAgainToKeep))
	}
	for _, to := range o.Resolutions(o.Seen) {
		resolving := command.Words(q.resolveArgs(o.Stack, record.Ref{ID: o.ID, Gen: o.Gen}, to)...)
		switch {
		case to == action.Abandon, to == action.Reclaim && o.superseded:
		case to == action.Delete:
			next.Add(deleting(resolving)...)
		default:
			next.Add(resolving)
		}
	}
	if o.Tombstone != nil && o.Seen.State == verdict.OrphanFound {
		forget := command.Words("state", "forget", o.Stack.String(), o.ID, "--note", "--gen", strconv.Itoa(o.Gen))
		next = append(next, remarked(forget, words.ForgetKeepsResource))
	}
	return next
}

// replanning plans a stack again, and points s at this checkout's template. It is nil if no template is known.
// onlyPlan stands in for a deploy that never ran, and may be nil. Unreadable plans are left for "state check" to report.
func (a *App) replanning(v record.View, s *Status, onlyPlan *plan.Plan) *command.Invocation {
	if s.Template == "" {
		if onlyPlan != nil && onlyPlan.Verb == plan.VerbDeploy {
			return new(a.invocationOfDeploy(withItsApp(onlyPlan)).As(command.Plan))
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
		return new(a.invocationOfDeploy(p).As(command.Plan))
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
		s.presentPlan = new(a.invocationOfDeploy(present).As(command.Plan))
	}
	return new(a.invocationOfDeploy(openTakeOvers(v, p)).As(command.Plan))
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

func (a *App) adviseOnStatus(name string, s *Status) (advice command.Suggestions) {
	switch {
	case len(s.Unreadable) > 0: // every run would refuse to start
		advice.Add(command.Words("state", "check"))
	case s.Lock != nil:
		advice.Add(nextAfterLock(name, s.Lock))
	case len(s.Uncertain) > 0, len(s.Moving) > 0:
		advice.Add(command.Words("recover", name))
	case s.Resume != nil:
		if s.IsRolledBack() { // Nobody has asked for the rest of that rollback, which may lose data.
			advice.Add(s.retry.As(command.Plan).Suggest())
		}
		advice.Add(*s.Resume)
		if s.cancel != nil {
			advice.Add(remarked(*s.cancel, words.LeaveCancelInstead))
		}
	case s.TrialEnded && s.mayHaveOrphans:
		advice.Add(command.Words("orphans", "--stack", name))
	case s.TrialEnded: // A plan would be refused, because CloudFormation has the stack.
	case s.destroy != nil:
		advice.Add(*s.destroy)
	case s.HasStoppedDeploy():
		advice.Add(s.retry.As(command.Plan).Suggest())
		a.addUndoingFailedRelease(&advice, name, s)
	case s.givenUp && s.mayHaveOrphans:
		advice.Add(command.Words("orphans", "--stack", name))
	case s.Replan != nil && !s.Removed && !s.givenUp:
		planning := s.Replan.Suggest()
		if s.failedRelease != "" && !s.mayRollBack { // Its last run has succeeded, so nothing else would say so.
			planning = remarked(planning, words.ReleaseNeedsTemplates, name)
		}
		advice.Add(planning)
		if s.presentPlan != nil {
			advice.Add(remarked(s.presentPlan.Suggest(), words.AsOfPresent))
		}
		a.addUndoingFailedRelease(&advice, name, s)
		if s.finish != nil {
			advice.Add(remarked(*s.finish, words.TrialFinishes))
		}
	}
	return advice
}

// addUndoingFailedRelease comes after the plan, since the store alone cannot always tell whether the rollback gets through.
func (a *App) addUndoingFailedRelease(advice *command.Suggestions, name string, s *Status) {
	if s.mayRollBack {
		advice.Add(remarked(undoing(s.failedRelease).Suggest(), words.ReleaseStaysIn, name))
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

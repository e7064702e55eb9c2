package stackinfo

import (
	"context"
	"maps"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// replanning returns the command that plans a stack again, or nil if no template is known. It also points s.Template at
// this checkout. onlyPlan is the last plan of a stack that was never deployed, or nil. Unreadable plans are left for
// "state check" to report.
func (si *Reader) replanning(v record.View, s *Status, onlyPlan *plan.Plan) *command.Invocation {
	if s.Template == "" {
		if onlyPlan != nil && onlyPlan.Verb == plan.VerbDeploy {
			return new(si.InvocationOfDeploy(withItsApp(onlyPlan)).As(command.Plan))
		}
		return nil
	}
	p, err := plan.Load(v, s.Fingerprint)
	p = AsItRan(p, s.Template)
	if err != nil || p == nil || p.Template.Path != s.Template { // The store keeps only the newest plans, and none of an import.
		runs := optional.Value(v.Runs(s.ID))
		p = &plan.Plan{Stack: s.ID, Template: plan.TemplateRef{Path: s.Template}}
		if last := record.LastDeploy(runs); last != nil {
			p.Basis.CDK = last.Basis.CDK
			si.preferSAMProject(p, last)
		}
		p.Template.Given = si.SecretsToGive(runs)
		return new(si.InvocationOfDeploy(p).As(command.Plan))
	}
	p = withItsApp(p)
	s.Template = si.InThisCheckout(p).Template.Path
	// Clear the options that applied only to that run.
	p.Template.Reset = nil
	p.Selected = nil
	p.NoRefresh = false
	p.Moves = nil
	p.NothingElseMoved = false
	p.Drift = plan.DriftChoices{}
	if len(s.Holds) > 0 { // Only a deploy of the files ends a hold, and the hold keeps that deploy safe.
		p.UseFiles()
	}
	listed := optional.Value(si.Listed(s.ID.Name))
	if p.Basis.AsOf != "" && listed.Template != "" {
		present := &plan.Plan{Stack: s.ID, Template: plan.TemplateRef{Path: listed.Template}}
		s.PresentPlan = new(si.InvocationOfDeploy(present).As(command.Plan))
	}
	return new(si.InvocationOfDeploy(openTakeOvers(v, p)).As(command.Plan))
}

// openTakeOvers returns the items of a plan whose take-over has not happened.
func openTakeOvers(v record.View, p *plan.Plan) *plan.Plan {
	return p.Filter(func(it *plan.Item) bool { return it.Action == action.Adopt && !takenOver(v, p.Stack, it) })
}

// OpenTakeOvers returns the take-overs of a plan that have not happened, as physical IDs by logical ID. It is never nil.
func (si *Reader) OpenTakeOvers(ctx context.Context, p *plan.Plan) map[string]string {
	open := map[string]string{}
	maps.Copy(open, optional.Value(si.Read(ctx, func(v record.View) (map[string]string, error) {
		return openTakeOvers(v, p).TakeOvers(), nil
	})))
	return open
}

// takenOver reports whether a planned take-over has happened, so that a suggested command need not repeat it.
func takenOver(v record.View, id record.StackID, it *plan.Item) bool {
	r, found, err := v.Record(id, it.ID, it.Gen)
	if !found || err != nil {
		return false
	}
	return r.Origin == record.ByAdopt && r.Rev != it.Rev
}

func (si *Reader) adviseOnStatus(name string, s *Status) (advice command.Suggestions) {
	switch {
	case len(s.Unreadable) > 0: // every run would refuse to start
		advice.Add(command.Words("state", "check"))
	case s.Lock != nil:
		advice.Add(workspace.NextAfterLock(name, s.Lock))
	case len(s.Uncertain) > 0, len(s.Moving) > 0:
		advice.Add(command.Words("recover", name))
	case s.HasBadRelease() && s.Resume == nil:
		live := plan.BadLive(s.Holds)[0]
		back := command.ReleaseRollback(live.Release)
		back.Targets = []string{live.Rejected.Stack.Name, live.Release}
		advice.Add(Remarked(back.Suggest(), words.BadReleaseOrFix, live.Release))
	case s.Resume != nil:
		awaitsLaterRelease := s.HasStoppedDeploy() && s.IsPending()
		if s.IsRolledBack() || awaitsLaterRelease { // Suggest the plan first, because finishing the rollback may lose data.
			advice.Add(s.Retry.As(command.Plan).Suggest())
		}
		advice.Add(s.restoring...)
		advice.Add(*s.Resume)
		if s.cancel != nil {
			advice.Add(Remarked(*s.cancel, words.CFNExportCancelInstead))
		}
	case s.TrialEnded && s.mayHaveOrphans:
		advice.Add(command.Words("orphans", "--stack", name))
	case s.TrialEnded: // A plan would be refused, because CloudFormation has the stack.
	case s.destroy != nil:
		advice.Add(*s.destroy)
	case s.fixForward != nil && !s.IsRolledBack():
		advice.Add(*s.fixForward)
	case s.HasStoppedDeploy():
		advice.Add(s.byName(name, s.Retry.As(command.Plan)).Suggest())
		s.addUndoingRelease(&advice)
	case s.givenUp && s.mayHaveOrphans:
		advice.Add(command.Words("orphans", "--stack", name))
	case s.Replan != nil && !s.Removed && !s.givenUp:
		planning := s.byName(name, *s.Replan).Suggest()
		if s.undoneRelease != "" && s.rollback == nil {
			// This stack's last run succeeded, so nothing else would mention the undone release.
			planning = Remarked(planning, words.ReleaseNeedsTemplates, name)
		}
		advice.Add(planning)
		if s.PresentPlan != nil {
			advice.Add(Remarked(s.PresentPlan.Suggest(), words.AsOfPresent))
		}
		s.addUndoingRelease(&advice)
		if s.finish != nil {
			advice.Add(Remarked(*s.finish, words.TrialFinishes))
		}
	}
	return advice
}

// addUndoingRelease suggests the rollback of an unfinished release, if there is one. Callers add it after the plan
// command, because the store alone cannot always tell whether the rollback would succeed.
func (s *Status) addUndoingRelease(advice *command.Suggestions) {
	advice.Add(s.rollback...)
}

// retryOf returns the command that repeats an unfinished deploy, or nil if that needs a plan which the store no longer
// has. pending lists the stacks that the deploy never started.
func (si *Reader) retryOf(v record.View, last *record.Run, pending []record.StackID) *command.Invocation {
	inv := si.invocationOfRun(v, last)
	if inv.Verb == "" {
		return nil
	}
	inv.NoRefresh = false
	onlyCleanUpIsLeft := last.Complete() && len(pending) == 0
	if onlyCleanUpIsLeft { // Drop --move none: the clean-up may wait for weeks, and the flag would hide later renames.
		inv.Moves = lists.Filter(inv.Moves, func(value string) bool { return value != plan.MoveNone })
		inv.UndoDrift = nil // It would also undo later outside changes.
	}
	hasStoredParameters := !last.Refused && !inv.RollsBack()
	if release.IsOfSeveral(last) {
		inv.Parameters = release.WithNewerParameters(v, last, inv.Parameters)
	} else if hasStoredParameters {
		inv.Reset = nil
	}
	return &inv
}

// Resumption returns the command that resumes a run, with a warning about the data that resuming would lose. It is nil
// for a deploy. The command for a rollback has the approvals that its remaining steps need.
func (si *Reader) Resumption(v record.View, run *record.Run, stack string) *command.Suggestion {
	return si.resumption(v, run, stack, newRollbackRests(v))
}

func (si *Reader) resumption(v record.View, run *record.Run, stack string, rests rollbackRests) *command.Suggestion {
	args := run.ResumeArgs(stack)
	if args == nil {
		return nil
	}
	resume := command.Words(args...)
	if run.Request != nil { // It is the destroy of an app.
		resume = si.destroyAgain(v, run)
	}
	switch p := optional.Value(plan.Load(v, run.Plan)); {
	case p == nil: // The store keeps only the newest plans.
	case p.Verb == plan.VerbRollback:
		rest := restOfRollback(v, p)
		if run.Release.IsRollback() {
			rest = rests.ofRelease(run.Release).Merged()
		}
		resume.Approvals = plan.Approvals{}.MissingFlags(rest)
		resume.Loses = Losses(rest)
		resume.Caution = CautionOfOverwrites(rest)
	default:
		resume.Loses = LostData(p.Filter(func(it *plan.Item) bool { return it.LeavesData }))
	}
	return &resume
}

package handover

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/cfnexport"
	"reclaim/engine/deploy"
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// An Export is one stack's way to CloudFormation, or the cancelling of that, ready for review.
type Export struct {
	// Route is nil if only the last step is left, and for a cancelling.
	*cfnexport.Route
	Resumes        bool `json:"resumes,omitempty"` // an earlier run has begun it
	Cancels        bool `json:"cancels,omitempty"`
	command.Advice      // of a review that does not run

	Member *prepare.Member `json:"-"`
	// FlagPrefix stands before its resources and parameters in flags.
	FlagPrefix string `json:"-"`

	selection *prepare.Selection
	opened    *workspace.Stack
	request   deploy.ExportRequest
	source    *prepare.StoredTarget // nil without a route
	neededGap string                // of its run; see deploy.Outcome
	// remedy has the commands that get past the obstacles without a flag: a deploy, after a cancelling if the export has begun.
	remedy command.Suggestions
}

// Refusal says why the export cannot run, or is nil.
func (e *Export) Refusal() error {
	if e.Route == nil || len(e.Obstacles) == 0 {
		return nil
	}
	return words.LeaveRefused.With(e.Member.Path, words.Count(len(e.Obstacles), "obstacle")).AsRefusal()
}

// OrderExports keeps the stacks that have something left to do. Producers go first, since CloudFormation cannot see the store.
// A cancelling takes them in the other order.
func (ho *Handover) OrderExports(ctx context.Context, s *prepare.Selection) error {
	byID := map[record.StackID]*prepare.Member{}
	var ids []record.StackID
	undeployed := 0
	for _, m := range s.Members {
		id, isRecorded, err := ho.selector.RecordedID(ctx, m)
		if err != nil {
			return err
		}
		runs, err := ho.Runs(ctx, id)
		custody := record.CustodyOf(runs)
		isDeployed := isRecorded && (record.LastDeploy(runs) != nil || custody.IsOnTrial())
		switch {
		case err != nil:
			return err
		case s.Asked.Cancel && custody.Holder == record.HandedOver:
			ho.Tell(words.LeaveFinished.With(m.Path, ho.Line(ho.InRegion(id.Scope, record.ImportArgs(id.Name))...)))
		case s.Asked.Cancel && custody.Holder != record.Leaving:
			ho.Tell(words.LeaveNotBegun.With(m.Path))
		case custody.Holder == record.HandedOver:
			ho.Tell(words.LeaveAlready.With(m.Path))
		case s.OfApp && custody.Holder == record.TrialEnded:
			ho.Tell(words.LeaveTrialEnded.With(m.Path))
			undeployed++
		case s.OfApp && !isDeployed:
			ho.Tell(words.NotDeployed.With(m.Path))
			undeployed++
		default:
			m.ID = id
			byID[id] = m
			ids = append(ids, id)
		}
	}
	if undeployed == len(s.Members) { // This is mostly the wrong store, which a pipeline must not take for success.
		return words.LeaveNoStacks.With(ho.Line("status"))
	}
	ids, err := ho.selector.ExportersFirst(ctx, ids)
	if s.Asked.Cancel {
		slices.Reverse(ids)
	}
	ordered := lists.Map(ids, func(id record.StackID) *prepare.Member { return byID[id] })
	err = cmp.Or(err, ho.distributeConsent(ctx, s))
	s.Members = ordered
	return err
}

// distributeConsent goes by all stacks that were named, so that the same command works again after some have gone.
func (ho *Handover) distributeConsent(ctx context.Context, s *prepare.Selection) error {
	gaps, gapErr := ho.selector.ByResource(ctx, s, cfnexport.GapFlag, s.Asked.Gaps)
	recreates, recreateErr := ho.selector.ByResource(ctx, s, cfnexport.RecreateFlag, s.Asked.Recreates)
	overwrites, overwriteErr := ho.selector.ByResource(ctx, s, cfnexport.OverwriteFlag, s.Asked.Overwrites)
	for _, m := range s.Members {
		m.Request.Overwrites = overwrites[m]
		m.Request.Gaps = gaps[m]
		m.Request.Recreates = recreates[m]
	}
	return cmp.Or(gapErr, recreateErr, overwriteErr)
}

// PlanExport reviews one stack of an ordered selection. It changes nothing.
// A secret parameter that it lacks is an obstacle in a dry run, and otherwise a ParameterError.
func (ho *Handover) PlanExport(ctx context.Context, s *prepare.Selection, m *prepare.Member, dryRun bool) (*Export, error) {
	if m.ID.Scope.IsLocal() {
		return nil, words.LeaveLocal.With(m.Path)
	}
	if err := ho.CheckUnlocked(ctx, m.ID); err != nil {
		return nil, err
	}
	ctx = s.Sharing(ctx)
	w, err := ho.Connect(ctx, m.ID)
	if err != nil {
		return nil, err
	}
	runs, err := ho.Runs(ctx, m.ID)
	if err != nil {
		return nil, err
	}
	e := &Export{Member: m, FlagPrefix: s.FlagPrefix(m), Cancels: s.Asked.Cancel, selection: s, opened: w}
	e.request.Leaving = deploy.Leaving{Stack: m.ID, Service: w.Cloud.CloudFormation(), FlagPrefix: e.FlagPrefix}
	last := record.CompleteBefore(runs, len(runs))
	custody := record.CustodyOf(runs)
	switch begun := custody.Export(); {
	case begun != nil:
		e.Resumes = true
		e.request.Leave = *begun.Basis.Leave
	case custody.Holder == record.TrialEnded:
		return nil, words.LeaveTrialEnded.With(m.Path).AsRefusal()
	case last < 0 && custody.IsOnTrial(): // Its import has stopped half way.
		return nil, ho.wayOutOfTrial(ctx, m.ID).AsRefusal()
	case last < 0:
		return nil, words.LeaveNotDeployed.With(m.Path).AsRefusal()
	default:
		e.request.Leave = record.Leave{Name: deploy.NewExportName(), Of: cmp.Or(newestOnTrial(runs), runs[last].ID)}
	}
	e.request.LastRun = runs[len(runs)-1].ID
	if e.Cancels {
		ho.recallSentTemplate(ctx, e, runs)
		return e, ho.checkCanCancel(ctx, e)
	}
	later := s.Members[slices.Index(s.Members, m)+1:]
	e.request.Leave.Then = lists.Map(later, func(m *prepare.Member) string { return m.ID.String() })
	e.request.Leave.ThenSecrets = nil
	for _, other := range later {
		if other.ExportSecrets == nil {
			other.ExportSecrets = new(ho.secretsOfExport(ctx, other.ID))
		}
		e.request.Leave.ThenSecrets = append(e.request.Leave.ThenSecrets, *other.ExportSecrets...)
	}
	return e, (&exportSurvey{Handover: ho, Export: e, runs: runs, dryRun: dryRun}).make(ctx)
}

// newestOnTrial returns the last deploy of a trial if its source is stored, or "". One blocked replacement keeps all deploys of a trial
// incomplete, and the review must still show what they have put in the way back.
func newestOnTrial(runs []record.Execution) string {
	last := record.LastDeploy(runs)
	isStored := last != nil && last.Basis.Source != "" && slices.Contains(record.KeptSources(runs), last.Basis.Source)
	if !isStored || !record.CustodyOf(runs).IsOnTrial() {
		return ""
	}
	return last.ID
}

// secretsOfExport names the parameters that a stack's export must be given, as STACK:NAME. That stack's own review reports any error.
func (ho *Handover) secretsOfExport(ctx context.Context, id record.StackID) []string {
	runs := optional.Value(ho.Runs(ctx, id))
	last := record.CompleteBefore(runs, len(runs))
	w, err := ho.Connect(ctx, id)
	if err != nil || last < 0 {
		return nil
	}
	s, err := ho.planner.LoadStored(ctx, w, runs, &runs[last])
	if err != nil {
		return nil
	}
	return lists.Map(s.Withheld.Keys(), func(name string) string { return plan.Qualified(id.Name, name) })
}

// recallSentTemplate lets a cancelling set Retain in the template as the export has sent it. Most need no template, and the change set
// is checked anyway, so a source that cannot be used is passed over.
func (ho *Handover) recallSentTemplate(ctx context.Context, e *Export, runs []record.Execution) {
	i := slices.IndexFunc(runs, func(run record.Execution) bool { return run.ID == e.request.Leave.Of })
	if i < 0 {
		return
	}
	s, err := ho.planner.LoadStored(ctx, e.opened, runs, &runs[i])
	if err != nil {
		return
	}
	ho.planner.GiveSecrets(e.opened, s, prepare.Secrets{})
	if err := ho.planner.BindStored(ctx, e.opened, s, runs[i].Basis); err != nil {
		return
	}
	e.request.Service = cfn.Remembering{Service: e.request.Service, Originals: [][]byte{e.opened.Graph.Portable().JSON}}
}

// checkCanCancel refuses an export that was killed between its last commit and the end of its run.
func (ho *Handover) checkCanCancel(ctx context.Context, e *Export) error {
	id := e.Member.ID
	state, err := ho.Records(ctx, id)
	if err == nil && len(state.Records)+len(state.Unreadable) == 0 {
		return words.LeaveTooLate.With(e.Member.Path, ho.Line(new(record.Leave).Args(ho.ShortName(ctx, id), false)...)).AsRefusal()
	}
	return err
}

// Export carries out a review without obstacles. later are those that the same command is to carry out afterwards.
func (ho *Handover) Export(ctx context.Context, e *Export, ctl prepare.Control, later ...*Export) (runner.Result, error) {
	if err := e.Refusal(); err != nil {
		return runner.Result{}, err
	}
	if !e.Cancels {
		if err := ho.runner.BackUp(ctx, e.opened, record.VerbExport); err != nil {
			return runner.Result{}, err
		}
	}
	run := func(ctx context.Context, env deploy.Env, request deploy.ExportRequest) (deploy.Outcome, error) {
		env.Advise = func(ctx context.Context, ending deploy.Ending) command.Advice {
			return ho.Advice(ho.adviseOnLeaving(ctx, ending, append([]*Export{e}, later...))...)
		}
		if e.Cancels {
			return deploy.CancelExport(ctx, env, request.Leaving)
		}
		return deploy.Export(ctx, env, request)
	}
	return runner.Execute(ctx, ho.runner, e.opened, ctl, run, e.request)
}

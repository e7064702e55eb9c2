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

// An Export is the planned export of one stack to CloudFormation, or the cancellation of such an export.
type Export struct {
	// Route is nil for a cancellation, or if only the export's last step remains.
	*cfnexport.Route
	Resumes        bool `json:"resumes,omitempty"` // an earlier run began this export
	Cancels        bool `json:"cancels,omitempty"`
	command.Advice      // set if the export is only reviewed

	Member *prepare.Member `json:"-"`
	// FlagPrefix is the prefix that flags need before this stack's resource and parameter names.
	FlagPrefix string `json:"-"`

	selection *prepare.Selection
	opened    *workspace.Stack
	request   deploy.ExportRequest
	source    *prepare.StoredTarget // nil without a route
	neededGap string                // see deploy.Outcome.NeededGap
	// remedy lists the commands that remove the obstacles which no flag can override: a deploy, preceded by a
	// cancellation if the export has begun.
	remedy command.Suggestions
}

// Refusal says why the export cannot run, or is nil.
func (e *Export) Refusal() error {
	if e.Route == nil || len(e.Obstacles) == 0 {
		return nil
	}
	return words.CFNExportRefused.With(e.Member.Path, words.Count(len(e.Obstacles), "obstacle")).AsRefusal()
}

// OrderExports drops the selected stacks that have nothing to export or cancel, and sorts the rest. A stack goes before
// the stacks that import its outputs, because CloudFormation cannot read values from the store. A cancellation uses the
// reverse order.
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
			ho.Tell(words.CFNExportFinished.With(m.Path, ho.Line(ho.InRegion(id.Scope, record.ImportArgs(id.Name))...)))
		case s.Asked.Cancel && custody.Holder != record.Exporting:
			ho.Tell(words.CFNExportNotBegun.With(m.Path))
		case custody.Holder == record.HandedOver:
			ho.Tell(words.CFNExportAlready.With(m.Path))
		case s.OfApp && custody.Holder == record.TrialEnded:
			ho.Tell(words.CFNExportTrialEnded.With(m.Path))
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
	if undeployed == len(s.Members) { // This usually means the wrong store, so a pipeline must not see a success.
		return words.CFNExportNoStacks.With(ho.Line("status"))
	}
	ids, err := ho.selector.ExportersFirst(ctx, ids)
	if s.Asked.Cancel {
		slices.Reverse(ids)
	}
	ordered := lists.Map(ids, func(id record.StackID) *prepare.Member { return byID[id] })
	err = cmp.Or(err, ho.distributeApprovals(ctx, s))
	s.Members = ordered
	return err
}

// distributeApprovals assigns the values of the approval flags to their stacks. It considers all named stacks, so that the
// same command still works after some of them have been exported.
func (ho *Handover) distributeApprovals(ctx context.Context, s *prepare.Selection) error {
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

// PlanExport plans the export of one stack of a selection that OrderExports has sorted. It changes nothing. A missing
// secret parameter is an obstacle in a dry run, and otherwise a ParameterError.
func (ho *Handover) PlanExport(ctx context.Context, s *prepare.Selection, m *prepare.Member, dryRun bool) (*Export, error) {
	if m.ID.Scope.IsLocal() {
		return nil, words.CFNExportLocal.With(m.Path)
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
	e.request.StackExport = deploy.StackExport{Stack: m.ID, Service: w.Cloud.CloudFormation(), FlagPrefix: e.FlagPrefix}
	last := record.LastComplete(runs)
	custody := record.CustodyOf(runs)
	switch begun := custody.Export(); {
	case begun != nil:
		e.Resumes = true
		e.request.CFNExport = *begun.Basis.CFNExport
	case custody.Holder == record.TrialEnded:
		return nil, words.CFNExportTrialEnded.With(m.Path).AsRefusal()
	case last < 0 && custody.IsOnTrial(): // The stack's import was interrupted.
		return nil, ho.trialExportRefusal(ctx, m.ID).AsRefusal()
	case last < 0:
		return nil, words.CFNExportNotDeployed.With(m.Path).AsRefusal()
	case len(runs[last].Basis.Overlays) > 0:
		return nil, words.CFNExportLayered.With(m.Path).AsRefusal()
	default:
		e.request.CFNExport = record.CFNExport{Name: deploy.NewExportName(), Of: cmp.Or(newestOnTrial(runs), runs[last].ID)}
	}
	e.request.LastRun = runs[len(runs)-1].ID
	if e.Cancels {
		ho.recallSentTemplate(ctx, e, runs)
		return e, ho.checkCanCancel(ctx, e)
	}
	later := s.Members[slices.Index(s.Members, m)+1:]
	e.request.CFNExport.Then = lists.Map(later, func(m *prepare.Member) string { return m.ID.String() })
	e.request.CFNExport.ThenSecrets = nil
	for _, other := range later {
		if other.ExportSecrets == nil {
			other.ExportSecrets = new(ho.secretsOfExport(ctx, other.ID))
		}
		e.request.CFNExport.ThenSecrets = append(e.request.CFNExport.ThenSecrets, *other.ExportSecrets...)
	}
	return e, (&exportSurvey{Handover: ho, Export: e, runs: runs, dryRun: dryRun}).make(ctx)
}

// newestOnTrial returns the ID of a trial's last deploy if its templates are stored, or "". That deploy may be
// incomplete: one blocked replacement keeps every deploy of a trial incomplete, and the review must still show the export
// obstacles that those deploys added.
func newestOnTrial(runs []record.Run) string {
	last := record.LastDeploy(runs)
	isStored := last != nil && last.Basis.Source != "" && slices.Contains(record.KeptSources(runs), last.Basis.Source)
	if !isStored || !record.CustodyOf(runs).IsOnTrial() {
		return ""
	}
	return last.ID
}

// secretsOfExport returns the secret parameters that a stack's export needs, as STACK:NAME. It ignores errors, which
// PlanExport reports for that stack.
func (ho *Handover) secretsOfExport(ctx context.Context, id record.StackID) []string {
	runs := optional.Value(ho.Runs(ctx, id))
	last := record.LastComplete(runs)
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

// recallSentTemplate rebuilds the template that the export sent to CloudFormation, so that a cancellation can add Retain
// policies to it. Errors are ignored, because most cancellations need no template, and the change set is checked anyway.
func (ho *Handover) recallSentTemplate(ctx context.Context, e *Export, runs []record.Run) {
	i := slices.IndexFunc(runs, func(run record.Run) bool { return run.ID == e.request.CFNExport.Of })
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

// checkCanCancel refuses to cancel an export that has already dropped all records. That happens if the process was killed
// between its last commit and the end of its run.
func (ho *Handover) checkCanCancel(ctx context.Context, e *Export) error {
	id := e.Member.ID
	state, err := ho.Records(ctx, id)
	if err == nil && len(state.Records)+len(state.Unreadable) == 0 {
		return words.CFNExportTooLate.With(e.Member.Path, ho.Line(new(record.CFNExport).Args(ho.ShortName(ctx, id), false)...)).AsRefusal()
	}
	return err
}

// Export runs a planned export or cancellation, and fails if it has obstacles. later lists the exports that the same
// command will run next.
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
			return ho.Advice(ho.adviseOnExport(ctx, ending, append([]*Export{e}, later...))...)
		}
		if e.Cancels {
			return deploy.CancelExport(ctx, env, request.StackExport)
		}
		return deploy.Export(ctx, env, request)
	}
	return runner.Execute(ctx, ho.runner, e.opened, ctl, run, e.request)
}

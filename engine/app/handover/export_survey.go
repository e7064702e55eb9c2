package handover

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
	"reclaim/engine/cfnexport"
	"reclaim/engine/diff"
	"reclaim/engine/input/cfn"
	"reclaim/engine/input/params"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/planner/crossstack"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// exportSurvey finds the obstacles to exporting a stack, both in its template and in its deployed state.
type exportSurvey struct {
	*Handover
	*Export
	runs   []record.Run
	dryRun bool

	records    *state.Stack
	emptyPlan  *plan.Plan // nil if none was made
	overwrites []string   // the logical IDs that --allow-overwrite names
	// hasStack is set if an unfinished export has already put resources into the CloudFormation stack. Inline policies
	// may then be missing, so the survey makes no plan.
	hasStack    bool
	lacking     map[string]words.Message // the obstacle for each secret parameter whose deployed value is unknown
	needsDeploy bool                     // some obstacle can only be removed by a deploy
	undeployed  int                      // how many obstacles need only a deploy of this stack, with no edit
}

func (v *exportSurvey) make(ctx context.Context) (err error) {
	w := v.opened
	v.records, err = state.Read(ctx, w.Store, w.ID, v.Now())
	if err != nil {
		return err
	}
	if v.Resumes && len(v.records.Records())+len(v.records.Bad) == 0 {
		return nil // The export was killed between its last commit and the end of its run.
	}
	cfnStack, isOurs, err := v.findStack(ctx)
	if err != nil {
		return fmt.Errorf("ask CloudFormation about %s: %w", w.ID.Name, err)
	}
	nameIsTaken := cfnStack != nil && !isOurs
	v.hasStack = isOurs && !cfnStack.InReview() && !cfnStack.NeverMade()
	if err := v.bind(ctx); err != nil {
		return err
	}
	types := cfnexport.ReadTypes(ctx, v.request.Service, w.Graph)
	consent, err := v.consent(types)
	if err != nil {
		return err
	}
	v.Route = cfnexport.Survey(w.Graph, v.records.Records(), types, consent)
	v.request.Route = v.Route
	v.CheckParameters(v.request.Parameters)
	v.needsDeploy = slices.ContainsFunc(v.Obstacles, hasNoFlag) // All obstacles so far are in the template.

	switch {
	case record.CustodyOf(v.runs).IsOnTrial() && v.stackInfo.LettingGo(ctx, w.ID):
		v.Block("", words.ImportLettingGo.With(v.stackInfo.FinishImportCommand(ctx, w.ID)))
	case record.CustodyOf(v.runs).IsOnTrial():
		v.Block("", v.trialExportRefusal(ctx, w.ID))
	case nameIsTaken:
		v.Block("", words.CFNExportStackExists.With(w.ID.Name))
	}
	for _, name := range lists.SortedKeys(v.lacking) {
		v.Block("", v.lacking[name], "--parameters", command.Secret(name))
	}
	if err := errors.Join(v.checkDeployed(ctx), v.checkSSMParameters(ctx, w, &v.source.Target, v.Route), v.checkOtherStacks(ctx), v.exportGuards()); err != nil {
		return err
	}
	v.Route.Identify(ctx, v.PlanEnv(w), v.records.Records())
	if v.emptyPlan != nil && !v.Resumes { // A resumed export passed this check when it began.
		v.CheckOutside(v.emptyPlan, w.Ignores.For, v.overwrites)
	}
	if slices.ContainsFunc(v.Obstacles, cfnexport.Obstacle.IsMissingResource) {
		v.needsDeploy = true // A resumed export may have no plan that would have found the missing resource.
	}
	deployIsEnough := v.undeployed == len(lists.Filter(v.Obstacles, hasNoFlag))
	switch {
	case nameIsTaken && v.Resumes:
		v.Notes = append(v.Notes, words.CFNExportCancelBeside.With(v.Flags().Write(v.cancelCommand(ctx, v.Export))).String())
	case v.needsDeploy && v.Resumes:
		v.Block("", words.CFNExportCancelFirst.With())
		v.remedy = v.cancelAndDeploy(ctx, v.Export)
	case v.needsDeploy && deployIsEnough:
		v.remedy = v.adviser.DeployAlone(ctx, w.ID)
	}
	return v.addNotes(ctx)
}

// findStack returns the CloudFormation stack with the same name, or nil. isOurs is set if this export created it.
func (v *exportSurvey) findStack(ctx context.Context) (s *cfn.Stack, isOurs bool, err error) {
	s, err = v.request.Service.Describe(ctx, v.opened.ID.Name)
	if err == nil && s != nil && v.Resumes {
		isOurs, err = v.request.HasMade(ctx, v.opened.Store, s)
	}
	return s, isOurs, err
}

func hasNoFlag(o cfnexport.Obstacle) bool { return o.Flag == nil }

// blockUntilDeployed adds an obstacle that the next complete deploy of this stack removes.
func (v *exportSurvey) blockUntilDeployed(id string, why words.Message) {
	v.Block(id, why)
	v.needsDeploy = true
	v.undeployed++
}

// exportedRun returns the index of the deploy that is exported.
func (v *exportSurvey) exportedRun() int {
	return slices.IndexFunc(v.runs, func(run record.Run) bool { return run.ID == v.request.CFNExport.Of })
}

// bind loads the stored templates of the deploy to export, and builds the stack's resource graph from them.
func (v *exportSurvey) bind(ctx context.Context) error {
	w := v.opened
	run := &v.runs[v.exportedRun()]
	s, err := v.planner.LoadStored(ctx, w, v.runs, run)
	if lacking, ok := errors.AsType[prepare.NoSourceError](err); ok {
		return words.CFNExportNoSource.With(run.ID, lacking).AsRefusal()
	}
	if err != nil {
		return err
	}
	v.source = s
	if err := v.takeSecrets(); err != nil {
		return err
	}
	// CloudFormation reads parameters and exports as they are now, so the plan must too.
	var basis record.Basis
	if v.hasStack {
		basis = run.Basis
	}
	v.request.Parameters = s.Params.Values
	return v.planner.BindStored(ctx, w, s, basis)
}

// takeSecrets collects the values of the secret parameters, and checks them against the hashes in the store.
func (v *exportSurvey) takeSecrets() error {
	s := v.source
	given, err := params.ParseDeclared(v.Member.Request.Parameters, s.Template.ParameterNames())
	if err != nil {
		return err
	}
	for _, name := range lists.SortedKeys(given) {
		if !s.Withholds(name) {
			return words.CFNExportParameter.With(name)
		}
	}
	v.planner.GiveSecrets(v.opened, s, prepare.Secrets{Typed: given})
	for _, name := range lists.SortedKeys(given) {
		if deployed, isKnown := s.Params.Values[name]; isKnown && deployed != given[name] {
			v.Tell(words.SecretNotTheOld.With(name, s.Run.ID))
		}
	}
	v.request.CFNExport.Secrets = s.Withheld.Keys()
	v.lacking = map[string]words.Message{}
	for _, p := range s.Template.Parameters() {
		if _, known := s.Params.Values[p.Name]; known || !s.Withholds(p.Name) {
			continue
		}
		obstacle := words.CFNExportNoSecret.With(p.Name)
		question := words.CFNExportAskSecret.With(p.Name, command.Secret(p.Name))
		isWrong := given[p.Name] != "" || v.Getenv(params.Variable(p.Name)) != ""
		if isWrong {
			obstacle = words.CFNExportWrongSecret.With(p.Name)
			question = obstacle
		}
		if !v.dryRun {
			return v.selector.Binder.AskFor(&s.Target, p, question)
		}
		v.lacking[p.Name] = obstacle
	}
	return nil
}

// consent merges the approvals in the flags with those of the export's earlier runs.
func (v *exportSurvey) consent(types cfnexport.Types) (cfnexport.Consent, error) {
	g := v.opened.Graph
	table := plan.TemplateNames(g)
	add := func(ids []string, flag string, typed []string, method cfn.Method, noun string) ([]string, error) {
		fits := func(id string) bool { return g.Resource(id) != nil && types[g.Resource(id).Type].Method == method }
		for _, name := range typed {
			id, err := table.Resolve(name, fits)
			if err != nil {
				return nil, fmt.Errorf("%s %w", flag, err)
			}
			if !fits(id) {
				return nil, words.CFNExportNoSuchID.With(flag, name, noun)
			}
			ids = append(slices.Clip(ids), id)
		}
		return slices.Compact(slices.Sorted(slices.Values(ids))), nil
	}
	kept := &v.request.CFNExport
	typed := v.Member.Request.Allow
	var gapErr, recreateErr, overwriteErr error
	kept.Gaps, gapErr = add(kept.Gaps, cfnexport.GapFlag, typed.Gaps, cfn.Swapped, "inline policy")
	kept.Recreates, recreateErr = add(kept.Recreates, cfnexport.RecreateFlag, typed.Recreates, cfn.Recreated, "custom resource")
	v.overwrites, overwriteErr = add(nil, cfnexport.OverwriteFlag, typed.Overwrites, cfn.Imported, "importable resource")
	return cfnexport.Consent{Gaps: kept.Gaps, Recreates: kept.Recreates}, errors.Join(gapErr, recreateErr, overwriteErr)
}

// checkDeployed adds an obstacle for each unfinished record, and for each change that a new plan shows. CloudFormation
// compares no properties when it imports, so an empty plan is the only proof that the template matches the resources.
//
// It fails if a record is unreadable. For a stack on trial, it adds only warnings. If a resumed export has already put
// resources into the CloudFormation stack, it checks the records and exported outputs, but makes no plan.
func (v *exportSurvey) checkDeployed(ctx context.Context) error {
	w := v.opened
	if len(v.records.Bad) > 0 {
		return fmt.Errorf("%w. See: %s", state.ErrBadRecords, v.Line("state", "check"))
	}
	if record.CustodyOf(v.runs).IsOnTrial() { // Ending a trial needs no deploy, and the trial may block one.
		v.noteUnreviewed()
		return nil
	}
	named := map[string]bool{}
	for _, r := range v.records.Records() {
		isFinished := r.Status == record.Created && r.Current() && r.PendingRollout == nil && !r.AwaitsSuccess()
		if !isFinished && !named[r.ID] {
			named[r.ID] = true
			v.blockUntilDeployed(r.ID, words.CFNExportUnfinished.With())
		}
	}
	v.checkExportsDeployed()
	if v.hasStack {
		inspect := v.Line(v.InRegion(w.ID.Scope, []string{"inspect", w.ID.Name})...)
		v.Notes = append(v.Notes, words.CFNExportNotCompared.With(inspect).String())
		return nil
	}
	p, err := v.planExported(ctx)
	if err != nil {
		return fmt.Errorf("plan %s: %w", w.ID, err)
	}
	run, err := v.halfRolledBack(ctx)
	if err != nil {
		return err
	}
	if run != "" && !p.Unchanged() { // Do not suggest a deploy, which would restore the release that is being rolled back.
		v.Block("", words.CFNExportHalfBack.With(run, v.Line("status", v.ShortName(ctx, w.ID))))
		return nil
	}
	for i := range p.Items {
		it := &p.Items[i]
		// Do not repeat the advice of a blocked removal, because only a plan shows what would be lost. A resource that
		// has moved out of the stack needs only a deploy.
		staysInStack := !it.Removal && v.records.Current(it.ID) != nil
		switch {
		case it.Marks.StaysDeleted: // CloudFormation cannot import it.
			v.Block(it.ID, it.Why[0])
		case it.Marks.KeepsOneWayValue: // CloudFormation would get the stored template's lower value.
			v.blockUntilDeployed(it.ID, it.KeptOneWayValues()[0])
		case it.Action == action.Noop, named[it.ID]:
		case it.Action == action.Blocked && len(v.lacking) > 0: // The missing secret may be the only cause.
		case it.Reason == verdict.DependencyBlocked && len(v.Obstacles) > 0:
			// The next review checks this item, once its dependency is unblocked.
		case it.Action == action.Blocked && staysInStack:
			v.Block(it.ID, words.CFNExportBlocked.With(strings.TrimSuffix(it.Detail, ".")))
			isUnread := it.Reason == verdict.Denied || it.Reason == verdict.ReadFailed
			if v.Resumes && !isUnread { // The item's advice would be refused until the export is cancelled.
				v.needsDeploy = true
			}
		default:
			v.blockUntilDeployed(it.ID, words.CFNExportDiffers.With(whatDiffers(it)))
		}
	}
	if paths := p.LeftAlone(); len(paths) > 0 {
		v.Notes = append(v.Notes, words.CFNExportLeftAlone.With(strings.Join(paths, ", ")).String())
	}
	v.emptyPlan = p
	return v.checkImportedValues(ctx, p)
}

// halfRolledBack returns the run whose rollback is unfinished, or "".
func (v *exportSurvey) halfRolledBack(ctx context.Context) (string, error) {
	status, err := v.stackInfo.Status(ctx, v.opened.ID)
	if err != nil || status.Unfinished == nil {
		return "", err
	}
	return status.Unfinished.Of, nil
}

// planExported makes a new plan from the stored templates of the deploy that is being exported.
func (v *exportSurvey) planExported(ctx context.Context) (*plan.Plan, error) {
	w := v.opened
	o := v.source.Options(w)
	o.Exporting = true
	env := v.PlanEnv(w)
	env.ReadsAllParams = true // The export names all values that were set outside Reclaim.
	return planner.Make(ctx, env, w.Graph, w.ID, o)
}

// whatDiffers describes how a resource differs from the exported deploy. It lists the changed properties, because the
// suggested deploy would revert manual changes to them.
func whatDiffers(it *plan.Item) string {
	changed := lists.Filter(it.Fields, diff.Field.Changes)
	switch {
	case it.Removal:
		return "that deploy did not have it, so the next deploy may delete it"
	case it.Action == action.Create:
		return "it is missing, so the next deploy creates it again"
	case it.Action == action.Wait:
		return "AWS does not show it as deployed yet"
	case it.Action == action.Blocked:
		return "it has left the stack"
	case len(changed) == 0: // The item's own text describes a return to that deploy, which would confuse here.
		return "its policies or other attributes differ"
	}
	return workspace.ShortList(lists.Map(changed, func(f diff.Field) string { return string(f.Path) }))
}

// checkImportedValues adds an obstacle for each exported output that another stack imports and whose value would change
// in CloudFormation, for example because an SSM parameter was edited.
func (v *exportSurvey) checkImportedValues(ctx context.Context, p *plan.Plan) error {
	if v.needsDeploy { // The deploy that is already required also updates the exported outputs.
		return nil
	}
	impacts, err := crossstack.Impacts(ctx, v.opened.Store, p)
	for _, i := range lists.Filter(impacts, crossstack.Impact.NeedsFollower) {
		v.Block("", words.CFNExportExportOutdated.With(i.Lookup.Name, i.By.Name))
		v.needsDeploy = true
	}
	return err
}

// checkExportsDeployed adds an obstacle for each exported output that a later, incomplete deploy added or changed. The
// export's last step waits until CloudFormation lists all exported outputs in the store, and the older template would
// never produce these.
func (v *exportSurvey) checkExportsDeployed() {
	deployed := record.LastOutputs(v.runs[:v.exportedRun()+1])
	for _, stored := range record.LastOutputs(v.runs) {
		isSame := func(o record.Output) bool {
			differs := !stored.Value.HasHash() && o.Value.Reveal() != stored.Value.Reveal()
			return o.Export == stored.Export && !differs
		}
		if stored.Export != "" && !slices.ContainsFunc(deployed, isSame) {
			v.blockUntilDeployed("", words.CFNExportExportUnfinished.With(stored.Export))
		}
	}
}

// checkSSMParameters adds an obstacle for each SSM-typed template parameter whose SSM parameter does not exist. Reclaim
// reads only the parameters that a template uses, but CloudFormation reads all of them, such as the bootstrap version in
// every CDK template.
func (ho *Handover) checkSSMParameters(ctx context.Context, w *workspace.Stack, t *prepare.Target, route *cfnexport.Route) error {
	questions := map[string]resource.Lookup{}
	for _, p := range t.Template.Parameters() {
		if p.FromSSM() && !p.NoEcho { // An obstacle must not show a secret.
			name := cmp.Or(t.Params.Values[p.Name], p.Default.Reveal())
			questions[p.Name] = resource.Lookup{Kind: resource.LookupParameter, Name: name}
		}
	}
	cloud, canAnswer := ho.PlanEnv(w).Cloud.(resource.Answerer)
	if len(questions) == 0 || !canAnswer {
		return nil
	}
	answers, err := cloud.Answer(ctx, slices.Collect(maps.Values(questions)))
	if err != nil {
		return fmt.Errorf("read the SSM parameters of %s: %w", w.ID, err)
	}
	for _, name := range lists.SortedKeys(questions) {
		switch q := questions[name]; {
		case answers[q].Found():
		case name == template.BootstrapParameter:
			route.Block("", words.CFNExportNoBootstrap.With())
		default:
			route.Block("", words.CFNExportNoSSM.With(name, q.Name))
		}
	}
	return nil
}

// exportGuards copies termination protection to the export request, and warns about the other guards, which are lost.
func (v *exportSurvey) exportGuards() error {
	given, err := v.ListedGuards(v.opened.ID)
	guards := record.StoredGuards(v.runs).And(given.Guards...)
	v.request.Protect = guards.Protect()
	if v.request.Protect {
		v.Notes = append(v.Notes, words.CFNExportProtection.With().String())
	}
	ending := lists.Map(guards.Without(record.Guards{record.Protection}), func(g record.Guard) string { return string(g.Key) + " " + g.Value })
	if len(ending) > 0 {
		v.Notes = append(v.Notes, words.CFNExportGuardsEnd.With(workspace.ShortList(ending)).String())
	}
	return err
}

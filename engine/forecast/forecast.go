package forecast

import (
	"cmp"
	"context"
	"maps"
	"path/filepath"
	"slices"

	"reclaim/engine/input/cfn"
	"reclaim/engine/input/template"
	"reclaim/engine/inspect"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/redact"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file makes the forecast for one stack, with a row for each resource. For example, the user changes the key of
// the table Carts, whose name an SSM parameter holds:
//
//	Carts   replace                    risks: loss, delete
//	Name    update, caused by Carts
//
// Stack.Forecast lists the phases, and forecaster.item makes one row. "Old" is the deployed template, and "next" the
// new one. f.believed has the resources that CloudFormation lists for the stack. f.live has what reads of them found,
// and is nil in a first forecast.

// forecaster makes one forecast.
type forecaster struct {
	*Stack
	before  []*Stack // of the app, in the order of their deploys
	next    *template.Graph
	sealer  value.Sealer // its key lasts for this forecast only, so no hash tells anything
	plan    *plan.Plan
	rows    map[string]*row
	nested  nestedStacks
	changes map[string]cfn.Change // of the change set, by the IDs of the rows
}

// A row is a plan item, together with the declarations and edits that it is made from.
type row struct {
	plan.Item
	old, next *template.Resource // nil where a template lacks it
	schema    *resource.Schema   // nil for a type that Reclaim does not know
	edits     []edit
	foreseen  value.Map // the new params of a row that changes, by attributesForNames
	keepsData bool      // a delete leaves the data in place, as that of an Aurora instance does
	risksLoss bool      // see riskLoss
	floats    bool      // it reads SSM parameters, so a read may yet show that it is replaced

	// These say what unknown values keep from being checked. See leaveOpen.
	openQuestions    words.Messages
	wantedParameters []string
	risksDelete      bool
	risksAccess      bool
}

func (r *row) isNewToStack() bool { return r.Action == action.Create || r.Action == action.Adopt }

// Forecast says what CloudFormation would do. before are the app's stacks that go first, which have their forecasts. others are the
// forecasts that may bring the values which this stack imports.
func (s *Stack) Forecast(ctx context.Context, before []*Stack, others plan.Earlier) (*plan.Plan, error) {
	s.after = newAftermath()
	next, err := s.bindBoth(ctx, before, others)
	if err != nil {
		return nil, err
	}
	f := &forecaster{Stack: s, before: before, next: next, sealer: inspect.NewSealer(), rows: map[string]*row{}}
	f.beginPlan()
	f.noteNewStack()
	f.compareProtection() // It comes before the failures, which may add to the stack's row.
	f.indexChangeSet()
	f.indexNestedStacks()
	// Decide each resource's action. A resource comes after its dependencies, whose actions may change its values.
	var rows []*row
	for _, r := range next.Resources {
		if made := f.item(r); made != nil {
			f.rows[r.ID] = made
			rows = append(rows, made)
		}
	}
	removals := f.removals()
	rows = slices.Concat(rows, removals, f.unreadStacks())
	// Add what needs all rows: renames, data that stays behind, access, drift and failures.
	f.pairRemovals(removals, rows)
	f.findSwitches(rows)
	f.findAccess(rows)
	for _, r := range rows {
		f.addDrift(r)
	}
	f.findFailures(ctx, rows)
	f.compareOutputs(ctx)
	f.compareTags()
	f.compareNestedPolicies()
	f.noteUnusedDefaults()
	f.findExposedParameters()
	f.findProblems(rows)
	f.findPossibleFailures(rows)
	f.notePublished(rows)
	// Give each row its risks, and note for Compare which resources may be deleted.
	f.leaving = map[string]bool{}
	for _, r := range rows {
		f.leaving[r.ID] = r.Action == action.Delete || r.Action == action.Replace || r.floats
		f.assignRisks(r)
		r.offerExcuse()
		r.explainOpenQuestions()
		f.plan.Items = append(f.plan.Items, r.Item)
	}
	f.finishPlan()
	f.plan.Disclosure = redact.Disclose(f.plan, f.env.Schemas, f.next, f.addPublicWords)
	return f.plan, ctx.Err()
}

// addPublicWords gives a mask the deployed templates and values of this stack and the earlier ones. The mask decides
// from them which values a CI log may show.
func (f *forecaster) addPublicWords(mask *redact.Mask) {
	if f.old != nil {
		mask.AddFormerParameters(f.plan.Template, f.old.Parameters)
	}
	for _, s := range append([]*Stack{f.Stack}, f.before...) {
		mask.AddDeployedTemplate(s.old)
		if s.deployed != nil {
			for _, stack := range s.deployed.Stacks() { // s.old has the templates, and knows whether an app wrote them.
				mask.AddCloudFormationStack(stack)
			}
		}
		for id, live := range s.live {
			if live != nil && live.Object != nil {
				mask.AddRecord(&record.Record{ID: id, Params: live.Declared, Output: live.Object.Output})
			}
		}
	}
}

func (f *forecaster) beginPlan() {
	f.plan = &plan.Plan{
		Schema:   plan.FormatVersion,
		Stack:    record.StackID{Name: f.Name(), Scope: f.Scope()},
		Verb:     plan.VerbForecast,
		MadeAt:   f.env.Now().UTC(),
		Items:    []plan.Item{},
		Forecast: &plan.Forecast{LacksValue: f.lacksValue()},
	}
	if f.Exists() {
		f.plan.Forecast.Status = f.top.Status
	}
	if f.proposal != nil {
		f.plan.Forecast.ChangeSet = f.proposal.ID
	}
	origins := map[string]plan.Origin{}
	maps.Copy(origins, f.request.Origins)
	for name := range f.next.Parameters {
		isOmitted := origins[name] == plan.FromDefault || f.proposal != nil
		if isOmitted && f.Exists() && f.top.Parameters[name] != "" && f.keepsValue(name) {
			origins[name] = plan.FromLastDeploy
		}
	}
	f.plan.Template = plan.TemplateRef{Path: f.next.Path, SHA256: f.next.SHA256, Parameters: f.sealer.SealMap(f.next.Parameters), Origins: origins}
	if f.old != nil {
		f.plan.Template.CompareParameters(plan.TemplateRef{Parameters: f.sealer.SealMap(f.old.Parameters), Origins: origins})
	}
}

// item judges one resource of the new template. Those that it uses have their rows already. It returns nil if the resource neither
// exists nor would.
func (f *forecaster) item(next *template.Resource) *row {
	r := f.newRow(next.ID, next)
	_, exists := f.believed[r.ID]
	switch {
	case !exists && f.staysLeftOut(r):
		return nil
	case !exists:
		f.create(r)
	case r.old == nil:
		r.Action = action.Update
		r.Outlook.Unchecked = words.Messages{words.ForecastNoOld.With()}
	default:
		f.update(r, f.withRereads(r, f.compareRow(r)))
	}
	f.overrule(r)
	f.markPossibleRemoval(r)
	if r.Action != action.Noop {
		f.foresee(r)
		f.addFate(r)
		f.annotate(r)
	}
	f.noteProblem(r)
	return r
}

// staysLeftOut reports whether the last deploy skipped a declared resource, and neither the resource nor its conditions
// have been edited since. That matters for a condition that depends on a NoEcho value, which cannot be evaluated here.
func (f *forecaster) staysLeftOut(r *row) bool {
	wasPassedOver := r.old != nil && f.top.Stable()
	isInChangeSet := f.changes[r.ID].Action != ""
	if !wasPassedOver || isInChangeSet {
		return false
	}
	isUnedited := f.compareRow(r) == nil
	keepsConditions := conditionsOnlyOf(r.old, r.next) == nil
	return isUnedited && keepsConditions
}

func (f *forecaster) newRow(id string, next *template.Resource) *row {
	r := &row{next: next}
	if f.old != nil {
		r.old = f.old.Resource(id)
	}
	listed := f.believed[id]
	r.Item = plan.Item{ID: id, Type: listed.Type, Gen: 1, Action: action.Noop, Physical: listed.Physical, Outlook: &plan.Outlook{}}
	if declared := cmp.Or(next, r.old); declared != nil {
		r.Type = declared.Type
		r.Construct = declared.Construct()
		r.DependsOn = declared.DependsOn
		r.PolicyDelete = declared.WrittenDeletionPolicy()
		r.PolicyReplace = declared.UpdateReplacePolicy
	}
	r.schema, _ = f.env.Schemas(r.Type)
	if r.old != nil && r.schema != nil && r.schema.KeepsData != nil {
		r.noteWhereDataIs(r.old.Sketch(f.attributesBefore))
	}
	return r
}

func (f *forecaster) create(r *row) {
	r.Act(action.Create, plan.ApprovalChange)
	r.Desired = f.sealer.SealMap(f.paramsAfter(r))
	f.foresee(r)
	if name := r.fixedName(); name != "" {
		r.Physical = name
	}
	f.weighLeftovers(r)
}

// weighLeftovers warns of a create whose resource already exists, because Reclaim deployed it during a trial import.
// CloudFormation does not know that resource, so it creates another, without the data.
func (f *forecaster) weighLeftovers(r *row) {
	for _, left := range lists.Filter(f.LeftByTrial, func(left Leftover) bool { return left.ID == r.ID && left.Type == r.Type }) {
		r.Also(words.ReviewBesideOrphan.With(r.ID, left.Physical))
		switch {
		case r.containsAppData():
			r.LeavesData = true
			r.Lose(words.StartsEmpty.With(left.Physical, r.schema.Data))
		case r.containsData() || (r.schema != nil && r.schema.Address != ""):
			r.risksLoss = true
		}
	}
}

// foresee sets r.foreseen, from which the name of a new resource is taken.
func (f *forecaster) foresee(r *row) {
	r.foreseen = f.sealer.SealMap(valuesOf(r.next.WrittenProperties(f.attributesForNames)))
}

// takesName reports whether the row creates a resource under a name that it does not have yet.
func (r *row) takesName() bool {
	return r.Action == action.Create || (r.Action == action.Replace && !r.keepsName())
}

// fixedName is the name that the new template gives the resource, or "" if CloudFormation makes one up or it is not known yet.
func (r *row) fixedName() string {
	if r.schema == nil || r.schema.Name == nil {
		return ""
	}
	return r.foreseen.Text(r.schema.Name.Param)
}

func (f *forecaster) paramsBefore(r *row) value.Map {
	return valuesOf(r.old.WrittenProperties(withPlaceholders(f.attributesBefore, always)))
}

func (f *forecaster) paramsAfter(r *row) value.Map {
	return valuesOf(r.next.WrittenProperties(withPlaceholders(f.attributesAfter, f.stays)))
}

func valuesOf(written map[string]template.Written) value.Map {
	values := value.Map{}
	for name, w := range written {
		values[name] = w.Value
	}
	return values
}

// removals returns a row for each resource that the new template no longer has.
func (f *forecaster) removals() (rows []*row) {
	for _, id := range lists.SortedKeys(f.believed) {
		if f.rows[id] != nil || isUnread(f.next, id) {
			continue
		}
		r := f.newRow(id, nil)
		r.Removal = true
		r.DependsOn = nil
		r.PolicyDelete = cmp.Or(f.inheritedPolicy(id), r.PolicyDelete)
		r.Act(action.Delete, plan.ApprovalDelete)
		f.overrule(r)
		r.Superseded = f.isSuperseded(r)
		if r.Action != action.Noop {
			f.addFate(r)
		}
		f.noteProblem(r)
		f.rows[id] = r
		rows = append(rows, r)
	}
	return rows
}

// annotate adds where the first edit is written, and which of the awaited values are those of new objects.
func (f *forecaster) annotate(r *row) {
	var first value.Path
	if i := slices.IndexFunc(r.edits, func(e edit) bool { return e.own }); i >= 0 {
		first = r.edits[i].path()
	}
	if file, line := r.next.Position(first); f.proposal == nil {
		if relative, err := filepath.Rel(filepath.Dir(f.next.Path), file); err == nil {
			file = relative
		}
		r.Source = plan.Source{File: file, Line: line}
	}
}

// finishPlan adds what needs all items, and the notes on what could not be read.
func (f *forecaster) finishPlan() {
	p := f.plan
	table := p.Names()
	for i := range p.Items {
		it := &p.Items[i]
		for _, ref := range value.OfMap(it.Desired).Waits() {
			id := plan.Awaited(value.Wait(ref))[0]
			if used := f.rows[id]; used != nil {
				it.Gaps = withGap(it.Gaps, ref, plan.Gap{Name: table.Of(id), New: it.Action != action.Create && used.BringsNew()})
			}
		}
	}
	p.Forecast.OnlyOutputs = p.Forecast.OnlyOutputs && !p.HasChanges()
	if p.Forecast.OnlyOutputs && len(p.Outputs) > 0 { // No row says what changes.
		p.Note(words.ForecastOutputsChange.With(words.Some(lists.Map(p.Outputs, func(o plan.Output) string { return o.Name }), maxNamed)))
	}
	if len(f.next.Lookups) > 0 {
		p.Note(words.ForecastNotAnswered.With(words.Some(lists.Map(f.next.Lookups, resource.Lookup.String), maxNamed)))
	}
	if unread := f.unreadResources(); len(unread) > 0 {
		p.Note(words.ForecastNoDrift.With(words.Some(table.OfEach(unread), maxNamed), f.Name()))
	}
}

// maxNamed is how many things a sentence names.
const maxNamed = 3

func withGap(gaps map[string]plan.Gap, ref string, gap plan.Gap) map[string]plan.Gap {
	if gaps == nil {
		gaps = map[string]plan.Gap{}
	}
	gaps[ref] = gap
	return gaps
}

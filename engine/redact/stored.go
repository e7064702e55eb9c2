package redact

import (
	"context"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// AddStack registers what the store says about a stack, and about the stacks that it imports from. If the store cannot
// be read, fewer words are public.
func (m *Mask) AddStack(ctx context.Context, store record.Store, sealer value.Sealer, stack record.StackID) {
	if m == nil || !m.isFirst(stack) {
		return
	}
	m.addName(stack)
	var records []record.Record
	var runs []record.Run
	var deploys []storedDeploy
	optional.Step(store.Read(ctx, func(v record.View) (err error) {
		runs = optional.Value(v.Runs(stack))
		deploys = readDeploys(v, runs)
		records, _, err = v.Records(stack)
		return err
	}))
	for i := range records {
		m.AddRecord(&records[i])
		m.addProperties(records[i].Type, records[i].Params)
	}
	for _, run := range runs {
		m.addAnswers(run.Basis.Answers)
		m.Suspect(state.Scalars(value.OfMap(run.Basis.Parameters))...)
	}
	m.addDeploys(deploys, sealer)
	m.AddExporters(ctx, store, sealer, stack.Scope, record.Used(runs))
	if m.public.used == nil { // Disclose needs only the public words.
		for _, d := range slices.Backward(deploys) {
			m.addQuotedValues(d, sealer)
		}
	}
}

// AddExporters calls AddStack for the stacks that have answered some lookups.
func (m *Mask) AddExporters(ctx context.Context, store record.Store, sealer value.Sealer, scope resource.Scope,
	answers []resource.Answered) {
	for _, a := range answers {
		if a.From != "" {
			m.AddStack(ctx, store, sealer, record.StackID{Name: a.From, Scope: scope})
		}
	}
}

// storedDeploy is a run whose values the stack may still have.
type storedDeploy struct {
	run    record.Run
	plan   *plan.Plan // nil if the store no longer has it, or it is not needed
	source []byte
}

// mostUnfinished limits how many plans are loaded after a long series of failed deploys.
const mostUnfinished = 5

// readDeploys returns the last complete deploy and the runs after it, the newest first.
func readDeploys(v record.View, runs []record.Run) (deploys []storedDeploy) {
	for _, run := range slices.Backward(runs) {
		isLast := run.Complete() && run.Basis.AsOf == ""
		if !isLast && (run.Plan == "" || len(deploys) >= mostUnfinished) {
			continue
		}
		d := storedDeploy{run: run}
		if len(run.Basis.Parameters) > 0 || len(run.Remarks()) > 0 || run.Basis.CDK.Stack != "" {
			d.plan = optional.Value(plan.LoadUsable(v, run.Plan))
		}
		if run.Basis.Source != "" {
			d.source = optional.Value(v.Source(run.Stack, run.Basis.Source))
		}
		deploys = append(deploys, d)
		if isLast {
			break
		}
	}
	return deploys
}

// addDeploys makes the templates and the public parameters of some deploys public. If a parameter was private in one
// deploy, its earlier values are private too: a key that a pipeline passes today may have been typed the first time.
func (m *Mask) addDeploys(newestFirst []storedDeploy, sealer value.Sealer) {
	isPrivate := map[string]bool{}
	for _, d := range newestFirst {
		basis := d.run.Basis
		m.public.add(basis.StackID)
		if d.plan != nil && d.plan.Disclosure != nil {
			m.public.withhold(d.plan.Disclosure.Withheld...)
		}
		private := m.addAnswers(basis.Answers)
		for name, v := range basis.Parameters {
			hasPublicOrigin := d.plan != nil && !d.plan.Template.Origins[name].IsPrivate()
			if hasPublicOrigin && !isPrivate[name] {
				m.public.addValue(v)
				continue
			}
			private = append(private, state.Scalars(v)...)
			if basis.AsOf == "" { // A rollback does not know the origins, but the deploy that it restores does.
				isPrivate[name] = true
			}
		}
		if d.source == nil {
			continue
		}
		if source := optional.Value(template.Unpack(d.source, sealer)); source != nil {
			m.addTexts(source.Texts(), private, anyVariable)
		}
	}
}

// addQuotedValues registers the values that a run's stored errors, caveats and suggested commands may quote. The plan has only
// the hashes of some, such as a variable that somebody added in the console.
func (m *Mask) addQuotedValues(d storedDeploy, sealer value.Sealer) {
	if d.plan == nil {
		return
	}
	m.addAssignments(d.plan)
	if len(d.run.Remarks()) == 0 || !m.isFirst(runID(d.run.ID)) {
		return
	}
	learn(m, d.plan.Items)
	var read []value.Value
	for _, it := range d.plan.Items {
		read = append(read, lists.Map(it.Fields, func(f diff.Field) value.Value { return f.Observed })...)
	}
	finder := value.NewFinder(sealer, value.IsTooShort)
	finder.Learn(value.ListOf(read...))
	finder.Learn(value.OfMap(d.run.Basis.Parameters))
	for _, text := range d.run.Remarks() {
		m.Suspect(finder.Find(text)...)
	}
}

type runID string

// AddHistory extends AddStack to the errors and caveats of all earlier runs. If the store no longer has a run's plan, nothing says
// what those may quote, so they are hidden as a whole.
func (m *Mask) AddHistory(ctx context.Context, store record.Store, sealer value.Sealer, stack record.StackID) {
	m.AddStack(ctx, store, sealer, stack)
	optional.Step(store.Read(ctx, func(v record.View) error {
		runs, err := v.Runs(stack)
		for _, run := range runs {
			if len(run.Remarks()) == 0 || run.Plan == "" {
				continue
			}
			p := optional.Value(plan.LoadUsable(v, run.Plan))
			if p != nil {
				m.addQuotedValues(storedDeploy{run: run, plan: p}, sealer)
				continue
			}
			m.Suspect(run.Remarks()...)
		}
		return err
	}))
}

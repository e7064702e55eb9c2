package handover

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// checkOtherStacks checks the outputs that the stack reads from other stacks, and those that other stacks read from it.
func (v *exportSurvey) checkOtherStacks(ctx context.Context) error {
	going := lists.Map(v.selection.Members, func(m *prepare.Member) record.StackID { return m.ID })
	earlier := going[:slices.Index(going, v.opened.ID)]
	return errors.Join(v.checkProducers(ctx, earlier), v.checkConsumers(ctx, going))
}

// checkProducers adds an obstacle if the stack reads an output that CloudFormation will not have. earlier lists the
// stacks that the same command exports first.
func (v *exportSurvey) checkProducers(ctx context.Context, earlier []record.StackID) error {
	var staying []record.StackID
	var fromCloudFormation []resource.Answered
	for _, used := range lists.Filter(v.opened.Graph.Answers, resource.Answered.IsFromStack) {
		id := producerOf(used, v.opened.ID)
		if slices.Contains(staying, id) {
			continue
		}
		runs, err := v.Handover.Runs(ctx, id)
		if err != nil {
			return err
		}
		lock, err := v.Lock(ctx, id)
		if err != nil {
			return err
		}
		switch goesFirst := slices.Contains(earlier, id); {
		case goesFirst && lock != nil:
			staying = append(staying, id)
			v.Block("", words.CFNExportProducerLocked.With(id.Name))
		case goesFirst:
			v.checkStillOffered(used, runs)
		case record.CustodyOf(runs).IsOnTrial(), record.LastDeploy(runs) == nil:
			fromCloudFormation = append(fromCloudFormation, used)
		default:
			staying = append(staying, id)
			v.Block("", words.CFNExportProducer.With(id.Name))
		}
	}
	return v.checkValuesInCloudFormation(ctx, fromCloudFormation)
}

// checkStillOffered adds an obstacle if the stack uses an output that its producer has removed. The plan does not show
// that, because the stack keeps the last known value (S62).
func (v *exportSurvey) checkStillOffered(used resource.Answered, producer []record.Run) {
	use := state.Use{Lookup: used.Lookup}
	_, isOffered := use.In(record.LastOutputs(producer))
	if used.Found() && !isOffered && !record.DestroyedLast(producer) {
		v.Block("", words.CFNExportImportGone.With(used.Lookup))
	}
}

func producerOf(used resource.Answered, reader record.StackID) record.StackID {
	id := record.StackID{Name: used.From, Scope: reader.Scope}
	id.Scope.Region = cmp.Or(used.Region, id.Scope.Region)
	return id
}

// checkValuesInCloudFormation blocks the export if CloudFormation returns a different value for an output that this
// stack reads. A plan may take that value from the store, so an empty plan would miss a removed output, or one that a
// trial deployed. The check is skipped if this stack is already in CloudFormation.
func (v *exportSurvey) checkValuesInCloudFormation(ctx context.Context, values []resource.Answered) error {
	w := v.opened
	cloud, canAnswer := v.PlanEnv(w).Cloud.(resource.Answerer)
	isThereAlready := v.hasStack || record.CustodyOf(v.runs).IsOnTrial()
	if len(values) == 0 || !canAnswer || isThereAlready {
		return nil
	}
	given, err := cloud.Answer(ctx, lists.Map(values, func(a resource.Answered) resource.Lookup { return a.Lookup }))
	if err != nil {
		return fmt.Errorf("ask CloudFormation for the values that %s uses: %w", w.ID, err)
	}
	for _, used := range values {
		if given[used.Lookup].Value.Reveal() == used.Usable().Reveal() {
			continue
		}
		id := producerOf(used, v.opened.ID)
		obstacle := words.CFNExportImportGone.With(used.Lookup)
		if optional.Value(v.stackInfo.HalfImported(ctx, id)) {
			obstacle = words.CFNExportTrialValue.With(used.Lookup, id.Name, v.stackInfo.FinishImportCommand(ctx, id))
		}
		v.Block("", obstacle)
		v.needsDeploy = true
	}
	return nil
}

// checkConsumers adds an obstacle if an output that another stack imports would change, and warns about dependent stacks
// that stay in Reclaim.
func (v *exportSurvey) checkConsumers(ctx context.Context, going []record.StackID) error {
	w := v.opened
	uses, err := state.ReadUses(ctx, w.Store, w.ID)
	if !v.Resumes { // For a resumed export, the last step compares the values instead.
		for _, o := range record.LastOutputs(v.runs) {
			for _, importer := range uses.Importers(w.ID, o) {
				v.CheckImported(o, importer.Name)
			}
		}
	}
	var staying []string
	for _, u := range uses {
		if u.Of == w.ID && !slices.Contains(going, u.By) && !slices.Contains(staying, u.By.Name) {
			staying = append(staying, u.By.Name)
		}
	}
	if len(staying) > 0 {
		v.Notes = append(v.Notes, words.CFNExportUsersStay.With(workspace.ShortList(staying)).String())
	}
	return err
}

package planner

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file prevents duplicates during a trial, when both Reclaim and CloudFormation have the stack (S5); see trial.go.
// CloudFormation may have a resource for which Reclaim has no record, so that a deploy would create it again:
//   - An interrupted destroy has dropped some of the imported records (checkTrialRecords).
//   - The old pipeline has added the bucket Files to the CloudFormation stack since the import (checkGainedOnTrial).
//
// In both cases the plan is refused, with advice on how to import the resource.

// checkTrialRecords refuses a stack on trial that has lost the record of an imported resource.
func (m *maker) checkTrialRecords(ctx context.Context) error {
	mayAsk := m.opts.InCloudFormation != nil // It is nil for an import, an export or a rollback, and with --ignore-cloudformation.
	restoresEarlier := m.opts.Stored != nil && !m.opts.Exporting
	applies := mayAsk || restoresEarlier
	if !applies || !m.state.InCloudFormation() {
		return nil
	}
	stackID, dropped, err := droppedSinceImport(ctx, m.unmoved, m.stack)
	isWhole := len(dropped) == 0 && !m.state.TrialRebuilt
	if err != nil || isWhole {
		return err
	}
	if mayAsk {
		asking, cancel := context.WithTimeout(ctx, nameConflictGrace)
		defer cancel()
		found, err := m.opts.InCloudFormation(asking, m.stack.Name)
		if err == nil && !found { // The fixes suggested below both need the CloudFormation stack.
			return nil
		}
	}
	if m.state.TrialRebuilt {
		return words.TrialOutdated.With(restartTrial(m.env, m.state)).AsRefusal()
	}
	return m.refuseUnrecorded(ctx, stackID, dropped)
}

// trialReadGrace is how long a plan waits for CloudFormation's stacks. Reading them takes several calls for each.
const trialReadGrace = 6 * nameConflictGrace

// checkGainedOnTrial refuses to create a resource that CloudFormation has added or replaced since the import.
func (m *maker) checkGainedOnTrial(ctx context.Context, wanted []string, items []plan.Item) error {
	if m.opts.CloudFormation == nil || !m.state.InCloudFormation() {
		return nil
	}
	added := unrecorded(wanted, m.state.Records())
	missing := m.missingImported(items)
	unsure := append(lists.Map(missing, (*record.Record).IDAtImport), added...)
	if len(unsure) == 0 {
		return nil
	}
	asking, cancel := context.WithTimeout(ctx, trialReadGrace)
	defer cancel()
	stacks, err := cfn.ReadRemaining(asking, m.opts.CloudFormation(), m.stack.Name)
	if err != nil {
		m.opts.Notes = append(m.opts.Notes, words.TrialUnchecked.With(words.Some(unsure, 10), err))
		return nil
	}
	if len(stacks) > 0 && stacks[0].Busy() { // CloudFormation may be about to create these resources.
		return words.ImportUnstable.With(stacks[0].Name, stacks[0].Status).AsRefusal()
	}
	present := Import{Stacks: stacks}
	disowned := m.disownedBy(stacks)
	for _, r := range missing {
		if slices.Contains(disowned, r.Ref()) {
			added = append(added, r.IDAtImport())
		}
	}
	gained := lists.Filter(added, func(id string) bool {
		_, listed := present.source(id)
		return listed.Type != "" && listed.Status != "DELETE_COMPLETE"
	})
	if len(gained) == 0 {
		return nil
	}
	return m.refuseUnrecorded(ctx, stacks[0].ID, gained)
}

// missingImported returns the records of imported objects that the deploy may recreate. It includes Wait items, which
// can end in a create.
func (m *maker) missingImported(items []plan.Item) (missing []*record.Record) {
	mayCreate := func(it *plan.Item) bool {
		return !it.Removal && (it.Action == action.Create || it.Action == action.Wait)
	}
	for _, it := range lists.Where(items, mayCreate) {
		if r := m.state.Current(it.ID); r != nil && m.state.CloudFormationHas(r) {
			missing = append(missing, r)
		}
	}
	return missing
}

// disownedBy returns the imported objects that the CloudFormation stacks no longer list, as after a stack update.
// Ending the trial must keep tombstones for them (S50).
func (m *maker) disownedBy(stacks []*cfn.Stack) (refs []record.Ref) {
	if len(stacks) == 0 {
		return nil
	}
	present := Import{Stacks: stacks}
	isStillListed := func(o record.ImportedObject) bool {
		_, now := present.source(o.ID)
		return o.Listed == "" || o.Listed == now.Physical
	}
	for _, r := range m.state.Records() {
		if seen := m.state.ImportedAs(&r); len(seen) > 0 && !slices.ContainsFunc(seen, isStillListed) {
			refs = append(refs, r.Ref())
		}
	}
	return refs
}

// DisownedIn returns the objects that a plan marks as no longer part of the CloudFormation stack.
func DisownedIn(p *plan.Plan) []record.Ref {
	return lists.Map(lists.Where(p.Items, func(it *plan.Item) bool { return it.Marks.Disowned }), (*plan.Item).Ref)
}

// refuseUnrecorded returns an error that lists the CloudFormation resources without a record, and explains how to
// record them.
func (m *maker) refuseUnrecorded(ctx context.Context, stackID string, ids []string) error {
	advice := restartTrial(m.env, m.state)
	if CanImport(ctx, m.unmoved, m.stack, stackID) == nil {
		again := decide.ImportCommand(m.env.Flags, m.stack) + " --keep-stack"
		choice := words.TrialRecordAgain.With(again, endTrialCommand(m.env.Flags, m.stack, m.state.TrialImporters))
		advice = append(slices.Clip(m.state.TrialObstacles), choice)
	}
	return words.TrialLacksRecords.With(words.Some(ids, 10), advice).AsRefusal()
}

// droppedSinceImport returns the ID of CloudFormation's stack, and the resources that were imported from it and have no record now.
func droppedSinceImport(ctx context.Context, st record.Store, stack record.StackID) (stackID string, dropped []string, err error) {
	err = st.Read(ctx, func(v record.View) error {
		runs, err := v.Executions(stack)
		if err != nil || record.Imported(runs) != nil {
			return err
		}
		steps, err := v.Steps(stack, 0, 0)
		if err != nil {
			return err
		}
		var imported []string
		for _, e := range slices.Backward(runs) {
			if e.Verb != record.VerbImport || len(imported) > 0 { // The last import may have been killed before it recorded anything.
				continue
			}
			stackID = e.Basis.StackID
			for _, s := range steps {
				if s.Execution == e.ID && s.Name == record.StepPersist(s.ID) {
					imported = append(imported, s.ID)
				}
			}
		}
		records, _, err := v.Records(stack)
		dropped = unrecorded(imported, records)
		return err
	})
	if err != nil {
		return "", nil, fmt.Errorf("read the import of %s: %w", stack, err)
	}
	return stackID, dropped, nil
}

// unrecorded returns the IDs that are neither a record's current logical ID nor one that it has had since the import.
func unrecorded(ids []string, records []record.Record) []string {
	recorded := map[string]bool{}
	for _, r := range records {
		recorded[r.ID] = true
		for _, move := range r.MovesSinceImport() {
			recorded[move.From.ID] = true
		}
	}
	missing := lists.Filter(ids, func(id string) bool { return !recorded[id] })
	slices.Sort(missing)
	return slices.Compact(missing)
}

// checkCanRecord calls CanImport. If that refuses a stack on trial, it returns advice on restarting the trial instead
// of reporting a name conflict.
func (im *Import) checkCanRecord(ctx context.Context, env decide.Env, stack record.StackID) error {
	refusal := CanImport(ctx, env.Store, stack, im.Stacks[0].ID)
	if refusal == nil {
		return nil
	}
	s, err := state.Read(ctx, env.Store, stack, env.Now())
	if err != nil || !s.InCloudFormation() {
		return refusal
	}
	imported := lists.Filter(s.Records(), func(r record.Record) bool { return s.CloudFormationHas(&r) })
	missing := unrecorded(idsOf(im.Graph), imported)
	if len(missing) == 0 {
		return words.TrialOutdated.With(restartTrial(env, s)).AsRefusal()
	}
	return words.TrialLacksRecords.With(words.Some(missing, 10), restartTrial(env, s)).AsRefusal()
}

// restartTrial returns the advice to end the trial and import again, for when a repeated import would overwrite what a
// deploy recorded.
func restartTrial(env decide.Env, s *state.Stack) words.Messages {
	again := decide.ImportCommand(env.Flags, s.ID, s.TrialImporters...) + " --keep-stack"
	restart := words.TrialRestart.With(endTrialCommand(env.Flags, s.ID, s.TrialImporters), again)
	return append(slices.Clip(s.TrialObstacles), restart)
}

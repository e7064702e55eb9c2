package custody

import (
	"context"
	"fmt"
	"path"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file prevents duplicates during a trial, when both Reclaim and CloudFormation have the stack (S5); see trial.go.
// CloudFormation may have a resource for which Reclaim has no record, so that a deploy would create it again:
//   - An interrupted destroy has dropped some of the imported records (CheckTrialRecords).
//   - The old pipeline has added the bucket Files to the CloudFormation stack since the import (CheckGainedOnTrial).
//
// In both cases the plan is refused, with advice on how to import the resource.

// CheckTrialRecords refuses a stack on trial that has lost the record of an imported resource.
func CheckTrialRecords(ctx context.Context, d *pass.Draft) error {
	mayAsk := d.Request.InCloudFormation != nil // It is nil for an import, an export or a rollback, and with --ignore-cloudformation.
	restoresEarlier := d.Request.Stored != nil && !d.Request.Exporting
	applies := mayAsk || restoresEarlier
	if !applies || !d.State.InCloudFormation() {
		return nil
	}
	stackID, dropped, err := droppedSinceImport(ctx, d.Unmoved, d.Stack)
	isWhole := len(dropped) == 0 && !d.State.TrialRebuilt
	if err != nil || isWhole {
		return err
	}
	if mayAsk {
		asking, cancel := context.WithTimeout(ctx, NameConflictGrace)
		defer cancel()
		found, err := d.Request.InCloudFormation(asking, d.Stack.Name)
		if err == nil && !found { // The fixes suggested below both need the CloudFormation stack.
			return nil
		}
	}
	if d.State.TrialRebuilt {
		return words.TrialOutdated.With(RestartTrial(d.Env, d.State)).AsRefusal()
	}
	return refuseUnrecorded(ctx, d, stackID, dropped)
}

// trialReadGrace is how long a plan waits for CloudFormation's stacks. Reading them takes several calls for each.
const trialReadGrace = 6 * NameConflictGrace

// CheckGainedOnTrial refuses to create a resource that CloudFormation has added or replaced since the import.
func CheckGainedOnTrial(ctx context.Context, d *pass.Draft, wanted []string, items []plan.Item) error {
	if d.Request.CloudFormation == nil || !d.State.InCloudFormation() {
		return nil
	}
	added := Unrecorded(wanted, d.State.Records())
	missing := missingImported(d, items)
	unsure := append(lists.Map(missing, (*record.Record).IDAtImport), added...)
	if len(unsure) == 0 {
		return nil
	}
	asking, cancel := context.WithTimeout(ctx, trialReadGrace)
	defer cancel()
	stacks, err := cfn.ReadRemaining(asking, d.Request.CloudFormation(), d.Stack.Name)
	if err != nil {
		d.Request.Notes = append(d.Request.Notes, words.TrialUnchecked.With(words.Some(unsure, 10), err))
		return nil
	}
	if len(stacks) > 0 && stacks[0].Busy() { // CloudFormation may be about to create these resources.
		return words.ImportUnstable.With(stacks[0].Name, stacks[0].Status).AsRefusal()
	}
	disowned := DisownedBy(d, stacks)
	for _, r := range missing {
		if slices.Contains(disowned, r.Ref()) {
			added = append(added, r.IDAtImport())
		}
	}
	gained := lists.Filter(added, func(id string) bool {
		_, listed := ListedIn(stacks, id)
		return listed.Type != "" && listed.Status != "DELETE_COMPLETE"
	})
	if len(gained) == 0 {
		return nil
	}
	return refuseUnrecorded(ctx, d, stacks[0].ID, gained)
}

// missingImported returns the records of imported objects that the deploy may recreate. It includes Wait items, which
// can end in a create.
func missingImported(d *pass.Draft, items []plan.Item) (missing []*record.Record) {
	mayCreate := func(it *plan.Item) bool {
		return !it.Removal && (it.Action == action.Create || it.Action == action.Wait)
	}
	for _, it := range lists.Where(items, mayCreate) {
		if r := d.State.Current(it.ID); r != nil && d.State.CloudFormationHas(r) {
			missing = append(missing, r)
		}
	}
	return missing
}

// DisownedBy returns the imported objects that the CloudFormation stacks no longer list, as after a stack update.
// Ending the trial must keep tombstones for them (S50).
func DisownedBy(d *pass.Draft, stacks []*cfn.Stack) (refs []record.Ref) {
	if len(stacks) == 0 {
		return nil
	}
	isStillListed := func(o record.ImportedObject) bool {
		_, now := ListedIn(stacks, o.ID)
		return o.Listed == "" || o.Listed == now.Physical
	}
	for _, r := range d.State.Records() {
		if seen := d.State.ImportedAs(&r); len(seen) > 0 && !slices.ContainsFunc(seen, isStillListed) {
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
func refuseUnrecorded(ctx context.Context, d *pass.Draft, stackID string, ids []string) error {
	advice := RestartTrial(d.Env, d.State)
	if CanImport(ctx, d.Unmoved, d.Stack, stackID) == nil {
		again := decide.ImportCommand(d.Env.Flags, d.Stack) + " --keep-stack"
		choice := words.TrialRecordAgain.With(again, EndTrialCommand(d.Env.Flags, d.Stack, d.State.TrialImporters))
		advice = append(slices.Clip(d.State.TrialObstacles), choice)
	}
	return words.TrialLacksRecords.With(words.Some(ids, 10), advice).AsRefusal()
}

// droppedSinceImport returns the ID of CloudFormation's stack, and the resources that were imported from it and have no record now.
func droppedSinceImport(ctx context.Context, st record.Store, stack record.StackID) (stackID string, dropped []string, err error) {
	err = st.Read(ctx, func(v record.View) error {
		runs, err := v.Runs(stack)
		if err != nil || record.Imported(runs) != nil {
			return err
		}
		steps, err := v.Steps(stack, 0, 0)
		if err != nil {
			return err
		}
		var imported []string
		for _, run := range slices.Backward(runs) {
			if run.Verb != record.VerbImport || len(imported) > 0 { // The last import may have been killed before it recorded anything.
				continue
			}
			stackID = run.Basis.StackID
			for _, s := range steps {
				if s.RunID == run.ID && s.Name == record.StepPersist(s.ID) {
					imported = append(imported, s.ID)
				}
			}
		}
		records, _, err := v.Records(stack)
		dropped = Unrecorded(imported, records)
		return err
	})
	if err != nil {
		return "", nil, fmt.Errorf("read the import of %s: %w", stack, err)
	}
	return stackID, dropped, nil
}

// Unrecorded returns the IDs that are neither a record's current logical ID nor one that it has had since the import.
func Unrecorded(ids []string, records []record.Record) []string {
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

// RestartTrial returns the advice to end the trial and import again, for when a repeated import would overwrite what a
// deploy recorded.
func RestartTrial(env decide.Env, s *state.Stack) words.Messages {
	again := decide.ImportCommand(env.Flags, s.ID, s.TrialImporters...) + " --keep-stack"
	restart := words.TrialRestart.With(EndTrialCommand(env.Flags, s.ID, s.TrialImporters), again)
	return append(slices.Clip(s.TrialObstacles), restart)
}

// CanImport returns an error if the stack already has records. It allows repeating an import: all records come from an
// import of the CloudFormation stack with the given ID, and no deploy has run since.
func CanImport(ctx context.Context, st record.Store, stack record.StackID, id string) error {
	return st.Read(ctx, func(v record.View) error {
		records, bad, err := v.Records(stack)
		if err != nil || len(records)+len(bad) == 0 {
			return err
		}
		runs, err := v.Runs(stack)
		imported := map[string]bool{}
		for _, run := range runs {
			if run.Verb == string(plan.VerbDeploy) {
				clear(imported)
			}
			imported[run.ID] = run.Verb == record.VerbImport && run.Basis.StackID == id
		}
		if err == nil && (len(bad) > 0 || slices.ContainsFunc(records, func(r record.Record) bool { return !imported[r.CreatedBy] })) {
			return words.ImportNameTaken.With(stack.Name).AsRefusal()
		}
		return err
	})
}

// ListedIn returns the resource with a logical ID, which may be nested, and the CloudFormation stack that lists it.
func ListedIn(stacks []*cfn.Stack, id string) (*cfn.Stack, cfn.Resource) {
	dir, name := path.Split(id)
	for _, s := range stacks {
		if s.Path == dir {
			return s, s.Resources[name]
		}
	}
	return nil, cfn.Resource{}
}

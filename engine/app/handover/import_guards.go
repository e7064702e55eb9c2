package handover

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/input/cfn"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Termination protection, the stack policy and rollback triggers disappear with the CloudFormation stack, so an import
// stores them as guards of the Reclaim stack (S80).

// importGuards copies the guards of the CloudFormation stacks to the import. GuardLines also includes the guards that an
// earlier import stored, because the user may have disabled them in CloudFormation to let the import finish.
func (ho *Handover) importGuards(ctx context.Context, im *Import) error {
	recorded, err := ho.Records(ctx, im.Stack)
	if err != nil {
		return err
	}
	stacks := im.stacks
	im.Guards = underPresentIDs(cfn.Guards(stacks), recorded.Records)
	im.opened.Guards = record.GivenGuards{Guards: im.Guards}
	runs, err := ho.Runs(ctx, im.Stack)
	if err != nil {
		return err
	}
	stored := record.StoredGuards(runs)
	onlyLastStepIsLeft := im.survey == nil // That step cannot begin until termination protection is off.
	im.LosesProtection = onlyLastStepIsLeft && stacks[0].Protected && !slices.Contains(stored, record.Protection)
	if all := stored.And(im.Guards...); len(all) > 0 {
		im.GuardLines = project.GuardLines(im.Stack.Name, all)
	}
	if slices.ContainsFunc(stacks, func(s *cfn.Stack) bool { return s.Policy != nil }) {
		im.GuardNotes = append(im.GuardNotes, words.ImportHasPolicy.With().String())
	}
	if len(stacks[0].Triggers) > 0 {
		im.GuardNotes = append(im.GuardNotes, words.ImportHasAlarms.With().String())
	}
	return nil
}

// underPresentIDs updates the logical IDs in a stack policy's guards for resources that were renamed during a trial.
// CloudFormation still has the old IDs.
func underPresentIDs(guards record.Guards, records []record.Record) record.Guards {
	present := map[string]string{}
	for _, r := range records {
		if moves := r.MovesSinceImport(); len(moves) > 0 && moves[0].From.Stack == r.Stack.Name {
			present[moves[0].From.ID] = r.ID
		}
	}
	ofResources := guards.Under(record.NeverUpdate, record.NeverReplace, record.NeverDelete)
	renamed := lists.Map(ofResources, func(g record.Guard) record.Guard {
		return record.Guard{Key: g.Key, Value: cmp.Or(present[g.Value], g.Value)}
	})
	return guards.Without(ofResources).And(renamed...)
}
